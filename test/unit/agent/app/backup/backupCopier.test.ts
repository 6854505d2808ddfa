/** A gateway's copy in a folder: what it restores, what a change costs, and what keeps the previous copy. */
import { randomBytes } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { keepBackupCode } from "../../../../../agent/app/backup/backupCodeFile.ts";
import { copyFileBytes } from "../../../../../agent/app/backup/copyFile.ts";
import { readPiece } from "../../../../../agent/app/backup/fullContents.ts";
import { openBackup } from "../../../../../agent/app/backup/openBackup.ts";
import { checkFile } from "../../../../../agent/app/backup/sealedStream.ts";
import { noteCopyContinued } from "../../../../../agent/config/stored/copyLineageFile.ts";
import { framed, readBackupIndex } from "../../../../../agent/core/records/backupCopy.ts";
import { verifySignature } from "../../../../../agent/core/signature.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import {
  CODE,
  copierOf,
  NEXT_CODE,
  newGatewayIn,
  writeIn,
} from "../../../../support/storage/copiedGateway.ts";
import { REAL_DISK } from "../../../../support/storage/realDisk.ts";

function testWithCopier(name, use) {
  test(name, () =>
    withTemporaryDirectory(async (root) => {
      const data = join(root, "oak");
      const file = join(root, "oak.backup");
      await newGatewayIn(data);
      const made = await copierOf(data, join(root, "copy"));
      const save = async () => {
        const index = readBackupIndex(await made.folder.read("index"), verifySignature);
        await writeFile(file, copyFileBytes({ index, block: made.folder.read }, "oak"));
        return file;
      };
      const saved = async (code = CODE) => {
        const files = new Map();
        for await (const record of (await openBackup(await checkFile(await save()), code)).records()) {
          const [path, content] = readPiece(record, file);
          files.set(path, (files.get(path) ?? "") + Buffer.from(content).toString("latin1"));
        }
        return Object.fromEntries(files);
      };
      const write = (path, content) => writeIn(data, path, content);
      await use({ ...made, root, data, write, save, saved });
    }),
  );
}

const digestsOf = ({ index }) => index.body.blocks.map(({ digest }) => digest);
const codeOf = (promise) => promise.catch((error) => error.code);

testWithCopier("edso restore takes the file of a copy, with the code in any case", async (made) => {
  const { root, data, write, copy, save } = made;
  await write("statements/1-96.cbor", randomBytes(600_000));
  await write("differences/7.cbor", "");
  await write("accounts/bills/a.json", "{}");
  await write("mismatch-reports.cbor", "reports");
  await copy();

  const back = join(root, "back");
  const answers = CODE.toLowerCase().replaceAll("-", "");
  const restored = await edso(["restore", await save(), "--data", back], { ...REAL_DISK, answers });
  assert.is(restored.exit, 0, restored.error);
  for (const path of [
    "keys/backup.key",
    "statements/1-96.cbor",
    "differences/7.cbor",
    "accounts/bills/a.json",
    "mismatch-reports.cbor",
  ])
    assert.ok((await readFile(join(back, path))).equals(await readFile(join(data, path))), path);
});

testWithCopier("a changed, cut or wrongly opened file is refused", async ({ copy, save }) => {
  await copy();
  const file = await save();
  const sound = await readFile(file);
  assert.is(await codeOf(openBackup(await checkFile(file), NEXT_CODE)), "BACKUP_PASSPHRASE_WRONG");

  const changed = (at) => sound.with(at, sound.at(at) ^ 1);
  for (const content of [changed(30), changed(95), changed(300), changed(-1), sound.subarray(0, -1)]) {
    await writeFile(file, content);
    assert.is(await codeOf(checkFile(file)), "BACKUP_DAMAGED");
  }

  // A stick may also have the blocks of a copy that was not completed.
  await writeFile(file, Buffer.concat([sound, framed(randomBytes(99))]));
  assert.is((await openBackup(await checkFile(file), CODE)).contents.name, "oak");
});

testWithCopier("each change adds little, and the number of blocks stays small", async (made) => {
  const { write, copy, saved } = made;
  const files = { "statements/large.cbor": randomBytes(1_200_000).toString("latin1") };
  await write("statements/large.cbor", Buffer.from(files["statements/large.cbor"], "latin1"));
  let before = await copy();
  assert.is((await copy()).kind, "unchanged");

  for (let day = 0; day < 40; day += 1) {
    files[`statements/${day}.cbor`] = randomBytes(2_000).toString("hex");
    await write(`statements/${day}.cbor`, files[`statements/${day}.cbor`]);
    const next = await copy();
    const added = next.index.body.blocks.filter(({ digest }) => !digestsOf(before).includes(digest));
    assert.ok(added.reduce((sum, { bytes }) => sum + bytes, 0) < 70_000);
    assert.ok(digestsOf(next).length < 26);
    before = next;
  }
  assert.equal(await saved(), files);
});

testWithCopier("a deleted or rewritten file leaves the folder with its block", async (made) => {
  const { data, write, copy, folder, saved } = made;
  await write("accounts/bills/a.json", "Ann");
  await write("accounts/bills/b.json", "Bob");
  await write("accounts/bills/c.json", "Cid");
  const first = await copy();

  await rm(join(data, "accounts/bills/a.json"));
  await write("accounts/bills/b.json", "erased");
  await copy();
  assert.equal(await saved(), { "accounts/bills/b.json": "erased", "accounts/bills/c.json": "Cid" });
  assert.not.ok((await folder.names()).includes(digestsOf(first)[0]));
});

testWithCopier("a lost or damaged block is packed again", async ({ write, copy, folder, saved }) => {
  await write("statements/a.cbor", "a");
  await write("statements/b.cbor", "b");
  await folder.remove(digestsOf(await copy())[0]);
  await folder.write(digestsOf(await copy())[0], Uint8Array.of(1));
  await write("statements/b.cbor", "c");
  await copy();
  assert.equal(await saved(), { "statements/a.cbor": "a", "statements/b.cbor": "c" });
});

const ARCHIVE = "statements/1-4.1-5.cbor.gz";

for (const path of [ARCHIVE, "differences/7.cbor.gz", "accounts/sheets/96.1.gz"])
  testWithCopier(`a damaged ${path} is replaced from the copy, and a new one is copied`, async (made) => {
    const { data, write, copy, saved } = made;
    const sound = gzipSync(randomBytes(1_200_000));
    const rewritten = gzipSync("rewritten");
    await write(path, sound);
    await copy();

    for (const damaged of [sound.subarray(0, 4_096), "", Buffer.from(sound).fill(0, 5_000, 5_512)]) {
      await write(path, damaged);
      assert.is((await copy()).kind, "unchanged");
      assert.ok(sound.equals(await readFile(join(data, path))));
    }

    await write(path, rewritten);
    await copy();
    assert.equal(await saved(), { [path]: rewritten.toString("latin1") });
  });

testWithCopier("a site's missing archive comes back, also after a read error", async (made) => {
  const { data, write, copier, folder, gather, saved } = made;
  const withLedger = async () => ({ ...(await gather()), height: 5 });
  await write(ARCHIVE, "archive");
  const [block] = digestsOf(await copier.copyInto(folder, withLedger)).slice(-1);
  await rm(join(data, ARCHIVE));

  const read = (name) => (name === block ? Promise.reject({ code: "EIO" }) : folder.read(name));
  assert.is(await codeOf(copier.copyInto({ ...folder, read }, withLedger)), "EIO");
  await copier.copyInto(folder, withLedger);
  assert.equal(await saved(), { [ARCHIVE]: "archive" });
  assert.is(await readFile(join(data, ARCHIVE), "utf8"), "archive");
});

testWithCopier("an archive that a rewind has removed stays away, however late the copy", async (made) => {
  const { data, write, copy, saved } = made;
  await write(ARCHIVE, "archive");
  const { index } = await copy();

  await rm(join(data, ARCHIVE));
  await noteCopyContinued(data, index.head);
  await copy();
  assert.equal(await saved(), {});
});

testWithCopier("a failure at any write keeps the previous copy, and frees its blocks", async (made) => {
  const { write, copy, copier, folder, gather, saved } = made;
  await write("statements/a.cbor", "old");
  await copy();
  const names = (await folder.names()).sort();

  await write("statements/a.cbor", "new");
  for (const failing of [0, 1, 2, 3]) {
    let writes = 0;
    const full = (name, content) =>
      writes++ === failing ? Promise.reject({ code: "ENOSPC" }) : folder.write(name, content);
    assert.is(await codeOf(copier.copyInto({ ...folder, write: full }, gather)), "ENOSPC");
    assert.equal([await saved(), (await folder.names()).sort()], [{ "statements/a.cbor": "old" }, names]);
  }
  await copy();
  assert.equal(await saved(), { "statements/a.cbor": "new" });
});

testWithCopier("a new code leaves no block of the old one", async ({ data, copy, folder, saved }) => {
  const first = await copy();
  await keepBackupCode(data, NEXT_CODE);
  const { head } = (await copy()).index;
  assert.equal([head.code, head.endedCodes], ["BBBB", ["AAAA"]]);
  assert.not.ok((await folder.names()).some((name) => digestsOf(first).includes(name)));
  assert.equal([await codeOf(saved()), await saved(NEXT_CODE)], ["BACKUP_PASSPHRASE_WRONG", {}]);

  await rm(join(data, "keys/backup.key"));
  assert.equal([(await copy()).kind, await saved(NEXT_CODE)], ["no-code", {}]);
});

testWithCopier("the order rises with a clock and a ledger that go back", async ({ world, write, copy }) => {
  const first = await copy();
  Object.assign(world, { nowMs: 0, height: 1 });
  await write("statements/a.cbor", "a");
  assert.ok((await copy()).index.head.order > first.index.head.order);
});

testWithCopier("only a gateway that was restored from the folder's copy replaces it", async (made) => {
  const { root, write, copy, save } = made;
  const restored = async (name) => {
    await edso(["restore", await save(), "--data", join(root, name)], { ...REAL_DISK, answers: CODE });
    return copierOf(join(root, name), join(root, "copy"));
  };
  await copy();
  const older = await restored("older");
  await write("statements/a.cbor", "a");
  const newest = await copy();
  const newer = await restored("newer");

  older.world.height = 99;
  assert.is((await older.copy()).kind, "newer");
  assert.is((await (await copierOf(join(root, "newer"), join(root, "copy"), "elm")).copy()).kind, "foreign");
  assert.ok((await newer.copy()).index.head.order > newest.index.head.order);
  assert.is((await copy()).kind, "newer", "the first gateway still runs");
});

testWithCopier("a ledger's segments are read once, and come back as one export", async (made) => {
  const { copier, folder, gather, saved, save } = made;
  const read = [];
  const segment = (name) => ({
    path: `ledger/${name}`,
    version: "",
    size: 1,
    content: () => {
      read.push(name);
      return [Buffer.from(name)];
    },
  });
  for (const names of [["b"], ["c", "b"], ["c", "a"]])
    await copier.copyInto(folder, async () => {
      const { label, sources } = await gather();
      return { label, sources: [...sources, ...names.map(segment)], height: 9 };
    });
  assert.equal([read, await saved()], [["b", "c", "a"], { "ledger.export": "ac" }]);
  assert.ok((await openBackup(await checkFile(await save()), CODE)).isFull);
});

test.run();
