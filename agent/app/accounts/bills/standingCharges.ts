/**
 * Counts standing charges in local days. The ledger charges them by the interval, so a day on which the clocks
 * change costs 23 or 25 hours. A bill posts the difference to a whole day, which leaves the meaning of blocks
 * unchanged.
 *
 * @source docs/reference/bills.md, "Standing charges"
 */

import type { PriceLine } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { addTo } from "../../../core/integers.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { DAY_MS } from "../../../core/units.ts";
import { dateAt, periodOfDate } from "../../../input/calendar.ts";
import { bookingOf } from "../site/balances.ts";
import { MAX_PRICES } from "../site/tally.ts";
import type { PeriodUsage, UsageItem } from "../site/usage.ts";

/** The precisions at which a daily charge may have been set, in micro-coins, coarsest first. */
const PRECISIONS = [10_000, 1_000, 100, 10];

/** What the ledger charged for one flat on one local day. `first` is the day's first interval. */
type ChargedDay = {
  readonly date: string;
  readonly first: number;
  readonly charged: bigint;
  readonly chargedDays: number;
  readonly daily: bigint;
  /** True if the flat was charged for all of a day that does not have 24 hours. */
  readonly needsAdjustment: boolean;
};

/** Returns the postings that are still needed for each whole day to cost a tenant one standing charge. */
export function standingBookings(usage: PeriodUsage, account: SiteAccount): readonly AccountStep[] {
  if (account === HOUSE) return [];
  const lacking = new Map<number, bigint>();
  for (const { first, daily, charged, needsAdjustment } of chargedDaysOf(usage, account))
    if (needsAdjustment) addTo(lacking, first, daily - charged);
  for (const { at, amount } of adjustmentsOf(usage, account)) addTo(lacking, at, amount);
  return [...lacking].flatMap(([at, amount]) => bookingOf("tariff", [account, HOUSE], amount, at));
}

/** Returns a tenant's standing charges with one line for each daily price. */
export function standingPriceLines(usage: PeriodUsage, account: SiteAccount): readonly PriceLine[] {
  if (account === HOUSE) return [];
  const adjusted = new Set(adjustmentsOf(usage, account).map(({ at }) => at));
  const days = chargedDaysOf(usage, account).map((day) =>
    day.needsAdjustment && adjusted.has(day.first) ? { ...day, charged: day.daily, chargedDays: 1 } : day,
  );
  const byPrice = groupsOf(days, ({ daily }) => `${daily}`);
  const isAverage = byPrice.length > MAX_PRICES;
  return (isAverage ? groupsOf(days, () => "") : byPrice).map((group) => ({
    kind: "standing",
    priceMicroCoins: isAverage ? null : Number(group[0].daily),
    wh: 0,
    days: group.reduce((sum, { chargedDays }) => sum + chargedDays, 0),
    microCoins: `${totalOf(group, ({ charged }) => charged)}`,
    dates: [group[0].date, group.at(-1)?.date ?? group[0].date],
  }));
}

function adjustmentsOf({ of }: PeriodUsage, account: SiteAccount): readonly UsageItem[] {
  return of(account).items.filter(({ kind, point }) => kind === "standing" && point === null);
}

function chargedDaysOf({ siteAccounts, of }: PeriodUsage, account: SiteAccount): readonly ChargedDay[] {
  const { time, genesis } = siteAccounts;
  const items = of(account)
    .items.filter(({ kind, point }) => kind === "standing" && point !== null)
    .map((item) => ({ ...item, date: dateAt(time, item.at * genesis.intervalMs) }));
  return groupsOf(items, ({ point, date }) => `${point} ${date}`).map((parts) => {
    const { date, from, to } = periodOfDate(time, parts[0].date, genesis.intervalMs);
    const intervals = parts.reduce((sum, part) => sum + (part.intervals ?? 0), 0);
    const charged = -totalOf(parts, ({ amount }) => amount);
    const chargedDays = (intervals * genesis.intervalMs) / DAY_MS;
    const daily = dailyChargeOf(Number(charged), chargedDays);
    return {
      date,
      first: from,
      charged,
      chargedDays,
      daily,
      needsAdjustment: intervals === to - from && chargedDays !== 1,
    };
  });
}

/**
 * Recovers the daily charge from what was charged for part of a day. The ledger rounds by less than a micro-coin,
 * and the policy itself may have been dropped from the state since.
 */
function dailyChargeOf(charged: number, days: number): bigint {
  const candidates = PRECISIONS.map((step) => Math.round(charged / days / step) * step);
  return BigInt(
    candidates.find((daily) => Math.abs(daily * days - charged) < 1) ?? Math.round(charged / days),
  );
}
