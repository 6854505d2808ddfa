/**
 * Plans to assign a stored row of a bank statement to accounts, whatever it was assigned to before.
 *
 * @source docs/reference/accounts.md, "Bank rows"
 */

import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { BillingError } from "../billingError.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { isReturn } from "../books/linkOrders.ts";
import { isNear } from "../books/matchBankRows.ts";
import { earliestDay, itemId, type Movement } from "../books/movement.ts";
import { type Terms, termsWithUnits } from "../books/postings.ts";
import { readHistory } from "../books/readHistory.ts";
import { amountText, type Unit } from "../books/reviewAdvice.ts";
import { paidCents, type RowState, type RowStates, rowStates } from "../books/rowStates.ts";
import { centsIn } from "../document/billDocument.ts";
import { planReversal, type Reversal } from "../history/planReversal.ts";
import type { UndoPlan } from "../history/planUndo.ts";
import { MAX_FEE } from "./importPlan.ts";

/** Stands for all unassigned rows where the id of a row is expected. */
export const ALL_UNASSIGNED = "unassigned";

/** `amount` is in micro-coins, without a sign. Null stands for what the other shares leave of the row. */
export type Share = { readonly account: string; readonly amount: bigint | null };

/** `cents` is the amount that the user has seen. An import or its undo can give the id to another row of that day. */
type NamedRow = { readonly row: string; readonly cents?: number | undefined };

export type Assignment =
  /** With `isReturn`, the row takes back earlier payments or payouts, and may include the bank's fee. */
  | (NamedRow & { readonly kind: "accounts"; readonly shares: readonly Share[]; readonly isReturn: boolean })
  /** The row belongs to no account. */
  | (NamedRow & { readonly kind: "none" })
  /** The payment was made in cash, so that no statement will have it. */
  | { readonly kind: "cash"; readonly payment: string };

/** `cents` has the sign of the row. */
type Part = { readonly account: string; readonly cents: number };

type Change = Pick<Reversal, "reversed" | "booked"> & {
  readonly before: readonly BankRow[];
  readonly after: readonly BankRow[];
  /** The recorded payments that the row stands for from now on. */
  readonly counted?: readonly Movement[];
};

/** @throws BillingError `BANK_ASSIGNMENT`; HistoryError `HISTORY_NOT_UNDONE` if a payment to reverse was returned */
export async function planAssignment(accounting: Accounting, assignment: Assignment): Promise<UndoPlan> {
  const history = await readHistory(accounting);
  const terms = termsWithUnits(history.terms, accounting.settings);
  const {
    before,
    after,
    reversed,
    booked,
    counted = [],
  } = changeOf(assignment, rowStates(history, terms), terms);

  // A ledger that has pruned a day no longer shows which payments it has for that day.
  const day = earliestDay([...reversed, ...booked], terms.today);
  const [first] = (await accounting.importTerms(day)).days;
  if (day < first) throw refused(msg`payments before ${first} can no longer be changed`);

  const assigned = { stored: history.bankRows, before, after };
  const { preview, commit } = await planReversal(accounting, { reversed, booked, assigned });
  const kept = counted.map(
    (one) =>
      msg`not recorded again: ${amountText(paidCents(one, terms), terms.unitOn(one.date))} of account ${one.account} on ${one.date}`,
  );
  return { preview: [...preview, ...kept], commit, movesMoney: reversed.length + booked.length > 0 };
}

function changeOf(assignment: Assignment, states: RowStates, terms: Terms): Change {
  switch (assignment.kind) {
    case "accounts":
      return toAccounts(rowNamed(assignment, states), assignment, states, terms);
    case "none":
      return assignment.row === ALL_UNASSIGNED ? allToNobody(states) : toNobody(rowNamed(assignment, states));
    case "cash":
      return toCash(assignment.payment, states, terms);
    default:
      return assignment satisfies never;
  }
}

function toAccounts(
  state: RowState,
  { shares, isReturn: isBack }: Extract<Assignment, { kind: "accounts" }>,
  states: RowStates,
  terms: Terms,
): Change {
  const { date } = state;
  const unit = microCoinsPerCent(terms.unitOn(date));
  const knownFee = state.parts.reduce((sum, { row }) => sum + row.feeCents, 0);
  const parts = partsOf(shares, state.cents + knownFee, unit, terms.unitOn(date));

  // What a returned debit exceeds its shares by is the bank's fee, unless it is too much for one.
  const excess = centsIn(parts) - state.cents;
  const feeCents = isBack && excess > 0 && BigInt(excess) * unit <= MAX_FEE ? excess : knownFee;

  // A payment that is recorded already counts for its share, so that the money is not recorded twice.
  const free = new Set([
    ...state.parts.flatMap(({ payments }) => payments),
    ...unboundPayments(states).filter((one) => isNear(one, state)),
  ]);
  const counted: Movement[] = [];
  const booked: Change["booked"][number][] = [];
  for (const { account, cents } of parts) {
    const found = [...free].find(
      (one) => one.account === account && paidCents(one, terms) === cents && (isReturn(one) || !isBack),
    );
    if (found === undefined) {
      const kind = isBack || knownFee > 0 ? "bounced" : cents > 0 ? "payment" : "refund";
      booked.push({ kind, account, date, amount: BigInt(cents) * unit });
    } else {
      free.delete(found);
      counted.push(found);
    }
  }

  return {
    before: state.parts.map(({ row }) => row),
    after: storedParts(state, parts, feeCents, states),
    reversed: ownPayments(state).filter((one) => free.has(one)),
    booked,
    counted,
  };
}

/** @param rowCents the row's amount without the bank's fee */
function partsOf(shares: readonly Share[], rowCents: number, unit: bigint, style: Unit): readonly Part[] {
  if (shares.length === 0 || shares.filter(({ amount }) => amount === null).length > 1)
    throw refused(msg`name at least one account, and give the amounts of all but one`);
  if (shares.some(({ amount }) => amount !== null && (amount <= 0n || amount % unit !== 0n)))
    throw refused(msg`the amount must be above 0, with at most ${style.digits} decimal places`);

  const given = shares.reduce((sum, { amount }) => sum + Number((amount ?? 0n) / unit), 0);
  const rest = Math.abs(rowCents) - given;
  if (rest < 0 || (rest === 0 && shares.some(({ amount }) => amount === null)))
    throw refused(msg`the amounts need more than the row's ${amountText(rowCents, style)}`);

  return shares.map(({ account, amount }) => ({
    account,
    cents: Math.sign(rowCents) * (amount === null ? rest : Number(amount / unit)),
  }));
}

/** Returns a stored row for each part, and one for a rest that belongs to no account. The first one has the fee. */
function storedParts(
  state: RowState,
  parts: readonly Part[],
  feeCents: number,
  { rows }: RowStates,
): readonly BankRow[] {
  const whole = unassignedRow(state);
  const [{ row: former }] = state.parts;
  const stored: BankRow[] = parts.map(({ account, cents }, at) => {
    const fee = at === 0 ? feeCents : 0;
    // An order belongs to one account.
    const order = account === former.account && parts.length === 1 ? former.order : null;
    return { ...whole, account, order, cents: cents - fee, feeCents: fee };
  });

  const rest = state.cents - centsIn(stored);
  if (rest !== 0) stored.push({ ...whole, cents: rest, isOther: true });
  if (stored.length === 1) return stored;

  const used = rows
    .filter(({ date }) => date === state.date)
    .map((one) => one.parts[0].row.splitOf?.number ?? 0);
  const splitOf = { cents: state.cents, number: Math.max(...used) + 1 };
  return stored.map((row) => ({ ...row, splitOf }));
}

function toNobody(state: RowState): Change {
  return {
    before: state.parts.map(({ row }) => row),
    after: [{ ...unassignedRow(state), isOther: true }],
    reversed: ownPayments(state),
    booked: [],
  };
}

/** It changes no payment, so a split row keeps its assigned parts. */
function allToNobody({ rows }: RowStates): Change {
  const before = rows.flatMap(({ unassigned }) => unassigned);
  if (before.length === 0) throw refused(msg`no row is unassigned`);

  // If a typed payment is that row's money, the journal would count it twice.
  for (const { date, parts, unassigned } of rows) {
    const [payment] = parts.flatMap(({ row, payments }) => (unassigned.includes(row) ? payments : []));
    if (payment !== undefined)
      throw refused(
        msg`a row of ${date} equals a payment of account ${payment.account}; assign that row first`,
      );
  }

  const after = before.map((row): BankRow => ({ ...row, account: null, isAssigned: true, isOther: true }));
  return { before, after, reversed: [], booked: [] };
}

function toCash(id: string, states: RowStates, terms: Terms): Change {
  const payment = unboundPayments(states).find((one) => itemId(one) === id);
  if (payment === undefined) throw refused(msg`there is no payment ${id} without a row`);

  const { date, account } = payment;
  const row: BankRow = {
    date,
    cents: paidCents(payment, terms),
    feeCents: 0,
    account,
    order: null,
    source: "cash",
  };
  return { before: [], after: [row], reversed: [], booked: [] };
}

/** Returns the whole row without an account. It still names the import that brought it. */
function unassignedRow({ date, cents, parts }: RowState): BankRow {
  const { entry, unknownOrder, fingerprint } = parts[0].row;
  const formerAccounts = [
    ...new Set(parts.flatMap(({ row }) => [row.formerAccounts ?? [], row.account ?? []].flat())),
  ];
  return {
    date,
    cents,
    feeCents: 0,
    account: null,
    order: null,
    unknownOrder,
    formerAccounts,
    ...(fingerprint && { fingerprint }),
    entry,
    isAssigned: true,
  };
}

/** Leaves out the payments that count for the row only by their amount. They may have another row, or none. */
function ownPayments({ parts }: RowState): readonly Movement[] {
  return parts.flatMap(({ row, payments }) => (row.account === null ? [] : payments));
}

/** Returns the payments without a row, and then those that count for an unassigned row only by their amount. */
function unboundPayments({ rows, withoutRow }: RowStates): readonly Movement[] {
  const parts = rows.flatMap((state) => state.parts).filter(({ row }) => row.account === null);
  return [...withoutRow, ...parts.flatMap(({ payments }) => payments)];
}

function rowNamed({ row: id, cents }: NamedRow, { rows }: RowStates): RowState {
  const found = rows.find((row) => row.id === id);
  if (found === undefined) throw refused(msg`there is no bank row ${id}`);
  if (cents !== undefined && cents !== found.cents)
    throw refused(msg`the bank rows have changed; open their list again`);
  return found;
}

function refused(why: string): BillingError {
  return new BillingError("BANK_ASSIGNMENT", { why });
}
