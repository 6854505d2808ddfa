/** What is settled after a meter's `invert` has changed, and which time the gateway reports to its street. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { causeOf } from "../../../../../agent/app/accounts/doubts/miscountedEnergy.ts";
import { encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import { periodsToReport } from "../../../../../agent/core/metering/mismatchPeriods.ts";
import { DAY_MS } from "../../../../../agent/core/units.ts";
import { openBaselines } from "../../../../../agent/services/metering/baselines.ts";
import { enrolledSince } from "../../../../../agent/services/metering/enrolledSince.ts";
import { exchangedTime } from "../../../../../agent/services/metering/meterDirections.ts";
import { QUARTER_MS } from "../../../../support/base/quarterMs.ts";
import { HourlyMeter } from "../../../../support/fakes/hourlyMeter.ts";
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

/** Returns the intervals of each period that is reported with a cause, counted from the street's first. */
function reported(
  { records, street }: RecordedHome,
  wanted = "exchanged",
  laterMs = DAY_MS,
): readonly (readonly number[])[] {
  const time = { nowMs: street.gatewayClock().nowMs(), intervalMs: QUARTER_MS };
  return periodsToReport(records.mismatches(time.nowMs + laterMs), [], time)
    .filter((period) => causeOf(period) === wanted)
    .map(({ from, to }) => [from - FIRST_INTERVAL, (to ?? Infinity) - FIRST_INTERVAL]);
}

test("the time before an edited `invert` is reported, also after a power cut", async () => {
  const home = await reversedHome();
  assert.equal(reported(home), []);

  await invert(home);
  await home.pass(4, [[500, 0]]);
  await home.restart("power cut");
  await home.pass(2, [[500, 0]]);

  assert.equal(reported(home), [[0, 10]]);
});

/** Returns the generation and the consumption that are settled for the intervals after an edit of `invert`. */
async function settledAfterEdit(home: RecordedHome, pass: () => Promise<void>): Promise<readonly number[]> {
  const before = home.settled();
  await invert(home);
  await pass();
  return home.settled().map((wh, at) => wh - before[at]!);
}

// The meters show these registers at first. 500 Wh flow in each interval, and are counted in the wrong register for eight.
const REGISTERS = {
  "are new": [0, 0],
  "differ by 3 kWh": [1_000_000, 1_007_000],
  "have the real flow 20 kWh ahead": [1_000_000, 1_016_000],
  "have the real flow 20 kWh behind": [1_024_000, 1_000_000],
  "are far apart": [5_000, 3_000_000],
} as const;

for (const [what, [otherWh, realWh]] of Object.entries(REGISTERS))
  for (const hasPower of [true, false]) {
    const name = `whose counters ${what}, ${hasPower ? "with" : "without"} power`;
    const power = (watts: number) => (hasPower ? watts : undefined);

    for (const [role, cause] of [
      ["grid", "exchanged"],
      ["consumption", "uncounted"],
    ] as const)
      test(`an edited \`invert\` costs only two intervals of a ${role} meter ${name}`, async () => {
        const home = await RecordedHome.start([role], { registers: [otherWh, realWh] });
        await home.pass(8, [[0, 500]], power(-2_000));

        const settled = await settledAfterEdit(home, () => home.pass(50, [[500, 0]], power(2_000)));

        assert.equal(settled, [0, 48 * 500]);
        assert.equal(
          [reported(home, cause), home.faults()],
          [[[0, 10]], ["METER_ENERGY_LOST 0.5 kWh of import"]],
        );
      });

    // The other meter counts 100 Wh of import in each interval.
    for (const [other, expected, uncounted] of [
      ["consumption", [47 * 500, 47 * 100], [[0, 11]]],
      ["grid", [47 * 500, 47 * 500 + 50 * 100], []],
    ] as const)
      test(`an edited \`invert\` costs only three intervals of a generator with a ${other} meter, ${name}`, async () => {
        const home = await RecordedHome.start(["generation", other], { registers: [realWh, otherWh] });
        await home.pass(8, [[500, 0], 100], power(2_000));

        const settled = await settledAfterEdit(home, () => home.pass(50, [[0, 500], 100], power(-2_000)));

        // A generator without power counts as idle, so the consumption is settled until the reset.
        const idleWh = other === "consumption" && !hasPower ? 200 : 0;
        assert.equal(settled, [expected[0], expected[1] + idleWh]);
        assert.equal(reported(home, "uncounted").slice(0, 1), uncounted);
      });
  }

test("the new baseline of an edited `invert` outlasts a silent meter and further restarts", async () => {
  const home = await RecordedHome.start(["consumption"], { registers: [0, 16_000] });
  await home.pass(8, [[0, 500]]);

  const settled = await settledAfterEdit(home, async () => {
    for (const isSilent of [true, false]) {
      home.meter.isSilent = isSilent;
      await home.pass(1, [500]);
      await home.restart("stop");
    }
    await home.pass(10, [500]);
  });

  assert.equal([settled, reported(home, "uncounted")], [[0, 8 * 500], [[0, 12]]]);
});

test("an edit of `invert` before the first reading replaces the stored baseline", async () => {
  const home = await RecordedHome.start(["consumption"], { registers: [0, 16_000] });
  const own = home.street.home("a");
  own.baselineOf = await openBaselines({ load: async () => null, keep: async () => {} }, own.log);
  await home.restart("stop");
  await home.pass(1, [[0, 500]]);

  await invert(home);
  await home.pass(1, [500]);

  assert.equal(own.baselineOf(own.member).get()?.registers, [[17_000n]]);
});

test("an edit of `invert` is noticed after a swap that has kept the device and its direction", async () => {
  const home = await reversedHome();
  const { registers } = home.meter;
  await home.street.tellSwap(
    "a",
    0,
    registers,
    registers,
    `${home.street.home("a").member.meters[0]!.serial}#2`,
  );
  await home.pass(4, [[0, 500]]);

  assert.equal(await settledAfterEdit(home, () => home.pass(10, [[500, 0]])), [0, 8 * 500]);
  assert.equal(reported(home), [[0, 14]]);
});

test("a metering point's direction is recorded apart from the household's", async () => {
  const home = await reversedHome();
  const flat = (invert: boolean) => [{ point: "flat-1", role: "consumption", invert }] as never;
  const [observed] = home.records.observationsOf(home.street.home("a").run!.meters);
  await home.records.note(flat(false), [{ observed, isAccepted: true } as never], () => "7");
  await home.restart("power cut");

  const isNew = (meters: never, serial: string) => home.records.hasNewDirection(meters, 0, serial);
  assert.equal(
    { kept: isNew(flat(false), "7"), edited: isNew(flat(true), "7"), swapped: isNew(flat(true), "7#2") },
    { kept: false, edited: true, swapped: false },
  );
});

test("the time before a replacement with the same device is reported, and is no fault", async () => {
  const home = await reversedHome();
  await invert(home, `${home.street.home("a").member.meters[0]!.serial}#2`);
  await home.pass(4, [[500, 0]]);

  assert.equal([reported(home, "exchanged", 0), home.faults()], [[[0, 9]], []]);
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

for (const [role, cause] of [
  ["grid", "exchanged"],
  ["consumption", "uncounted"],
] as const)
  for (const isSameDevice of [false, true])
    test(`a late swap of a ${role} meter to ${isSameDevice ? "the same device keeps" : "another device removes"} the time before an edit`, async () => {
      const home = await RecordedHome.start([role], { registers: [1_000_000, 0] });
      await home.pass(40, [[500, 0]], 2_000);
      const oldEnd = [...home.meter.registers];

      Object.assign(home.meter, { invert: true, registers: [12, 12] });
      await home.restart("stop");
      await home.pass(4, [500], 2_000);
      assert.equal(reported(home, cause, 0), []);

      const serial = isSameDevice ? `${home.street.home("a").member.meters[0]!.serial}#2` : "another";
      assert.is(await home.street.tellSwap("a", 0, oldEnd, [12, 12], serial), "accept");
      await home.pass(10, [500], 2_000);

      assert.equal([home.settled(), reported(home, cause)], [[0, 54 * 500], isSameDevice ? [[0, 42]] : []]);
    });

test("the time before an edit is reported after a day, also across a restart", async () => {
  const home = await reversedHome();
  await invert(home);
  await home.pass(97, [[500, 0]]);
  await home.restart("power cut");
  assert.equal(reported(home, "exchanged", 0), []);

  await home.pass(1, [[500, 0]]);
  assert.equal(reported(home, "exchanged", 0), [[0, 10]]);
});

// The baseline starts at the third boundary. The generation counts from the first reading that starts after it.
for (const [missed, intervals] of [
  [1, 17],
  [2, 17],
  [3, 16],
] as const)
  test(`a generator's other counter is no energy if the grid meter misses boundary ${missed} after the edit`, async () => {
    const home = await RecordedHome.start(["generation", "grid"], { registers: [1_016_000, 1_000_000] });
    await home.pass(8, [[500, 0], 100], 2_000);

    const settled = await settledAfterEdit(home, async () => {
      for (let boundary = 1; boundary <= 20; boundary++) {
        home.street.meter("a", 1).isSilent = boundary === missed;
        await home.pass(1, [[0, 500], 100], -2_000);
      }
    });

    assert.equal(settled, [intervals * 500, intervals * 500 + 20 * 100]);
  });

test("a generator's other counter is no energy beside a grid meter that sends its counters once an hour", async () => {
  const home = await RecordedHome.start(["generation", "grid"], { registers: [1_003_000, 1_000_000] });
  const clock = home.street.gatewayClock();
  const { meter } = new HourlyMeter(clock, "aidon", () => 3_600, "");
  home.street.meter("a", 1).driver = { ...meter, meterSerial: async () => null };
  await home.restart("stop");
  await home.pass(8, [[500, 0]], 2_000);
  while (clock.nowMs() % (4 * QUARTER_MS) > QUARTER_MS) await home.pass(1, [[500, 0]], 2_000);
  await home.pass(1);

  await invert(home);
  await home.pass(20, [[0, 500]], -2_000);

  // Five hours have ended since the edit. The first contains the baseline, and has no generation.
  assert.is(home.settled()[0], 4 * 4 * 500);
});

/** Restarts the gateway without its records, as after a restore, and lets it read the meter. */
async function restore(home: RecordedHome): Promise<void> {
  home.file = null;
  await home.restart("power cut");
  await home.pass(4, [[0, 500]]);
}

for (const [how, end] of [
  ["edited", 14],
  ["reported as a replacement", 13],
] as const)
  test(`the time before a restore is included if \`invert\` is ${how}`, async () => {
    const home = await reversedHome();
    await restore(home);
    await invert(home, how === "edited" ? undefined : `${home.street.home("a").member.meters[0]!.serial}#2`);
    await home.pass(4, [[500, 0]]);
    assert.equal(reported(home), [[0, end]]);

    // The second direction has a known start.
    await invert(home);
    await home.pass(2, [[0, 500]]);
    assert.equal(reported(home).at(-1), [end, 18]);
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

    assert.equal(reported(home), [[from, 18]]);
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
