/**
 * Models the energy of a whole street, without its households. The figures depend only on the seeds and the time,
 * and they add up like those of a real block. All streets of a region share the weather, and every day has the
 * sunshine hours of spring.
 */
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import type { StreetTotals } from "../../core/ledger/settlement/streetTotals.ts";
import { type FuelAmounts, PROVENANCES, type Provenance } from "../../core/market/provenance.ts";
import { HOUR_MS, wh } from "../../core/units.ts";

const SUNRISE_HOUR = 6;
const DAYLIGHT_HOURS = 14;
/** The share of a street's consumption that occurs in the homes with generators, which use their own energy first. */
const PROSUMER_SHARE = 0.4;
/** A separate random sequence for each purpose. */
const SEQUENCE = { sky: 1, cloud: 2, wind: 3, load: 4, river: 5 } as const;

/** The households and generators of a street. Powers are in W. */
export type StreetAssets = {
  readonly households: number;
  readonly solarW: number;
  readonly windW: number;
  readonly hydroW: number;
  readonly biogasW: number;
  /** The power that the street's batteries can add for a feed-in request. */
  readonly reserveW: number;
};

/** An interval of a street. */
export type Moment = {
  /** The start in local time, as milliseconds since 1970. */
  readonly localMs: number;
  readonly intervalMs: number;
  readonly weatherSeed: number;
  readonly streetSeed: number;
};

/** What a street consumes and could generate in an interval, in Wh. */
export type Flows = {
  readonly consumed: number;
  readonly made: Readonly<Partial<Record<Provenance, number>>>;
};

/** The energies of {@link StreetTotals}. */
export type EnergyTotals = Pick<
  StreetTotals,
  "generated" | "consumed" | "traded" | "baseLoad" | "fedIn" | "uncovered" | "unsold" | "curtailed" | "fuels"
>;

/** The rules under which a street's flows are balanced. */
export type BalanceTerms = {
  readonly isIslanded: boolean;
  readonly feedInLimitWh: number | null;
  readonly supplierFuel: Provenance;
};

/** Returns the consumption and the generation of an interval, without batteries. */
export function flowsAt(
  assets: StreetAssets,
  { localMs, intervalMs, weatherSeed, streetSeed }: Moment,
): Flows {
  const hours = (localMs + intervalMs / 2) / HOUR_MS;
  const energy = (watts: number) => Math.round((watts * intervalMs) / HOUR_MS);
  const sun = Math.max(0, Math.sin((Math.PI * ((hours % 24) - SUNRISE_HOUR)) / DAYLIGHT_HOURS));
  const sky =
    0.3 +
    0.55 * drift(weatherSeed, SEQUENCE.sky, hours / 40) +
    0.15 * drift(streetSeed, SEQUENCE.cloud, hours);
  const wind =
    0.8 * drift(weatherSeed, SEQUENCE.wind, hours / 30) + 0.2 * drift(streetSeed, SEQUENCE.wind, hours / 2);
  const scatter = (drift(streetSeed, SEQUENCE.load, hours * 2) - 0.5) * (2 / Math.sqrt(assets.households));
  return {
    consumed: energy(assets.households * householdW(hours) * (1 + scatter)),
    made: {
      solar: energy(assets.solarW * sun ** 1.3 * sky),
      wind: energy(assets.windW * wind ** 2),
      hydro: energy(assets.hydroW * (0.7 + 0.3 * drift(streetSeed, SEQUENCE.river, hours / 100))),
      biogas: energy(assets.biogasW),
    },
  };
}

/** Returns the generation less the consumption, in Wh. */
export function netOf({ consumed, made }: Flows): number {
  return Object.values(made).reduce((sum, part) => sum + part, 0) - consumed;
}

/** Trades a street's surplus, and gives the rest to the supplier. Generation beyond the feed-in limit is curtailed. */
export function balanced(
  flows: Flows,
  { isIslanded, feedInLimitWh, supplierFuel }: BalanceTerms,
): EnergyTotals {
  const { consumed, made } = flows;
  const limit = isIslanded ? 0 : (feedInLimitWh ?? Number.POSITIVE_INFINITY);
  const curtailed = Math.max(0, netOf(flows) - limit);
  const generated = netOf(flows) + consumed - curtailed;
  const ownUse = Math.min(Math.floor(0.7 * generated), Math.floor(PROSUMER_SHARE * consumed));
  const traded = Math.min(generated, consumed) - ownUse;
  const lacking = Math.max(0, consumed - generated);
  const fedIn = Math.max(0, generated - consumed);
  const baseLoad = isIslanded ? 0 : lacking;
  const of = (amount: number) => wh(BigInt(amount));
  return {
    generated: of(generated),
    consumed: of(consumed),
    traded: of(traded),
    baseLoad: of(baseLoad),
    fedIn: of(fedIn),
    uncovered: of(lacking - baseLoad),
    unsold: of(0),
    curtailed: of(curtailed),
    fuels: fuelsOf(made, traded + fedIn, [supplierFuel, baseLoad]),
  };
}

/** Divides the sold energy among the fuels that made it, and adds the supplier's. The parts sum exactly. */
function fuelsOf(
  made: Flows["made"],
  sold: number,
  [supplierFuel, baseLoad]: readonly [Provenance, number],
): FuelAmounts {
  let soldLeft = sold;
  let madeLeft = netOf({ consumed: 0, made });
  return PROVENANCES.flatMap((fuel) => {
    const own = made[fuel] ?? 0;
    const part = own === 0 ? 0 : Math.floor((soldLeft * own) / madeLeft);
    [soldLeft, madeLeft] = [soldLeft - part, madeLeft - own];
    const amount = part + (fuel === supplierFuel ? baseLoad : 0);
    return amount === 0 ? [] : [[fuel, wh(BigInt(amount))] as const];
  });
}

/** Returns the mean load of a household. It uses about 3,500 kWh a year, with later mornings at the weekend. */
function householdW(hours: number): number {
  // 1 January 1970 was a Thursday.
  const isWeekend = (Math.floor(hours / 24) + 3) % 7 >= 5;
  const peak = (centre: number, width: number) => Math.exp(-((((hours % 24) - centre) / width) ** 2));
  const day = isWeekend
    ? 260 * peak(9.5, 1.8) + 330 * peak(13, 2)
    : 280 * peak(7.2, 1.2) + 190 * peak(12.5, 2.2);
  return 220 + day + 560 * peak(19.2, 2.4);
}

/** Returns a value in [0, 1) that moves smoothly to a new random level whenever `position` grows by 1. */
function drift(seed: number, sequence: number, position: number): number {
  const knot = Math.floor(position);
  const weight = (1 - Math.cos(Math.PI * (position - knot))) / 2;
  return (
    (1 - weight) * seededRandom(seed, sequence, knot)() + weight * seededRandom(seed, sequence, knot + 1)()
  );
}
