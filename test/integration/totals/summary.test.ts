/** `edso statement --summary` takes whole days from the totals, and prints what the blocks give. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeArchive, readArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import type { ArchiveStore } from "../../../agent/ports/archiveStore.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { type CliStreet, running, stopped, writeStreet } from "../../support/commands/cliStreet.ts";
import { type CliOverrides, edso } from "../../support/commands/cliWorld.ts";
import { emptyStoreDisk, memoryStore, type StoreDisk } from "../../support/fakes/memoryStore.ts";
import { FIRST_INTERVAL, verify } from "../../support/ledger/chainBuilder.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
  type Wish,
} from "../../support/ledger/paperLedger.ts";
import { agedStreet, FAST_AGEING, headStateOf, withArchives } from "../../support/streets/agedStreet.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";
import { paidBy, prepaidSite, steps } from "../../support/streets/prepaidSite.ts";
import { TotalsGateway } from "../../support/streets/totalsStreet.ts";

const street = agedStreet({ gateways: 4, newcomers: ["dep3", "dep4"] });
const { context } = street;
const first = context.genesis.firstInterval;
const idOf = (name: string) => enrolledMember(enrolmentOf(name).body);
const whole = await fourArchives();
const pruned = await prunedBy("dep2");

const test = suite("a summary from the daily totals");

test("the command prints the same with and without totals, and with the agent running or stopped", () =>
  withTemporaryDirectory(async (directory) => {
    const agreed = { street, disk: pruned, release: null };
    const data = await writeStreet(agreed, join(directory, "a"));
    const plain = await writeStreet(agreed, join(directory, "b"));
    await new TotalsGateway({ context, disk: whole }, data, "dep2").update();
    const disk = withChangedArchives({ ranges: async () => (await pruned.statements.ranges()).slice(2) });
    const opened: number[] = [];
    const watched = { ...disk, statements: { ...disk.statements, archive: counted(opened) } };
    const client = servedBy(watched);
    const asked = [
      "statement",
      "--member",
      "dep2",
      "--summary",
      "--from",
      `${first}`,
      "--to",
      `${first + 1_100}`,
    ];
    for (const format of [[], ["--json"], ["--csv", "--by", "month"]]) {
      const args = [...asked, "--time-zone", "Asia/Kathmandu", ...format, "--data"];
      const { exit, out, error } = await edso([...args, plain], { ...stopped(disk, null), verify });
      assert.equal([exit, error.includes("the statement covers only")], [0, true]);
      const summed = await edso([...args, data], {
        ...(format.length === 1 ? client : stopped(disk, null)),
        verify,
      });
      assert.equal([summed.exit, summed.out, summed.error], [exit, out, error]);
    }
    assert.ok(opened.length > 0);
  }));

test("closed days cost no block, and only the archives at the edges and around a new key are opened", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway({ context, disk: whole }, data, "dep2");
    await gateway.update();
    const right = await gateway.withoutTotals().summary(first + 10, first + 1_000, "America/St_Johns");
    gateway.blocksRead = 0;
    assert.is(await gateway.summary(first + 10, first + 1_000, "America/St_Johns"), right);
    // Less than a day at each edge, and the searches for them.
    assert.ok(gateway.blocksRead < 48 + 25, `${gateway.blocksRead} blocks`);
    const opened: number[] = [];
    gateway.ledger = { context, disk: withChangedArchives({ archive: counted(opened) }) };
    assert.is(await gateway.summary(first + 10, first + 1_000, "America/St_Johns"), right);
    assert.equal(opened, [769, 257, 1]);
  }));

test("a period that a missing archive or a neighbour's cuts short begins where it does without totals", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway({ context, disk: whole }, data, "dep2");
    await gateway.update();
    const oldest = readArchive((await pruned.statements.archive(1))!);
    if (oldest.kind !== "accept") throw new Error(oldest.code);
    const neighbours = encodeArchive({ ...oldest.value, keys: new Set([idOf("dep1")]) });
    for (const disk of [
      withChangedArchives({ ranges: async () => (await pruned.statements.ranges()).toSpliced(1, 1) }),
      withChangedArchives({ archive: async (at) => (at === 1 ? neighbours : pruned.statements.archive(at)) }),
    ]) {
      gateway.ledger = { context, disk };
      assert.match(await sameSummary(gateway, first, first + 1_100), /true]$/);
    }
  }));

test("keys that the membership history lacks are still found in the archives", () =>
  withTemporaryDirectory(async (data) => {
    for (const [name, disk] of [
      ["dep2", pruned],
      ["dep4", await prunedBy("dep4")],
    ] as const) {
      const gateway = new TotalsGateway({ context, disk: whole }, data, name);
      // The totals know no more keys than the reader does at first.
      const changes = whole.changes?.slice(1) ?? [];
      gateway.ledger = { context, disk: { ...whole, changes } };
      await gateway.update();
      gateway.ledger = { context, disk: { ...disk, changes: name === "dep2" ? [] : changes } };
      assert.match(await sameSummary(gateway, first, first + 1_100), name === "dep2" ? "dep3" : "dep2");
    }
  }));

test("a site's gateway and flat have the same summaries", () =>
  withTemporaryDirectory(async (data) => {
    const { site, sign, pass } = await prepaidSite();
    await sign(steps(paidBy(1, 222_000n), paidBy(2, 333n)));
    await pass(50);
    const ledger = { context: site.agent!.ledger.next, disk: site.gateways.gateway.disks.store };
    for (const name of ["gateway", "flat-1"]) {
      const gateway = new TotalsGateway(ledger, data, name);
      assert.ok((await gateway.update()).written > 0);
      await sameSummary(gateway, FIRST_INTERVAL, FIRST_INTERVAL + 100);
    }
  }));

test.run();

async function sameSummary(gateway: TotalsGateway, from: number, to: number): Promise<string> {
  const right = await gateway.withoutTotals().summary(from, to, "Europe/Berlin");
  assert.is(await gateway.summary(from, to, "Europe/Berlin"), right);
  return right;
}

/** Returns dependencies with an agent that answers from this disk. */
function servedBy(disk: StoreDisk): CliOverrides {
  const { height, head } = headStateOf(disk);
  const agent = { status: async () => ({ ledger: { height, head, base: disk.base } }) };
  return running({ street: { gateway: () => ({ agent }) }, disk } as unknown as CliStreet);
}

function withChangedArchives(changed: Partial<ArchiveStore>): typeof pruned {
  return { ...pruned, statements: { ...pruned.statements, ...changed } };
}

function counted(opened: number[]): ArchiveStore["archive"] {
  return (at) => {
    opened.push(at);
    return pruned.statements.archive(at);
  };
}

/** Returns 1,024 hours that are due to be pruned, in which dep1 becomes dep3 and then dep4. */
async function fourArchives(): Promise<StoreDisk> {
  const disk = emptyStoreDisk();
  const ledger = await paperLedger(context, memoryStore(disk));
  const households = new PaperHouseholds();
  households.handOver("dep1", "dep3");
  households.handOver("dep3", "dep4");
  const rekey = (before: string, after: string): Wish => ({
    content: {
      kind: "roster",
      change: { kind: "rekey", member: idOf(before), enrolment: enrolmentOf(after) },
    },
  });
  const wishes: Readonly<Record<number, Wish>> = { 100: rekey("dep1", "dep3"), 256: rekey("dep3", "dep4") };
  for (let at = 1; at <= 1_024 + 15; at += 1) {
    // Signing readings for every hour would take too long.
    const readings = at % 55 < 2 ? paperReadings(ledger, households) : [];
    const intervals = at > 1_024 ? Array.from({ length: 96 }, () => []) : [readings];
    await commitPaper(ledger, { intervals, wish: wishes[at] });
  }
  return disk;
}

async function prunedBy(name: string) {
  const disk = withArchives(whole);
  const modules = {
    ...FAST_AGEING,
    context,
    enrolled: { name, id: idOf(name) },
    statements: disk.statements,
  };
  while ((await pruneOldest({ ...modules, store: memoryStore(disk) }, headStateOf(whole))) !== null);
  return disk;
}
