/**
 * Computes account balances in two ways. The ledger charges the account that it knew as the tenant at the
 * time, whereas a bill charges the actual tenant. The two differ when a move is reported late, and a posting
 * with the reason `move` then corrects the ledger's balance.
 */

import { totalOf } from "../../../base/totalOf.ts";
import { addTo } from "../../../core/integers.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { AccountId } from "../../../core/market/accounts.ts";
import { HOUSE, isSiteAccount, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import {
  type AccountStep,
  type Booking,
  type BookReason,
  bookingPostings,
  type Party,
} from "../../../core/site/accountSteps.ts";
import { type LatePeriodShare, latePeriodShares } from "../../../core/site/tenancy.ts";
import { type IntervalIndex, intervalIndex, microCoins } from "../../../core/units.ts";
import { isIn, type LateEvent } from "./dailySummary.ts";
import { ALL_TIME, eventsOf, hasOwnSupplier, type SiteAccounts, summariesIn } from "./siteAccounts.ts";

/**
 * One account's share of late energy, with the event that it comes from. It is dated to its last interval.
 */
export type LateShare = LatePeriodShare & {
  readonly event: LateEvent & { readonly height: number };
  readonly at: number;
  /** False for a household with its own gateway, and for a flat with its own supplier. */
  readonly isCharged: boolean;
};

type Balances = Map<AccountId, bigint>;

/** Returns the balances of the site's accounts as the ledger has posted them. */
export function ledgerBalances(siteAccounts: SiteAccounts): Balances {
  const balances = openingWith(siteAccounts, eventsOf(siteAccounts, "book"));
  for (const { posted } of siteAccounts.summaries)
    for (const [account, amount = 0n] of Object.entries(posted))
      addTo(balances, account as AccountId, amount);
  return balances;
}

/**
 * Returns the true balances before interval `to`, with each amount assigned to the actual tenant and to the
 * time it belongs to. `move` postings are left out, because they only bring the ledger in line with this
 * result.
 *
 * @param to the end of a daily summary
 */
export function balancesBefore(siteAccounts: SiteAccounts, to: IntervalIndex): Balances {
  const balances = openingWith(
    siteAccounts,
    eventsOf(siteAccounts, "book").filter(({ reason, at }) => reason !== "move" && at < to),
  );
  for (const summary of summariesIn(siteAccounts, { ...ALL_TIME, to })) {
    for (const [point, account] of holdersAt(siteAccounts, summary.from)) {
      const [all, standing] = summary.charged[point] ?? [0n, 0n];
      addTo(balances, account, all);
      addTo(balances, HOUSE, -standing);
    }
  }
  for (const { account, amount, event, isCharged } of lateShares(siteAccounts, { ...ALL_TIME, to })) {
    if (isCharged) addTo(balances, account, amount);
    if (event.against === "house") addTo(balances, HOUSE, -amount);
  }
  return balances;
}

/**
 * Returns the postings that bring the ledger's balances in line with the true balances. There are none if
 * every move was reported in time.
 */
export function moveBookings(siteAccounts: SiteAccounts): readonly AccountStep[] {
  const held = ledgerBalances(siteAccounts);
  const due = balancesBefore(siteAccounts, ALL_TIME.to);
  return [...new Set([...held.keys(), ...due.keys()])].filter(isSiteAccount).flatMap((account) => {
    const amount = (held.get(account) ?? 0n) - (due.get(account) ?? 0n);
    return bookingOf("move", [account, HOUSE], amount, siteAccounts.state.nextInterval);
  });
}

/** Returns the posting that takes what the ledger has charged for flats with their own supplier off the house. */
export function ownSupplierBookings(siteAccounts: SiteAccounts): readonly AccountStep[] {
  if (siteAccounts.supplierChanges.length === 0) return [];
  const totalIn = (balances: Balances) =>
    totalOf([...balances], ([account, amount]) => (isSiteAccount(account) ? amount : 0n));
  const charged = totalIn(balancesBefore(siteAccounts, ALL_TIME.to)) - totalIn(ledgerBalances(siteAccounts));
  return bookingOf("move", ["supplier", HOUSE], charged, siteAccounts.state.nextInterval);
}

/**
 * Returns the step that transfers `amount` between two accounts, or no step if nothing would move. The ledger
 * accepts only positive amounts, so a negative amount reverses the direction.
 */
export function bookingOf(
  reason: BookReason,
  [from, to]: readonly [Party, Party],
  amount: bigint,
  at: number,
): readonly AccountStep[] {
  if (amount < 0n) return bookingOf(reason, [to, from], -amount, at);
  return amount === 0n || from === to
    ? []
    : [{ kind: "book", reason, from, to, amount: microCoins(amount), at: intervalIndex(at) }];
}

/**
 * Returns the account that pays for each metering point in interval `at`. The house pays where there is no
 * tenant. A flat with its own supplier is left out.
 */
export function holdersAt(siteAccounts: SiteAccounts, at: number): ReadonlyMap<MemberId, SiteAccount> {
  const { points, tenancies, supplierChanges } = siteAccounts;
  const holders = new Map([...points.keys()].map((point) => [point, HOUSE]));
  for (const { point, account, from } of tenancies) if (from <= at) holders.set(point, account);
  for (const { point } of supplierChanges) if (hasOwnSupplier(siteAccounts, point, at)) holders.delete(point);
  return holders;
}

/**
 * Divides late energy among the accounts that held the point during the outage, and returns the shares that
 * are dated within the period.
 */
export function lateShares(siteAccounts: SiteAccounts, period: Period): readonly LateShare[] {
  return eventsOf(siteAccounts, "late")
    .flatMap((event) =>
      latePeriodShares(siteAccounts.tenancies, event.point, event).map((share) => ({
        ...share,
        event,
        at: share.to - 1,
        isCharged:
          siteAccounts.points.has(event.point) && !hasOwnSupplier(siteAccounts, event.point, share.to - 1),
      })),
    )
    .filter(({ at }) => isIn(period, at));
}

function openingWith({ opening }: SiteAccounts, bookings: readonly Booking[]): Balances {
  const balances = new Map(opening.balances);
  for (const { account, amount } of bookings.flatMap(bookingPostings)) addTo(balances, account, amount);
  return balances;
}
