/** The true power at the meters of some homes, second by second. */
import { householdLoad, solarGeneration } from "../../../drivers/simulator/curve.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";

/** The power in one second. Positive values are import. */
export type Second = {
  /** What the meter shows. */
  readonly powerW: number;
  /** What it counts, if that is something else. Each value is counted separately, as a phase is. */
  readonly countedW?: readonly number[];
};

/** Is called once for each second, in order. */
export type Flow = (second: number) => Second;

const HOUR = 3_600;
const DAY = 24 * HOUR;

function home(seed: number): (second: number) => number {
  const load = householdLoad({ seed });
  return (second) => load.wattsInMinute(Math.floor(second / 60));
}

/** A roof with dull days and clouds that pass within seconds. */
function roof(seed: number, peakW: number): (second: number) => number {
  const sun = solarGeneration({ seed, peakW });
  const random = seededRandom(seed, 11);
  let day = 1;
  let cloud = 1;
  return (second) => {
    if (second % DAY === 0) day = random() < 0.3 ? 0.1 : 1;
    if (random() < 1 / 120) cloud = random() < 0.3 ? 0.3 : 1;
    return sun.wattsInMinute(Math.floor(second / 60)) * day * cloud;
  };
}

/** Returns a battery that takes the wanted power as far as it can, and returns what it took. */
function battery(capacityWh: number, mostW: number): (wantedW: number) => number {
  let storedWh = 0;
  return (wantedW) => {
    const takenW = Math.max(
      -mostW,
      -storedWh * HOUR,
      Math.min(wantedW, mostW, (capacityWh - storedWh) * HOUR),
    );
    storedWh += (takenW > 0 ? 0.9 * takenW : takenW) / HOUR;
    return takenW;
  };
}

/** A heater that is on for `on` of every `period` seconds, from 9:00 for `hours`, in step with the clock. */
function pulsed(seed: number, [watts, on, period, hours]: readonly [number, number, number, number]): Flow {
  const load = home(seed);
  return (second) => {
    const isOn = (second + 15 * HOUR) % DAY < hours * HOUR && second % period < on;
    return { powerW: load(second) / 5 + (isOn ? watts : 0) };
  };
}

function grid(seed: number, capacityWh: number, isByPhase = false): Flow {
  const load = home(seed);
  const sun = roof(seed, 8_000);
  const store = battery(capacityWh, 5_000);
  return (second) => {
    const loadW = load(second);
    const sunW = sun(second);
    const plantW = sunW + store(-sunW - loadW);
    return { powerW: loadW + plantW, ...(isByPhase && { countedW: [loadW / 3 + plantW, (2 * loadW) / 3] }) };
  };
}

/** An inverter with a battery on its DC side, which may also be charged from the grid at night. */
function hybrid(seed: number, counts: "dc" | "ac", peakW: number, chargesAtNight = false): Flow {
  const load = home(seed);
  const sun = roof(seed, peakW);
  const store = battery(20_000, 5_000);
  return (second) => {
    const dcW = sun(second);
    const usableW = Math.min(0, 0.96 * dcW + 50);
    const acW = usableW + store(chargesAtNight && second % DAY < 4 * HOUR ? 4_000 : -usableW - load(second));
    return counts === "dc" ? { powerW: acW, countedW: [dcW] } : { powerW: dcW, countedW: [acW] };
  };
}

function plain(watts: (second: number) => number, share = 1): Flow {
  return (second) => ({ powerW: share * watts(second) });
}

/** The flows, each made from a seed. */
export const FLOWS = {
  home: (seed) => plain(home(seed)),
  smallFlat: (seed) => plain(home(seed), 0.1),
  emptyFlat: () => () => ({ powerW: 0, countedW: [4] }),
  roof: (seed) => plain(roof(seed, 8_000)),
  solarHome: (seed) => grid(seed, 0),
  batteryHome: (seed) => grid(seed, 10_000),
  byPhase: (seed) => grid(seed, 10_000, true),
  heaterEvery10s: (seed) => pulsed(seed, [3_000, 2, 10, 24]),
  heaterByDay: (seed) => pulsed(seed, [3_000, 5, 10, 10]),
  shortPulses: (seed) => pulsed(seed, [9_000, 1, 60, 24]),
  pulseAtBoundary: (seed) => pulsed(seed, [6_000, 60, 900, 24]),
  dcYield: (seed) => hybrid(seed, "dc", 8_000),
  dcYieldInWinter: (seed) => hybrid(seed, "dc", 800, true),
  acYield: (seed) => hybrid(seed, "ac", 8_000),
  battery: (seed) => {
    const load = home(seed);
    const sun = roof(seed, 8_000);
    const store = battery(15_000, 5_000);
    return (second) => ({ powerW: 30 + store(-sun(second) - load(second)) });
  },
  hiddenLoads: (seed) => {
    const shown = grid(seed, 10_000);
    const hidden = home(seed + 1);
    return (second) => {
      const { powerW } = shown(second);
      return { powerW, countedW: [powerW + hidden(second)] };
    };
  },
} as const satisfies Record<string, (seed: number) => Flow>;
