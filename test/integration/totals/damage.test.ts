/** No damaged, outdated or foreign file of totals changes an answer, and the next pass repairs the directory. */
import { cp, mkdir, readdir, readFile, rename, rm, symlink, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { height } from "../../../agent/core/units.ts";
import type { AccountTotals } from "../../../agent/history/totals/accountTotals.ts";
import { checkTotals } from "../../../agent/history/totals/checkTotals.ts";
import type { HouseholdTotals } from "../../../agent/history/totals/householdTotals.ts";
import { openTotals } from "../../../agent/history/totals/openTotals.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { stopped, writeStreet } from "../../support/commands/cliStreet.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import {
  REKEY_AT,
  randomLedger,
  TotalsGateway,
  type TotalsLedger,
} from "../../support/streets/totalsStreet.ts";

const PLAN = { seed: 7, intervalMs: 3_600_000, blocks: 30, longestBlock: 8 };
const LEDGER = await randomLedger(PLAN);

/** Each gets the path of a file, and that of the next file of its kind. */
const DAMAGES: Readonly<Record<string, (path: string, next: string) => Promise<unknown>>> = {
  "a missing file": (path) => rm(path),
  "an empty file": (path) => truncate(path, 0),
  "a file cut within its checksum": (path) => truncate(path, 20),
  "a file cut within its content": (path) => truncate(path, 60),
  "a file of zeros": async (path) => writeFile(path, Buffer.alloc((await readFile(path)).length)),
  "a changed checksum": (path) => flipBit(path, 0),
  "a changed content": (path) => flipBit(path, 70),
  "a file with bytes appended": (path) => writeFile(path, "x", { flag: "a" }),
  "a file far too long": (path) => truncate(path, 5_000_000),
  "another day's content": (path, next) => cp(next, path),
  "a name with other intervals": (path) =>
    rename(
      path,
      path.replace(/\.(\d+)-(\d+)\./, (_, a, b) => `.${+a + 1}-${b}.`),
    ),
  "a name of another format": (path) => rename(path, path.replace(/-\d+-(\w{16})$/, "-0-$1")),
  "a directory in its place": (path) => rm(path).then(() => mkdir(join(path, "inner"), { recursive: true })),
  "a link that leads nowhere": (path) => rm(path).then(() => symlink(`${path}.gone`, path)),
  "a write that a power cut interrupted": (path) => rename(path, join(path, "../day.new")),
};

const test = suite("damaged daily totals");

test("a file that decompresses to more than the limit is not read, although its checksum is right", () =>
  withTemporaryDirectory(async (data) => {
    const { files } = new TotalsGateway(LEDGER, data);
    const file = {
      first: 1,
      last: 2,
      from: 3,
      to: 5,
      parent: "0".repeat(16),
      head: "1".repeat(16),
      series: "a",
    };
    await files.write(file, ["short"]);
    assert.equal(files.read(file), ["short"]);
    await files.write(file, ["x".repeat(17_000_000)]);
    assert.ok(files.read(file) === null);
  }));

test("every kind of damage to either kind of file is ignored, reported and repaired", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway(LEDGER, data);
    const { files } = await gateway.update();
    const sound = await contentsOf(gateway);
    const right = await answersOf(gateway.withoutTotals());
    for (const [name, damage] of Object.entries(DAMAGES)) {
      for (const kind of ["household", "accounts"]) {
        const paths = [...sound.keys()].filter((one) => one.includes(kind));
        await damage(paths[1] ?? "", paths[2] ?? "");
      }
      assert.equal(await answersOf(gateway), right, name);
      assert.is((await checkTotals(gateway.source())).checked, files - 2, name);
      assert.is((await gateway.update()).written, 2, name);
      assert.equal(await contentsOf(gateway), sound, name);
    }
  }));

const OTHER_LEDGERS: Readonly<Record<string, () => Promise<TotalsLedger>>> = {
  "a chain that was rewound and went on differently": () => randomLedger({ ...PLAN, forkAt: 14 }),
  "a longer chain, as before a restore": () => randomLedger({ ...PLAN, blocks: 45 }),
  "the time before the household's new key": () => randomLedger({ ...PLAN, blocks: REKEY_AT - 1 }),
  "another street": () => randomLedger({ ...PLAN, longestBlock: 7 }),
};

for (const [name, otherLedger] of Object.entries(OTHER_LEDGERS))
  test(`the totals of ${name} are ignored and replaced`, () =>
    withTemporaryDirectory(async (data) => {
      const gateway = new TotalsGateway(LEDGER, data);
      await gateway.update();
      const sound = await contentsOf(gateway);
      await new TotalsGateway(await otherLedger(), data).update();
      assert.not.equal(await contentsOf(gateway), sound);
      assert.equal(await answersOf(gateway), await answersOf(gateway.withoutTotals()));
      await gateway.update();
      assert.equal(await contentsOf(gateway), sound);
    }));

test("a neighbour's totals are not taken for the household's", () =>
  withTemporaryDirectory(async (data) => {
    await new TotalsGateway(LEDGER, data, "dep2").update();
    const gateway = new TotalsGateway(LEDGER, data);
    assert.equal(await answersOf(gateway), await answersOf(gateway.withoutTotals()));
  }));

test("the check finds a file with a right checksum and a wrong amount", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway(LEDGER, data);
    const { files } = gateway;
    await gateway.update();
    const { household, accounts } = await openTotals(gateway.source());
    const own = files.read<HouseholdTotals>(household[1]!)!;
    await files.write(household[1]!, { ...own, rows: own.rows.toReversed() });
    await failsWith(() => checkTotals(gateway.source()), "TOTALS_WRONG");
    await files.write(household[1]!, { ...own, neighbours: own.neighbours.slice(1) });
    await failsWith(() => checkTotals(gateway.source()), "TOTALS_WRONG");
    await files.write(household[1]!, own);
    const street = files.read<AccountTotals>(accounts[1]!)!;
    await files.write(accounts[1]!, { ...street, accounts: street.accounts.toReversed() });
    await failsWith(() => checkTotals(gateway.source()), "TOTALS_WRONG");
    await files.write(accounts[1]!, { ...street, balancesWh: street.balancesWh.with(-1, 123_456) });
    await failsWith(() => checkTotals(gateway.source()), "TOTALS_WRONG");
  }));

test("ledger verify counts the files, and fails on one that differs from its blocks", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway(LEDGER, data);
    const { files } = await gateway.update();
    await writeStreet({ ...LEDGER, release: null }, data);
    const verified = (...flags: string[]) =>
      edso(["ledger", "verify", "--data", data, ...flags], { ...stopped(LEDGER.disk, null), verify });
    await writeFile(join(gateway.files.directory, "notes.txt"), "");
    assert.equal((await verified("--json")).json().totals, { checked: files, unused: 1 });
    const [file] = (await openTotals(gateway.source())).household;
    await gateway.files.write(file!, { ...gateway.files.read<HouseholdTotals>(file!), rows: [] });
    const { exit, error } = await verified();
    assert.is(exit, 65);
    assert.match(error, "TOTALS_WRONG");
  }));

test("a block whose body is not the one in its header is never added up", () =>
  withTemporaryDirectory(async (data) => {
    const stored = LEDGER.disk.blocks.find(({ block }) => Buffer.from(block).includes("paid"))!;
    const block = Buffer.from(stored.block);
    block.write("owed", block.indexOf("paid"));
    const blocks = LEDGER.disk.blocks.with(stored.height - 1, { ...stored, block: Uint8Array.from(block) });
    const gateway = new TotalsGateway({ ...LEDGER, disk: { ...LEDGER.disk, blocks } }, data);
    const { detail } = await failsWith(() => gateway.update(), "TOTALS_SOURCE");
    assert.is(detail.height, height(stored.height));
  }));

test.run();

async function answersOf(gateway: TotalsGateway): Promise<unknown> {
  const first = gateway.ledger.context.genesis.firstInterval;
  const edges = [0, 23, 48, 61, 200].map((offset) => first + offset);
  return [
    await gateway.sums(edges),
    await gateway.dues(first + 30, first + 200),
    await gateway.summary(first + 5, first + 200, "Asia/Kolkata"),
  ];
}

/** Returns the bytes of each file by its path, oldest first. */
async function contentsOf({ files: { directory } }: TotalsGateway): Promise<ReadonlyMap<string, string>> {
  const names = (await readdir(directory)).sort((one, other) =>
    one.localeCompare(other, "en", { numeric: true }),
  );
  const paths = names.map((name) => join(directory, name));
  return new Map(await Promise.all(paths.map(async (path) => [path, await readFile(path, "hex")] as const)));
}

async function flipBit(path: string, offset: number): Promise<void> {
  const bytes = await readFile(path);
  bytes.writeUInt8(bytes.readUInt8(offset) ^ 1, offset);
  await writeFile(path, bytes);
}
