/**
 * Plans to take back payments that were recorded by mistake, and to record others in their place.
 *
 * @source docs/reference/accounts.md, "History"
 */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { Action } from "../../../config/stored/accountsHistory.ts";
import type { AccountsChange } from "../../../config/stored/accountsJsonFile.ts";
import { changeBankBalances, readBankBalances } from "../../../config/stored/bankBalancesFile.ts";
import { forgetAnswers } from "../../../config/stored/bankImportsFile.ts";
import { type BankRow, changeBankRows, readBankRows } from "../../../config/stored/bankRowsFiles.ts";
import { DAY_MS } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import type { LedgerPlan } from "../../plan.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import { centsOf } from "../bills/figures.ts";
import { ONLY_OPEN } from "../books/accountRecords.ts";
import { isOf, isReturn, linkOrders } from "../books/linkOrders.ts";
import { earliestDay, type Movement } from "../books/movement.ts";
import { type ImportPlan, type PaymentBooking, recordedBookings } from "../payments/importPlan.ts";
import { reversalLines } from "./entryTexts.ts";
import { notUndone } from "./historyError.ts";

export type Reversal = {
  readonly reversed: readonly Movement[];
  readonly booked: readonly Pick<PaymentBooking, "kind" | "account" | "date" | "amount">[];
  readonly undoes?: number | undefined;
  /** The import whose rows, balances and answers are withdrawn too. */
  readonly withdrawn?: { readonly file: string; readonly rows: readonly string[] } | undefined;
};

/** @throws HistoryError `HISTORY_NOT_UNDONE` if the bank has returned one of the payments */
export async function planReversal(
  accounting: Accounting,
  reversal: Reversal,
): Promise<LedgerPlan<readonly string[]>> {
  const { reversed, booked, undoes, withdrawn } = reversal;
  await assertNotReturned(accounting, reversal);
  const bookings: ImportPlan["bookings"] = [
    ...reversed.map(({ id, account, date, amount }) => {
      return {
        id: `reversal-${id}`,
        kind: "bounced",
        account,
        date,
        amount,
        fee: 0n,
        reverses: id,
        isReversal: true,
      } as const;
    }),
    ...booked.map((one, at) => ({ ...one, id: `booking-${at}`, fee: 0n, reverses: null })),
  ];
  const action: Action = {
    kind: "reversal",
    reversed: recordedBookings(reversed.map(bookingOfMovement)),
    bookings: recordedBookings(booked),
    undoes,
    file: withdrawn?.file,
  };
  const stage = async (change: AccountsChange) => {
    const rows = await readBankRows(change.dataDirectory);
    const kept = withdrawn ? rows.filter(({ entry }) => entry !== undoes) : rows;
    changeBankRows(change, rows, correctedRows(kept, reversal, accounting.settings));
    if (withdrawn === undefined) return;
    changeBankBalances(
      change,
      (await readBankBalances(change.dataDirectory)).filter(({ entry }) => entry !== undoes),
    );
    await forgetAnswers(change, withdrawn.rows);
  };
  const plan = accounting.planPayments(
    bookings,
    await accounting.importTerms(earliestDay(bookings, todayOf(accounting))),
    { action, stage },
  );
  return { ...plan, preview: reversalLines(action, accounting.settings) };
}

/** Returns the booking that would record a movement again. */
export function bookingOfMovement(movement: Movement): Reversal["booked"][number] {
  const { account, date, amount } = movement;
  return {
    kind: isReturn(movement) ? "bounced" : amount < 0n ? "payment" : "refund",
    account,
    date,
    amount: -amount,
  };
}

/** A return that was imported before the entry does not depend on it. Statements can be imported in any order. */
async function assertNotReturned(accounting: Accounting, { reversed, undoes = 0 }: Reversal): Promise<void> {
  const first = earliestDay(reversed, todayOf(accounting));
  const fromMs = Date.parse(first) - DAY_MS;
  const rows = await readBankRows(accounting.dataDirectory, first);
  const isEarlier = (back: Movement) =>
    rows.some((row) => (row.entry ?? undoes) < undoes && row.account === back.account && isOf(back, row));
  const accounts = new Set(reversed.map(({ account }) => account));
  const records = await accounting.records((account) =>
    accounts.has(account) ? fromMs : ONLY_OPEN(account),
  );
  const ids = new Set(reversed.map(({ id }) => id));
  for (const account of accounts) {
    for (const [back, original] of linkOrders(records.of(account)).undone)
      if (ids.has(original.id) && !ids.has(back.id) && !isEarlier(back))
        throw notUndone(
          msg`the payment of account ${account} was returned on ${back.date}`,
          msg`undo the return first`,
        );
  }
}

/** A row stays, because the bank has booked it, but belongs to the new account or to none. */
function correctedRows(
  stored: readonly BankRow[],
  { reversed, booked, withdrawn }: Reversal,
  settings: BillSettings,
): readonly BankRow[] {
  const rows = [...stored];
  const correct = (
    { date, amount }: Reversal["booked"][number],
    isMeant: (row: BankRow) => boolean,
    account: string | null,
  ) => {
    const at = rows.findIndex(
      (row) => row.date === date && row.cents + row.feeCents === centsOf(amount, settings) && isMeant(row),
    );
    const row = rows[at];
    if (row === undefined) return;
    const formerAccounts = withdrawn
      ? undefined
      : [...(row.formerAccounts ?? []), ...(row.account ? [row.account] : [])];
    rows[at] = { ...row, account, formerAccounts };
  };
  for (const one of reversed) correct(bookingOfMovement(one), (row) => row.account === one.account, null);
  for (const one of booked)
    correct(one, (row) => row.account === null && row.formerAccounts !== undefined, one.account);
  return rows;
}
