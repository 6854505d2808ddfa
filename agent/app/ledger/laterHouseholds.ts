/**
 * Finds the households that joined a street or changed their key between two heights. The membership history
 * records these changes, so the blocks usually need not be read.
 */

import { knownVoters } from "../../core/ledger/chain/knownVoters.ts";
import { readRosterHistoryEntry } from "../../core/ledger/chain/rosterHistoryEntry.ts";
import { isRosterHistoryTruncated } from "../../core/ledger/chain/rosterHistoryWalk.ts";
import { type StreetHistory, withBlock, withRosterChange } from "../../core/ledger/reports/streetHistory.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { height } from "../../core/units.ts";
import { readBlocks } from "./reader/blocks.ts";
import { rosterHistoryOf } from "./reader/history.ts";
import { keptState } from "./reader/states.ts";
import type { OpenLedger } from "./source.ts";

/**
 * Returns `book` extended by the households of the blocks up to `until`.
 *
 * @param book must correspond to the state `after`
 * @param until the height of the head or of a snapshot
 * @throws AppError as {@link readBlocks}
 */
export async function withLaterHouseholds(
  ledger: OpenLedger,
  book: StreetHistory,
  after: LedgerState,
  until: number,
): Promise<StreetHistory> {
  const fromHistory = await extendFromHistory(ledger, book, after, until);
  return fromHistory ?? extendFromBlocks(ledger, book, after.height, until);
}

/**
 * Follows the membership history. The first release stopped appending to a long history, so this reads the
 * blocks wherever the entry numbers show a gap.
 */
async function extendFromHistory(
  ledger: OpenLedger,
  before: StreetHistory,
  after: LedgerState,
  until: number,
) {
  const known = knownVoters(ledger.context, after);
  const mayHaveGapAfter = (rosterChanges: number) =>
    isRosterHistoryTruncated({ ...known, rosterChanges }, "TRAIL_GAP");
  let book = before;
  let at = after.height;
  let changes = after.rosterChanges;
  for await (const stored of rosterHistoryOf(ledger.source, after.height, height(until))) {
    const read = readRosterHistoryEntry(stored.entry);
    if (read.kind !== "accept") return null;
    if (mayHaveGapAfter(changes) && read.value.number !== changes + 1)
      book = await extendFromBlocks(ledger, book, at, stored.height - 1);
    [book, at, changes] = [
      read.value.changes.reduce(withRosterChange, book),
      stored.height,
      read.value.number,
    ];
  }
  const isWhole = !mayHaveGapAfter(changes) || (await keptState(ledger, until))?.rosterChanges === changes;
  return isWhole ? book : extendFromBlocks(ledger, book, at, until);
}

async function extendFromBlocks({ source }: OpenLedger, before: StreetHistory, above: number, until: number) {
  let book = before;
  for await (const { block } of readBlocks(source, above + 1, until)) book = withBlock(book, block);
  return book;
}
