/** What can be wrong with a device. Each defect changes the values that the device shows in a period. */
import { MINUTES_PER_DAY } from "../../../drivers/simulator/curve.ts";
import { between, type Random } from "../../../drivers/simulator/seededRandom.ts";

/** What a device shows in each minute. A power that it lacks is NaN. */
export type Shown = {
  /** Import and export in Wh. */
  readonly counters: readonly Float64Array[];
  readonly powerW: Float64Array;
  /** The share of the requests that fail. */
  readonly failing: Float64Array;
};

/** The minutes of a defect, and the counter that it affects if it affects only one. */
export type Period = { readonly from: number; readonly to: number; readonly counter: number };

type Defect = {
  /**
   * `nothing` must not even delay the settlement. `time` may delay it, but must lose no energy. The others lose
   * energy, which a fault must name.
   */
  readonly costs: "nothing" | "time" | "a fall" | "a baseline" | "a standstill" | "a factor";
  /** The longest duration. A defect without one happens in a moment. */
  readonly hours?: number;
  readonly apply: (shown: Shown, period: Period, random: Random) => void;
};

/** About the highest value of a 32-bit register with steps of 0.1 W. */
const IMPLAUSIBLE_W = 214_748_000;

/** The defects of the counting come first, and those of the transmission are applied to their result. */
export const DEFECTS = {
  "standing counter": {
    costs: "a standstill",
    hours: 144,
    apply: ({ counters }, period) => scale([counters[period.counter]!], period, 0),
  },
  "scale of a tenth": {
    costs: "a factor",
    hours: 240,
    apply: ({ counters }, period) => scale(counters, period, 0.1),
  },
  "scale of ten": {
    costs: "a factor",
    hours: 240,
    apply: ({ counters }, period) => scale(counters, period, 10),
  },
  "tiny step back": {
    costs: "nothing",
    apply: ({ counters }, { from, counter }, random) =>
      add(counters[counter]!, from, -between(random, 1, 20)),
  },
  "step back": {
    costs: "a fall",
    apply: ({ counters }, { from, counter }, random) =>
      add(counters[counter]!, from, -between(random, 200, 3_000)),
  },
  jump: {
    costs: "a baseline",
    apply: ({ counters }, { from, counter }) => add(counters[counter]!, from, 30_000_000),
  },
  reset: { costs: "a baseline", apply: ({ counters }, { from }) => reset(counters, from) },
  "resets at midnight": {
    costs: "a baseline",
    hours: 240,
    apply: ({ counters }, { from, to }) => {
      for (let day = Math.ceil(from / MINUTES_PER_DAY); day * MINUTES_PER_DAY < to; day++)
        reset(counters, day * MINUTES_PER_DAY);
    },
  },
  "exchanged counters": {
    costs: "a factor",
    hours: 240,
    apply: ({ counters }, { from, to }) => {
      const parts = counters.map((values) => values.slice(from, to));
      for (const values of counters) values.set(parts.pop()!, from);
    },
  },
  "standing counter that catches up": {
    costs: "time",
    hours: 72,
    apply: ({ counters }, period) => repeat([counters[period.counter]!], period),
  },
  "dip to zero": {
    costs: "time",
    hours: 12,
    apply: ({ counters }, { from, to, counter }) => counters[counter]!.fill(0, from, to),
  },
  "wrong sign of the power": {
    costs: "time",
    hours: 240,
    apply: ({ powerW }, { from, to }) =>
      powerW.set(
        powerW.slice(from, to).map((watts) => -watts),
        from,
      ),
  },
  "implausible power": {
    costs: "nothing",
    hours: 240,
    apply: ({ powerW }, { from, to, counter }) =>
      powerW.fill(counter ? -IMPLAUSIBLE_W : IMPLAUSIBLE_W, from, to),
  },
  "missing power": {
    costs: "nothing",
    hours: 480,
    apply: ({ powerW }, { from, to }) => powerW.fill(Number.NaN, from, to),
  },
  "stale responses": {
    costs: "time",
    hours: 72,
    apply: ({ counters, powerW }, period) => repeat([...counters, powerW], period),
  },
  throttling: {
    costs: "time",
    hours: 240,
    apply: ({ failing }, { from, to }) => failing.fill(0.11, from, to),
  },
  outage: { costs: "time", hours: 72, apply: ({ failing }, { from, to }) => failing.fill(1, from, to) },
} as const satisfies Record<string, Defect>;

export type DefectName = keyof typeof DEFECTS;

function add(values: Float64Array, from: number, energyWh: number): void {
  for (let minute = from; minute < values.length; minute++) values[minute]! += energyWh;
}

function reset(counters: Shown["counters"], at: number): void {
  for (const values of counters) add(values, at, -values[at]!);
}

function repeat(series: readonly Float64Array[], { from, to }: Period): void {
  for (const values of series) values.fill(values[from]!, from, to);
}

function scale(counters: Shown["counters"], { from, to }: Period, factor: number): void {
  for (const values of counters) {
    const startWh = values[from]!;
    add(values, to, (factor - 1) * (values[to]! - startWh));
    for (let minute = from; minute < to; minute++)
      values[minute] = startWh + factor * (values[minute]! - startWh);
  }
}
