/**
 * Plans the demo's street: its households, their generation and their consumption. Each household is derived
 * separately from the seed. The same seed therefore gives the same meters, and a longer street starts with
 * the households of a shorter one.
 */
import { hashOf } from "../../core/hash.ts";
import type { Fuel } from "../../core/membership/enrolment.ts";
import type { PlannedCurve, PlannedHeater, PlannedMeter } from "../../ports/simulatedLine.ts";

/** Minimum and maximum number of gateways in a demo. */
export const DEMO_GATEWAYS = { min: 1, max: 40 } as const;
/**
 * Metered seconds that one interval of the demo simulates.
 *
 * @source docs/reference/protocol/market.md, "Quantities": 900 s by default
 */
export const METERED_SECONDS_PER_INTERVAL = 900;
/** Rating of each household's connection in W: three phases of 25 A at 230 V. */
export const CONNECTION_RATING_W = 17_250;
/** The name of the demo's street. */
export const DEMO_MICROGRID_ID = "demo-street";

/** Every nth household has no generation. */
const CONSUMER_ONLY_EVERY = 4;
/** Number of households in one area of the street. */
const HOUSEHOLDS_PER_AREA = 4;
/**
 * The shortest interval that leaves time for polling at 9600 baud, gossip and two rounds of consensus votes.
 */
const SHORTEST_INTERVAL_SECONDS = 2;
/**
 * Energy sources, assigned to the households in turn. Wind and hydro are included so that there are trades at
 * night.
 */
const PLANTS_IN_TURN: readonly PlantFuel[] = ["solar", "wind", "hydro"];
/** Names for four households in a row, which have solar panels, a wind turbine, a water wheel and no plant. */
const READABLE_NAMES = ["solar-house", "hill-farm", "water-mill", "cottage"] as const;
/**
 * Rated power of a plant in W. An SDM120 measures up to 45 A at 230 V.
 *
 * @source Eastron SDM120 manual, "Specifications"
 */
const PLANT_W: Readonly<Record<PlantFuel, PowerRange>> = {
  solar: { min: 2_500, max: 6_000 },
  wind: { min: 1_000, max: 3_000 },
  hydro: { min: 400, max: 1_000 },
};
/** The roof of the first home in a street with a heater. A usual one would seldom leave enough for the heater. */
const LARGE_ROOF_W = 10_000;
/** The relay board shares the unit id of the generation meter. */
const HEATER: PlannedHeater = { unitId: 1, ratedW: 2_000 };
/** Serial numbers have eight digits: a street number derived from the seed, then two digits for the meter. */
const SERIAL = { first: 10_000_000, streets: 899_999, metersPerStreet: 100 } as const;

type PlantFuel = "solar" | "wind" | "hydro";
type PowerRange = { readonly min: number; readonly max: number };

/** One simulated meter on a household's bus, with its enrolment data. */
export type MeterPlan = PlannedMeter & {
  /** Null unless the role is generation. */
  readonly fuel: Fuel | null;
};

/** One household: a gateway with two meters on one bus. */
export type HouseholdPlan = {
  /** A name such as `dep1`, or `home4` for a household without generation. */
  readonly name: string;
  readonly isConsumerOnly: boolean;
  /** The feeder that the household is connected to. Consecutive households share a feeder. */
  readonly area: string;
  readonly meters: readonly MeterPlan[];
  readonly heater?: PlannedHeater;
};

/** The inputs of the plan besides the seed. */
export type StreetPlanOptions = {
  /** The plants' power as a percentage of the default. */
  readonly generationPercent: number;
  /** The household whose loads ignore curtailment orders, or null. */
  readonly defiant: string | null;
  /** Set if the households have names such as `solar-house` instead of `dep1`. */
  readonly hasReadableNames?: true;
  /** Set if the first home without generation has a water heater, and the first home has a large roof. */
  readonly hasHeater?: true;
};

/** The default options: full generation, and every household complies with curtailment orders. */
export const DEFAULT_STREET: StreetPlanOptions = { generationPercent: 100, defiant: null };

/** Returns the allowed interval lengths in seconds, which are whole numbers that divide 15 minutes. */
export function allowedIntervalSeconds(): readonly number[] {
  const candidates = Array.from({ length: METERED_SECONDS_PER_INTERVAL }, (_, index) => index + 1);
  return candidates.filter(
    (seconds) => seconds >= SHORTEST_INTERVAL_SECONDS && METERED_SECONDS_PER_INTERVAL % seconds === 0,
  );
}

/** Returns the metered seconds per real second. It is a whole number for every allowed interval length. */
export function timeLapseOf(intervalSeconds: number): number {
  return METERED_SECONDS_PER_INTERVAL / intervalSeconds;
}

/** Returns the households in street order. */
export function planStreet(
  gateways: number,
  seed: string,
  options: StreetPlanOptions = DEFAULT_STREET,
): readonly HouseholdPlan[] {
  return Array.from({ length: gateways }, (_, index) => planHousehold(index, seed, options));
}

/** Returns the name of the household at a position in the street. Positions start at 0. */
export function householdName(index: number, isReadable = false): string {
  const lap = Math.floor(index / READABLE_NAMES.length);
  if (isReadable) return `${READABLE_NAMES[index % READABLE_NAMES.length]}${lap === 0 ? "" : `-${lap + 1}`}`;
  return `${isConsumerOnlyAt(index) ? "home" : "dep"}${index + 1}`;
}

/** Derives 32 bytes from a seed and a purpose, as hexadecimal. */
export function drawHash(seed: string, purpose: string): string {
  return hashOf(new TextEncoder().encode(`edso-demo/1\n${purpose}\n${seed}`));
}

function isConsumerOnlyAt(index: number): boolean {
  return (index + 1) % CONSUMER_ONLY_EVERY === 0;
}

function planHousehold(
  index: number,
  seed: string,
  { generationPercent, defiant, hasReadableNames, hasHeater }: StreetPlanOptions,
): HouseholdPlan {
  const isConsumerOnly = isConsumerOnlyAt(index);
  const name = householdName(index, hasReadableNames);
  const roofW = hasHeater && index === 0 ? LARGE_ROOF_W : null;
  return {
    name,
    isConsumerOnly,
    area: `feeder-${Math.floor(index / HOUSEHOLDS_PER_AREA) + 1}`,
    meters: [
      generationMeter(index, seed, generationPercent, roofW),
      consumptionMeter(index, seed, name !== defiant),
    ],
    ...(hasHeater && index === CONSUMER_ONLY_EVERY - 1 && { heater: HEATER }),
  };
}

/**
 * Plans a generation meter. A household without generation has one too, so that its zero is a measured value.
 *
 * @param fixedW the plant's rated power, or null to derive it from the seed
 */
function generationMeter(index: number, seed: string, percent: number, fixedW: number | null): MeterPlan {
  const plantsBefore = index - Math.floor(index / CONSUMER_ONLY_EVERY);
  const fuel = PLANTS_IN_TURN[plantsBefore % PLANTS_IN_TURN.length] ?? "solar";
  return {
    role: "generation",
    definition: "eastron-sdm120",
    unitId: 1,
    serial: serialOf(index, 0, seed),
    fuel,
    curve: isConsumerOnlyAt(index)
      ? { kind: "steady", ratedW: 0 }
      : plantCurve(fuel, `${index}/generation`, seed, percent, fixedW),
    registerSeed: drawSeed(seed, `${index}/generation/registers`),
    limiter: null,
  };
}

function plantCurve(
  fuel: PlantFuel,
  purpose: string,
  seed: string,
  percent: number,
  fixedW: number | null,
): PlannedCurve {
  const ratedW = Math.round(
    ((fixedW ?? drawPower(seed, `${purpose}/rating`, PLANT_W[fuel])) * percent) / 100,
  );
  if (fuel === "hydro") return { kind: "steady", ratedW };
  return { kind: fuel, seed: drawSeed(seed, `${purpose}/weather`), ratedW };
}

function consumptionMeter(index: number, seed: string, isObeyed: boolean): MeterPlan {
  return {
    role: "consumption",
    definition: "eastron-sdm630",
    unitId: 2,
    serial: serialOf(index, 1, seed),
    fuel: null,
    curve: { kind: "household", seed: drawSeed(seed, `${index}/consumption/habits`) },
    registerSeed: drawSeed(seed, `${index}/consumption/registers`),
    limiter: { ratedW: CONNECTION_RATING_W, isObeyed },
  };
}

function serialOf(index: number, meter: number, seed: string): string {
  const street = drawInteger(seed, "serial", SERIAL.streets);
  return String(SERIAL.first + street * SERIAL.metersPerStreet + 2 * index + meter);
}

function drawSeed(seed: string, purpose: string): number {
  return drawInteger(seed, purpose, 2 ** 31);
}

/** Derives a power rating in whole hundreds of watts, as on a nameplate. */
function drawPower(seed: string, purpose: string, range: PowerRange): number {
  const steps = (range.max - range.min) / 100 + 1;
  return range.min + 100 * drawInteger(seed, purpose, steps);
}

/**
 * Derives an integer below `limit` from 48 bits of the hash. That fits a double exactly and far exceeds every
 * limit used here.
 */
function drawInteger(seed: string, purpose: string, limit: number): number {
  return Number.parseInt(drawHash(seed, purpose).slice(0, 12), 16) % limit;
}
