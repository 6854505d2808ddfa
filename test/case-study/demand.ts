/**
 * What each DEP generates and needs in each hour. The values are drawn from the seed, except in the one hour for which
 * the paper's text gives figures. The mean power in kW over an hour equals the energy in kWh.
 * @source Dzobo, Malila, Sithole 2021, case study; docs/concepts/case-study.md, "Inputs and assumptions"
 */
import { hashBytes, hashOf } from "../../agent/core/hash.ts";

/** The three DEPs of the paper. */
export const DEPS = ["dep1", "dep2", "dep3"] as const;
export type Dep = (typeof DEPS)[number];

/** Wh in one kWh. */
export const WH_PER_KWH = 1_000n;

/** Generation and need of one DEP in one hour, in whole kWh. */
export type Demand = { readonly generationKwh: number; readonly needKwh: number };
/** The demand of all three DEPs in one hour. */
export type HourDemand = Readonly<Record<Dep, Demand>>;

/** The golden case: hour, DEP and its figures. @source the paper's text, t = 7 */
export const GOLDEN = { at: 7, dep: "dep2", generationKwh: 20, needKwh: 60 } as const;
/** The paper's range of generation in kW. We chose to draw the need from the same range. */
export const RANGE_KW = { min: 10, max: 100 } as const;

/** The bytes of a digest that make one draw. Reducing 2^48 values to 91 leaves no visible bias. */
const DRAW_BYTES = 6;
/** The maximum number of draws for one hour. About half of all draws are accepted. */
const MAX_ATTEMPTS = 200;

/** Returns whether a gateway is one of the three DEPs. */
export function isDep(name: string): name is Dep {
  return DEPS.some((dep) => dep === name);
}

/** Returns what the DEPs generate and need in hour `t`, counted from 1. */
export function demandOf(seed: string, t: number): HourDemand {
  if (t === GOLDEN.at) return goldenHour(seed);
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt += 1) {
    const drawn = drawnHour(seed, t, attempt);
    if (!bindsGolden(t) || isEnough(drawn)) return drawn;
  }
  throw new Error(`no draw of hour ${t} leaves enough energy`);
}

/**
 * Returns whether an order from this hour could reach the golden hour, directly or by renewal. The golden hour must be
 * free of orders.
 */
function bindsGolden(t: number): boolean {
  return t < GOLDEN.at && (GOLDEN.at - t) % 2 === 0;
}

function isEnough(hour: HourDemand): boolean {
  const surplus = DEPS.map((dep) => hour[dep].generationKwh - hour[dep].needKwh);
  return surplus.reduce((total, one) => total + one, 0) >= 0;
}

/** In this hour only one DEP has a deficit. The others need exactly what they generate, so there is no excess. */
function goldenHour(seed: string): HourDemand {
  const { generationKwh, needKwh } = GOLDEN;
  const drawn = drawnHour(seed, GOLDEN.at, 1);
  return hourOf((dep) =>
    dep === GOLDEN.dep
      ? { generationKwh, needKwh }
      : { generationKwh: drawn[dep].generationKwh, needKwh: drawn[dep].generationKwh },
  );
}

function drawnHour(seed: string, t: number, attempt: number): HourDemand {
  const draw = (dep: Dep, what: string) => drawnKw(`${seed}/${t}/${attempt}/${dep}/${what}`);
  return hourOf((dep) => ({ generationKwh: draw(dep, "generation"), needKwh: draw(dep, "need") }));
}

function hourOf(demand: (dep: Dep) => Demand): HourDemand {
  return { dep1: demand("dep1"), dep2: demand("dep2"), dep3: demand("dep3") };
}

function drawnKw(purpose: string): number {
  const digest = hashBytes(hashOf(new TextEncoder().encode(`case study draw ${purpose}`)));
  const value = digest.slice(0, DRAW_BYTES).reduce((total, byte) => total * 256 + byte, 0);
  return RANGE_KW.min + (value % (RANGE_KW.max - RANGE_KW.min + 1));
}
