/** Lists the rows of the bank's statements for the command and the browser. */

import type { BankRowsView } from "../../../api/printed/booksRows.ts";
import type { Accounting } from "../accounting.ts";
import { centsIn } from "../document/billDocument.ts";
import { itemId, type Movement } from "./movement.ts";
import { termsWithUnits } from "./postings.ts";
import { readHistory } from "./readHistory.ts";
import { missingOnStatements, paidCents, type RowState, rowStates } from "./rowStates.ts";

export type RowsRequest = {
  readonly count: number;
  /** False lists only the unassigned rows. */
  readonly isAll: boolean;
};

/** @throws as {@link readHistory} */
export async function listBankRows(
  accounting: Accounting,
  { count, isAll }: RowsRequest,
): Promise<BankRowsView> {
  const history = await readHistory(accounting);
  const terms = termsWithUnits(history.terms, accounting.settings);
  const states = rowStates(history, terms);

  const paymentView = (one: Movement) => {
    return { id: itemId(one), account: one.account, date: one.date, cents: paidCents(one, terms) };
  };
  const rowView = ({ id, date, cents, parts, unassigned }: RowState): BankRowsView["rows"][number] => {
    const payments = parts
      .flatMap((part) => (unassigned.includes(part.row) ? [] : part.payments))
      .map(paymentView);
    const state = unassigned.length > 0 ? "unassigned" : payments.length > 0 ? "assigned" : "other";
    return { id, date, cents, state, unassignedCents: centsIn(unassigned), payments };
  };

  const unassigned = states.rows.filter((row) => row.unassigned.length > 0);
  const wanted = isAll ? states.rows : unassigned;
  return {
    schema: "edso.bank-rows/1",
    rows: wanted.slice(-count).reverse().map(rowView),
    hasMore: wanted.length > count,
    unassigned: unassigned.length,
    withoutRow: missingOnStatements(states).slice(-count).map(paymentView),
  };
}
