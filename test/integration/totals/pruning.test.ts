import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ForecastView } from "../../../agent/api/household/forecast.ts";
import type { LedgerQueries } from "../../../agent/app/statements/ledgerQueries.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { encodeArchive, readArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { checkTotals } from "../../../agent/history/totals/checkTotals.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { memoryStatements } from "../../support/fakes/memoryStatements.ts";
import { memoryStore, type StoreDisk } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import {
  agedLedger,
  agedStreet,
  FAST_AGEING,
  headStateOf,
  withArchives,
} from "../../support/streets/agedStreet.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";
import { TotalsGateway } from "../../support/streets/totalsStreet.ts";

const { context } = agedStreet();
const whole = await agedLedger();
const pruned = withArchives(whole);
const enrolled = { name: "dep5", id: enrolledMember(enrolmentOf("dep5").body) };
const pruning = {
  ...FAST_AGEING,
  context,
  enrolled,
  store: memoryStore(pruned),
  statements: pruned.statements,
};
while ((await pruneOldest(pruning, headStateOf(whole))) !== null);
const first = context.genesis.firstInterval;
/** Positions around both ends of the statement archives, where the households are active. */
const EDGES = [0, 10, 30, 245, 258, 300, 505, 520, 700].map((offset) => first + offset);
const SUMS = await new TotalsGateway({ context, disk: whole }, "absent", "dep5").sums(EDGES);

const test = suite("the daily totals of a pruned ledger");

test("pruning keeps the household's days and removes those of the neighbours' accounts", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway({ context, disk: whole }, data, "dep5");
    await gateway.update();
    gateway.ledger = { context, disk: pruned };
    const { written, removed } = await gateway.update();
    // Block 512 is in the 22nd day, whose file stays for the hours after it.
    assert.equal([written, removed], [0, 21]);
    assert.is(await gateway.sums(EDGES), SUMS);
    assert.equal(
      await gateway.dues(first + 600, first + 900),
      await gateway.withoutTotals().dues(first + 600, first + 900),
    );
    assert.is((await checkTotals(gateway.source())).unused, 0);
  }));

test("a snapshot hides the days before it, and a refill brings them back", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway({ context, disk: pruned }, data, "dep5");
    await gateway.update();
    for (const disk of [{ ...pruned, statements: memoryStatements() }, whole]) {
      gateway.ledger = { context, disk };
      const right = disk === whole ? SUMS : await gateway.withoutTotals().sums(EDGES);
      assert.is(await gateway.sums(EDGES), right);
      await gateway.update();
      assert.is(await gateway.sums(EDGES), right);
    }
  }));

test("the forecast is the same from totals, from blocks and block by block, and the totals save most reads", () =>
  withTemporaryDirectory(async (data) => {
    const gateway = new TotalsGateway({ context, disk: whole }, data, "dep5");
    let at = 511;
    const open = () => gateway.queries(() => ({ height: at, lastInterval: first + at - 1 }));
    const following = open();
    const fromBlocks = await forecastOf(following);
    const read = readBlock(whole.blocks[at - 1]!.block);
    if (read.kind !== "accept") throw new Error(read.code);
    const { excess, deficit } = read.value.body.intervals[0]!.outcome.signal;
    assert.equal(fromBlocks.last, { interval: first + 510, spareW: Number(excess - deficit) });
    assert.ok(fromBlocks.hours.some(({ spareW }) => spareW !== null));
    await gateway.update();
    gateway.blocksRead = 0;
    assert.equal(await forecastOf(open()), fromBlocks);
    assert.ok(gateway.blocksRead <= 26, `${gateway.blocksRead} blocks were read`);
    at += 1;
    assert.equal(await forecastOf(following), await forecastOf(open()));
  }));

test("the forecast leaves out pruned blocks, of which an archive has only the household's own part", async () => {
  const head = () => ({ height: 512, lastInterval: first + 511 });
  const known = async (disk: StoreDisk) => {
    const { hours } = await forecastOf(new TotalsGateway({ context, disk }, "absent", "dep5").queries(head));
    return hours.filter(({ spareW }) => spareW !== null).length;
  };
  assert.ok((await known(whole)) > 1);
  assert.is(await known(pruned), 0);
  // A snapshot comes with the block at its height.
  assert.is(await known({ ...pruned, statements: memoryStatements() }), 1);
});

test("a damaged archive and a neighbour's are skipped, and added up once the right ones are back", () =>
  withTemporaryDirectory(async (data) => {
    const second = readArchive((await pruned.statements.archive(257))!);
    if (second.kind !== "accept") throw new Error(second.code);
    const neighbours = encodeArchive({ ...second.value, keys: new Set([memberNamed(context, "dep1").id]) });
    const volume = async (at: number) => (at === 1 ? Uint8Array.of(0) : neighbours);
    const disk: StoreDisk = { ...pruned, statements: { ...pruned.statements, archive: volume } };
    const gateway = new TotalsGateway({ context, disk }, data, "dep5");
    assert.is((await gateway.update()).skippedVolumes, 2);
    gateway.ledger = { context, disk: pruned };
    assert.is((await gateway.update()).skippedVolumes, 0);
    assert.is(await gateway.sums(EDGES), SUMS);
  }));

test.run();

async function forecastOf(queries: LedgerQueries): Promise<ForecastView> {
  const view = await queries.forecast(0);
  return view.isComplete ? view : forecastOf(queries);
}
