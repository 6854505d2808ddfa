/**
 * Says for each row of the bank's statements which payments it stands for, and finds the payments without a row.
 *
 * @source docs/reference/accounts.md, "Bank rows"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import { type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { centsIn } from "../document/billDocument.ts";
import { belongsToNobody, dayOf, matchBankRows, wasRecordedFor } from "./matchBankRows.ts";
import { isMoney, type Movement, withoutReversed } from "./movement.ts";
import type { Terms } from "./postings.ts";
import type { History } from "./readHistory.ts";

/** A row as its statement has it. Amounts are positive for money that came in. */
export type RowState = {
  /** The day, and the place among that day's rows, as in `2027-01-31.2`. */
  readonly id: string;
  readonly date: string;
  readonly cents: number;
  /** What is stored for it. There are several parts if it is split. */
  readonly parts: readonly [RowPart, ...RowPart[]];
  /** The parts that no payment is known to stand for, unless they are known to belong to no account. */
  readonly unassigned: readonly BankRow[];
};

export type RowPart = { readonly row: BankRow; readonly payments: readonly Movement[] };

export type RowStates = {
  /** In the order of their days. */
  readonly rows: readonly RowState[];
  /** The payments that are not known to have a row and were not made in cash. */
  readonly withoutRow: readonly Movement[];
  /** The first and the last day of the imported statements. Both are empty if there are none. */
  readonly days: { readonly first: string; readonly last: string };
};

export function rowStates({ accounts, bankRows, statements }: History, terms: Terms): RowStates {
  const movements = accounts.flatMap((one) => one.movements);
  const matched = matchBankRows(movements, bankRows, (one) => -paidCents(one, terms));
  const paymentsOf = new Map<BankRow, Movement[]>();
  for (const [payment, row] of matched) paymentsOf.set(row, [...(paymentsOf.get(row) ?? []), payment]);

  // Anybody may have paid an equal amount, so only a list of several payments explains a row that names no account.
  const listed = new Set(bankRows.filter(({ source }) => source === "list").map(dayOf));
  const isList = (all: readonly Movement[]) => all.length > 1 && all.every((one) => listed.has(dayOf(one)));
  const explained = new Map(
    [...paymentsOf].filter(
      ([row, all]) => row.account !== null || isList(all) || all.some((one) => wasRecordedFor(one, row)),
    ),
  );
  const withRow = new Set([...explained.values()].flat());

  const stated = bankRows.filter(isOfBank).sort((one, other) => one.date.localeCompare(other.date));
  const partOf = (row: BankRow) => ({ row, payments: paymentsOf.get(row) ?? [] });
  const rows = groupsOf(stated, ({ date }) => date).flatMap((day) =>
    wholeRows(day).map(([first, ...others], at): RowState => {
      const all = [first, ...others];
      return {
        id: `${first.date}.${at + 1}`,
        date: first.date,
        cents: centsIn(all),
        parts: [partOf(first), ...others.map(partOf)],
        unassigned: all.filter((row) => !explained.has(row) && !belongsToNobody(row)),
      };
    }),
  );

  const days = [
    ...rows.map(({ date }) => date),
    ...statements.flatMap(({ first, last }) => [first, last]),
  ].sort();
  return {
    rows,
    withoutRow: withoutReversed(movements).filter((one) => isMoney(one) && !withRow.has(one)),
    days: { first: days[0] ?? "", last: days.at(-1) ?? "" },
  };
}

/** Joins the stored parts of each split row. */
export function wholeRows(rows: readonly BankRow[]): readonly (readonly [BankRow, ...BankRow[]])[] {
  const keys = new Map(
    rows.map((row, at) => [row, row.splitOf ? `${row.date} ${row.splitOf.number}` : `${at}`]),
  );
  return groupsOf(rows, (row) => `${keys.get(row)}`);
}

/** Returns a movement's amount in the currency of its day. It is positive for money that came in. */
export function paidCents({ amount, date }: Movement, terms: Terms): number {
  return -terms.round(amount, terms.unitOn(date));
}

/** Returns the payments without a row that the imported statements should have. */
export function missingOnStatements({ withoutRow, days }: RowStates): readonly Movement[] {
  return withoutRow.filter(({ date }) => date >= days.first && date <= days.last);
}
