/** Connects the import of payments to a street's accounts. */

import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { REVERSAL_DAYS } from "../../../core/market/payment.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { microCoins } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { loadBill } from "../bills/billFiles.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { openCents } from "../document/billDocument.ts";
import { paymentReference } from "../paymentReference.ts";
import type { ImportPlan, ImportTerms, PayerAccount } from "../payments/importPlan.ts";
import { currentBillsOf } from "./issuedBills.ts";
import { householdOf, type StreetAccounts } from "./streetAccounts.ts";
import { datedReason, paymentsFrom } from "./streetPayments.ts";

/** Households may pay in advance up to this many days before a street starts. An earlier date is a typo. */
const DAYS_BEFORE_STREET = 366;
const DAY_MS = 86_400_000;
/** A batch can take hours, so a payment whose time for a reversal is about to end is not named. */
const REVERSAL_MARGIN_DAYS = 2;

/** Collects the households with their newest bills, and the payments that the ledger already has. */
export async function streetImportTerms(street: StreetAccounts, nowMs: number): Promise<ImportTerms> {
  const { time, genesis, settings, ledger } = street;
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  const posted = (await paymentsFrom(street, 0)).filter(({ kind }) => kind !== "credit");
  return {
    accounts: await payerAccounts(street),
    earlier: posted.map(({ sequence, account, amount, date, interval }) => {
      return {
        id: `${sequence}`,
        account,
        amount,
        date: date ?? dayOf(interval),
        isEntryDate: date === null || date >= dayOf(interval),
      };
    }),
    currency: settings.currency,
    digits: settings.digits,
    ownIban: settings.iban || null,
    // A payment from before the stored blocks is not accepted, because it may already have been recorded.
    days: [
      laterDate(dayOf(ledger.base.nextInterval), ledger.base.height === 0 ? -DAYS_BEFORE_STREET : 1),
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
  return bookings.map(({ id, kind, account, date, amount, reverses }, index) => {
    const booksBack = reversible.get(reverses ?? "") ?? null;
    reversible.delete(reverses ?? "");
    if (booksBack === null) reversible.set(id, street.nextSequence + index);
    return {
      kind: "payment",
      account: householdOf(street, account).member,
      amount: microCoins(amount),
      reason: datedReason(date, kind === "bounced"),
      booksBack,
    };
  });
}

async function payerAccounts(street: StreetAccounts): Promise<readonly PayerAccount[]> {
  const { modules, genesis, households, tenants, settings } = street;
  const bankDetails = await readBankDetails(modules.dataDirectory);
  const accounts: PayerAccount[] = [];
  for (const { account: id } of households) {
    const entry = currentBillsOf(street, id).at(-1);
    const bill = entry === undefined ? null : await loadBill(modules.dataDirectory, entry);
    const asked =
      bill === null ? [] : [openCents({ ...bill.figures, paymentsSince: bill.paymentsSince ?? [] })];
    accounts.push({
      id,
      names: [tenants[id]?.name, bankDetails[id]?.holder].flatMap((name) => name || []),
      references: [paymentReference(chainIdOf(genesis), id)],
      numbers: [id],
      openBills: asked.map((cents) => ({
        number: `${entry?.number}`,
        amount: BigInt(cents) * microCoinsPerCent(settings),
      })),
    });
  }
  return accounts;
}
