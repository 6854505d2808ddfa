/** Connects the import of payments to a street's accounts. */

import { offLedgerTextBefore } from "../../../core/ledger/reports/offLedgerText.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { REVERSAL_DAYS } from "../../../core/market/payment.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { DAY_MS, microCoins } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { byAccount } from "../books/accountRecords.ts";
import { type Unposted, unpostedAmounts } from "../books/offLedger.ts";
import { OFF_LEDGER_TEXT, REVERSAL_TEXT } from "../books/reservedTexts.ts";
import { earlierPayments, type ImportPlan, type ImportTerms } from "../payments/importPlan.ts";
import { payerTerms } from "../payments/payerTerms.ts";
import { allPayments } from "./paymentsArchive.ts";
import { householdOf, type StreetAccounts } from "./streetAccounts.ts";
import { datedReason, movementOf } from "./streetPayments.ts";

/** Households may pay in advance up to this many days before a street starts. An earlier date is a typo. */
const DAYS_BEFORE_STREET = 366;
/** A batch can take hours, so a payment whose time for a reversal is about to end is not named. */
const REVERSAL_MARGIN_DAYS = 2;

/** Collects the households with their newest bills, and the payments that the ledger already has. */
export async function streetImportTerms(
  street: StreetAccounts,
  issued: IssuedSeries,
  nowMs: number,
): Promise<ImportTerms> {
  const { time, genesis, modules, households } = street;
  const payers = {
    ...street,
    dataDirectory: modules.dataDirectory,
    recipients: households.map(({ account }) => account),
  };
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  const { payments, knownFrom } = await allPayments(street);
  const movements = payments.map((payment) => movementOf(street, payment));
  const movementsOf = byAccount(movements);
  return {
    ...(await payerTerms(payers, chainIdOf(genesis), issued)),
    unposted: await unpostedAmounts(issued, payers.recipients, movementsOf, street.settings),
    earlier: earlierPayments(movements),
    // A payment from before the known ones is not accepted, because it may already have been recorded.
    days: [
      knownFrom === 0
        ? laterDate(dayOf(genesis.firstInterval), -DAYS_BEFORE_STREET)
        : laterDate(dayOf(knownFrom), 1),
      dateAt(time, nowMs),
    ],
  };
}

/**
 * Returns one transaction for each booking. A returned payment names the payment that it reverses if the ledger
 * still allows that, and is otherwise posted as the opposite amount.
 */
export function paymentContents(
  street: StreetAccounts,
  bookings: ImportPlan["bookings"],
): readonly TransactionContent[] {
  const { state, genesis } = street;
  const oldest = state.nextInterval - ((REVERSAL_DAYS - REVERSAL_MARGIN_DAYS) * DAY_MS) / genesis.intervalMs;
  const open = state.payments.filter(({ bookedAt }) => bookedAt >= oldest);
  const reversible = new Map(open.map(({ sequence }) => [`${sequence}`, sequence]));
  for (const { content } of street.waiting)
    if (content.kind === "payment") reversible.delete(`${content.booksBack}`);
  return bookings.map(({ id, kind, account, date, amount, reverses, isReversal }, index) => {
    const booksBack = reversible.get(reverses ?? "") ?? null;
    reversible.delete(reverses ?? "");
    if (booksBack === null) reversible.set(id, street.nextSequence + index);
    return {
      kind: "payment",
      account: householdOf(street, account).member,
      amount: microCoins(amount),
      reason: isReversal ? `${date}, ${REVERSAL_TEXT}` : datedReason(date, kind === "bounced"),
      booksBack,
    };
  });
}

/** Returns the transaction that posts what a household's bills have charged outside the ledger. */
export function offLedgerContent(
  street: StreetAccounts,
  { account, amount, untilMs }: Unposted,
): TransactionContent {
  const { member } = householdOf(street, account);
  return {
    kind: "payment",
    account: member,
    amount: microCoins(-amount),
    reason:
      untilMs === undefined ? OFF_LEDGER_TEXT : offLedgerTextBefore(untilMs / street.genesis.intervalMs),
    booksBack: null,
  };
}
