/** Checks that every amount lies within what the prices allow, and that the accounts add up. Amounts are micro-coins. */

import { PRICE_ROUNDING } from "./bounds.ts";
import { UNMETERED } from "./building.ts";
import { exactly, outside, type Range, sumOf } from "./range.ts";
import type { Books, Line, Violation } from "./records.ts";
import { joined, overlaps, QUARTER_MS, quartersOf, type Span, spanText } from "./time.ts";
import type { Truth } from "./truth.ts";

export function checkMoney(truth: Truth, books: Books): readonly Violation[] {
  const ofTenants = books.lines.filter(({ tenant }) => tenant !== 0);
  return [
    ...ofTenants.flatMap((line) =>
      line.lateSpan === null ? checkTimely(truth, line) : checkLate(truth, line, line.lateSpan),
    ),
    ...checkSupplier(truth, books),
    ...checkAccounts(truth, books),
  ];
}

/** Each tenant pays the standing charge for the true time of the tenancy, whatever the gateway's clock showed. */
export function checkStandingCharges(truth: Truth, { standing }: Books, endMs: number): readonly Violation[] {
  const rateAt = (atMs: number) =>
    truth.plan.standingCharges.findLast(({ fromMs }) => fromMs <= atMs)!.amount;
  return truth.tenanciesUntil(endMs - (endMs % QUARTER_MS)).flatMap((tenancy) => {
    const due = sumOf(quartersOf(tenancy).map(({ fromMs }) => rateAt(fromMs)));
    const what = `standing charge of tenant ${tenancy.tenant}, ${spanText(tenancy)}`;
    return outside("standing-charge", what, standing.get(tenancy.tenant) ?? 0, exactly(due));
  });
}

/** Returns what a flat's true energy in a span would have cost if the plant's output had been shared pro rata. */
export function timelyCost(truth: Truth, flat: string, span: Span): number {
  const costs = quartersOf(span).map((quarter) => {
    const { trade, supplierSells } = truth.pricesAt(quarter.fromMs);
    const plantWh = Math.max(0, -truth.building.netWh("plant", quarter));
    const usedWh = truth.building.netWh("main", quarter) + plantWh;
    const share = plantWh === 0 ? 0 : Math.min(1, plantWh / usedWh);
    return truth.building.netWh(flat, quarter) * (share * trade + (1 - share) * supplierSells);
  });
  return sumOf(costs);
}

/** A flat pays the trade price for energy from the plant and the supplier's price for the rest. */
function checkTimely(truth: Truth, line: Line): readonly Violation[] {
  const { building } = truth;
  const { trade, supplierSells } = truth.pricesAt(line.fromMs);
  const wh = line.wh + line.lossWh;
  const toleranceWh = truth.siteToleranceWh(line);
  const fromPlant = {
    least: truth.isAllRead(line) ? wh - Math.max(0, building.netWh("main", line)) - 2 * toleranceWh : 0,
    most: truth.isMisdated(line) ? wh : building.energyIn("plant", line).outWh + toleranceWh,
  };
  const costs = [Math.max(0, fromPlant.least), Math.min(wh, fromPlant.most)].map(
    (plantWh) => plantWh * trade + (wh - plantWh) * supplierSells,
  );
  const range = { low: Math.min(...costs), high: Math.max(...costs), tolerance: 0 };
  return outside("price", `cost of ${wh} Wh in ${line.point}, ${spanText(line)}`, line.cost, range);
}

/**
 * Two registers do not say when in an outage the energy was drawn, so a tenant or the house can gain by an outage.
 * Late energy never has a negative price, and {@link latePrices} bounds the gain.
 */
function checkLate(truth: Truth, line: Line, lateSpan: Span): readonly Violation[] {
  const { low, high } = latePrices(truth, line.point, lateSpan);
  const range = {
    low: line.wh * Math.max(0, low),
    high: line.wh * Math.max(0, high),
    tolerance: 1 + line.wh * PRICE_ROUNDING,
  };
  const what = `cost of ${line.wh} late Wh in ${line.point}, ${spanText(line)}`;
  return outside(line.cost < 0 ? "paid-for-silence" : "late-price", what, line.cost, range);
}

/**
 * If the gateway was out, the price is that of an even load. If only this meter was silent, the main meter shows the
 * shape of its load, together with the losses and blurred by the meters' steps. If other meters failed too, their
 * loads cannot be told apart, and any price of the span may apply.
 */
function latePrices(truth: Truth, flat: string, span: Span): { readonly low: number; readonly high: number } {
  const quarters = quartersOf(span);
  const prices = quarters.map(({ fromMs }) => truth.pricesAt(fromMs));
  const lower = prices.map(({ trade, supplierSells }) => Math.min(trade, supplierSells));
  const higher = prices.map(({ trade, supplierSells }) => Math.max(trade, supplierSells));
  const meanOf = (values: readonly number[], weights = values.map(() => 1)) =>
    sumOf(values.map((value, at) => value * weights[at]!)) / sumOf(weights);
  if (truth.isGatewayOut(span)) return { low: meanOf(lower), high: meanOf(higher) };
  // A coarse step can make it look as if the house fed in while the flat drew a little.
  const lowest = Math.min(...lower, ...prices.map(({ supplierBuys }) => supplierBuys));
  const highest = Math.max(...higher);
  if (!truth.isAllRead(span, flat)) return { low: lowest, high: highest };
  const load = quarters.map((one) => truth.building.netWh(flat, one) + truth.building.netWh(UNMETERED, one));
  const blur = (truth.siteToleranceWh(span) * (highest - lowest)) / sumOf(load);
  return {
    low: Math.max(lowest, Math.min(meanOf(lower), meanOf(lower, load)) - blur),
    high: Math.min(highest, Math.max(meanOf(higher), meanOf(higher, load)) + blur),
  };
}

/** The supplier gets the price of each interval's net energy. For an outage of the main meter it gets no less. */
function checkSupplier(truth: Truth, { supplier }: Books): readonly Violation[] {
  const { startMs, endMs } = truth.plan;
  const outages = joined(truth.outagesOf("main"));
  const read = quartersOf({ fromMs: startMs, toMs: endMs }).filter(
    (one) => !outages.some((out) => overlaps(out, one)),
  );
  const paidFrom = new Map<number, number>();
  for (const { fromMs, cost } of supplier) paidFrom.set(fromMs, (paidFrom.get(fromMs) ?? 0) + cost);
  const check = (name: string, span: Span, range: Range) => {
    const paid = sumOf(quartersOf(span).map(({ fromMs }) => paidFrom.get(fromMs) ?? 0));
    return outside(name, `paid to the supplier, ${spanText(span)}`, paid, range);
  };
  const isChecked = (span: Span) => span.toMs <= truth.mainUntilMs && !truth.isMisdated(span);
  return [
    ...read.filter(isChecked).flatMap((span) => check("supplier-price", span, supplierRange(truth, span))),
    ...outages.filter(isChecked).flatMap((span) => check("house-silence", span, supplierRange(truth, span))),
  ];
}

function supplierRange(truth: Truth, span: Span): Range {
  const quarters = quartersOf(span);
  const prices = quarters.map(({ fromMs }) => truth.pricesAt(fromMs));
  const costs = quarters.map((quarter, at) => {
    const wh = truth.building.netWh("main", quarter);
    return wh * prices[at]![wh > 0 ? "supplierSells" : "supplierBuys"];
  });
  const all = prices.flatMap(({ supplierSells, supplierBuys }) => [supplierSells, supplierBuys]);
  const lowest = Math.min(...all);
  const highest = Math.max(...all);
  const { inWh, outWh } = truth.building.energyIn("main", span);
  // The carry at each end of the span holds up to one tolerance of every meter.
  const tolerance = 2 * truth.siteToleranceWh(span) * Math.max(highest, -lowest);
  const low = sumOf(costs);
  return { low, high: quarters.length === 1 ? low : inWh * highest - outWh * lowest, tolerance };
}

/** Each balance is payments less charges, all balances add up to the payments, and no other account holds anything. */
function checkAccounts(truth: Truth, books: Books): readonly Violation[] {
  const { payments, moves } = truth.plan;
  const { balances, otherBalances, lines, standing } = books;
  const tenants = new Set([...moves.map(({ tenant }) => tenant), ...balances.keys()]);
  const ofTenant = (tenant: number) => {
    const paid = sumOf(payments.filter((one) => one.tenant === tenant).map(({ amount }) => amount));
    const cost = sumOf(lines.filter((one) => one.tenant === tenant).map((line) => line.cost));
    const due = paid - cost - (standing.get(tenant) ?? 0);
    return outside("balance", `balance of tenant ${tenant}`, balances.get(tenant) ?? 0, exactly(due));
  };
  const total = sumOf([...balances.values(), ...otherBalances.values()]);
  const supplied = exactly(sumOf(books.supplier.map(({ cost }) => cost)));
  return [
    ...[...tenants].filter((tenant) => tenant !== 0).flatMap(ofTenant),
    ...outside("balance", "balance of the supplier", otherBalances.get("supplier") ?? 0, supplied),
    ...outside("balance", "all balances", total, exactly(sumOf(payments.map(({ amount }) => amount)))),
    ...[...otherBalances]
      .filter(([name]) => name !== "supplier")
      .flatMap(([name, balance]) => outside("unheld-account", `balance of ${name}`, balance, exactly(0))),
  ];
}
