/**
 * Adds up what each metering point used and paid. The browser uses the same code to check an interval's
 * proof.
 */

import { totalOf } from "../../../base/totalOf.ts";
import { type Correction, deliveredPart } from "../../../core/ledger/settlement/correction.ts";
import type { SettledInterval } from "../../../core/ledger/settlement/settledInterval.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import { laterInterval } from "../../../core/metering/interval.ts";
import type { Reading } from "../../../core/metering/reading.ts";
import type { LatePeriod } from "../../../core/site/tenancy.ts";

/** A bill shows at most this many prices for one kind of charge. That is enough for one change a month. */
export const MAX_PRICES = 12;

/**
 * The categories under which energy and money are added up. `metered` and `gap` (the share of the metering
 * difference) hold energy only. Together they are the energy that the other categories put a price on.
 */
export type TallyKind =
  "metered" | "gap" | "local" | "supplier" | "sold" | "fed-in" | "late" | "standing" | "other";

/** A point's net import in Wh, and the change of its account in micro-coins. */
export type Sum = { wh: bigint; amount: bigint };

/** All registers of a metering point at both ends of `[from, to)`. */
export type Run = Pick<LatePeriod, "from" | "to" | "start" | "end">;

/**
 * The parts of one category's sum. A key is a price in micro-coins per kWh, or names an amount on top of the
 * price, or is `sold` for the late energy that the point delivered. Whatever the parts leave of the sum has no known price.
 */
export type PriceSums = Record<string, Sum>;

export type Tally = {
  readonly sums: Partial<Record<TallyKind, Sum>>;
  readonly runs: Run[];
  /** Missing in the summaries of earlier releases, as is `standingIntervals`. */
  prices?: Partial<Record<TallyKind, PriceSums>>;
  /** The number of intervals for which a standing charge was posted. */
  standingIntervals?: number;
};
export type Tallies = Record<MemberId, Tally>;

/** Adds a settled interval to `tallies` in place. Intervals must be added in order. */
export function addToTallies(tallies: Tallies, settled: SettledInterval): void {
  const { outcome, settlement, adjustments = [], charges = [], main } = settled;
  const add = (point: MemberId, kind: TallyKind, wh: bigint, amount = 0n) =>
    addSum(tallies, point, kind, { wh, amount });

  // Energy is positive where a point takes it, and money is positive where a point receives it.
  for (const [place, { from, to, wh }] of outcome.trades.entries()) {
    const { paid = 0n, fee = 0n, carbon = 0n, received = 0n } = settlement?.trades[place] ?? {};
    add(to, "local", wh, -(paid + fee + carbon));
    add(from, "sold", -wh, received);
  }

  for (const [place, { member, kind, wh }] of outcome.residuals.entries()) {
    const { amount = 0n, carbon = 0n } = settlement?.residuals[place] ?? {};
    if (kind === "fed-in") add(member, kind, -wh, amount);
    else add(member, "supplier", wh, -(amount + carbon));
  }
  for (const { member, amount } of settled.grid?.rewards ?? []) add(member, "fed-in", 0n, amount);

  // In a site, the house is the other side of late energy, so its tally gets the opposite entry.
  for (const { member, against, consumed, generated, amount } of adjustments) {
    add(member, "late", consumed - generated, amount);
    if (against === "house") add(MAIN_METERING_POINT, "late", generated - consumed, -amount);
  }

  for (const { member, wh } of main?.shares ?? []) add(member, "gap", wh);
  add(MAIN_METERING_POINT, "gap", main?.house ?? 0n);
  for (const { point, standing } of charges) add(point, "standing", 0n, -standing);

  for (const { reading } of settled.readings) addReading(tallies, reading);
  addPrices(tallies, settled);
}

/** Adds energy and money to one category of a point's tally, in place. */
export function addSum(tallies: Tallies, point: MemberId, kind: TallyKind, { wh, amount }: Sum): void {
  if (wh === 0n && amount === 0n) return;
  const { sums } = tallyOf(tallies, point);
  const sum = sums[kind];
  if (sum === undefined) sums[kind] = { wh, amount };
  else increase(sum, wh, amount);
}

/** Appends a run, or extends the last one if the new run continues its time and its registers. */
export function addRun(runs: Run[], run: Run): void {
  const last = runs.at(-1);
  if (last?.to === run.from && run.start.every((register, place) => register === last.end[place]))
    runs[runs.length - 1] = { from: last.from, start: last.start, to: run.to, end: run.end };
  else runs.push(run);
}

/** Returns a point's tally, and adds an empty one if there is none. */
export function tallyOf(tallies: Tallies, point: MemberId): Tally {
  tallies[point] ??= { sums: {}, runs: [] };
  return tallies[point];
}

/** Adds up the energy and the money of several sums. */
export function sumOf(sums: readonly Sum[]): Sum {
  return { wh: totalOf(sums, ({ wh }) => wh), amount: totalOf(sums, ({ amount }) => amount) };
}

/**
 * Returns the part of late energy that the member delivered, whose energy counts as negative.
 */
export function soldPartOf(correction: Correction): Sum {
  const { soldWh, soldAmount } = deliveredPart(correction);
  return { wh: -soldWh, amount: soldAmount };
}

function increase(sum: Sum, wh: bigint, amount: bigint): void {
  if (wh !== 0n) sum.wh += wh;
  if (amount !== 0n) sum.amount += amount;
}

function addPrices(tallies: Tallies, settled: SettledInterval): void {
  const { outcome, settlement, grid, adjustments = [], charges = [] } = settled;
  // Formatting a bigint is slow, and most entries have the price of the one before.
  let lastKey: bigint | string = "";
  let name: string = "";
  const add = (point: MemberId, kind: TallyKind, key: bigint | string, wh: bigint, amount: bigint) => {
    if (wh === 0n && amount === 0n) return;
    const tally = tallyOf(tallies, point);
    tally.prices ??= {};
    tally.prices[kind] ??= {};
    const parts = tally.prices[kind];
    if (key !== lastKey) [lastKey, name] = [key, `${key}`];
    const part = parts[name];
    if (part !== undefined) increase(part, wh, amount);
    // A bill shows only the average of so many prices, so a summary need not grow with day-ahead prices.
    else if (typeof key === "string" || Object.keys(parts).length <= MAX_PRICES + 2)
      parts[name] = { wh, amount };
  };
  for (const [place, { from, to, wh }] of outcome.trades.entries()) {
    const entry = settlement?.trades[place];
    if (entry === undefined) continue;
    add(to, "local", entry.price, wh, -entry.paid);
    add(to, "local", "fee", 0n, -entry.fee);
    add(to, "local", "carbon", 0n, -entry.carbon);
    add(from, "sold", entry.price, -wh, entry.received);
  }
  for (const [place, { member, kind, wh }] of outcome.residuals.entries()) {
    const entry = settlement?.residuals[place];
    if (entry === undefined) continue;
    if (kind === "fed-in") add(member, kind, entry.price, -wh, entry.amount);
    else add(member, "supplier", entry.price, wh, -entry.amount);
    add(member, "supplier", "carbon", 0n, -entry.carbon);
  }
  for (const { member, amount } of grid?.rewards ?? []) add(member, "fed-in", "reward", 0n, amount);
  for (const adjustment of adjustments) {
    const { wh, amount } = soldPartOf(adjustment);
    add(adjustment.member, "late", "sold", wh, amount);
  }
  for (const { point } of charges.filter(({ standing }) => standing !== 0n)) {
    const tally = tallyOf(tallies, point);
    tally.standingIntervals = (tally.standingIntervals ?? 0) + 1;
  }
}

function addReading(tallies: Tallies, { member, interval: from, content }: Reading): void {
  if (content.kind !== "measured") return;
  if (member !== MAIN_METERING_POINT)
    addSum(tallies, member, "metered", { wh: -content.position, amount: 0n });
  // Nearly every point has one meter, and `flatMap` is slow.
  const only = content.meters.length === 1 ? content.meters[0] : undefined;
  addRun(tallyOf(tallies, member).runs, {
    from,
    start: only?.start ?? content.meters.flatMap((meter) => meter.start),
    to: laterInterval(from, 1),
    end: only?.end ?? content.meters.flatMap((meter) => meter.end),
  });
}
