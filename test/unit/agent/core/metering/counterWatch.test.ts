/** When samples show a counter that stands still, and how long a jump stays in doubt. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type CounterCheck, checkCounter } from "../../../../../agent/core/metering/counterWatch.ts";
import type { SampledMeter } from "../../../../../agent/core/metering/intervalContent.ts";
import { intervalIndex, unixMs, wh } from "../../../../../agent/core/units.ts";

const test = suite("a counter that stands still");
const SAMPLE: SampledMeter = {
  kind: "sampled",
  role: "consumption",
  takenAtMs: unixMs(0),
  registers: [wh(1_000n)],
  activePowerW: null,
  resolutionMilliWh: 1_000,
  frames: [],
};

function verdictOf(
  start: Partial<SampledMeter>,
  end: Partial<SampledMeter>,
  intervalMs = 900_000,
  timeLapse = 1,
) {
  const terms = {
    intervalMs,
    timeLapse,
    ratedWh: wh(2_750n),
    believedWh: wh(25_000n),
    chargedWh: wh(25_000n),
  };
  const { counter } = checkCounter(null, { ...SAMPLE, ...start }, { ...terms, boundary: intervalIndex(1) });
  return checkCounter(counter, { ...SAMPLE, ...end }, { ...terms, boundary: intervalIndex(2) }).verdict;
}

/** 40 W for a quarter of an hour are 10 Wh. */
const STUCK: readonly (readonly [
  name: string,
  start: Partial<SampledMeter>,
  end: Partial<SampledMeter>,
  isStuck: boolean,
])[] = [
  ["while enough power flows into it", { activePowerW: 40 }, { activePowerW: 900 }, true],
  ["while too little flows to show", { activePowerW: 39 }, { activePowerW: 900 }, false],
  ["while power flows at one end only", { activePowerW: 0 }, { activePowerW: 900 }, false],
  ["while power flows the other way", { activePowerW: -500 }, { activePowerW: -500 }, false],
  ["while power turns round", { activePowerW: 500 }, { activePowerW: -500 }, false],
  ["of a meter that reports no power", {}, { activePowerW: 900 }, false],
  [
    "for less than ten of its steps",
    { activePowerW: 300 },
    { activePowerW: 300, resolutionMilliWh: 7_600 },
    false,
  ],
  ["for ten of its steps", { activePowerW: 300 }, { activePowerW: 300, resolutionMilliWh: 7_500 }, true],
  ["while it counts", { activePowerW: 500 }, { activePowerW: 500, registers: [wh(1_001n)] }, false],
  [
    "of a generation meter that gives",
    { role: "generation", activePowerW: -500 },
    { role: "generation", activePowerW: -500 },
    true,
  ],
  [
    "for export, of a grid meter that takes in nothing",
    { role: "grid", registers: [wh(1n), wh(2n)], activePowerW: -500 },
    { role: "grid", registers: [wh(1n), wh(2n)], activePowerW: -500 },
    true,
  ],
  [
    "for import, of a grid meter that exported in between",
    { role: "grid", registers: [wh(1n), wh(2n)], activePowerW: 500 },
    { role: "grid", registers: [wh(1n), wh(92n)], activePowerW: 500 },
    false,
  ],
];

for (const [name, start, end, isStuck] of STUCK)
  test(`${name} is ${isStuck ? "stale" : "believed"}`, () => {
    assert.is(verdictOf(start, end), isStuck ? "stale" : "believed");
  });

test("may be late by less than a quarter of an hour of metered time", () => {
  const power = { activePowerW: 9_000 };
  assert.equal([verdictOf(power, power, 60_000), verdictOf(power, power, 60_000, 15)], ["believed", "stale"]);
});

test.run();

const jumps = suite("a counter that has jumped by 60 kWh");

/** Returns the verdict on the last of the values, which a meter without power shows at successive boundaries. */
function lastVerdict(valuesWh: readonly bigint[]) {
  const terms = {
    intervalMs: 900_000,
    timeLapse: 1,
    ratedWh: wh(2_750n),
    believedWh: wh(25_000n),
    chargedWh: wh(25_000n),
  };
  let check: CounterCheck | undefined;
  for (const [at, valueWh] of valuesWh.entries()) {
    const sample = { ...SAMPLE, registers: [wh(valueWh)] };
    check = checkCounter(check?.counter ?? null, sample, { ...terms, boundary: intervalIndex(at + 1) });
  }
  return check?.verdict;
}

for (const [name, betweenWh] of [
  ["a much higher value", 9_000_000n],
  ["zero", 0n],
] as const) {
  const before = [999_900n, 1_000_000n, 1_060_000n, betweenWh, betweenWh];

  jumps(`is still doubted after it has shown ${name}`, () => {
    assert.is(lastVerdict([...before, 1_060_000n]), "doubted");
  });

  jumps(`is believed when it returns from ${name} to its true value`, () => {
    assert.is(lastVerdict([...before, 1_000_400n]), "believed");
  });
}

jumps.run();
