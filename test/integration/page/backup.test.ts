/** Makes and restores backups through the web UI's routes, with bad input and power cuts. No agent runs. */

import { randomBytes } from "node:crypto";
import { existsSync, watch } from "node:fs";
import { cp, mkdir, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { createKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { listAudit } from "../../../agent/app/access/audit.ts";
import { removeInstaller } from "../../../agent/app/access/installerAccess.ts";
import { validBackupCode } from "../../../agent/app/access/ownBackupCode.ts";
import { newBackupCode, storedBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { restoringPaths } from "../../../agent/app/backup/stagedRestore.ts";
import { recoveryAdvice } from "../../../agent/app/doctor/recoveryAdvice.ts";
import { allowsReports, REPORTS_CHOICE_PATH } from "../../../agent/app/fleet/reportsChoice.ts";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import { noteCopyContinued } from "../../../agent/config/stored/copyLineageFile.ts";
import { keepsProfile, OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { encode } from "../../../agent/core/codec.ts";
import { cborEnrolment } from "../../../agent/core/membership/enrolment.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { openCode, phoneKey } from "../../../agent/ui/backup/sealedCode.ts";
import { BackupCodes } from "../../../agent/web/recovery/backupCodes.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventually } from "../../support/base/until.ts";
import { enrolmentOf, MemoryStreet, secretKeyOf } from "../../support/streets/memoryStreet.ts";
import { ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { overTls } from "../../support/web/overNetwork.ts";
import { OWN_CODE, recoveryIn } from "../../support/web/pageWorld.ts";
import { installerAt, keysWith, withGatewayPage } from "../../support/web/recoveryWorld.ts";

const OLD_PORT = "/dev/serial/by-id/usb-old-adapter";
const CONFIG = `name: dep1
dataDirectory: .
lines:
  - port: ${OLD_PORT} # in the cellar
    meters:
      - { role: consumption, definition: eastron-sdm120, unitId: 1, serial: "101" }
`;
const { genesis } = new MemoryStreet({ gateways: 4 });
const failed = (code: string) => ({ kind: "failed", code });

async function gatewayIn(directory: string): Promise<string> {
  await createKeys(join(directory, "keys"), keysWith(secretKeyOf("dep1")));
  await writeFile(join(directory, "enrolment.cbor"), encode(cborEnrolment(enrolmentOf("dep1"))));
  await writeFile(join(directory, "genesis.cbor"), encodeGenesis(genesis));
  await writeFile(join(directory, "edso.yaml"), CONFIG);
  return directory;
}

test("a backup and its code need the password once there is one", () =>
  withTemporaryDirectory(async (directory) =>
    withGatewayPage(await gatewayIn(directory), {}, async ({ url }) => {
      const { browser, post, backUp, fetchRoute, sendPiece } = await installerAt(url);
      const onSheet = async () => openCode((await post("code", {}, { phoneKey })).sealedCode);
      const first = await backUp();
      assert.match(first.code ?? "", /^(\w{4}-){4}\w{4}$/);
      assert.equal([...first.file.subarray(13, 16)], [16, 8, 2], "the header states the real cost of scrypt");
      assert.is(await onSheet(), first.code);
      assert.is(await sendPiece(first.file, 0, first.file.length), "RESTORE_NOT_EMPTY");
      await rm(join(directory, "enrolment.cbor"));
      assert.is(
        await sendPiece(first.file, 0, first.file.length),
        "RESTORE_NOT_EMPTY",
        "without an enrolment file",
      );

      const code = await new OwnerFiles(directory, randomBytes).newCode();
      await browser.send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
      for (const secrets of [{}, { password: "another password" }])
        for (const route of ["backup", "code"])
          assert.is((await post(route, secrets, { phoneKey })).code, "PAGE_PASSWORD_WRONG");
      await backUp({ password: PASSWORD });
      assert.is((await (await fetchRoute("backup/00")).json()).code, "PAGE_JOB_GONE");
      assert.is((await listAudit(directory)).filter(({ action }) => action === "backup-made").length, 2);
    }),
  ));

test("a restore brings back the certificate and the refusals, and only its browser keeps the new card's certificate", () =>
  withTemporaryDirectory(async (root) => {
    let printed = "";
    let backup = { file: Buffer.of(), code: "" };
    await withGatewayPage(await gatewayIn(join(root, "old")), {}, async ({ url }) => {
      printed = (await overTls(url, "/")).fingerprint256;
      await writeFile(join(root, "old", REPORTS_CHOICE_PATH), "off\n");
      // Release 0.5.0 stored this refusal only among the choices.
      await new OwnerFiles(join(root, "old"), randomBytes).choose({ keepsProfile: false });
      backup = await (await installerAt(url)).backUp();
    });

    const directory = join(root, "new");
    await withGatewayPage(directory, { ports: [OLD_PORT] }, async ({ url, sealed }) => {
      const { open, get } = await installerAt(url);
      const { preview } = await open(backup.file, backup.code);
      const session = await overTls(url, "/page/v1/session", {
        body: await sealed("/page/v1/session", { code: OWN_CODE }),
      });
      assert.is.not(session.fingerprint256, printed);
      const body = { id: preview.id, ports: [OLD_PORT] };
      await overTls(url, "/page/v1/recovery/restore/start", { body, cookie: session.cookie.split(";")[0] });
      await eventually("the restore has ended", async () => (await get("/restore")).kind === "done");

      assert.is((await overTls(url, "/")).fingerprint256, session.fingerprint256);
      assert.is((await overTls(url, "/", { localAddress: "127.0.0.2" })).fingerprint256, printed);
      assert.equal([allowsReports(directory), keepsProfile(directory)], [false, false]);
      assert.is((await stat(join(directory, "owner/gateway.pem"))).mode & 0o077, 0);
      assert.is((await listAudit(directory)).filter(({ action }) => action === "signed-in").length, 2);
    });
  }));

test("the code on a sheet opens later backups, and only the present password fetches it, within the lockout", () =>
  withTemporaryDirectory(async (directory) =>
    withGatewayPage(await gatewayIn(directory), {}, async ({ url }) => {
      const { browser, post, backUp, showCode } = await installerAt(url);
      const ask = (password: string) => post("code", { password }, { phoneKey });
      const sheetWith = async (password: string) => {
        const code = await new OwnerFiles(directory, randomBytes).newCode();
        await browser.send(url, "owner/claim", { code, password }, { isOpen: false });
        const printed = openCode((await ask(password)).sealedCode)!;
        await showCode(printed, true);
        return printed;
      };
      const printed = await sheetWith(PASSWORD);
      assert.is((await backUp({ password: PASSWORD })).code, printed);
      const password = `new ${PASSWORD}`;
      assert.is(await sheetWith(password), printed);

      const request = await browser.sealed(url, "recovery/code", { password }, { phoneKey });
      const otherKey = (await browser.ask(url, "owner")).body.wordKey;
      const altered = await browser.ask(url, "recovery/code", { ...request, phoneKey: otherKey });
      assert.is(altered.body.code, "PAGE_BAD_REQUEST", "the password is bound to the browser's key");
      for (let count = 0; count < 5; count += 1) assert.is((await ask(PASSWORD)).sealedCode, undefined);
      assert.is((await ask(password)).code, "PAGE_DOOR_CLOSED");
    }),
  ));

test("a code is stored only once it is shown, and the household replaces every code that it has not kept", () =>
  withTemporaryDirectory(async (directory) =>
    withGatewayPage(await gatewayIn(directory), {}, async ({ url }) => {
      const { browser, post, showCode } = await installerAt(url);
      const ask = async (secrets = {}, isNewCode = false) =>
        openCode((await post("code", secrets, { phoneKey, isNewCode })).sealedCode)!;
      const state = async () => [
        storedBackupCode(directory),
        (await browser.ask(url, "owner")).body.needsBackupCode,
      ];
      const absent = () => Promise.reject(new Error("no agent"));
      const access = {
        agentClient: () => ({ charter: absent, ownCopy: absent }),
      } as never;
      const advice = async () =>
        (await recoveryAdvice(loadConfig(join(directory, "edso.yaml"), {}), access)).map(({ code }) => code);

      const installers = await ask();
      assert.equal([storedBackupCode(directory), await advice()], [null, ["BACKUP_CODE_MISSING"]]);
      await showCode(installers);
      assert.equal([storedBackupCode(directory), await advice()], [installers, []]);

      // Release 0.5.0 left the same files behind after the first password.
      const code = await new OwnerFiles(directory, randomBytes).newCode();
      await browser.send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
      await (await installerAt(url)).showCode(installers, true);
      assert.equal(await state(), [installers, true], "a setup session cannot keep a code for the household");

      const unseen = await ask({ password: PASSWORD });
      const own = await ask({ password: PASSWORD });
      assert.is(await showCode(unseen), "PAGE_JOB_GONE");
      await showCode(own);
      assert.equal(
        await state(),
        [installers, true],
        "a household that closes the tab has only its old sheet",
      );
      await showCode(own, true);
      assert.equal([await state(), await ask({ password: PASSWORD })], [[own, false], own]);

      const renewed = await ask({ password: PASSWORD }, true);
      await showCode(renewed, true);
      assert.equal([await state(), renewed === own], [[renewed, false], false]);

      // A command shows its code to whoever has root, and a reset shows the stored one to the next setup session.
      const printed = (await ownerCommand(directory, "backup-code", "--new")).trim();
      assert.equal(
        [await state(), (await ownerCommand(directory, "backup-code")).trim()],
        [[printed, true], printed],
      );
      await showCode(printed, true);
      const reset = { code: (await ownerCommand(directory, "reset")).trim(), password: PASSWORD };
      await browser.send(url, "owner/claim", reset, { isOpen: false });
      assert.equal(await state(), [printed, true]);
      assert.is(
        (await listAudit(directory)).filter(({ action }) => action === "backup-code-created").length,
        3,
      );
    }),
  ));

test("the web UI does not exit while a household writes down a new code", () =>
  withTemporaryDirectory(async (directory) => {
    const files = new OwnerFiles(await gatewayIn(directory), randomBytes);
    await newBackupCode(directory);
    await withGatewayPage(directory, {}, async ({ url }) => {
      const claim = { code: await files.newCode(), password: PASSWORD };
      await (await installerAt(url)).browser.send(url, "owner/claim", claim, { isOpen: false });
    });
    const work = new Set();
    let copies: object | null = null;
    const recovery = { agent: () => ({ ownCopy: async () => copies }) };
    const parts = {
      work,
      owner: { change: (act: () => unknown) => act() },
      modules: { dataDirectory: directory, household: { files }, recovery },
    } as never;
    const codes = new BackupCodes(parts);

    const { salt } = (await files.choices()).password!;
    const code = await codes.forSheet(salt, false);
    await codes.shown(code.slice(0, 4), false, async () => {});
    assert.is(work.size, 1);
    await codes.shown(code.slice(0, 4), true, async () => {});
    assert.equal([work.size, storedBackupCode(directory)], [0, code]);

    // A stored code that cannot be replaced yet does not become the household's own, even after an exit.
    copies = { state: "newer" };
    const stored = await newBackupCode(directory);
    assert.is(await codes.forSheet(salt, false), stored);
    await new BackupCodes(parts).shown(stored.slice(0, 4), true, async () => {});
    assert.is(await validBackupCode(files), null);

    // Its replacement does, also if the sheet is requested again, but not after an installer may have seen it.
    const own = await codes.forSheet(salt, true);
    await codes.shown(own.slice(0, 4), false, async () => {});
    assert.is(await codes.forSheet(salt, false), own);
    const confirmed = async () => {
      await new BackupCodes(parts).shown(own.slice(0, 4), true, async () => {});
      return validBackupCode(files);
    };
    assert.is(await confirmed(), own);
    const remote = () => Promise.reject(new Error("the power fails while root removes the logins"));
    await removeInstaller({ files, remote } as never, false).catch(() => {});
    assert.is(await confirmed(), null);
  }));

test("no code from before the first password or the installer's removal becomes the household's", () =>
  withTemporaryDirectory(async (directory) =>
    withGatewayPage(await gatewayIn(directory), {}, async ({ url }) => {
      const files = new OwnerFiles(directory, randomBytes);
      const { browser, post, showCode } = await installerAt(url);
      const ask = async () => openCode((await post("code", {}, { phoneKey, isNewCode: true })).sealedCode)!;
      const shown = await ask();
      await showCode(shown);
      const unreported = await ask();

      const claim = { code: await files.newCode(), password: PASSWORD };
      await browser.send(url, "owner/claim", claim, { isOpen: false });
      assert.equal(
        [await showCode(unreported, true), await showCode(shown, true)],
        ["PAGE_JOB_GONE", undefined],
      );
      assert.equal([storedBackupCode(directory), await validBackupCode(files)], [shown, null]);

      const proof = { password: PASSWORD };
      const unconfirmed = openCode((await post("code", proof, { phoneKey })).sealedCode)!;
      assert.is(
        await browser.send(url, "owner/parties/remove-installer", proof, { keepsUpdates: false }),
        null,
      );
      assert.is(await showCode(unconfirmed, true), "PAGE_JOB_GONE");
    }),
  ));

test("a gateway that was restored from a downloaded file keeps its code until a neighbour holds its copy", () =>
  withTemporaryDirectory(async (directory) => {
    const stored = await newBackupCode(await gatewayIn(directory));
    let copies: object | null = null;
    const ownCopy = async () => copies ?? Promise.reject(new Error("no agent"));
    const recovery = { ...recoveryIn(directory), agent: () => ({ ownCopy }) } as never;
    await withGatewayPage(directory, { recovery }, async ({ url }) => {
      const { browser, post, showCode } = await installerAt(url);
      const code = await new OwnerFiles(directory, randomBytes).newCode();
      await browser.send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
      const keepsCode = async (state: string | null, holders: readonly object[] = []) => {
        copies = state === null ? null : { state, holders };
        return openCode((await post("code", { password: PASSWORD }, { phoneKey })).sealedCode) === stored;
      };
      assert.equal([await keepsCode("waiting"), await keepsCode("newer", [{}])], [false, true]);

      await noteCopyContinued(directory, { madeAtMs: 1 });
      assert.equal([await keepsCode(null), await keepsCode("waiting")], [true, true]);

      // Confirming that code does not make it the household's own.
      assert.is(await showCode(stored, true), undefined);
      assert.equal([await keepsCode("waiting", [{}]), await keepsCode("alone")], [false, false]);
    });
  }));

test("doctor gives advice only if no neighbour can hold the backup, or if one holds a newer backup", () =>
  withTemporaryDirectory(async (directory) => {
    await newBackupCode(await gatewayIn(directory));
    const adviceIn = async (state: string) => {
      const agent = { charter: () => Promise.reject(new Error("unknown")), ownCopy: async () => ({ state }) };
      const config = loadConfig(join(directory, "edso.yaml"), {});
      return (await recoveryAdvice(config, { agentClient: () => agent } as never)).map(({ code }) => code);
    };

    assert.equal([await adviceIn("held"), await adviceIn("waiting")], [[], []]);
    assert.equal(await adviceIn("alone"), ["BACKUP_MISSING"]);
    assert.equal(await adviceIn("newer"), ["BACKUP_OUTDATED"]);
  }));

test("a restore refuses bad files, adapts a serial port, writes the genesis last and survives power cuts", () =>
  withTemporaryDirectory(async (root) => {
    const old = await gatewayIn(join(root, "old"));
    const empty = join(root, "new");
    const port = join(root, "ttyNew");
    const statement = randomBytes(2_500_000);
    await newBackupCode(old);
    await mkdir(join(old, "accounts"));
    await writeFile(join(old, "accounts", "large.json"), statement);
    let file = Buffer.alloc(0);
    let code = "";
    await withGatewayPage(old, {}, async ({ url }) => {
      const made = await (await installerAt(url)).backUp();
      [file, code] = [made.file, made.code ?? ""];
    });

    // The power fails during the upload.
    await withGatewayPage(empty, {}, async ({ url }) => {
      const { sendPiece, post } = await installerAt(url);
      assert.is(await sendPiece(file.subarray(0, 100), 0, 1e14), "RESTORE_NO_SPACE");
      assert.is(await sendPiece(file.subarray(0, 100), 0, file.length), undefined);
      assert.is(await sendPiece(file.subarray(200, 300), 200, file.length), "PAGE_UPLOAD_GONE");
      assert.is((await post("restore/open", { passphrase: code })).code, "PAGE_UPLOAD_GONE");
      assert.is(await sendPiece(file.subarray(0, 1_048_577), 0, file.length), "PAGE_TOO_LONG");
    });
    await withGatewayPage(empty, { ports: [port] }, async ({ url }) => {
      assert.not.ok(existsSync(restoringPaths(empty).root));
      const { open, restore, get } = await installerAt(url);
      assert.equal(await open(Buffer.from("a photograph"), code), failed("BACKUP_FOREIGN"));
      assert.equal(await open(file.subarray(0, -1), code), failed("BACKUP_DAMAGED"));
      assert.equal(await open(file, "K7QM-2X9F-3RWD-8HTN-0000"), failed("BACKUP_PASSPHRASE_WRONG"));
      const opened = await open(file, code.toLowerCase().replaceAll("-", " "));
      if (opened.kind !== "opened") return assert.unreachable(JSON.stringify(opened));
      const { name, street, madeAtMs, lines, freePorts } = opened.preview;
      assert.equal([name, street, freePorts], ["dep1", genesis.body.microgridId, [port]]);
      assert.equal(lines, [{ port: OLD_PORT, isMissing: true, serials: ["101"] }]);
      assert.not.ok(existsSync(join(empty, "keys")));
      assert.equal(await restore(opened, ["/dev/other"]), failed("PAGE_BAD_REQUEST"));
      assert.equal(
        await restore({ ...opened, preview: { ...opened.preview, id: "00" } }),
        failed("PAGE_UPLOAD_GONE"),
      );

      const appeared: string[] = [];
      const watcher = watch(empty, (_, entry) => entry !== "restoring" && appeared.push(`${entry}`));
      assert.equal(await restore(opened, [port]), { kind: "done" });
      await eventually("the genesis has appeared", async () => appeared.includes("genesis.cbor")).finally(
        () => watcher.close(),
      );
      assert.equal(appeared.filter((entry) => entry !== "owner").slice(-2), ["edso.yaml", "genesis.cbor"]);
      assert.is(
        await readFile(join(empty, "edso.yaml"), "utf8"),
        CONFIG.replace(OLD_PORT, JSON.stringify(port)),
      );
      assert.ok(statement.equals(await readFile(join(empty, "accounts", "large.json"))));
      assert.equal([typeof madeAtMs, (await get()).codeStart], ["number", code.slice(0, 4)]);
    });

    // The power fails before the restore is committed, and after each entry that it has moved.
    const entries = (await readdir(empty)).filter(
      (one) => !["owner", "page.json", "claim-code", "genesis.cbor"].includes(one),
    );
    for (let moved = -1; moved <= entries.length; moved += 1) {
      const cut = join(root, "cut");
      const { staged, ready } = restoringPaths(cut);
      for (const entry of [...entries, "genesis.cbor"])
        await cp(join(empty, entry), join(moved < 0 ? staged : ready, entry), { recursive: true });
      for (const entry of entries.slice(0, Math.max(0, moved)))
        await rename(join(ready, entry), join(cut, entry));
      await withGatewayPage(cut, {}, async () => {});
      const expected = moved < 0 ? ["page.json"] : [...entries, "genesis.cbor", "page.json"].sort();
      assert.equal((await readdir(cut)).sort(), expected);
      await rm(cut, { recursive: true });
    }
  }));

test.run();
