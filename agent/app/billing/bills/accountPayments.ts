/** Lists the payments and transfers of a site's account, with the texts that were entered for them. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BillTexts } from "../../../config/stored/billTextsFile.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { type Booking, bookingPostings } from "../../../core/site/accountSteps.ts";
import { eventsOf, type SiteAccounts } from "../accounts/siteAccounts.ts";
import { KIND_OF_REASON, PAID_KINDS } from "../accounts/usage.ts";
import type { BillPayment } from "../document/billDocument.ts";
import { centsOf } from "./figures.ts";

/** Returns all payments of an account, in the order in which a bill lists them. */
export function accountPayments(
  siteAccounts: SiteAccounts,
  account: SiteAccount,
  settings: BillSettings,
  texts?: BillTexts,
): BillPayment[] {
  const own = eventsOf(siteAccounts, "book").filter(({ from, to }) => from === account || to === account);
  const seen = new Map<string, number>();
  const payments = own.flatMap((booking) => {
    const key = fieldsOf(booking);
    const text = texts?.bookings[`${key} ${seen.get(key) ?? 0}`];
    seen.set(key, (seen.get(key) ?? 0) + 1);
    const kind = PAID_KINDS.find(
      (one) => booking.reason !== "move" && one === KIND_OF_REASON[booking.reason],
    );
    const amount = bookingPostings(booking).find((posting) => posting.account === account)?.amount ?? 0n;
    const atMs = booking.at * siteAccounts.genesis.intervalMs;
    return kind === undefined
      ? []
      : [{ kind, atMs, cents: centsOf(-amount, settings), ...(text && { text }) }];
  });
  return payments.sort(
    (one, other) => one.atMs - other.atMs || PAID_KINDS.indexOf(one.kind) - PAID_KINDS.indexOf(other.kind),
  );
}

/** Returns the key under which the text of a new posting is stored. It tells equal postings apart by their order. */
export function bookingKey(siteAccounts: SiteAccounts, booking: Booking): string {
  const key = fieldsOf(booking);
  return `${key} ${eventsOf(siteAccounts, "book").filter((one) => fieldsOf(one) === key).length}`;
}

function fieldsOf({ at, reason, from, to, amount }: Booking): string {
  return `${at} ${reason} ${from} ${to} ${amount}`;
}
