/**
 * Compares the accounts with what the bank's statements prove.
 *
 * @source docs/reference/accounts.md, "The bank's balance"
 */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { StatedBalances } from "../../../config/stored/bankBalancesFile.ts";
import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { msg } from "../../../input/message.ts";
import { groupsOf } from "../bills/priceLines.ts";
import { centsIn } from "../document/billDocument.ts";
import { signedAmountText } from "./reviewAdvice.ts";

/** `cents` is what the bank has booked between two statements beyond the imported rows. */
export type StatementGap = {
  readonly before: StatedBalances;
  readonly after: StatedBalances;
  readonly cents: number;
};

const ORDERED_BILL = /-[DP](\d+)-\d+$/;

/** Returns each bank account's statements in the order of their days. One that names none counts for the first. */
export function byBankAccount(
  statements: readonly StatedBalances[],
): readonly (readonly [StatedBalances, ...StatedBalances[]])[] {
  const sorted = statements.toSorted(
    (one, other) => one.first.localeCompare(other.first) || one.last.localeCompare(other.last),
  );
  const usual = sorted.find(({ iban }) => iban !== null)?.iban;
  return groupsOf(sorted, ({ iban }) => `${iban ?? usual}`);
}

/** Finds the statements that neither overlap nor continue the earlier ones, nor follow from the rows in between. */
export function statementGaps(
  statements: readonly StatedBalances[],
  rows: readonly BankRow[],
): readonly StatementGap[] {
  const gaps: StatementGap[] = [];
  for (const [oldest, ...later] of byBankAccount(statements)) {
    let before = oldest;
    for (const after of later) {
      const isContinued = after.first <= before.last || after.openingCents === before.closingCents;
      if (!isContinued && after.currency === before.currency) {
        const since = rows.filter(({ date }) => date > before.last && date <= after.last);
        const cents = after.closingCents - before.closingCents - centsIn(since);
        if (cents !== 0) gaps.push({ before, after, cents });
      }
      if (after.last >= before.last) before = after;
    }
  }
  return gaps;
}

export function gapText({ before, after }: StatementGap, unit: Pick<BillSettings, "digits">): string {
  const closing = signedAmountText(before.closingCents, unit);
  const opening = signedAmountText(after.openingCents, unit);
  return msg`a statement is missing: the bank's balance was ${closing} after ${before.last}, but ${opening} before ${after.first}; import the days in between`;
}

/** Returns a row whose order is for a later bill than the last one, which proves that these accounts are an old copy. */
export function rowOfLaterBill(rows: readonly BankRow[], lastBill: number): BankRow | undefined {
  return rows.findLast(({ unknownOrder = "" }) => Number(ORDERED_BILL.exec(unknownOrder)?.[1]) > lastBill);
}

export function unknownOrderText({ unknownOrder }: BankRow): string {
  return msg`the bank has executed the order ${unknownOrder}, which these accounts have not made, so they are an old copy; continue with the newest copy, or bill numbers and orders will be repeated`;
}
