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
import {
  type BankRow,
  changeBankRows,
  isOfBank,
  readBankRows,
} from "../../../config/stored/bankRowsFiles.ts";
import { DAY_MS } from "../../../core/units.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { LedgerPlan } from "../../plan.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import { centsOf } from "../bills/figures.ts";
import { ONLY_OPEN } from "../books/accountRecords.ts";
import { closedYearNotes } from "../books/closedYears.ts";
import { isOf, isReturn, linkOrders } from "../books/linkOrders.ts";
import { matchBankRows } from "../books/matchBankRows.ts";
import { earliestDay, type Movement } from "../books/movement.ts";
import { signedAmountText, unitOfDay } from "../books/reviewAdvice.ts";
import { type ImportPlan, type PaymentBooking, recordedBookings } from "../payments/importPlan.ts";
import { ENTRY_DAYS } from "../payments/paymentHistory.ts";
import { reversalLines } from "./entryTexts.ts";
import { notUndone } from "./historyError.ts";

export type Reversal = {
  readonly reversed: readonly Movement[];
  readonly booked: readonly Pick<PaymentBooking, "kind" | "account" | "date" | "amount">[];
  readonly undoes?: number | undefined;
  /** The import whose rows, balances and answers are withdrawn too. The rows that it has removed return. */
  readonly withdrawn?:
    | { readonly file: string; readonly rows: readonly string[]; readonly removed: readonly BankRow[] }
    | undefined;
  /** The rows of an assignment. `before` are those of the `stored` rows of all years that `after` replaces. */
  readonly assigned?: Readonly<Record<"stored" | "before" | "after", readonly BankRow[]>> | undefined;
};

/** @throws HistoryError `HISTORY_NOT_UNDONE` if the bank has returned one of the payments */
export async function planReversal(
  accounting: Accounting,
  reversal: Reversal,
): Promise<LedgerPlan<readonly string[]>> {
  const { reversed, booked, undoes, withdrawn, assigned } = reversal;
  await assertNotReturned(accounting, reversal);

  const bookings: ImportPlan["bookings"] = [
    ...reversed.map(reversingBooking),
    ...booked.map((one, at) => ({ ...one, id: `booking-${at}`, fee: 0n, reverses: null })),
  ];
  const action: Action = {
    kind: "reversal",
    reversed: recordedBookings(reversed.map(bookingOfMovement)),
    bookings: recordedBookings(booked),
    undoes,
    file: withdrawn?.file,
    ...(assigned && { assigned: { before: [...assigned.before], after: [...assigned.after] } }),
  };
  const plan = accounting.planPayments(
    bookings,
    await accounting.importTerms(earliestDay(bookings, todayOf(accounting))),
    { action, stage: (change) => stageRows(change, reversal, accounting.settings) },
  );

  const preview = [
    ...reversalLines(action, accounting.settings),
    ...(await abandonedRows(accounting, reversal)),
    ...(await closedYearNotes(accounting.dataDirectory, [...bookings, ...(assigned?.after ?? [])])),
  ];
  return { ...plan, preview };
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

function reversingBooking({ id, account, date, amount }: Movement): ImportPlan["bookings"][number] {
  return {
    id: `reversal-${id}`,
    kind: "bounced",
    account,
    date,
    amount,
    fee: 0n,
    reverses: id,
    isReversal: true,
  };
}

async function stageRows(change: AccountsChange, reversal: Reversal, settings: BillSettings): Promise<void> {
  const { undoes, withdrawn, assigned } = reversal;
  if (assigned !== undefined) return changeBankRows(change, assigned.stored, replacedRows(assigned));

  const rows = await readBankRows(change.dataDirectory);
  const kept = withdrawn ? [...rows.filter(({ entry }) => entry !== undoes), ...withdrawn.removed] : rows;
  changeBankRows(change, rows, correctedRows(kept, reversal, settings));
  if (withdrawn === undefined) return;

  const balances = await readBankBalances(change.dataDirectory);
  changeBankBalances(
    change,
    balances.filter(({ entry }) => entry !== undoes),
  );
  await forgetAnswers(change, withdrawn.rows);
}

/** Each new row takes the place of an old one, and the last place takes the rest, because a row's place is its id. */
function replacedRows({ stored, before, after }: NonNullable<Reversal["assigned"]>): readonly BankRow[] {
  if (before.length === 0) return [...stored, ...after];
  const successors = new Map(
    before.map((row, at) => [row, after.slice(at, at === before.length - 1 ? undefined : at + 1)]),
  );
  return stored.flatMap((row) => successors.get(row) ?? row);
}

/** Names the rows of the bank that lose their payment, since nobody expects that of a payment that was typed. */
async function abandonedRows(accounting: Accounting, reversal: Reversal): Promise<readonly string[]> {
  const { dataDirectory, settings } = accounting;
  const { reversed, booked, withdrawn, assigned, undoes } = reversal;
  if (assigned !== undefined || booked.length >= reversed.length) return [];

  const first = laterDate(earliestDay(reversed, todayOf(accounting)), -ENTRY_DAYS);
  const rows = (await readBankRows(dataDirectory, first)).filter(({ date }) => date >= first);
  const movements = (await accounting.movements(first)).movements.filter(({ date }) => date >= first);
  const matched = matchBankRows(movements, rows, ({ amount }) => accounting.round(amount, settings));

  const ids = new Set(reversed.map(({ id }) => id));
  const abandoned = new Set([...matched].flatMap(([{ id }, row]) => (ids.has(id) ? row : [])));
  return [...abandoned]
    .filter((row) => isOfBank(row) && !(withdrawn && row.entry === undoes))
    .map(
      ({ cents, date }) =>
        msg`the bank's statement has ${signedAmountText(cents, unitOfDay(settings, date))} on ${date} for this payment; that row stays unassigned until you assign it`,
    );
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
    const { isOther: _, ...kept } = row;
    rows[at] = { ...kept, account, formerAccounts };
  };
  for (const one of reversed) correct(bookingOfMovement(one), (row) => row.account === one.account, null);
  for (const one of booked)
    correct(one, (row) => row.account === null && row.formerAccounts !== undefined, one.account);
  return rows;
}
