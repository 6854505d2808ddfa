/**
 * Turns a street's proven totals into what it fed in and drew in each quarter hour.
 *
 * @source docs/reference/region/exchange.md, "Quarter hours"
 */
import { addTo, floorDivided } from "../integers.ts";
import type { StreetTotals } from "../ledger/settlement/streetTotals.ts";
import { type FuelAmounts, fuelAmountsOf, type Provenance, UNDECLARED } from "../market/provenance.ts";
import type { Tariff } from "../market/settle.ts";
import type { SupplierPayer } from "../membership/tariff.ts";
import { type IntervalTotals, unlessWithheld } from "../region/blockTotals.ts";
import { energyIn, overlapsOf, QUARTER_HOUR_MS } from "../region/quarterHours.ts";
import { type Wh, wh } from "../units.ts";
import { partOfFuels, totalOf } from "./fuels.ts";
import type { SignedPrices } from "./statement.ts";

/** What a street fed in and drew in a quarter hour, or the reason why it takes no part. */
export type Flow =
  | {
      readonly kind: "included";
      readonly fedIn: FuelAmounts;
      readonly drawn: Wh;
      /** What was delivered for a feed-in request. Absent if it is 0. */
      readonly rewarded?: Wh;
      /** Absent unless every interval of the quarter hour has signed prices. */
      readonly signed?: SignedPrices;
    }
  | { readonly kind: "withheld" | "missing" };

/** The supplier's prices in an interval, and who paid them. */
export type IntervalPrices = Tariff & { readonly paidBy: SupplierPayer };

/** The totals of an interval from which its flows follow. `traded` is 0 if public totals hide it. */
export type FlowTotals = Pick<StreetTotals, "traded" | "baseLoad" | "fedIn" | "fuels">;

/** Everything about an interval on which the exchange depends. */
export type FlowInterval = FlowTotals & { readonly rewarded: Wh; readonly prices: IntervalPrices | null };

/** The quarter hours [`first`, `first` + `count`). */
export type QuarterHourRange = { readonly first: number; readonly count: number };

/** The sums of one street's intervals, which {@link addInterval} modifies. */
export type OpenFlows = QuarterHourRange & { readonly sums: Map<number, Sums> };

type Sums = {
  coveredMs: number;
  isWithheld: boolean;
  drawn: bigint;
  rewarded: bigint;
  fedIn: Map<Provenance, bigint> | null;
  /** The prices are multiplied by the milliseconds for which they applied. */
  prices: { coveredMs: number; sells: bigint; buys: bigint; paidBy: SupplierPayer };
};

const MISSING: Flow = { kind: "missing" };
const WITHHELD: Flow = { kind: "withheld" };
const NO_FUELS: FuelAmounts = [];

/** Returns what the exchange takes from the uploaded figures of an interval, or null if they are withheld. */
export function flowIntervalOf(
  uploaded: IntervalTotals | undefined,
  prices: IntervalPrices | null,
): FlowInterval | null {
  const totals = unlessWithheld(uploaded);
  return totals && { ...totals, rewarded: uploaded?.answer?.given ?? wh(0n), prices };
}

/** Starts the sums of a range. */
export function openFlows({ first, count }: QuarterHourRange): OpenFlows {
  return { first, count, sums: new Map() };
}

/**
 * Adds the part of an interval that lies in the range. Each interval must be added only once.
 *
 * @param totals null if they were withheld
 */
export function addInterval(
  { first, count, sums }: OpenFlows,
  startMs: number,
  intervalMs: number,
  totals: FlowInterval | null,
): void {
  const fuels = totals === null ? NO_FUELS : fuelsOfFeedIn(totals);
  for (const overlap of overlapsOf(startMs, intervalMs)) {
    const { quarterHour } = overlap;
    if (quarterHour < first || quarterHour >= first + count) continue;
    const sum = sums.get(quarterHour) ?? emptySums();
    sums.set(quarterHour, sum);
    sum.coveredMs += overlap.toMs - overlap.fromMs;
    sum.isWithheld ||= totals === null;
    sum.drawn += energyIn(overlap, intervalMs, totals?.baseLoad ?? 0n);
    sum.rewarded += energyIn(overlap, intervalMs, totals?.rewarded ?? 0n);
    if (totals?.prices) addPrices(sum.prices, totals.prices, overlap.toMs - overlap.fromMs);
    for (const [fuel, amount] of fuels) {
      sum.fedIn ??= new Map();
      addTo(sum.fedIn, fuel, energyIn(overlap, intervalMs, amount));
    }
  }
}

/** Returns the flow of each quarter hour of the range. */
export function closeFlows({ first, count, sums }: OpenFlows): readonly Flow[] {
  return Array.from({ length: count }, (_, place) => {
    const sum = sums.get(first + place);
    if (sum?.isWithheld === true) return WITHHELD;
    if (sum === undefined || sum.coveredMs < QUARTER_HOUR_MS) return MISSING;
    const { fedIn, drawn, rewarded, prices } = sum;
    const fuels = fedIn === null ? NO_FUELS : fuelAmountsOf((fuel) => fedIn.get(fuel) ?? 0n);
    return {
      kind: "included",
      fedIn: fuels,
      drawn: wh(drawn),
      ...(rewarded > 0n && { rewarded: wh(rewarded) }),
      ...(prices.coveredMs === QUARTER_HOUR_MS && { signed: meanPrices(prices) }),
    };
  });
}

/** Returns the fuels of an interval's feed-in. They have the proportions of everything that the members sold. */
export function fuelsOfFeedIn(totals: FlowTotals): FuelAmounts {
  if (totals.fedIn === 0n) return NO_FUELS;
  const known = partOfFuels(totals.fedIn, soldByMembers(totals));
  const unknown = totals.fedIn - totalOf(known);
  if (unknown === 0n) return known;
  const amounts = new Map<Provenance, bigint>(known);
  addTo(amounts, UNDECLARED, unknown);
  return fuelAmountsOf((fuel) => amounts.get(fuel) ?? 0n);
}

function emptySums(): Sums {
  const prices: Sums["prices"] = { coveredMs: 0, sells: 0n, buys: 0n, paidBy: "street" };
  return { coveredMs: 0, isWithheld: false, drawn: 0n, rewarded: 0n, fedIn: null, prices };
}

function addPrices(sum: Sums["prices"], prices: IntervalPrices, lengthMs: number): void {
  sum.coveredMs += lengthMs;
  sum.sells += prices.supplierSells * BigInt(lengthMs);
  sum.buys += prices.supplierBuys * BigInt(lengthMs);
  if (prices.paidBy === "homes") sum.paidBy = "homes";
}

function meanPrices({ sells, buys, paidBy }: Sums["prices"]): SignedPrices {
  const mean = (sum: bigint) => String(floorDivided(sum, BigInt(QUARTER_HOUR_MS)));
  return { supplierSellsMicroCoinsPerKwh: mean(sells), supplierBuysMicroCoinsPerKwh: mean(buys), paidBy };
}

/**
 * Removes the supplier's delivery from the fuels. The totals do not name its fuel. Unless members sell that fuel
 * too, its amount equals the delivery, so the smallest amount that can contain the delivery is taken.
 */
function soldByMembers({ fuels, traded, fedIn }: FlowTotals): FuelAmounts {
  const delivered = totalOf(fuels) - traded - fedIn;
  if (delivered <= 0n) return fuels;
  let supplied: FuelAmounts[number] | null = null;
  for (const entry of fuels)
    if (entry[1] >= delivered && (supplied === null || entry[1] <= supplied[1])) supplied = entry;
  return fuels.map((entry) => (entry === supplied ? [entry[0], wh(entry[1] - delivered)] : entry));
}
