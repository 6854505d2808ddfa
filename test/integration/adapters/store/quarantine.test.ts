/** Tests ledgers that are moved aside: their names, how many are kept, and what remains when space is needed. */
import { mkdir, readdir, readFile, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { dataDisk } from "../../../../agent/adapters/store/dataDisk.ts";
import {
  deleteOldMovedAside,
  emptyMovedAside,
  ledgersMovedAside,
  quarantineLedger,
} from "../../../../agent/adapters/store/quarantine.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const NOW_MS = Date.UTC(2026, 10, 26, 10, 48, 20, 500);
const test = suite("quarantine");

async function ledgerIn(parent: string, content: string): Promise<string> {
  const directory = join(parent, "ledger");
  await mkdir(directory);
  await writeFile(join(directory, "000005.ldb"), content);
  return directory;
}

test("moves a whole ledger to a name that contains the time", () =>
  withTemporaryDirectory(async (parent) => {
    const directory = await ledgerIn(parent, "blocks");
    const path = await quarantineLedger(directory, NOW_MS);
    assert.is(path, join(parent, "ledger.damaged-20261126T104820Z"));
    assert.is(await readFile(join(path ?? "", "000005.ldb"), "utf8"), "blocks");
    assert.equal(await readdir(parent), ["ledger.damaged-20261126T104820Z"]);
  }));

test("keeps the newest three once they are replaced, also of one second, and touches nothing else", () =>
  withTemporaryDirectory(async (parent) => {
    await mkdir(join(parent, "keys"));
    await writeFile(join(parent, "ledger.txt"), "");
    for (const [count, atMs] of [NOW_MS, NOW_MS, NOW_MS, NOW_MS + 60_000, NOW_MS + 86_400_000].entries())
      await quarantineLedger(await ledgerIn(parent, String(count)), atMs);
    assert.is((await ledgersMovedAside(join(parent, "ledger"))).length, 5);
    await deleteOldMovedAside(join(parent, "ledger"));
    const names = await ledgersMovedAside(join(parent, "ledger"));
    assert.equal(names, [
      "ledger.damaged-20261126T104820Z-03",
      "ledger.damaged-20261126T104920Z",
      "ledger.damaged-20261127T104820Z",
    ]);
    assert.equal((await readdir(parent)).sort(), ["keys", ...names, "ledger.txt"].sort());
  }));

test("keeps the oldest and largest ledger while twenty smaller ones are moved aside after it", () =>
  withTemporaryDirectory(async (parent) => {
    const first = await quarantineLedger(await ledgerIn(parent, "all blocks of a year"), NOW_MS);
    for (let count = 1; count <= 20; count += 1)
      await quarantineLedger(await ledgerIn(parent, "a few"), NOW_MS + count * 60_000);
    assert.is((await ledgersMovedAside(join(parent, "ledger"))).length, 8);
    assert.is(await readFile(join(first ?? "", "000005.ldb"), "utf8"), "all blocks of a year");
  }));

test("reports when there is no ledger to move aside", () =>
  withTemporaryDirectory(async (parent) => {
    assert.is(await quarantineLedger(join(parent, "ledger"), NOW_MS), null);
    assert.equal(await ledgersMovedAside(join(parent, "nowhere", "ledger")), []);
  }));

test("deletes the content of quarantined ledgers when space is needed, and keeps their names", () =>
  withTemporaryDirectory(async (parent) => {
    const directory = await ledgerIn(parent, "12345");
    await quarantineLedger(directory, NOW_MS);
    await ledgerIn(parent, "in use");
    assert.is(await emptyMovedAside(directory), 5);
    assert.is((await ledgersMovedAside(directory)).length, 1);
    assert.is(await readFile(join(directory, "000005.ldb"), "utf8"), "in use");
    assert.is(await emptyMovedAside(directory), 0);
  }));

test("erases only the damaged copies that are older than a time", () =>
  withTemporaryDirectory(async (parent) => {
    const journal = join(parent, "votes.journal.damaged");
    await writeFile(journal, "votes");
    await utimes(journal, new Date(NOW_MS), new Date(NOW_MS));
    for (const atMs of [NOW_MS, NOW_MS + 60_000])
      await quarantineLedger(await ledgerIn(parent, "blocks"), atMs);
    const filesAfter = async (beforeMs) => {
      await dataDisk(parent).eraseDamagedBefore(beforeMs);
      return (await readdir(parent, { recursive: true })).filter((name) => /ldb|journal/.test(name)).sort();
    };

    assert.is((await filesAfter(NOW_MS - 1_000)).length, 3);
    assert.equal(await filesAfter(NOW_MS + 30_000), ["ledger.damaged-20261126T104920Z/000005.ldb"]);
  }));

test.run();
