/**
 * Keeps the journal of the closed years as it was, and books what has changed in them since in the open year.
 *
 * The journal is derived from the records, so a late change alters its old entries. Comparing those with the stored ones
 * finds every such change, whatever its kind.
 *
 * @source docs/reference/accounts.md, "Closing a year"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import { readClosedEntries, readClosings } from "../../../config/stored/closedYearsFiles.ts";
import { msg } from "../../../input/message.ts";
import { type JournalEntry, reversalOf } from "./postings.ts";

/** The tag with the day in a closed year that a later entry belongs to. */
const FOR_DAY = "for-day";

/** `openFrom` is the first day that is not closed, or an empty text. */
export type ClosedYears = { readonly openFrom: string; readonly entries: readonly JournalEntry[] };

/** Tells the user if some of a change's amounts belong to a closed year. @throws FileError `CLI_FILE_UNREADABLE` */
export async function closedYearNotes(
  dataDirectory: string,
  dated: readonly { readonly date: string }[],
): Promise<readonly string[]> {
  const day = await firstOpenDay(dataDirectory);
  return dated.some(({ date }) => date < day)
    ? [msg`the journal books what belongs to a closed year on ${day}`]
    : [];
}

async function firstOpenDay(dataDirectory: string): Promise<string> {
  const newest = (await readClosings(dataDirectory)).at(-1);
  return newest === undefined ? "" : dayAfterYear(newest.year);
}

export function dayAfterYear(year: number): string {
  return `${year + 1}-01-01`;
}

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readClosedYears(dataDirectory: string): Promise<ClosedYears> {
  const closings = await readClosings(dataDirectory);
  const stored = await Promise.all(closings.map((closing) => readClosedEntries(dataDirectory, closing)));
  const entries = stored.flat().map((entry) => ({
    ...entry,
    postings: entry.postings.map((posting) => ({ ...posting, amount: BigInt(posting.amount) })),
  }));
  return { openFrom: await firstOpenDay(dataDirectory), entries };
}

/**
 * Returns the journal with the closed years as they were stored. Every account ends with the same balance as in `derived`.
 *
 * @param derived the entries that the records give today, in the order of their dates
 */
export function withClosedYears(
  derived: readonly JournalEntry[],
  closed: ClosedYears,
): readonly JournalEntry[] {
  const { openFrom } = closed;
  const early = derived.filter(({ date }) => date < openFrom);

  // What is left after equal entries have cancelled out is the change since the closing.
  const changes = withoutOpposites([...closed.entries.map(reversalOf), ...early]).map((entry) => ({
    ...entry,
    date: openFrom,
    tags: { ...entry.tags, [FOR_DAY]: ownDay(entry) },
  }));
  return [...closed.entries, ...changes, ...derived.filter(({ date }) => date >= openFrom)];
}

/** Removes each pair of entries that have the same day and party, and opposite postings. */
function withoutOpposites(entries: readonly JournalEntry[]): readonly JournalEntry[] {
  const keyOf = (entry: JournalEntry, sign: bigint) => {
    const postings = entry.postings.map(
      ({ account, amount, unit }) => `${account} ${sign * amount} ${unit.currency}`,
    );
    return [ownDay(entry), entry.party, ...postings.sort()].join("\n");
  };
  const groups = groupsOf(entries, (entry) => keyOf(entry, 1n));
  const counts = new Map(groups.map((same) => [keyOf(same[0], 1n), same.length]));
  return groups.flatMap((same) => same.slice(counts.get(keyOf(same[0], -1n)) ?? 0));
}

function ownDay({ date, tags }: JournalEntry): string {
  return `${tags[FOR_DAY] ?? date}`;
}
