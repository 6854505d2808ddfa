/**
 * Tells a newer release's journal from a damaged one: what has a right checksum was written on purpose.
 *
 * @source docs/ledger.md, "Formats"
 */

import { JournalError } from "./journalError.ts";
import type { JournalContent } from "./journalFormat.ts";
import { decodeJournal, newerRevision } from "./journalFormat.ts";

/** What a journal holds. */
export type JournalMeaning = {
  /** What its records mean, ASCII, at most 16 characters; a file of another name is refused as damaged. */
  readonly format: string;
  /** Where each record is a CBOR array with its kind first: the kinds that this release knows. */
  readonly kinds?: readonly string[];
};

/** @source RFC 8949 §3.1 */
const MAJOR = { text: 3, array: 4 } as const;

/**
 * @param path of the file
 * @param file its bytes
 * @param meaning that is expected
 * @returns what it holds, damaged or not
 * @throws JournalError `JOURNAL_FORMAT` for a later revision, or a record of an unknown kind
 */
export function knownJournal(path: string, file: Buffer, { format, kinds }: JournalMeaning): JournalContent {
  const revision = newerRevision(file);
  if (revision !== null) throw newer(path, `revision ${revision} of its format`);
  const content = decodeJournal(file, format);
  for (const { payload } of content.records) {
    const kind = kindOf(payload);
    if (kind !== null && kinds?.includes(kind) === false)
      throw newer(path, `a record of the kind ${JSON.stringify(kind)}`);
  }
  return content;
}

/** Without decoding the rest: a record has fewer than 24 fields, and its kind fewer than 24 letters. */
function kindOf(payload: Uint8Array): string | null {
  const [array = 0, text = 0] = payload;
  if (array >> 5 !== MAJOR.array || text >> 5 !== MAJOR.text) return null;
  return String.fromCharCode(...payload.subarray(2, 2 + (text & 31)));
}

function newer(path: string, what: string): JournalError {
  return new JournalError("JOURNAL_FORMAT", {
    path,
    why: `${path} has ${what}, which this release does not know`,
  });
}
