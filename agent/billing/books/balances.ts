/**
 * Two ways to sum an account. The ledger charges whom it knows as the holder at the time; a bill charges who it really
 * was. A booking with the reason `move` brings the first to the second.
 */

import { addTo } from "../../core/integers.ts";
import {
  type AccountStep,
  type Booking,
  type BookReason,
  bookingPostings,
  type Party,
} from "../../core/ledger/accounts/accountSteps.ts";
import { type SpanShare, spanShares } from "../../core/ledger/accounts/tenancy.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import type { AccountId } from "../../core/market/accounts.ts";
import { HOUSE, isSiteAccount, type SiteAccount } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type IntervalIndex, intervalIndex, microCoins } from "../../core/units.ts";
import { type Books, EVER, eventsOf } from "./books.ts";
import { isIn, type LateEvent } from "./sheet.ts";

/** A share of late energy, and its event. It belongs to the interval that it ends with. */
export type LateShare = SpanShare & {
  readonly event: LateEvent & { readonly height: number };
  readonly at: number;
};

type Balances = Map<AccountId, bigint>;

/** @returns what the site's accounts hold on the ledger */
export function ledgerBalances(books: Books): Balances {
  const balances = openingWith(books, eventsOf(books, "book"));
  for (const { posted } of books.sheets)
    for (const [account, amount = 0n] of Object.entries(posted))
      addTo(balances, account as AccountId, amount);
  return balances;
}

/** @param to the end of a sheet @returns what they come to before it, each sum with whom and when it belongs to */
export function balancesBefore(books: Books, to: IntervalIndex): Balances {
  const balances = openingWith(
    books,
    eventsOf(books, "book").filter(({ reason, at }) => reason !== "move" && at < to),
  );
  for (const sheet of books.sheets.filter(({ from }) => from < to)) {
    for (const [point, account] of holdersAt(books, sheet.from)) {
      const [all, standing] = sheet.charged[point] ?? [0n, 0n];
      addTo(balances, account, all);
      addTo(balances, HOUSE, -standing);
    }
  }
  for (const { account, amount, event } of lateShares(books, { ...EVER, to })) {
    if (books.points.has(event.point)) addTo(balances, account, amount);
    if (event.against === "house") addTo(balances, HOUSE, -amount);
  }
  return balances;
}

/** @returns what makes the ledger's balances the true ones; nothing while every move was told in time */
export function moveBookings(books: Books): readonly AccountStep[] {
  const [held, due] = [ledgerBalances(books), balancesBefore(books, EVER.to)];
  return [...new Set([...held.keys(), ...due.keys()])].filter(isSiteAccount).flatMap((account) => {
    const amount = (held.get(account) ?? 0n) - (due.get(account) ?? 0n);
    return bookingOf("move", [account, HOUSE], amount, books.state.nextInterval);
  });
}

/** @param amount from the one to the other, of either sign @returns the step; none where nothing would move */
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

/** @returns who pays for each point then */
export function holdersAt({ points, tenancies }: Books, at: number): ReadonlyMap<MemberId, SiteAccount> {
  const holders = new Map([...points.keys()].map((point) => [point, HOUSE]));
  for (const { point, account, from } of tenancies) if (from <= at) holders.set(point, account);
  return holders;
}

export function lateShares(books: Books, period: Period): readonly LateShare[] {
  return eventsOf(books, "late")
    .flatMap((event) =>
      spanShares(books.tenancies, event.point, event).map((share) => ({ ...share, event, at: share.to - 1 })),
    )
    .filter(({ at }) => isIn(period, at));
}

function openingWith({ opening }: Books, bookings: readonly Booking[]): Balances {
  const balances = new Map(opening.balances);
  for (const { account, amount } of bookings.flatMap(bookingPostings)) addTo(balances, account, amount);
  return balances;
}
