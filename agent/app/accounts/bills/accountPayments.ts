/** Lists the payments and transfers of a site's account, with the texts that were entered for them. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BillTexts } from "../../../config/stored/billTextsFile.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { type Booking, bookingPostings } from "../../../core/site/accountSteps.ts";
import { dateAt } from "../../../input/calendar.ts";
import type { Movement } from "../books/movement.ts";
import type { BillPayment } from "../document/billDocument.ts";
import { eventsOf, type SiteAccounts } from "../site/siteAccounts.ts";
import { KIND_OF_REASON, PAID_KINDS } from "../site/usage.ts";
import { centsOf } from "./figures.ts";

/** Returns all payments of an account, in the order in which a bill lists them. */
export function accountPayments(
  siteAccounts: SiteAccounts,
  account: SiteAccount,
  settings: BillSettings,
  texts?: BillTexts,
): BillPayment[] {
  return accountMovements(siteAccounts, account, texts).map(({ kind, atMs, amount, text }) => {
    return { kind, atMs, cents: centsOf(amount, settings), ...(text && { text }) };
  });
}

/** Like {@link accountPayments}, with exact amounts. A movement's id is its place among the site's postings. */
export function accountMovements(siteAccounts: SiteAccounts, account: SiteAccount, texts?: BillTexts) {
  const seen = new Map<string, number>();
  const movements = eventsOf(siteAccounts, "book").flatMap((booking, index) => {
    if (booking.from !== account && booking.to !== account) return [];
    const key = fieldsOf(booking);
    const { height } = booking;
    const text = texts?.bookings[`${key} ${seen.get(key) ?? 0}`];
    seen.set(key, (seen.get(key) ?? 0) + 1);
    const kind = PAID_KINDS.find(
      (one) => booking.reason !== "move" && one === KIND_OF_REASON[booking.reason],
    );
    if (kind === undefined) return [];
    const amount = -(bookingPostings(booking).find((posting) => posting.account === account)?.amount ?? 0n);
    const atMs = booking.at * siteAccounts.genesis.intervalMs;
    const date = dateAt(siteAccounts.time, atMs);
    return {
      id: `${index + 1}`,
      account,
      kind,
      atMs,
      date,
      height,
      amount,
      ...(text && { text }),
    } satisfies Movement;
  });
  return movements.sort(
    (one, other) => one.atMs - other.atMs || PAID_KINDS.indexOf(one.kind) - PAID_KINDS.indexOf(other.kind),
  );
}

/** Returns the keys under which the texts of new postings are stored. They tell equal postings apart by their order. */
export function bookingKeys(siteAccounts: SiteAccounts, added: readonly Booking[]): readonly string[] {
  const counts = new Map<string, number>();
  const keys = [...eventsOf(siteAccounts, "book"), ...added].map(fieldsOf).map((fields) => {
    const count = counts.get(fields) ?? 0;
    counts.set(fields, count + 1);
    return `${fields} ${count}`;
  });
  return keys.slice(keys.length - added.length);
}

function fieldsOf({ at, reason, from, to, amount }: Booking): string {
  return `${at} ${reason} ${from} ${to} ${amount}`;
}
