/**
 * Finds the energy that a home without a grid meter took from its own generator while that was not read. The ledger has
 * charged it as a purchase, and the generation is paid afterwards as if all of it had been fed in.
 *
 * @source docs/reference/doubts.md, "Estimates"
 */

import { totalOf } from "../../../base/totalOf.ts";
import { least } from "../../../core/integers.ts";
import { isSpread } from "../../../core/ledger/final/lateEnergy.ts";
import { type FinalBlock, finalLines } from "../../../core/ledger/reports/difference.ts";
import type { LineKind } from "../../../core/ledger/reports/statementLine.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { DAY_MS, HOUR_MS } from "../../../core/units.ts";
import type { Part } from "../bills/runParts.ts";
import type { LateEntry } from "../lateEntries.ts";
import { chargedFor } from "./doubtfulPrices.ts";
import { addFinding, isWithin, merged, type Span, UNKNOWN_SIZE } from "./findings.ts";
import { isSmall } from "./judgeDoubts.ts";
import {
  blocksIn,
  chargeFor,
  inCurrencyOf,
  isPaidToOwnSupplier,
  type LedgerSearch,
  meterNames,
  type Owner,
  supplierCharge,
  unstatedTimes,
} from "./ledgerSearch.ts";
import { isMiscounted } from "./miscountedEnergy.ts";
import { findNeighbourTrades, type WrongCounter } from "./neighbourTrades.ts";
import { byEarlierAmounts } from "./proposedEnergy.ts";
import { type UsualGeneration, usualGeneration } from "./usualEnergy.ts";

const CAUSE = "own-use";
const PURCHASES: readonly LineKind[] = ["bought", "supplier-bought", "imbalance"];
const WH_PER_KWH = 1_000n;

/**
 * An inverter that sleeps at night misses only its last and first minutes. A month of nights within both limits stays
 * below the threshold for small amounts, so their blocks need not be read.
 */
const SLEEP_WH = 100n;
const SLEEP_MEAN_W = 25;

/** Energy that was generated at unknown times within a span. */
export type UnreadGeneration = Span & {
  readonly wh: bigint;
  /** The start of a gap at the span's end, whose own use the final settlement has estimated. */
  readonly nettedFrom?: number;
  /** What the bills pay for a kWh. Without it, another doubt proposes the feed-in price. */
  readonly price?: bigint;
};

type LateReading = Span & { readonly booked: number };

/** Energy in one interval, and what the bills charge for it. */
type Charged = { readonly wh: bigint; readonly amount: bigint };
type ByInterval = Map<number, Charged>;

/** An unread time whose own use is estimated. The ledger has all of its purchases by the interval `until`. */
type Estimate = Span & Readonly<Record<"purchases" | "generated", ByInterval>> & { readonly until: number };

/** Returns the generation of a late entry if a generator was unread before the entry's last interval or its gap. */
export function unreadGenerationOf(
  { correction, outage }: LateEntry,
  block: FinalBlock,
  intervalMs: number,
): readonly UnreadGeneration[] {
  const { member, basis, generated, prices, policyVersion } = correction;
  const isGap = outage.start.length > 0 && outage.to - outage.from > 1;
  if (basis === undefined || basis.since >= (isGap ? outage.from : outage.to - 1)) return [];

  const time = { from: basis.since, to: outage.to };
  if (isSpread(time.from, time.to - 1, intervalMs)) return untradedShares(block, member, time);

  const price = finalPrice(block, member, time) ?? (policyVersion === null ? null : prices.generated);
  const known = { ...(isGap && { nettedFrom: outage.from }), ...(price !== null && { price }) };
  return [{ ...time, wh: isGap ? generated : generated - basis.met, ...known }];
}

/** @param lates the owner's late readings, each with the interval in which the ledger has settled it */
export async function findOwnUse(
  search: LedgerSearch,
  owner: Owner,
  generations: readonly UnreadGeneration[],
  lates: readonly LateReading[],
): Promise<void> {
  const unread = generations.filter((one) => !isSleep(search, one));
  const usual = await usualGeneration(search, owner, unread);
  const names = meterNames(owner);
  const estimates: Estimate[] = [];

  // Several generators can be unread at the same time, and together they replace each purchase only once.
  for (const whole of merged(unread)) {
    // The purchases of a late reading are in the block that has settled it.
    const overlapping = lates.filter(({ from, to }) => from < whole.to && whole.from < to);
    const until = overlapping.reduce((latest, { booked }) => Math.max(latest, booked), whole.to) + 1;

    const purchases = await purchasesIn(search, owner, whole, until);
    const own = unread.filter(({ from }) => isWithin(whole, from));
    const generatedWh = totalOf(own, ({ wh }) => wh);

    // The doubt about a wrong counter changes the same purchases or the same generation.
    const generated = isMiscounted(search, owner, whole) ? null : spread(search, own, usual);
    if (generated !== null) estimates.push({ ...whole, until, purchases, generated });

    for (const { part, meter, ...open } of await unstatedTimes(search, owner, CAUSE, whole, names))
      for (const { time, figures } of await byEarlierAmounts(search, part, open)) {
        const bought = [...purchases].filter(([at, { wh }]) => isWithin(time, at) && wh > 0n);
        const boughtWh = totalOf(bought, ([, { wh }]) => wh);
        const found =
          generated === null || "stake" in figures
            ? withoutEstimate(search, part, time, least(boughtWh, generatedWh))
            : reversals(search, part, bought, generated);

        for (const one of boughtWh > 0n ? found : [])
          addFinding(search.findings, part, { ...time, ...one, cause: CAUSE, times: [{ ...time, meter }] });
      }
  }

  await findSellersGains(search, owner, estimates);
}

/** The neighbours have sold a part of what the home takes back, which is nothing if the sum of its bill is small. */
async function findSellersGains(search: LedgerSearch, owner: Owner, all: readonly Estimate[]): Promise<void> {
  // The home's bill may be issued already. Another bill of the same time then gives the period and the currency.
  const byBill = Map.groupBy(all, ({ to }) => {
    const [stay] = owner.staysIn({ from: to - 1, to });
    const later = search.scopes.filter((scope) => scope.to >= to);
    return (later.find(({ part }) => part.account === stay?.account) ?? later[0] ?? search.scopes.at(-1))
      ?.part;
  });
  const reported = { names: meterNames(owner), isCertain: true, isExport: false };

  for (const [part, estimates] of byBill) {
    if (part === undefined) continue;
    const stakeOf = ({ purchases, generated }: Estimate) =>
      reversals(search, part, [...purchases], generated)[0]?.stake ?? 0n;
    if (isSmall(part.settings, totalOf(estimates, stakeOf))) continue;

    for (const { from, to, until, purchases, generated } of estimates) {
      const wrong = {
        countersAt: (at: number) => [realPurchase(purchases.get(at), generated.get(at))],
        until,
      };
      await findNeighbourTrades(search, owner, [{ from, to }], async () => wrong, reported);
    }
  }
}

/** Returns what a home was charged for in an interval, and what remains of that after its own use. */
function realPurchase(bought: Charged | undefined, generated: Charged | undefined): WrongCounter {
  const ownWh = bought?.wh ?? 0n;
  return { isExport: false, ownWh, realWh: ownWh - least(ownWh, generated?.wh ?? 0n), homeWh: ownWh };
}

/** Returns the shares of spread generation that the final settlement has not traded. The others need no correction. */
function untradedShares({ final }: FinalBlock, member: MemberId, time: Span): readonly UnreadGeneration[] {
  const sales = (final?.differences ?? []).filter(
    (one) =>
      one.member === member && one.cause === "untraded" && one.given > 0n && isWithin(time, one.interval),
  );
  return [...new Map(sales.map((one) => [one.interval, one]))].map(([at, { given, amount, direct }]) => ({
    from: at,
    to: at + 1,
    wh: given,
    ...(direct === undefined && { price: (amount * WH_PER_KWH) / given }),
  }));
}

/** Returns the price with which the final settlement replaces the ledger's, which has forgotten prices after 35 days. */
function finalPrice({ final }: FinalBlock, member: MemberId, time: Span): bigint | null {
  const remainders = (final?.differences ?? []).filter(
    (one) => one.member === member && one.cause === "remainder" && isWithin(time, one.interval),
  );
  const sold = totalOf(remainders, ({ soldWh = 0n }) => soldWh);

  // A remainder that the home's own supplier pays states no amount for its sale.
  if (sold === 0n || remainders.some(({ direct }) => direct !== undefined)) return null;
  return (totalOf(remainders, ({ soldAmount = 0n }) => soldAmount) * WH_PER_KWH) / sold;
}

function isSleep({ source }: LedgerSearch, { from, to, wh }: UnreadGeneration): boolean {
  return wh <= SLEEP_WH && wh < (SLEEP_MEAN_W * (to - from) * source.genesis.intervalMs) / HOUR_MS;
}

/** Returns an owner's purchases after the final settlement. A home's own supplier has not charged its own use. */
async function purchasesIn(
  search: LedgerSearch,
  { keys }: Owner,
  time: Span,
  until: number,
): Promise<ByInterval> {
  const purchases: ByInterval = new Map();
  for await (const block of blocksIn(search, { ...time, to: until }))
    for (const line of finalLines(block, keys)) {
      const { kind, interval, received } = line;
      if (PURCHASES.includes(kind) && isWithin(time, interval) && !isPaidToOwnSupplier(search, interval))
        add(purchases, interval, { wh: received, amount: chargedFor(search, line) });
    }
  return purchases;
}

/** Divides generation among its intervals like that of the week before. Returns null if that week gives no estimate. */
function spread(
  search: LedgerSearch,
  generations: readonly UnreadGeneration[],
  usual: UsualGeneration,
): ByInterval | null {
  const generated: ByInterval = new Map();
  for (const { from, to, wh, nettedFrom = to, price } of generations) {
    const known = Array.from({ length: to - from }, (_, at) => usual(from + at, from));

    // In a time of several days, the hours in which the generator is never read are its nightly sleep.
    const isLong = (nettedFrom - from) * search.source.genesis.intervalMs >= DAY_MS;
    const weights = isLong ? known.map((one) => one ?? 0n) : withoutHoles(known);
    const usualWh = totalOf(weights, (one) => one);
    if (usualWh === 0n) return null;

    for (const [offset, weight] of weights.slice(0, nettedFrom - from).entries()) {
      const at = from + offset;
      const share = (wh * weight) / usualWh;
      const amount =
        price === undefined
          ? supplierCharge(search, { from: at, to: at + 1 }, share, true)
          : chargeFor(share, price, true);
      add(generated, at, { wh: share, amount: amount ?? 0n });
    }
  }
  return generated;
}

/**
 * Gives an interval that is never read the smaller of the nearest known values, which is little at night and much at
 * noon. If no generation is known at all, every interval gets the same weight.
 */
function withoutHoles(known: readonly (bigint | null)[]): readonly bigint[] {
  if (!known.some(Boolean)) return known.map(() => 1n);

  const latest = (values: readonly (bigint | null)[]) => {
    let last: bigint | null = null;
    return values.map((one) => (last = one ?? last));
  };
  const after = latest(known.toReversed()).reverse();
  return latest(known).map((before, at) => least(before ?? after[at] ?? 0n, after[at] ?? before ?? 0n));
}

/** Takes back the purchase and the sale of the own use. They are two doubts, because their tax rates can differ. */
function reversals(
  search: LedgerSearch,
  part: Part,
  purchases: readonly (readonly [number, Charged])[],
  generated: ByInterval,
) {
  const used = purchases.flatMap(([at, bought]) => {
    const sold = generated.get(at);
    return sold?.wh && bought.wh > 0n ? { at, bought, sold, wh: least(bought.wh, sold.wh) } : [];
  });

  const sides = (["bought", "sold"] as const).map((side) => ({
    isSale: side === "sold",
    wh: totalOf(used, ({ wh }) => wh),
    proposed: totalOf(used, ({ at, wh, [side]: whole }) =>
      inCurrencyOf(search, part, (-whole.amount * wh) / whole.wh, at),
    ),
  }));

  // The home has lost only the difference, so that decides whether both wait.
  const stake = totalOf(sides, ({ proposed }) => proposed);
  return sides.filter(({ proposed }) => proposed !== 0n).map((side) => ({ ...side, stake }));
}

/** Proposes no change. The stake is what the home has lost if it has used as much of the energy as it can have. */
function withoutEstimate(search: LedgerSearch, part: Part, time: Span, mostWh: bigint) {
  const bought = supplierCharge(search, time, mostWh, false, part);
  const sold = supplierCharge(search, time, mostWh, true, part);
  return [{ ...UNKNOWN_SIZE, stake: bought === null || sold === null ? null : -bought - sold }];
}

function add(sums: ByInterval, interval: number, { wh, amount }: Charged): void {
  const sum = sums.get(interval) ?? { wh: 0n, amount: 0n };
  sums.set(interval, { wh: sum.wh + wh, amount: sum.amount + amount });
}
