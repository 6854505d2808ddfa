/**
 * Checks a household's payment that the GridAdmin signs with a command, on any gateway of the street.
 *
 * @source docs/guides/accounts-commands.md, "Record a payment"
 */

import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { laterDate } from "../../../input/calendar.ts";
import { usageError } from "../../failures/appError.ts";
import { issuedSeries } from "../bills/issuedSeries.ts";
import { NEARBY_DAYS } from "../payments/paymentHistory.ts";
import { checkPayment } from "../payments/planPayment.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { offLedgerContent, streetImportTerms } from "./streetImport.ts";
import { dateOfReason } from "./streetPayments.ts";
import { whyNotCurrent } from "./treasurer.ts";

export type SignedPayment = Extract<TransactionContent, { kind: "payment" }>;

export type TypedPaymentCheck = {
  /** True if the account already has this payment. */
  readonly isRepeated: boolean;
  /** What the bills have charged outside the ledger, which is posted with the payment. */
  readonly postings: readonly TransactionContent[];
};

/**
 * Applies the checks of every entered payment.
 *
 * @throws AppError `CLI_USAGE` if the reason begins with a date outside the accounts
 */
export async function checkTypedPayment(
  street: StreetAccounts,
  { account: member, amount, reason, booksBack }: SignedPayment,
): Promise<TypedPaymentCheck> {
  const { modules, genesis, settings } = street;
  const account = street.households.find(({ keys }) => keys.has(member as MemberId))?.account;
  // The ledger itself refuses a payment for an account that it does not have.
  if (account === undefined) return { isRepeated: false, postings: [] };

  const issued = issuedSeries(modules.dataDirectory, street.issued, genesis.intervalMs);
  const terms = await streetImportTerms(street, issued, modules.nowMs());

  // Without the bank's date, the payment may be one that a statement has brought in the last few days.
  const [, today] = terms.days;
  const dated = dateOfReason(reason);
  const date = dated ?? today;
  const checked = checkPayment(
    terms,
    settings,
    { account, date, amount },
    dated ?? laterDate(today, -NEARBY_DAYS),
  );
  if (!("value" in checked)) throw usageError(checked.message, checked.fix);

  // The ledger itself reverses a payment only once.
  const isRepeated = checked.value.repeats > 0 && booksBack === null;

  // Only the treasurer's gateway knows the newest bills.
  const isCurrent = (await whyNotCurrent(street)) === null;
  const unposted = isCurrent ? (terms.unposted ?? []) : [];
  return { isRepeated, postings: unposted.map((one) => offLedgerContent(street, one)) };
}
