/** Assigns the energy, charges and payments of a period to the accounts they belong to. */

import type { Period } from "../../../core/ledger/reports/statement.ts";
import { type AccountId, NAMED_ACCOUNTS } from "../../../core/market/accounts.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import { bookingPostings } from "../../../core/site/accountSteps.ts";
import type { CHARGE_KINDS } from "../../../core/site/chargeKinds.ts";
import { DAY_MS } from "../../../core/units.ts";
import { type CalendarUnit, dateAt, periodOfDate } from "../../../input/calendar.ts";
import { balancesBefore, holdersAt, type LateShare, lateShares } from "./balances.ts";
import { type DailySummary, isIn } from "./dailySummary.ts";
import { daysIn, eventsOf, type SiteAccounts, summariesIn } from "./siteAccounts.ts";
import { type PriceSums, type Run, type Sum, sumOf, type Tally, type TallyKind } from "./tally.ts";

/** The kinds of payment, which a bill lists separately from the charges. */
export const PAID_KINDS = ["payment", "bounced", "refund", "transfer"] as const;

export type ItemKind = TallyKind | (typeof CHARGE_KINDS)[number] | (typeof PAID_KINDS)[number];

/**
 * One total from a daily summary, one share of late energy or one posting, with the range of blocks it comes
 * from.
 */
export type UsageItem = Sum & {
  readonly kind: ItemKind;
  readonly at: number;
  readonly point: MemberId | null;
  readonly first: number;
  readonly last: number;
  readonly prices?: PriceSums | undefined;
  /** The number of intervals that a standing charge covers. */
  readonly intervals?: number;
};

/** A run of registers that continue the count of the meters that were installed in interval `since`. */
export type PointRun = Run & { readonly point: MemberId; readonly since: number };

export type AccountUsage = { readonly items: UsageItem[]; readonly runs: PointRun[] };

export type PeriodUsage = {
  readonly siteAccounts: SiteAccounts;
  readonly period: Period;
  readonly opening: ReadonlyMap<AccountId, bigint>;
  of(account: AccountId): AccountUsage;
};

/** The kind of item that a posting becomes. */
export const KIND_OF_REASON = {
  payment: "payment",
  bounced: "bounced",
  refund: "refund",
  supplier: "difference",
  tariff: "tariff",
  other: "transfer",
} as const;

/**
 * Collects each account's items and meter readings for a period.
 *
 * @param period must start and end at boundaries of the daily summaries
 * @param unit with `month`, an item may cover several days of a month, and lacks the prices that a bill needs
 */
export function usageOf(siteAccounts: SiteAccounts, period: Period, unit: CalendarUnit = "day"): PeriodUsage {
  const accounts = new Map<AccountId, AccountUsage>();
  const of = (account: AccountId) => {
    const usage = accounts.get(account) ?? { items: [], runs: [] };
    accounts.set(account, usage);
    return usage;
  };
  const usage = { siteAccounts, period, opening: balancesBefore(siteAccounts, period.from), of };
  for (const summary of (unit === "day" ? daysIn : summariesIn)(siteAccounts, period))
    addSummary(usage, summary);
  for (const share of lateShares(siteAccounts, period)) addLate(usage, share);
  for (const booking of eventsOf(siteAccounts, "book")) {
    const { reason, at, height } = booking;
    if (reason === "move" || !isIn(period, at)) continue;
    for (const { account, amount } of bookingPostings(booking))
      of(account).items.push({
        kind:
          reason === "tariff" && beginsClockChangeDay(siteAccounts, at) ? "standing" : KIND_OF_REASON[reason],
        at,
        point: null,
        first: height,
        last: height,
        wh: 0n,
        amount,
      });
  }
  return usage;
}

/** Adds up the items of the given kinds. */
export function sumOfKinds(items: readonly UsageItem[], ...kinds: readonly ItemKind[]): Sum {
  return sumOf(items.filter(({ kind }) => kinds.includes(kind)));
}

/**
 * Returns true if an interval is the first of a local day that does not have 24 hours. A `tariff` posting with
 * that date adjusts the day's standing charge, whereas one for a fixed price is dated to the end of its bill.
 */
export function beginsClockChangeDay({ time, genesis: { intervalMs } }: SiteAccounts, at: number): boolean {
  const { from, to } = periodOfDate(time, dateAt(time, at * intervalMs), intervalMs);
  return from === at && (to - from) * intervalMs !== DAY_MS;
}

function addSummary({ siteAccounts, of }: PeriodUsage, summary: DailySummary): void {
  const { from: at, first, last, posted } = summary;
  const tallies = summary.tallies();
  let standing = 0n;
  const holders = holdersAt(siteAccounts, at);
  for (const [point, account] of holders) {
    const {
      sums = {},
      runs = [],
      prices,
      standingIntervals: intervals = summary.to - at,
    } = tallies[point] ?? {};
    for (const [kind, { wh, amount }] of Object.entries(sums) as [TallyKind, Sum][])
      of(account).items.push({ kind, at, point, first, last, wh, amount, prices: prices?.[kind], intervals });
    of(account).runs.push(...runs.map((run) => ({ ...run, point, since: run.from })));
    standing -= sums.standing?.amount ?? 0n;
  }
  const whole = { at, point: null, first, last, wh: 0n };
  for (const point of siteAccounts.points.keys())
    if (!holders.has(point)) addOwnSupplier(of, { ...whole, point }, tallies[point]);
  of(HOUSE).items.push({ ...whole, kind: "standing", amount: standing });
  for (const account of NAMED_ACCOUNTS)
    of(account).items.push({ ...whole, kind: "other", amount: posted[account] ?? 0n });
}

/**
 * The site's supplier deducts the energy of a flat with its own supplier from the main meter, so it does not receive
 * what the ledger has charged for that flat.
 */
function addOwnSupplier(
  of: PeriodUsage["of"],
  place: Omit<UsageItem, "kind" | "amount">,
  { sums, prices }: Tally = { sums: {}, runs: [] },
): void {
  const carbon = prices?.supplier?.carbon?.amount ?? 0n;
  of("carbon").items.push({ ...place, kind: "other", amount: carbon });
  of("supplier").items.push(
    { ...place, kind: "other", amount: sumOf(Object.values(sums)).amount - carbon },
    { ...place, kind: "metered", wh: (sums.metered?.wh ?? 0n) + (sums.gap?.wh ?? 0n), amount: 0n },
  );
}

function addLate(
  { siteAccounts, of }: PeriodUsage,
  { event, account, at, wh, amount, from, to, start, end, isCharged }: LateShare,
): void {
  const { point, height, against } = event;
  const item: UsageItem = { kind: "late", at, point, first: height, last: height, wh, amount };
  if (against !== "quarantined")
    of(against === "house" ? HOUSE : against).items.push({ ...item, wh: -wh, amount: -amount });
  if (against === "house") of(HOUSE).items.push({ ...item, kind: "gap", wh: -wh, amount: 0n });
  if (!siteAccounts.points.has(point)) return;
  if (!isCharged) return void of("supplier").items.push(item, { ...item, kind: "metered", amount: 0n });
  // Only the energy of a single register is divided at a move, and that has one direction.
  const prices = event.sold && from === event.from && to === event.to ? { sold: event.sold } : undefined;
  of(account).items.push(
    { ...item, prices },
    {
      ...item,
      kind: point === MAIN_METERING_POINT ? "gap" : "metered",
      amount: 0n,
    },
  );
  of(account).runs.push({ point, since: event.from, from, to, start, end });
}
