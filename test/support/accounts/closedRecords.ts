/** Compares what a community derives from its open records with what the records of all years give. */
import { isDeepStrictEqual } from "node:util";
import { ONLY_OPEN, readAllRecords } from "../../../agent/app/accounts/books/accountRecords.ts";
import { openSum } from "../../../agent/app/accounts/books/openItems.ts";
import {
  type AccountBooks,
  booksOf,
  itemTermsOf,
  readBooks,
  readOpenBooks,
} from "../../../agent/app/accounts/books/readBooks.ts";
import { lastAcceptedDebit } from "../../../agent/app/accounts/sepa/mandateHistory.ts";
import { openCommunity } from "../../../agent/app/community/community.ts";
import { communityAccounting } from "../../../agent/app/community/communityAccounting.ts";

/** Returns a line for each member whose results differ. */
export async function closingFaults(data: string, nowMs: number): Promise<readonly string[]> {
  const accounting = communityAccounting(await openCommunity(data, () => nowMs));
  const { issued, recipients } = accounting;
  const all = await readAllRecords(data, await accounting.movements());
  const open = await readOpenBooks(accounting, await accounting.records(ONLY_OPEN));
  const recent = await readBooks(accounting);
  const faults: string[] = [];
  for (const [at, account] of recipients.entries()) {
    const bills = await issued.recent(issued.current(account));
    const right = booksOf({ ...all.of(account), bills }, itemTermsOf(accounting));
    const pairs = [
      [openPart(open[at] as AccountBooks), openPart(right)],
      [recent[at]?.items, right.items],
    ];
    for (const [found, expected] of pairs)
      if (!isDeepStrictEqual(found, expected))
        faults.push(`${account} has ${JSON.stringify(found)} instead of ${JSON.stringify(expected)}`);
  }
  return faults;
}

/** The overview and the SEPA files use the sums and the due dates of the debts, and no single credit. */
function openPart({ items, orders, billedCents, returnedCents }: AccountBooks) {
  return {
    billedCents,
    returnedCents,
    balanceCents: openSum(items),
    debts: items
      .flatMap(({ id, openCents, dueDate }) => (openCents > 0 ? `${id} ${openCents} ${dueDate}` : []))
      .sort(),
    waiting: orders.flatMap(({ state, endToEndId }) => (state === "waiting" ? endToEndId : [])),
    lastDebit: lastAcceptedDebit(orders.filter(({ mandate }) => mandate !== null))?.endToEndId,
  };
}
