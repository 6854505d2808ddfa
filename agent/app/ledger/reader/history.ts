/**
 * Reads what a ledger keeps in place of its pruned blocks: the membership history and the statement archives.
 */

import type { LedgerHistory } from "../../../api/history.ts";
import type { OpenedArchive } from "../../../core/ledger/reports/archive.ts";
import { openArchive } from "../../../core/ledger/reports/archive.ts";
import type { LedgerContext } from "../../../core/ledger/state/context.ts";
import type { Height } from "../../../core/units.ts";
import { height } from "../../../core/units.ts";
import { reject } from "../../../core/verdict.ts";
import type { ArchiveRange } from "../../../ports/archiveStore.ts";
import type { StoredChange } from "../../../ports/ledgerStore.ts";
import type { BlockSource, LedgerSource } from "../source.ts";
import { archiveError } from "./failures.ts";

/**
 * Yields the entries of the membership history above one height and up to another, oldest first. It does not
 * verify them.
 */
export async function* rosterHistoryOf(
  { history }: { readonly history: Pick<LedgerHistory, "changeAbove"> },
  above: Height,
  until: number,
): AsyncGenerator<StoredChange, void> {
  for (let at = above; at < until;) {
    const change = await history.changeAbove(at);
    if (change === null || change.height > until) return;
    yield change;
    at = change.height;
  }
}

/**
 * Lists the statement archives up to the base, oldest first. It skips overlapping archives, which can remain
 * after the ledger was downloaded again.
 */
export async function archivesUpTo(
  { history }: LedgerSource,
  base: number,
): Promise<readonly ArchiveRange[]> {
  if (base === 0) return [];

  const ranges: ArchiveRange[] = [];
  for (const range of await history.volumes())
    if (range.last <= base && range.first > (ranges.at(-1)?.last ?? 0)) ranges.push(range);
  return ranges;
}

/**
 * Opens a listed statement archive and checks that its content matches its file name.
 *
 * @throws AppError `STATEMENTS_DAMAGED`, `STATEMENTS_NEWER`
 */
export async function readArchive(
  {
    history,
    unreadable,
  }: Pick<BlockSource, "unreadable"> & { readonly history: Pick<LedgerHistory, "volume"> },
  context: LedgerContext,
  range: ArchiveRange,
): Promise<OpenedArchive> {
  const encoded = await history.volume(height(range.first));
  const opened = encoded === null ? reject("VOLUME_UNREADABLE") : openArchive(context, encoded);
  if (opened.kind !== "accept") throw unreadable?.(range.first) ?? archiveError(range, opened.code);
  const { opening, closing } = opened.value;
  const isOfBlocks = opening.height + 1 === range.first && closing.height === range.last;
  if (isOfBlocks && opening.nextInterval === range.from && closing.nextInterval === range.to)
    return opened.value;
  throw unreadable?.(range.first) ?? archiveError(range, "VOLUME_MISNAMED");
}
