/** The journal's entries that make its bank account agree with the bank's balances. */

import { groupsOf } from "../../../base/groupsOf.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { centsIn } from "../document/billDocument.ts";
import { byBankAccount, statementGaps, unexplainedBalances } from "./bankAgreement.ts";
import { BANK, balanced, bankPostings, type JournalEntry, SUSPENSE, type Terms } from "./postings.ts";
import type { History } from "./readHistory.ts";

/** Posts what the bank's balances include beyond the other entries: each account's opening balance, and each gap. */
export function bankEntries(
  { statements, bankRows }: History,
  others: readonly JournalEntry[],
  terms: Terms,
): readonly JournalEntry[] {
  const booked = bankPostings(others, terms);
  const entryOf = (title: string, date: string, cents: number, other: string): JournalEntry => ({
    date,
    title,
    party: null,
    tags: {},
    postings: balanced([[BANK, cents]], other, terms.unitOn(date)),
  });

  const openings = byBankAccount(statements).map(([{ first, openingCents }], at) => {
    // Only the oldest account can have rows and payments from before its first statement with balances.
    const cents = openingCents - (at === 0 ? centsBefore(first, booked, terms) : 0);
    return entryOf("Opening balance of the bank", first, cents, "Equity:Opening balances");
  });

  const gaps = statementGaps(statements, bankRows).map(({ before, after }) => {
    const within = booked.filter(({ date }) => date > before.last && date <= after.last);
    return entryOf(
      "Missing statement",
      after.first,
      after.closingCents - before.closingCents - centsIn(within),
      SUSPENSE,
    );
  });

  const unexplained = unexplainedBalances(statements, bankRows).map(({ after, cents }) =>
    entryOf("Difference from the bank's balance", after.last, cents, SUSPENSE),
  );
  return [...openings, ...gaps, ...unexplained].filter(({ postings }) => postings.length > 0);
}

/** Adds up the postings before a day in that day's currency. The bank converts a balance, and not each amount. */
function centsBefore(day: string, booked: ReturnType<typeof bankPostings>, terms: Terms): number {
  const byCurrency = groupsOf(
    booked.filter(({ date }) => date < day),
    ({ date }) => `${terms.unitOn(date).currency}`,
  );
  return byCurrency.reduce((sum, same) => {
    const [{ date }] = same;
    const amount = BigInt(centsIn(same)) * microCoinsPerCent(terms.unitOn(date));
    return sum + terms.round(converted(terms.settings, amount, date, day), terms.unitOn(day));
  }, 0);
}
