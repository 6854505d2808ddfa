/** Connects the import of payments to a site's accounts. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { Tenants } from "../../../config/stored/tenantsFile.ts";
import { isSiteAccount, isTenant, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { type AccountStep, bookingPostings, CASH } from "../../../core/site/accountSteps.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import { dateAt, intervalFrom, laterDate } from "../../../input/calendar.ts";
import { bookingOf } from "../accounts/balances.ts";
import { ALL_TIME, accountsOf, eventsOf, type SiteAccounts, settledPart } from "../accounts/siteAccounts.ts";
import { loadBill } from "../bills/billFiles.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { currentBills } from "../bills/planBills.ts";
import { openCents } from "../document/billDocument.ts";
import { paymentReference } from "../paymentReference.ts";
import type { EarlierPayment, ImportTerms, PayerAccount, PaymentBooking } from "./importPlan.ts";

/**
 * Tenants may pay in advance up to this many days before a site starts. An earlier date is treated as a typo.
 */
const DAYS_BEFORE_SITE = 366;

export type SiteImport = {
  readonly dataDirectory: string;
  readonly siteAccounts: SiteAccounts;
  readonly tenants: Tenants;
  readonly settings: BillSettings;
  readonly nowMs: number;
};

/** Collects the tenants' accounts with their newest bills, and the payments that the ledger already has. */
export async function siteImportTerms(site: SiteImport): Promise<ImportTerms> {
  const { dataDirectory, siteAccounts, tenants, settings, nowMs } = site;
  const { time, genesis } = siteAccounts;
  const [chainId, bankDetails] = [chainIdOf(genesis), await readBankDetails(dataDirectory)];
  const accounts: PayerAccount[] = [];
  for (const id of accountsOf(siteAccounts).filter(isTenant)) {
    const entry = currentBills(siteAccounts, id).at(-1);
    const bill = entry === undefined ? null : await loadBill(dataDirectory, entry);
    const asked =
      bill === null ? [] : [openCents({ ...bill.figures, paymentsSince: bill.paymentsSince ?? [] })];
    accounts.push({
      id,
      names: [tenants[id]?.name, bankDetails[id]?.holder].flatMap((name) => name || []),
      references: [paymentReference(chainId, id)],
      numbers: [id],
      openBills: asked.map((cents) => ({
        number: `${entry?.number}`,
        amount: BigInt(cents) * microCoinsPerCent(settings),
      })),
    });
  }
  return {
    accounts,
    earlier: earlierPayments(siteAccounts),
    currency: settings.currency,
    digits: settings.digits,
    ownIban: settings.iban || null,
    days: [earliestPaymentDate(siteAccounts), dateAt(time, nowMs)],
  };
}

/**
 * Returns the first day that a payment may have. A payment from before the stored accounts start is not
 * accepted, because there is no way to tell whether it was already recorded.
 */
export function earliestPaymentDate(siteAccounts: SiteAccounts): string {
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
    bookingOf(kind, [CASH, account as SiteAccount], amount, noons.get(date) ?? noonOf(siteAccounts, date)),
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
  const { time, genesis, summaries, state } = siteAccounts;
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
      .map(({ account, amount }) => ({ id: `${index}`, account, date, isEntryDate, amount }));
  });
}
