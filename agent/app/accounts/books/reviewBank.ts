/**
 * Reviews the accounts against the bank's statements. These findings belong to no account.
 *
 * @source docs/reference/accounts.md, "Findings of the review"
 */

import type { Finding } from "../../../api/printed/booksReview.ts";
import { withPauses } from "../../../base/pausable.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { centsIn } from "../document/billDocument.ts";
import {
  byBankAccount,
  gapText,
  rowOfLaterBill,
  statementGaps,
  unexplainedBalances,
  unexplainedText,
  unknownOrderText,
} from "./bankAgreement.ts";
import { journalEntries } from "./journalEntries.ts";
import { bankPostings, type JournalEntry, type Terms, termsWithUnits } from "./postings.ts";
import type { History } from "./readHistory.ts";
import { rowsCommand, signedAmountText } from "./reviewAdvice.ts";
import { missingOnStatements, paidCents, type RowStates, rowStates } from "./rowStates.ts";

/** A finding names this many rows or payments. `edso books rows` has all of them. */
const MAX_NAMED = 5;

type BankFault = Pick<Finding, "kind" | "cents" | "what"> & Partial<Pick<Finding, "commands">>;

export async function reviewBank({ settings, issued }: Accounting, history: History): Promise<Finding[]> {
  const { statements, bankRows } = history;
  const terms = termsWithUnits(history.terms, settings);
  const states = rowStates(history, terms);
  const later = rowOfLaterBill(bankRows, issued.entries.at(-1)?.number ?? 0);
  const { entries } = await withPauses(journalEntries(history, settings));

  const faults: BankFault[] = [];
  if (later) faults.push({ kind: "old-copy", cents: later.cents, what: unknownOrderText(later) });
  for (const gap of statementGaps(statements, bankRows))
    faults.push({ kind: "missing-statement", cents: gap.cents, what: gapText(gap, settings) });
  for (const gap of unexplainedBalances(statements, bankRows))
    faults.push({ kind: "missing-statement", cents: gap.cents, what: unexplainedText(gap, settings) });
  faults.push(...unassignedRows(states, terms), ...differences(history, entries, states, terms));

  const shared = { account: "", name: "", bill: null, currency: settings.currency };
  return faults.map(({ kind, cents, what, commands = [] }) => {
    return { kind, ...shared, cents: Math.abs(cents), what, changes: [], commands };
  });
}

function unassignedRows({ rows }: RowStates, terms: Terms): readonly BankFault[] {
  const unassigned = rows.flatMap((row) => row.unassigned);
  if (unassigned.length === 0) return [];

  const named = listText(
    unassigned.map(({ cents, date }) => {
      const unit = terms.unitOn(date);
      return msg`${signedAmountText(cents, unit)} booked on ${date}`;
    }),
  );
  const what = msg`these rows of the bank's statements are unassigned: ${named}; assign each to its accounts, or say that it belongs to none`;
  const cents = unassigned.reduce((sum, row) => sum + Math.abs(row.cents), 0);
  return [{ kind: "unassigned-rows", cents, what, commands: [rowsCommand()] }];
}

/** Compares the journal with the newest balance of the bank, and with the rows of the days that have no balances. */
function differences(
  { statements }: History,
  entries: readonly JournalEntry[],
  states: RowStates,
  terms: Terms,
): readonly BankFault[] {
  const [own, other] = byBankAccount(statements);
  const newest = other === undefined ? own?.at(-1) : undefined;

  // The journal counts a payment and an equal unassigned row once, so such a payment causes no difference.
  const paired = new Set(states.rows.flatMap(({ parts }) => parts.flatMap(({ payments }) => payments)));
  const missing = missingOnStatements(states).filter((one) => !paired.has(one));
  const faultOf = (cents: number, what: string, from: string, to: string): readonly BankFault[] => {
    const within = missing.filter(({ date }) => from <= date && date <= to);
    const named = within.map((one) => {
      const unit = terms.unitOn(one.date);
      return msg`${signedAmountText(paidCents(one, terms), unit)} for account ${one.account} on ${one.date}`;
    });
    const cause = msg`no statement has ${listText(named)}; assign a row to each payment, undo it, or mark it as cash`;
    const text = named.length === 0 ? what : `${what}; ${cause}`;
    return cents === 0 ? [] : [{ kind: "bank-difference", cents, what: text, commands: [rowsCommand()] }];
  };

  const faults: BankFault[] = [];
  if (newest !== undefined) {
    const { last, closingCents } = newest;
    const unit = terms.unitOn(last);
    const posted = bankPostings(entries, terms);
    const cents = centsIn(posted.filter((one) => one.date <= last && one.unit.currency === unit.currency));
    const what = msg`the journal's bank account has ${signedAmountText(cents, unit)} after ${last}, but the bank's balance is ${signedAmountText(closingCents, unit)}`;
    faults.push(...faultOf(cents - closingCents, what, "", last));
  }

  // Every row is in the journal, so only the payments without one can make it differ from the rows.
  const from = newest ? laterDate(newest.last, 1) : states.days.first;
  const cents = missing.reduce((sum, one) => sum + (one.date >= from ? paidCents(one, terms) : 0), 0);
  const what = msg`from ${from} to ${states.days.last}, the journal's bank account differs from the imported rows by ${signedAmountText(cents, terms.unitOn(from))}`;
  return [...faults, ...faultOf(cents, what, from, states.days.last)];
}

/** Names the last few of some things. */
function listText(texts: readonly string[]): string {
  const more = texts.length > MAX_NAMED ? [msg`and ${texts.length - MAX_NAMED} more`] : [];
  return [...texts.slice(-MAX_NAMED), ...more].join(", ");
}
