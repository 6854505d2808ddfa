/** Which time a gateway reports to its street after a grid meter's `invert` has changed. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import { periodsToReport } from "../../../../../agent/core/metering/mismatchPeriods.ts";
import { enrolledSince } from "../../../../../agent/services/metering/enrolledSince.ts";
import { exchangedTime } from "../../../../../agent/services/metering/meterDirections.ts";
import { QUARTER_MS } from "../../../../support/base/quarterMs.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { RecordedHome } from "../../../../support/streets/recordedHome.ts";

const test = suite("meter directions");

/** Its consumption is counted as export for eight intervals, with a restart in between. */
async function reversedHome(): Promise<RecordedHome> {
  const home = await RecordedHome.start(["grid"]);
  await home.pass(4, [[0, 500]]);
  await home.restart("power cut");
  await home.pass(4, [[0, 500]]);
  return home;
}

/** Changes `invert` and restarts the gateway. With a serial number, a replacement is reported first. */
async function invert(home: RecordedHome, newSerial?: string): Promise<void> {
  const { registers } = home.meter;
  const exchanged: [number, number] = [registers[1], registers[0]];
  if (newSerial) assert.is(await home.street.tellSwap("a", 0, registers, exchanged, newSerial), "accept");

  Object.assign(home.meter, { invert: !home.meter.invert, registers: exchanged });
  await home.restart("stop");

  // A gateway reads its waiting swaps from its outbox of transactions, which this street does not have.
  for (const { content } of home.street.waiting().map(({ transaction }) => transaction))
    if (content.kind === "meter-swap") home.street.home("a").run!.metering.noteSwap(content.swap, newSerial!);
}

/** Returns the intervals of each period that is reported as `exchanged`, counted from the street's first. */
function reported({ records, street }: RecordedHome): readonly (readonly number[])[] {
  const time = { nowMs: street.gatewayClock().nowMs(), intervalMs: QUARTER_MS };
  return periodsToReport(records.mismatches(), [], time)
    .filter(({ cause }) => cause === "exchanged")
    .map(({ from, to }) => [from - FIRST_INTERVAL, (to ?? Infinity) - FIRST_INTERVAL]);
}

test("the time before an edited `invert` is reported, also after a power cut", async () => {
  const home = await reversedHome();
  assert.equal(reported(home), []);

  await invert(home);
  await home.pass(4, [[500, 0]]);
  await home.restart("power cut");
  await home.pass(2, [[500, 0]]);

  assert.equal(reported(home), [[0, 9]]);
});

test("the time before a replacement with the same device is reported, and is no fault", async () => {
  const home = await reversedHome();
  await invert(home, `${home.street.home("a").member.meters[0]!.serial}#2`);
  await home.pass(4, [[500, 0]]);

  assert.equal([reported(home), home.faults()], [[[0, 9]], []]);
});

test("a new meter with another direction leaves the old meter's time unreported", async () => {
  const home = await reversedHome();
  await invert(home, "another");
  await home.pass(4, [[500, 0]]);
  assert.equal(reported(home), []);

  // A later correction concerns only the new meter's time.
  await invert(home, "another#2");
  await home.pass(2, [[0, 500]]);
  assert.equal(reported(home), [[9, 13]]);
});

/** Restarts the gateway without its records, as after a restore, and lets it read the meter. */
async function restore(home: RecordedHome): Promise<void> {
  home.file = null;
  await home.restart("power cut");
  await home.pass(4, [[0, 500]]);
}

for (const how of ["edited", "reported as a replacement"])
  test(`the time before a restore is included if \`invert\` is ${how}`, async () => {
    const home = await reversedHome();
    await restore(home);
    await invert(home, how === "edited" ? undefined : `${home.street.home("a").member.meters[0]!.serial}#2`);
    await home.pass(4, [[500, 0]]);
    assert.equal(reported(home), [[0, 13]]);

    // The second direction has a known start.
    await invert(home);
    await home.pass(2, [[0, 500]]);
    assert.equal(reported(home).at(-1), [13, 17]);
  });

for (const [what, hasSwap, base, from] of [
  ["begins after the last swap", true, 0, 9],
  ["begins with the stored blocks if a swap lies before them", true, 12, 12],
  ["begins before the stored blocks if the meter was never swapped", false, 12, 0],
] as const)
  test(`the time before a restore ${what}`, async () => {
    const home = await reversedHome();
    home.keepSnapshot();
    if (hasSwap) await home.street.swap("a", 0);
    await home.pass(4, [[0, 500]]);
    home.keepSnapshot();

    home.base = base;
    await restore(home);
    await invert(home);
    await home.pass(2, [[500, 0]]);

    assert.equal(reported(home), [[from, 17]]);
  });

test("a later member's time begins with its first reading, and a ledger that is behind adds no time", async () => {
  const { street } = await reversedHome();
  const self = street.home("a").member.id;

  // This ledger admits the home after the genesis, and has its readings from the fourth block on.
  const { members } = street.context.genesis;
  const context = { ...street.context, genesis: { ...street.context.genesis, members: [] } };
  const state = { ...street.state, roster: { ...street.state.roster, added: members } };
  const blocks = street.blocks.map((one, at) =>
    at < 3 ? { ...one, body: { ...one.body, intervals: [] } } : one,
  );
  const block = async (at: number) => ({ block: encodeBlock(blocks[at - 1]!) });
  const store = { base: 0, block, snapshotHeights: () => [] } as never;

  const modules = { self, context, ledger: { state, next: street.next }, store };
  const startFor = async (since: number) =>
    (await enrolledSince(modules, { point: null, meter: 0, since: FIRST_INTERVAL + since })) - FIRST_INTERVAL;
  assert.equal([await startFor(6), await startFor(20)], [3, 20]);
});

test("the time begins an interval later if another mismatch of the meter began with it", () => {
  const before = { point: null, meter: 0, role: "grid", serial: "1#2", invert: false, since: 10 } as const;
  const now = { ...before, serial: "1#3", invert: true, since: 20 };
  const other = { ...exchangedTime(before, now, [], QUARTER_MS)!, cause: { kind: "direction" } } as const;

  assert.is(exchangedTime(before, now, [other], QUARTER_MS)?.sinceMs, 11 * QUARTER_MS);
});

test.run();
