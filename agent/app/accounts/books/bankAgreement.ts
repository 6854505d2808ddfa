/**
 * Compares the accounts with what the bank's statements prove.
 *
 * @source docs/reference/accounts.md, "The bank's balance"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import type { StatedBalances } from "../../../config/stored/bankBalancesFile.ts";
import { type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { centsIn } from "../document/billDocument.ts";
import { signedAmountText, type Unit } from "./reviewAdvice.ts";

/** The balance at the end of a day. */
type Closing = Pick<StatedBalances, "last" | "closingCents">;

/** A statement, and the last known balance before it. */
type Step = { readonly before: Closing; readonly after: StatedBalances };

/** `cents` is what the bank has booked from `before` to the end of `after`, beyond the imported rows. */
export type StatementGap = Step & { readonly cents: number };

type Statements = readonly [StatedBalances, ...StatedBalances[]];

const ORDERED_BILL = /-[DP](\d+)-\d+$/;

/**
 * Returns each bank account's balances in the order of their days. One that names no account counts for the first.
 * Statements that share a day are joined, because no row tells which of them it belongs to.
 */
export function byBankAccount(statements: readonly StatedBalances[]): readonly Statements[] {
  const sorted = statements.toSorted((one, other) => one.first.localeCompare(other.first));
  const usual = sorted.find(({ iban }) => iban !== null)?.iban;
  return groupsOf(sorted, ({ iban }) => `${iban ?? usual}`).map(([oldest, ...later]) => {
    const first: [StatedBalances, ...StatedBalances[]] = [oldest];
    const others: (typeof first)[] = [];
    for (const one of later) {
      const open = others.at(-1) ?? first;
      if (open.some(({ last }) => one.first <= last)) open.push(one);
      else others.push([one]);
    }
    return [joined(first), ...others.map(joined)];
  });
}

/** Finds the statements that neither continue the earlier ones, nor follow from the rows in between. */
export function statementGaps(
  statements: readonly StatedBalances[],
  rows: readonly BankRow[],
): readonly StatementGap[] {
  return byBankAccount(statements)
    .flatMap(stepsOf)
    .filter((step) => !isContinued(step))
    .flatMap((step) => differenceIn(step, rows));
}

/**
 * Finds the days whose rows do not add up to their balances, although no statement is missing before them. It finds none
 * with several bank accounts, because a row does not name its account.
 *
 * @param rows those of all years
 */
export function unexplainedBalances(
  statements: readonly StatedBalances[],
  rows: readonly BankRow[],
): readonly StatementGap[] {
  const [own, other] = byBankAccount(statements);
  if (own === undefined || other !== undefined) return [];
  return stepsOf(own)
    .filter(isContinued)
    .flatMap((step) => differenceIn(step, rows));
}

export function gapText({ before, after }: StatementGap, usual: Unit): string {
  const unit = { ...usual, currency: after.currency ?? usual.currency };
  const closing = signedAmountText(before.closingCents, unit);
  const opening = signedAmountText(after.openingCents, unit);
  return msg`a statement is missing: the bank's balance was ${closing} after ${before.last}, but ${opening} before ${after.first}; import the days in between`;
}

export function unexplainedText({ before, after, cents }: StatementGap, usual: Unit): string {
  const unit = { ...usual, currency: after.currency ?? usual.currency };
  const change = after.closingCents - before.closingCents;
  const stated = signedAmountText(change, unit);
  const imported = signedAmountText(change - cents, unit);
  return msg`the bank's balance changed by ${stated} from ${laterDate(before.last, 1)} to ${after.last}, but the imported rows add up to ${imported}; import all pages of these days as one file and the details of any batch, or undo an import with repeated rows or cash`;
}

/** Returns a row whose order is for a later bill than the last one, which proves that these accounts are an old copy. */
export function rowOfLaterBill(rows: readonly BankRow[], lastBill: number): BankRow | undefined {
  return rows.findLast(({ unknownOrder = "" }) => Number(ORDERED_BILL.exec(unknownOrder)?.[1]) > lastBill);
}

export function unknownOrderText({ unknownOrder }: BankRow): string {
  return msg`the bank has executed the order ${unknownOrder}, which these accounts have not made, so they are an old copy; continue with the newest copy, or bill numbers and orders will be repeated`;
}

/** Rows may be backdated and pages imported in any order, so the balances decide which statement begins and ends. */
function joined(series: Statements): StatedBalances {
  const [oldest] = series;
  const byLastDay = series.toSorted((one, other) => one.last.localeCompare(other.last));
  const newest = byLastDay.at(-1) ?? oldest;
  const changing = series.filter(({ openingCents, closingCents }) => openingCents !== closingCents);
  const reached = new Set(changing.map(({ closingCents }) => closingCents));
  const left = new Set(changing.map(({ openingCents }) => openingCents));
  const { openingCents } = series.find((one) => !reached.has(one.openingCents)) ?? oldest;
  const { closingCents } = byLastDay.findLast((one) => !left.has(one.closingCents)) ?? newest;
  return { ...oldest, last: newest.last, openingCents, closingCents };
}

/** Balances in different currencies cannot be compared, so the first statement in a new currency is left out. */
function stepsOf(own: Statements): readonly Step[] {
  return own.flatMap((after, at) => {
    const before = own[at - 1] ?? {
      ...after,
      last: laterDate(after.first, -1),
      closingCents: after.openingCents,
    };
    const isConverted = after.currency && before.currency && after.currency !== before.currency;
    return isConverted ? [] : { before, after };
  });
}

function isContinued({ before, after }: Step): boolean {
  return after.openingCents === before.closingCents;
}

function differenceIn({ before, after }: Step, rows: readonly BankRow[]): readonly StatementGap[] {
  const since = rows.filter((row) => isOfBank(row) && row.date > before.last && row.date <= after.last);
  const cents = after.closingCents - before.closingCents - centsIn(since);
  return cents === 0 ? [] : [{ before, after, cents }];
}
