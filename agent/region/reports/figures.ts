/**
 * Turns sums into the figures of the Regulator's reports.
 *
 * @source docs/reference/region/reports.md, "The Regulator's figures"
 */
import { ceilDivided, floorDivided } from "../../core/integers.ts";
import type {
  Coverage,
  CoveredFigures,
  Emissions,
  Energies,
  FuelShare,
  HiddenShares,
  OrderCounts,
  TradePrices,
} from "./reportsApi.ts";
import { type ADDED_TOTALS, FUEL_COLUMNS, type Sums } from "./sums/daySums.ts";

const PERMILLE = 1_000;
const MG_PER_GRAM = 1_000n;

/** A number of streets, and the total length of the intervals that they have, should have, or have withheld. */
export type Extent = { readonly streets: number; readonly ms: number };

/** Returns the figures of some sums, with their coverage. */
export function coveredFigures(sums: Sums, expected: Extent): CoveredFigures {
  const covered = { streets: Number(sums.streets ?? 0), ms: Number(sums.covered_ms ?? 0) };
  const withheld = { streets: Number(sums.withheld_streets ?? 0), ms: Number(sums.withheld_ms ?? 0) };
  const coverage = coverageOf(covered, withheld, expected);
  if (covered.streets === 0) return { coverage, figures: null };
  return {
    coverage,
    figures: {
      ...totalsOf((column) => Number(sums[column] ?? 0)),
      hidden: hiddenShares(sums),
      mix: mixOf(sums),
      prices: pricesOf(sums),
      co2: emissionsOf(sums),
    },
  };
}

/** Compares what a sum covers with what was expected. A street whose clock is ahead can deliver more than that. */
export function coverageOf(covered: Extent, withheld: Extent, expected: Extent): Coverage {
  const allMs = Math.max(expected.ms, covered.ms + withheld.ms);
  const permille = (ms: number) => (ms === allMs ? PERMILLE : (ms * PERMILLE) / allMs);
  return {
    streets: covered.streets,
    expectedStreets: Math.max(expected.streets, covered.streets, withheld.streets),
    withheldStreets: withheld.streets,
    coveredPermille: allMs === 0 ? null : Math.floor(permille(covered.ms)),
    withheldPermille: allMs === 0 ? null : Math.ceil(permille(withheld.ms)),
  };
}

/** Renames the totals of an interval, or their sums, to the fields of the API. */
export function totalsOf<Figure>(
  of: (column: (typeof ADDED_TOTALS)[number]) => Figure,
): Readonly<Record<keyof (Energies & OrderCounts), Figure>> {
  return {
    generatedWh: of("generated"),
    consumedWh: of("consumed"),
    tradedWh: of("traded"),
    baseLoadWh: of("base_load"),
    fedInWh: of("fed_in"),
    uncoveredWh: of("uncovered"),
    unsoldWh: of("unsold"),
    curtailedWh: of("curtailed"),
    orders: of("orders"),
    complied: of("complied"),
    exceeded: of("exceeded"),
  };
}

/** Returns the CO₂ of the mix. It is unknown, and not zero, if all energy that may have emitted lacks a factor. */
export function emissionsOf(sums: Sums): Emissions {
  const { co2_mg: mg = 0n, unrated_wh: unrated = 0n } = sums;
  const rated = mixWh(sums) - unrated;
  const isUnknown = mg === 0n && unrated > 0n;
  return {
    grams: isUnknown ? null : Number(mg / MG_PER_GRAM),
    gramsPerKwh: isUnknown || rated <= 0n ? null : Number(mg / rated),
    unratedWh: Number(unrated),
  };
}

function hiddenShares(sums: Sums): HiddenShares {
  const coveredMs = sums.covered_ms ?? 0n;
  const permille = (ms = 0n) =>
    coveredMs === 0n ? 0 : Number(ceilDivided(ms * BigInt(PERMILLE), coveredMs));
  return {
    generationPermille: permille(sums.generation_hidden_ms),
    tradePermille: permille(sums.trade_hidden_ms),
    curtailmentPermille: permille(sums.curtailment_hidden_ms),
  };
}

function mixWh(sums: Sums): bigint {
  return FUEL_COLUMNS.reduce((sum, { energy }) => sum + (sums[energy] ?? 0n), 0n);
}

function mixOf(sums: Sums): readonly FuelShare[] {
  const all = mixWh(sums);
  const targeted = sums.targeted_wh ?? 0n;
  return FUEL_COLUMNS.flatMap(({ fuel, energy, target }) => {
    const amount = sums[energy] ?? 0n;
    const weighted = target === null ? undefined : sums[target];
    const targetPermille = weighted === undefined || targeted === 0n ? null : Number(weighted / targeted);
    if (amount === 0n && targetPermille === null) return [];
    return [
      { fuel, wh: Number(amount), permille: Number((amount * BigInt(PERMILLE)) / all), targetPermille },
    ];
  });
}

function pricesOf(sums: Sums): TradePrices | null {
  const { priced_wh: priced } = sums;
  if (priced === undefined) return null;
  const mean = (weighted = 0n) => String(floorDivided(weighted, priced));
  return {
    pricedWh: Number(priced),
    lowestMicroPerKwh: String(sums.lowest_price),
    meanMicroPerKwh: mean(sums.price_by_wh),
    highestMicroPerKwh: String(sums.highest_price),
    floorMicroPerKwh: mean(sums.floor_by_wh),
    capMicroPerKwh: mean(sums.cap_by_wh),
    atCapWh: Number(sums.at_cap_wh ?? 0),
    aboveCapWh: Number(sums.above_cap_wh ?? 0),
    belowFloorWh: Number(sums.below_floor_wh ?? 0),
  };
}
