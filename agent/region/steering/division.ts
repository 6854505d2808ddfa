/**
 * Estimates what a street can feed in, and divides an area's energy among its streets.
 *
 * @source docs/reference/region/steering.md, "Division"
 */
import { type GridPeriod, gridPeriodAt, type SupplyPeriod } from "../../core/grid/periods.ts";
import { shareOut } from "../../core/market/split.ts";
import { intervalIndex, type Wh, wh } from "../../core/units.ts";
import type { EnergyTerms } from "./api.ts";
import type { Ability } from "./signingApi.ts";

/**
 * A street may be asked for this part of its connections beyond what it has shown. Batteries answer only a request,
 * so a street that was never asked for more could never show them.
 */
const TRIAL_DIVISOR = 20;
/** A street has met its requests if it delivered nine tenths, which is also the ledger's tolerance for a dispatch. */
const MET_TENTHS = 9;

/** A street's proven intervals at one time of day, without and with a feed-in request. The energies are sums. */
export type History = {
  readonly usualIntervals: number;
  readonly usualWh: number;
  readonly askedIntervals: number;
  readonly askedWh: number;
  readonly deliveredWh: number;
};

/** A street's share, and the part of it that exceeds what the street is expected to give. */
export type Share = { readonly wh: number; readonly unprovenWh: number };

export const NO_HISTORY: History = {
  usualIntervals: 0,
  usualWh: 0,
  askedIntervals: 0,
  askedWh: 0,
  deliveredWh: 0,
};

/** Returns the intervals that lie wholly within a period, or null if there are none. */
export function intervalsWithin(
  terms: Pick<EnergyTerms, "from" | "to">,
  intervalMs: number,
): GridPeriod | null {
  const from = Math.ceil(Date.parse(terms.from) / intervalMs);
  const to = Math.floor(Date.parse(terms.to) / intervalMs);
  return from < to ? { from: intervalIndex(from), to: intervalIndex(to) } : null;
}

/** Estimates a street's energy in some intervals. `carriedWh` is what its connections carry in one of them. */
export function estimate(history: History, carriedWh: number, intervals: number): Omit<Ability, "limitWh"> {
  const { usualIntervals, usualWh, askedIntervals, askedWh, deliveredWh } = history;
  const trialWh = Math.ceil((carriedWh * intervals) / TRIAL_DIVISOR);
  if (usualIntervals + askedIntervals === 0) return { expectedWh: trialWh, trialWh: 0 };
  const scaled = (sum: number, count: number) => (count === 0 ? 0 : Math.floor((sum * intervals) / count));
  const usual = scaled(usualWh, usualIntervals);
  const delivered = scaled(deliveredWh, askedIntervals);
  return 10 * deliveredWh < MET_TENTHS * askedWh
    ? { expectedWh: delivered, trialWh: 0 }
    : { expectedWh: Math.max(usual, delivered), trialWh };
}

/**
 * Divides energy pro rata, first by what the streets are expected to give and then by their trials. The shares add
 * up to `energyWh`, unless the streets cannot give that much.
 *
 * @param isUpToLimit true for a deficit, which may exceed what the streets can give
 */
export function divide(
  energyWh: number,
  abilities: readonly Ability[],
  isUpToLimit: boolean,
): readonly Share[] {
  const expected = abilities.map(({ expectedWh, limitWh }) => Math.min(expectedWh, limitWh));
  const ceilings = [
    expected,
    abilities.map(({ expectedWh, trialWh, limitWh }) => Math.min(expectedWh + trialWh, limitWh)),
    ...(isUpToLimit ? [abilities.map(({ limitWh }) => limitWh)] : []),
  ];
  let shares = abilities.map(() => 0n);
  for (const ceiling of ceilings) {
    const left = shares.reduce((rest, share) => rest - share, BigInt(energyWh));
    const room = shares.map((share, place) => wh(BigInt(ceiling[place] ?? 0) - share));
    const added = shareOut(wh(left), room);
    shares = shares.map((share, place) => share + (added[place] ?? 0n));
  }
  return shares.map((share, place) => ({
    wh: Number(share),
    unprovenWh: Math.max(0, Number(share) - (expected[place] ?? 0)),
  }));
}

/** Spreads a share evenly over a period. The first intervals get 1 Wh more, so that the sum is exact. */
export function spread(
  shareWh: number,
  { from, to }: GridPeriod,
): readonly (GridPeriod & { readonly wh: Wh })[] {
  const share = BigInt(shareWh);
  const intervals = BigInt(to - from);
  const middle = intervalIndex(from + Number(share % intervals));
  return [
    { from, to: middle, wh: wh(share / intervals + 1n) },
    { from: middle, to, wh: wh(share / intervals) },
  ].filter((span) => span.from < span.to);
}

/** Returns the largest share that {@link spread} keeps within the declared deficit of every interval. */
export function shareWithinDeficit(supply: readonly SupplyPeriod[], { from, to }: GridPeriod): number {
  const covering: SupplyPeriod[] = [];
  for (let at: number = from; at < to;) {
    const period = gridPeriodAt(supply, at);
    if (period === null) return 0;
    covering.push(period);
    at = period.to;
  }
  const lowest = covering.reduce((low, period) => (period.deficit < low.deficit ? period : low));
  return Number(lowest.deficit) * (to - from) + Math.max(0, lowest.from - from);
}

/** Returns the energy of some spans together. */
export function energyOf(spans: readonly (GridPeriod & ({ wh: bigint } | { deficit: bigint }))[]): number {
  return spans.reduce(
    (sum, span) => sum + Number("wh" in span ? span.wh : span.deficit) * (span.to - span.from),
    0,
  );
}
