/**
 * Plans to close a year, and to open the last closed one again.
 *
 * @source docs/reference/accounts.md, "Closing a year"
 */

import { withPauses } from "../../../base/pausable.ts";
import {
  addClosing,
  type ClosedEntry,
  changeClosings,
  readClosings,
} from "../../../config/stored/closedYearsFiles.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import { BillingError } from "../billingError.ts";
import { notUndone } from "../history/historyError.ts";
import { dayAfterYear, readClosedYears, withClosedYears } from "./closedYears.ts";
import { journalEntries } from "./journalEntries.ts";
import { type JournalEntry, termsWithUnits } from "./postings.ts";
import { type History, readHistory } from "./readHistory.ts";
import { reviewBooks } from "./reviewBooks.ts";
import { rowStates } from "./rowStates.ts";

/** The preview has a sentence for each effect and each doubt. @throws BillingError `BOOKS_YEAR`; as {@link readHistory} */
export async function planYearEnd(
  accounting: Accounting,
  year: number,
): Promise<LocalPlan<readonly string[]>> {
  const { dataDirectory, settings } = accounting;
  const day = dayAfterYear(year);
  const closings = await readClosings(dataDirectory);
  if (year >= Number.parseInt(todayOf(accounting), 10)) throw refused(msg`the year ${year} has not ended`);
  if (closings.some((one) => one.year >= year)) throw refused(msg`the year ${year} is already closed`);

  // The corrections of earlier closed years are entries of this one, and are stored with it.
  const history = await readHistory(accounting);
  const closed = await readClosedYears(dataDirectory);
  const { entries: derived } = await withPauses(journalEntries(history, settings));
  const entries = withClosedYears(derived, closed).filter(
    ({ date }) => date >= closed.openFrom && date < day,
  );

  return {
    preview: [
      msg`the journal up to the end of ${year} will no longer change; this closes ${entries.length} of its entries`,
      msg`a later change to that time will be booked on ${day}`,
      ...(await doubts(accounting, history, year)),
    ],
    commit: () =>
      accounting.change({ kind: "year-closed", year }, (change) =>
        addClosing(change, closings, year, entries.map(storedEntry)),
      ),
  };
}

/** @throws HistoryError `HISTORY_NOT_UNDONE` */
export async function planReopening(
  accounting: Accounting,
  year: number,
  undoes: number,
): Promise<LocalPlan<readonly string[]>> {
  const closings = await readClosings(accounting.dataDirectory);
  if (closings.at(-1)?.year !== year)
    throw notUndone(msg`${year} is not the last closed year`, msg`undo the later change first`);

  return {
    preview: [msg`the year ${year} is open again, and its journal shows the changes since its closing`],
    commit: () =>
      accounting.change({ kind: "year-opened", year, undoes }, (change) =>
        changeClosings(change, closings.slice(0, -1)),
      ),
  };
}

async function doubts(accounting: Accounting, history: History, year: number): Promise<readonly string[]> {
  const { last: date } = rowStates(history, termsWithUnits(history.terms, accounting.settings)).days;
  const findings = await reviewBooks(accounting);
  return [
    date !== "" &&
      date < `${year}-12-31` &&
      msg`the imported statements have no row after ${date}; if the bank has booked more in ${year}, import that first`,
    findings.length > 0 && msg`the review has findings (${findings.length}); correct those of ${year} first`,
  ].filter((doubt) => doubt !== false);
}

function storedEntry({ postings, ...entry }: JournalEntry): ClosedEntry {
  const stored = postings.map(({ account, amount, unit: { currency, digits } }) => {
    return { account, amount: `${amount}`, unit: { currency, digits } };
  });
  return { ...entry, postings: stored };
}

function refused(why: string): BillingError {
  return new BillingError("BOOKS_YEAR", { why });
}
