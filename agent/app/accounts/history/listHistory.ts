/** Lists the newest entries of the history for the command and the browser. */

import type { HistoryView } from "../../../api/printed/booksHistory.ts";
import { entryNumbers, readEntry } from "../../../config/stored/accountsHistory.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { issuedNumbering } from "../bills/numbering.ts";
import { timeInZone } from "../timeInZone.ts";
import { actionText, detailTexts } from "./entryTexts.ts";
import { whyFinal } from "./planUndo.ts";
import { hasTakenEffect } from "./recordedPayments.ts";

/** A list of thousands of members shows only its first changes. */
const MAX_DETAILS = 200;

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function listHistory(accounting: Accounting, count: number): Promise<HistoryView> {
  const { dataDirectory } = accounting;
  const numbers = await entryNumbers(dataDirectory);
  const numbering = await issuedNumbering(accounting.issued);
  const undoneBy = new Map<number | undefined, number>();
  const entries: HistoryView["entries"] = [];
  for (const number of numbers.slice(0, count)) {
    const { atMs, action } = await readEntry(dataDirectory, number);
    const day = dateAt(timeInZone(accounting.settings.timeZone), atMs);
    const details = [...(await detailTexts(accounting, action, day))];
    const isInEffect = await hasTakenEffect(accounting, action);
    if (isInEffect) undoneBy.set(action.undoes, number);
    else details.push(msg`the ledger has not recorded this`);
    const more = details.length > MAX_DETAILS ? [msg`and ${details.length - MAX_DETAILS} more`] : [];
    const hasDetails = action.kind === "recipients" && action.values.length > 0;
    entries.push({
      number,
      at: new Date(atMs).toISOString(),
      kind: action.kind,
      what: actionText(action, numbering),
      details: [...details.slice(0, MAX_DETAILS), ...more],
      undoes: action.undoes ?? null,
      undoneBy: undoneBy.get(number) ?? null,
      canUndo: (isInEffect || hasDetails) && whyFinal(action) === null && !undoneBy.has(number),
    });
  }
  return { schema: "edso.books-history/1", entries, hasMore: numbers.length > count };
}
