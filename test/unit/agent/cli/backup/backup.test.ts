/**
 * `edso backup` and `edso restore` with real files: what is restored, what is refused, and what a refusal leaves
 * behind.
 */
import { createHash } from "node:crypto";
import fs, { existsSync } from "node:fs";
import { copyFile, mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { voteJournalAtStart } from "../../../../../agent/adapters/journal/voteJournalAtStart.ts";
import { loadConfig } from "../../../../../agent/config/settings/load.ts";
import { changeAccounts } from "../../../../../agent/config/stored/accountsStore.ts";
import { storedClaimCode } from "../../../../../agent/config/stored/claimCodeFile.ts";
import { shortCodeOf } from "../../../../../agent/core/membership/shortCode.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { type CliOverrides, edso } from "../../../../support/commands/cliWorld.ts";
import { REAL_DISK } from "../../../../support/storage/realDisk.ts";

const VECTORS = join(import.meta.dirname, "../../../../vectors");
const FORMAT_1 = join(VECTORS, "backupFormat1.backup");
const FORMAT_1_PASSPHRASE = join(VECTORS, "backupFormat1.passphrase");
const PASSPHRASE = "correct horse battery staple";
const INIT = "init --name dep1 --street street --line /dev/ttyUSB0 --meter consumption:sdm630:1:A1".split(
  " ",
);

const backup = suite("edso backup");

backup("holds a whole change of the accounts that is made while it runs", async () => {
  await withTemporaryDirectory(async (root) => {
    const [data, file, back] = ["dep1", "dep1.backup", "back"].map((name) => join(root, name)) as Three;
    const paths = ["accounts/tenants.json", "accounts/adjustments.json"];
    const change = (text: string) =>
      changeAccounts(data, Date.now, { kind: "flats" }, ({ files }) =>
        paths.map((path) => files.set(path, text)),
      );
    await edso([...INIT, "--data", data], REAL_DISK);
    await change("{}");
    // The backup reads one of these files at its start. It lists the others later, and the change comes just then.
    const { readdir: realReaddir } = fs.promises;
    let listings = 0;
    fs.promises.readdir = async (path, ...rest) => {
      if (path === join(data, "accounts/history") && existsSync(file) && ++listings === 2)
        await change("{ }");
      return realReaddir(path, ...rest);
    };
    syncBuiltinESMExports();
    const made = await edso(["backup", "--data", data, "--out", file], {
      ...REAL_DISK,
      answers: [PASSPHRASE, PASSPHRASE],
    }).finally(() => {
      fs.promises.readdir = realReaddir;
      syncBuiltinESMExports();
    });
    assert.is(made.exit, 0, made.error);
    await edso(["restore", file, "--data", back], { ...REAL_DISK, answers: PASSPHRASE });
    assert.equal(await Promise.all(paths.map((path) => readFile(join(back, path), "utf8"))), ["{ }", "{ }"]);
  });
});

backup("restores keys, configuration and enrolment, but no vote journal", async () => {
  await withTemporaryDirectory(async (root) => {
    const [data, file, back] = ["dep1", "dep1.backup", "back"].map((name) => join(root, name)) as Three;
    await edso([...INIT, "--data", data], REAL_DISK);
    const questions: string[] = [];
    const made = await edso(["backup", "--data", data, "--out", file], {
      ...REAL_DISK,
      answers: [PASSPHRASE, PASSPHRASE],
      onQuestion: (question, echo) => questions.push(`${echo} ${question}`),
    });
    assert.equal([made.exit, made.error], [0, ""]);
    assert.equal(questions, ["hidden new passphrase for the backup: ", "hidden confirm passphrase: "]);
    assert.match(made.out, "It has no genesis");
    assert.is((await stat(file)).mode & 0o777, 0o600);
    assert.not.match(await readFile(file, "latin1"), "dep1");
    const restored = await edso(["restore", file, "--data", back], { ...REAL_DISK, answers: PASSPHRASE });
    assert.is(restored.exit, 0, restored.error);
    assert.match(restored.error, "the old gateway must never run again with these keys");
    assert.match(restored.out, `edso start --data ${back}`);
    for (const name of [
      "edso.yaml",
      "enrolment.cbor",
      "edso.schema.json",
      "keys/ledger.key",
      "keys/records.key",
    ])
      assert.equal(await readFile(join(back, name)), await readFile(join(data, name)), name);
    assert.is((await stat(join(back, "keys"))).mode & 0o777, 0o700);
    assert.is((await stat(join(back, "keys/ledger.key"))).mode & 0o777, 0o600);
    const journal = await voteJournalAtStart(join(back, "votes.journal"));
    assert.equal(journal.abstention(), {
      code: "AMNESIA",
      reason: "amnesia: the keys were restored from a backup",
    });
    await journal.close();
  });
});

backup("backup and restore name the files of other services, which no backup contains", async () => {
  await withTemporaryDirectory(async (root) => {
    const [data, file, back] = ["dep1", "dep1.backup", "back"].map((name) => join(root, name)) as Three;
    await edso([...INIT, "--data", data], REAL_DISK);
    const services = [
      'notify: { url: "http://127.0.0.1/topic", format: ntfy, tokenFile: token }',
      'mqtt: { url: "mqtts://127.0.0.1", username: edso, passwordFile: password, caFile: /etc/ca.pem }',
      'objectStore: { url: "http://127.0.0.1/bucket", accessKeyId: id, secretFile: secret }',
    ];
    await writeFile(join(data, "edso.yaml"), `\n${services.join("\n")}\n`, { flag: "a" });
    const world = { ...REAL_DISK, answers: [PASSPHRASE, PASSPHRASE] };
    const made = await edso(["backup", "--data", data, "--out", file], world);
    const restored = await edso(["restore", file, "--data", back], { ...world, answers: PASSPHRASE });
    const listed = (at: string) => `: ${at}/password, /etc/ca.pem, ${at}/token, ${at}/secret`;
    assert.match(made.out.replace(/\s+/g, " "), listed(data), made.error);
    assert.match(restored.out.replace(/\s+/g, " "), listed(back));
  });
});

backup("a file of format 1 opens, whichever way the passphrase's accents are written", async () => {
  await withTemporaryDirectory(async (root) => {
    const passphrase = (await readFile(FORMAT_1_PASSPHRASE, "utf8")).normalize("NFD");
    const given = join(root, "passphrase");
    await writeFile(given, `\ufeff${passphrase}`);
    const data = join(root, "dep1");
    const run = await edso(["restore", FORMAT_1, "--data", data, "--passphrase-file", given], REAL_DISK);
    assert.is(run.exit, 0, run.error);
    const config = loadConfig(join(data, "edso.yaml"), {});
    assert.equal([config.dataDirectory, config.genesisFile], [data, join(data, "genesis.cbor")]);
    assert.is(config.lines[0]?.meters[0]?.definition, join(data, "definitions/acme-m3.yaml"));
    assert.equal((await readdir(data)).sort(), [
      "backup-lineage.cbor",
      "definitions",
      "edso.schema.json",
      "edso.yaml",
      "enrolment.cbor",
      "genesis.cbor",
      "keys",
      "meter-series.json",
      "mqtt-sensors.json",
      "restored",
      "votes.journal",
    ]);
    assert.match(
      await readFile(join(data, "edso.yaml"), "utf8"),
      /^dataDirectory: "\." {3}# on the big disk$/m,
    );
  });
});

backup(
  "nothing is restored with a wrong passphrase, or from a damaged, truncated, newer or unrelated file",
  async () => {
    const sound = await readFile(FORMAT_1);
    const changed = (at: number) => Buffer.from(sound.map((byte, index) => (index === at ? byte ^ 1 : byte)));
    await withTemporaryDirectory(async (root) => {
      const file = join(root, "given");
      const data = join(root, "new", "dep1");
      for (const [what, content, exit, code] of [
        ["wrong passphrase", sound, 77, "BACKUP_PASSPHRASE_WRONG"],
        ["a bit of the format", changed(12), 65, "BACKUP_DAMAGED"],
        ["a bit of the content", changed(900), 65, "BACKUP_DAMAGED"],
        ["a bit of the checksum", changed(sound.length - 1), 65, "BACKUP_DAMAGED"],
        ["cut", sound.subarray(0, -1), 65, "BACKUP_DAMAGED"],
        ["cut in its first word", sound.subarray(0, 5), 65, "BACKUP_DAMAGED"],
        ["empty", Buffer.alloc(0), 65, "BACKUP_DAMAGED"],
        ["longer", Buffer.concat([sound, Buffer.of(10)]), 65, "BACKUP_DAMAGED"],
        ["newer", resealed(changed(12).fill(5, 12, 13)), 65, "BACKUP_NEWER"],
        ["asks for all memory", resealed(Buffer.from(sound).fill(40, 13, 14)), 65, "BACKUP_DAMAGED"],
        ["another file", Buffer.from("name: dep1\n"), 65, "BACKUP_FOREIGN"],
      ] as const) {
        await writeFile(file, content);
        const run = await edso(["restore", file, "--data", data], { ...REAL_DISK, answers: PASSPHRASE });
        assert.is(run.exit, exit, what);
        assert.match(run.error, new RegExp(`why: .*\\n {2}next: .*\\n {2}code: ${code}\\n`), what);
        assert.not(existsSync(join(root, "new")), what);
      }
    });
  },
);

backup("an interrupted restore leaves the directory empty, and a file is refused as the directory", () =>
  withTemporaryDirectory(async (root) => {
    const args = ["restore", FORMAT_1, "--passphrase-file", FORMAT_1_PASSPHRASE, "--data"];
    const exits: number[] = [];
    await edso([...args, root], {
      ...REAL_DISK,
      onListen: (send) => send("SIGTERM"),
      exitNow: (code) => void exits.push(code),
    });
    assert.equal([exits, await readdir(root)], [[143], []]);
    const file = join(root, "file");
    await writeFile(file, "mine");
    const refused = await edso([...args, file], REAL_DISK);
    assert.equal([refused.exit, await readFile(file, "utf8")], [73, "mine"]);
    assert.match(refused.error, "is not a directory");
  }),
);

backup(
  "restores only into a new or empty directory, and leaves it unchanged when a write fails",
  async () => {
    await withTemporaryDirectory(async (root) => {
      const args = ["restore", FORMAT_1, "--passphrase-file", FORMAT_1_PASSPHRASE, "--data"];
      const taken = join(root, "taken");
      await mkdir(taken);
      await writeFile(join(taken, "votes.journal"), "mine");
      const refused = await edso([...args, taken], REAL_DISK);
      assert.equal([refused.exit, await readdir(taken)], [73, ["votes.journal"]]);
      assert.match(refused.error, "code: RESTORE_NOT_EMPTY");
      const empty = join(root, "empty");
      await mkdir(empty);
      const full = Object.assign(new Error("no space"), { code: "ENOSPC" });
      const failing: CliOverrides = { ...REAL_DISK, loadIdentity: () => Promise.reject(full) };
      const failed = await edso([...args, empty], failing);
      assert.equal([failed.exit, await readdir(empty)], [74, []]);
      await edso([...args, join(root, "a", "b")], failing);
      assert.not(existsSync(join(root, "a")));
    });
  },
);

backup("restores onto a new SD card and replaces its setup code, unless a write fails", async () => {
  await withTemporaryDirectory(async (card) => {
    const own = ["claim-code", "page.json"];
    const code = shortCodeOf(new Uint8Array(5));
    for (const name of own) await writeFile(join(card, name), code);
    const args = ["restore", FORMAT_1, "--passphrase-file", FORMAT_1_PASSPHRASE, "--data", card];
    await edso(args, { ...REAL_DISK, loadIdentity: () => Promise.reject(new Error("no space")) });
    assert.equal([(await readdir(card)).sort(), await storedClaimCode(card)], [own, code]);
    assert.is((await edso(args, REAL_DISK)).exit, 0);
    for (const name of [...own, "keys", "edso.yaml"]) assert.ok(existsSync(join(card, name)), name);
    assert.not.ok([code, null].includes(await storedClaimCode(card)));
  });
});

backup("refuses an existing file, a weak passphrase, mismatched passphrases and invalid keys", async () => {
  await withTemporaryDirectory(async (root) => {
    const data = join(root, "dep1");
    const out = join(root, "dep1.backup");
    await edso([...INIT, "--data", data], REAL_DISK);
    const attempt = (answers: CliOverrides["answers"], path = out) =>
      edso(["backup", "--data", data, "--out", path], { ...REAL_DISK, answers: answers ?? "" });
    assert.match((await attempt(["too short"])).error, "it has 9 characters and needs at least 12");
    assert.match((await attempt([PASSPHRASE, "another"])).error, "code: BACKUP_PASSPHRASES_DIFFER");
    assert.match((await attempt("")).error, "code: BACKUP_PASSPHRASE_WEAK");
    assert.match((await attempt(PASSPHRASE, join(data, "edso.yaml"))).error, "code: CLI_FILE_EXISTS");
    await copyFile(join(data, "keys/ledger.key"), join(data, "keys/records.key"));
    assert.match((await attempt(PASSPHRASE)).error, "code: KEY_FILE_MALFORMED");
    assert.not(existsSync(out));
  });
});

backup.run();

type Three = [string, string, string];

/** Returns the file with a matching checksum, as a later release or a forger would write it. */
function resealed(file: Buffer): Buffer {
  const body = file.subarray(0, -32);
  return Buffer.concat([body, createHash("sha256").update(body).digest()]);
}
