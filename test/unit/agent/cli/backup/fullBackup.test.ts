/** `edso backup --full` and `edso restore` with stored ledgers: what is restored, and what is refused. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { voteJournalAtStart } from "../../../../../agent/adapters/journal/voteJournalAtStart.ts";
import { openStore } from "../../../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../../../agent/adapters/store/statementFiles.ts";
import { openAdminKey } from "../../../../../agent/app/admin/sealedAdminKey.ts";
import { readPiece, recordsOf } from "../../../../../agent/app/backup/fullContents.ts";
import { encode } from "../../../../../agent/core/codec.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { readerOf } from "../../../../support/commands/cliStreet.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import { verify } from "../../../../support/ledger/chainBuilder.ts";
import { REAL_DISK } from "../../../../support/storage/realDisk.ts";

const PASSPHRASE = "correct horse battery staple";
const STORED = join(import.meta.dirname, "../../../../released/formats");

const test = suite("edso backup --full");

function run(args: readonly string[], answers = PASSPHRASE) {
  const storeIn = (data: string) => openStore(join(data, "ledger"));
  return edso(args, {
    ...REAL_DISK,
    verify,
    answers,
    openStore: storeIn,
    openLedger: async (data) => readerOf(await storeIn(data), statementFiles(join(data, "statements"))),
    meterDefinitions: () => ["sdm120", "sdm630", "eastron-sdm630"].map((id) => ({ id }) as never),
  });
}

async function unpack(name: string, data: string): Promise<void> {
  await mkdir(data);
  execFileSync("tar", ["-xpzf", join(STORED, `${name}.tar.gz`), "--no-same-owner", "-C", data]);
}

async function abstentionIn(data: string) {
  const journal = await voteJournalAtStart(join(data, "votes.journal"));
  await journal.close();
  return journal.abstention()?.code ?? null;
}

test("restores a pruned ledger with its statements, and a gateway with neighbours does not vote at first", () =>
  withTemporaryDirectory(async (root) => {
    const data = join(root, "dep1");
    const file = join(root, "dep1.backup");
    const back = join(root, "back");
    await unpack("prunedLedger", data);
    await REAL_DISK.createKeys(join(data, "keys"));
    const made = await run(["backup", "--full", "--data", data, "--out", file]);
    assert.match(made.out, "  statements/\n  the ledger up to height 527\n", made.error);
    const restored = await run(["restore", file, "--data", back]);
    assert.match(restored.out, "restored up to height 527", restored.error);
    const { base, height, statementBlocks } = (
      await run(["ledger", "verify", "--json", "--data", back])
    ).json();
    assert.equal([base, height, statementBlocks], [512, 527, 512]);
    assert.is(await abstentionIn(back), "AMNESIA");
    assert.not.ok(existsSync(join(back, "ledger.export")));
  }));

test("restores a site's files byte for byte, lets its only gateway wait, and refuses a wrong or damaged file", () =>
  withTemporaryDirectory(async (root) => {
    const data = join(root, "site");
    const file = join(root, "site.backup");
    const back = join(root, "back");
    await unpack("site", data);
    await mkdir(join(data, "accounts/bills"));
    await writeFile(join(data, "accounts/bills/empty.json"), "");
    await writeFile(join(data, "accounts/bills/long.json"), Buffer.alloc(2_500_000, "0123456"));
    await writeFile(join(data, "accounts/bills/long.json.7-1.new"), "unfinished");
    assert.is((await run(["backup", "--full", "--data", data, "--out", file])).error, "");
    const sealed = await readFile(file);
    await failsWith(() => openAdminKey(sealed, PASSPHRASE), "ADMIN_KEY_FOREIGN");

    const restore = (from: string, answer = PASSPHRASE) => run(["restore", from, "--data", back], answer);
    await writeFile(join(root, "cut"), sealed.subarray(0, 2_000_000));
    assert.match((await restore(join(root, "cut"))).error, "BACKUP_DAMAGED");
    const changed = Buffer.from(sealed.subarray(0, -32));
    changed[changed.length - 100]! ^= 1;
    await writeFile(join(root, "changed"), [changed, createHash("sha256").update(changed).digest()]);
    assert.match((await restore(join(root, "changed"))).error, "BACKUP_PASSPHRASE_WRONG");
    assert.not.ok(existsSync(back));

    assert.match((await restore(file)).out.replace(/\s+/g, " "), "edso recover alone");
    assert.equal(await readdir(join(back, "accounts/bills")), ["empty.json", "long.json"]);
    for (const name of ["accounts/bills/long.json", "accounts/sheets/499440.1.gz", "accounts/tenants.json"])
      assert.ok((await readFile(join(back, name))).equals(await readFile(join(data, name))), name);
    const adminOf = async (place: string) =>
      (await REAL_DISK.loadIdentity(join(place, "grid-admin"))).publicKey;
    assert.equal(await adminOf(back), await adminOf(data));
    assert.is((await stat(join(back, "accounts"))).mode & 0o777, 0o700);
    assert.is(await abstentionIn(back), "AMNESIA");
  }));

test("a record may name no file outside the folders of a backup", async () => {
  const names = [
    "../x",
    "statements/../keys/ledger.key",
    "statements/..",
    "/etc/x",
    "votes.journal",
    "records/a/b",
  ];
  for (const name of names)
    await failsWith(async () => readPiece(encode([name, Uint8Array.of(1)]), "file"), "BACKUP_DAMAGED");
  assert.equal(readPiece(encode(["records/a", Uint8Array.of(1)]), "file"), ["records/a", Uint8Array.of(1)]);
});

test("records are found across chunks, and a truncated or oversized one is refused", async () => {
  const read = async (...pieces: number[][]) => {
    const content = (async function* () {
      for (const piece of pieces) yield Uint8Array.from(piece);
    })();
    const records: number[][] = [];
    for await (const record of recordsOf(content, "file")) records.push([...record]);
    return records;
  };
  assert.equal(await read([0, 0], [0, 2, 7], [8, 0, 0, 0, 1, 9]), [[7, 8], [9]]);
  await failsWith(() => read([0, 0, 0, 2, 7]), "BACKUP_DAMAGED");
  await failsWith(() => read([255, 0, 0, 0]), "BACKUP_DAMAGED");
});

test.run();
