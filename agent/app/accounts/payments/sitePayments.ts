/** Connects the import of payments to a site's accounts. */

import { isSiteAccount, isTenant, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { type AccountStep, bookingPostings, CASH } from "../../../core/site/accountSteps.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import { dateAt, intervalFrom, laterDate } from "../../../input/calendar.ts";
import { todayOf } from "../accounting.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { bookingOf } from "../site/balances.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import {
  ALL_TIME,
  accountsOf,
  daysIn,
  eventsOf,
  type SiteAccounts,
  settledPart,
} from "../site/siteAccounts.ts";
import type { EarlierPayment, ImportTerms, PaymentBooking } from "./importPlan.ts";
import { payerTerms } from "./payerTerms.ts";

/**
 * Tenants may pay in advance up to this many days before a site starts. An earlier date is treated as a typo.
 */
const DAYS_BEFORE_SITE = 366;

/** Collects the tenants' accounts with their newest bills, and the payments that the ledger already has. */
export async function siteImportTerms(site: OpenAccounts, issued: IssuedSeries): Promise<ImportTerms> {
  const { keeper, siteAccounts } = site;
  const payers = { ...site, ...keeper.place, recipients: accountsOf(siteAccounts).filter(isTenant) };
  return {
    ...(await payerTerms(payers, chainIdOf(siteAccounts.genesis), issued)),
    ...sitePaymentTerms(site),
  };
}

/** Returns the payments that the ledger already has, and the days that a new one may have. */
export function sitePaymentTerms(site: OpenAccounts): Pick<ImportTerms, "earlier" | "days"> {
  return {
    earlier: earlierPayments(site.siteAccounts),
    days: [earliestPaymentDate(site.siteAccounts), todayOf(site)],
  };
}

/**
 * Returns the first day that a payment may have. A payment from before the stored accounts start is not
 * accepted, because there is no way to tell whether it was already recorded.
 */
function earliestPaymentDate(siteAccounts: SiteAccounts): string {
  const { time, genesis, since } = siteAccounts;
  const begin = dateAt(time, settledPart(siteAccounts, ALL_TIME).from * genesis.intervalMs);
  return laterDate(begin, since === 0 ? -DAYS_BEFORE_SITE : 1);
}

/** Returns the ledger steps for the bookings of a plan. */
export function paymentSteps(
  siteAccounts: SiteAccounts,
  bookings: readonly Pick<PaymentBooking, "kind" | "account" | "date" | "amount">[],
): readonly AccountStep[] {
  const noons = new Map(
    [...new Set(bookings.map(({ date }) => date))].map((date) => [date, noonOf(siteAccounts, date)]),
  );
  return bookings.flatMap(({ kind, account, date, amount }) =>
    // A payout that came back is a refund in the opposite direction, so that the credit is open again.
    bookingOf(
      kind === "bounced" && amount > 0n ? "refund" : kind,
      [CASH, account as SiteAccount],
      amount,
      noons.get(date) ?? noonOf(siteAccounts, date),
    ),
  );
}

/**
 * Returns the interval to which a payment on the given date is posted. It is at noon, so that the payment keeps
 * its date if the site's time zone is corrected.
 */
export function noonOf({ time, genesis }: SiteAccounts, date: string): IntervalIndex {
  return intervalFrom(time.instantOf(`${date} 12:00`), genesis.intervalMs);
}

function earlierPayments(siteAccounts: SiteAccounts): readonly EarlierPayment[] {
  const { time, genesis, state } = siteAccounts;
  const summaries = daysIn(siteAccounts, ALL_TIME);
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  const bookings = eventsOf(siteAccounts, "book").filter(({ from, to }) => from === CASH || to === CASH);
  const dates = new Map([...new Set(bookings.map(({ at }) => at))].map((at) => [at, dayOf(at)]));
  const blockDays = new Map(
    [...new Set(bookings.map(({ height }) => height))].map((height) => [
      height,
      dayOf(summaries.find(({ last }) => last >= height)?.from ?? state.nextInterval),
    ]),
  );
  return bookings.flatMap((booking, index) => {
    const date = dates.get(booking.at) ?? "";
    const isEntryDate = date >= (blockDays.get(booking.height) ?? "");
    return bookingPostings(booking)
      .filter(({ account }) => isSiteAccount(account))
      .map(({ account, amount }) => ({
        id: `${index}`,
        kind: booking.reason,
        account,
        date,
        isEntryDate,
        amount,
      }));
  });
}
