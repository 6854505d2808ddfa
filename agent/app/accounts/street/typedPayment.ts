/**
 * Checks a household's payment that the GridAdmin signs with a reason of its own, on any gateway of the street.
 *
 * @source docs/guides/accounts-commands.md, "Record a payment"
 */

import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { laterDate } from "../../../input/calendar.ts";
import { AppError, usageError } from "../../failures/appError.ts";
import { issuedSeries } from "../bills/issuedSeries.ts";
import { NEARBY_DAYS } from "../payments/paymentHistory.ts";
import { checkPayment } from "../payments/planPayment.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { offLedgerContent, streetImportTerms } from "./streetImport.ts";
import { dateOfReason } from "./streetPayments.ts";
import { whyNotCurrent } from "./treasurer.ts";

export type SignedPayment = Extract<TransactionContent, { kind: "payment" }>;

/**
 * Applies the checks of every entered payment, and returns the postings that go to the ledger with it.
 *
 * @param mayRepeat true if the user has said that an equal payment is a second one
 * @throws AppError `SIGNING_REPEATED`, `CLI_USAGE`
 */
export async function checkTypedPayment(
  street: StreetAccounts,
  { account: member, amount, reason, booksBack }: SignedPayment,
  mayRepeat: boolean,
): Promise<readonly TransactionContent[]> {
  const { modules, genesis, settings } = street;
  const account = street.households.find(({ keys }) => keys.has(member as MemberId))?.account;
  // The ledger itself refuses a payment for an account that it does not have.
  if (account === undefined) return [];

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
  if (checked.value.repeats > 0 && booksBack === null && !mayRepeat)
    throw new AppError("SIGNING_REPEATED", {
      why: `account ${account} already has a payment of this amount on or shortly before ${date}`,
      fix: "if this is a second payment, add --again",
    });

  // Only the treasurer's gateway knows the newest bills.
  const isCurrent = (await whyNotCurrent(street)) === null;
  return isCurrent ? (terms.unposted ?? []).map((one) => offLedgerContent(street, one)) : [];
}
