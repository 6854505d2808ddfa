/**
 * Reads what a ledger keeps in place of its pruned blocks: its first state, the membership history, and the
 * statement archives.
 */
import type { CertifiedState } from "../../core/ledger/chain/certifiedState.ts";
import { proveState } from "../../core/ledger/chain/certifiedState.ts";
import type { OpenedArchive } from "../../core/ledger/reports/archive.ts";
import { openArchive } from "../../core/ledger/reports/archive.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { genesisState } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Height } from "../../core/units.ts";
import { height } from "../../core/units.ts";
import { reject } from "../../core/verdict.ts";
import type { ArchiveRange } from "../../ports/archiveStore.ts";
import type { StoredChange } from "../../ports/ledgerStore.ts";
import { AppError } from "../failures/appError.ts";
import type { LedgerSource, SourceHead } from "./source.ts";

const PRUNED_ADVICE =
  "`edso statement` and `edso explain` still show this household's own lines; for anything else, ask a neighbour or use an earlier `edso ledger export`";

/**
 * Returns the cause and the advice for an error about something older than `base`, the oldest block that the
 * ledger keeps.
 */
export function prunedDetail(base: number): {
  readonly base: number;
  readonly why: string;
  readonly fix: string;
} {
  const why = `this ledger starts at block ${base}; older blocks have been pruned or have not been downloaded yet`;
  return { base, why, fix: PRUNED_ADVICE };
}

/**
 * Returns the ledger's first block and its state, without verifying them.
 *
 * @throws AppError `LEDGER_DAMAGED`, `LEDGER_BEGINS_LATER`
 */
export async function certifiedBase(source: LedgerSource, base: Height): Promise<CertifiedState> {
  const [stored, state] = [await source.block(base), await source.history.stateAfter(base)];
  if (stored !== null && state !== null) return { ...stored, state };
  throw source.kind === "agent"
    ? new AppError("LEDGER_BEGINS_LATER", { base })
    : damagedLedgerError(base, "SNAPSHOT_MISSING");
}

/**
 * Returns the verified state that the ledger starts with.
 *
 * @throws AppError as {@link certifiedBase}
 */
export async function firstState(
  head: SourceHead,
  source: LedgerSource,
  context: LedgerContext,
): Promise<LedgerState> {
  if (head === null || head.base === 0) return genesisState(context);
  const certified = await certifiedBase(source, height(head.base));
  const proven = proveState(context, certified, certified.state);
  if (proven.kind !== "accept") throw damagedLedgerError(certified.height, proven.code, proven.detail);
  return proven.value;
}

/**
 * Yields the entries of the membership history above one height and up to another, oldest first. It does not
 * verify them.
 */
export async function* rosterHistoryOf(
  { history }: LedgerSource,
  above: Height,
  until: Height,
): AsyncGenerator<StoredChange, void> {
  for (let at = above; at < until; ) {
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
  const ranges: ArchiveRange[] = [];
  for (const range of base === 0 ? [] : await history.volumes())
    if (range.last <= base && range.first > (ranges.at(-1)?.last ?? 0)) ranges.push(range);
  return ranges;
}

/**
 * Opens a listed statement archive and checks that its content matches its file name.
 *
 * @throws AppError `STATEMENTS_DAMAGED`, `STATEMENTS_NEWER`
 */
export async function readArchive(
  { history }: LedgerSource,
  context: LedgerContext,
  range: ArchiveRange,
): Promise<OpenedArchive> {
  const encoded = await history.volume(height(range.first));
  const opened = encoded === null ? reject("VOLUME_UNREADABLE") : openArchive(context, encoded);
  if (opened.kind !== "accept") throw archiveError(range, opened.code);
  const { opening, closing } = opened.value;
  const isOfBlocks = opening.height + 1 === range.first && closing.height === range.last;
  if (isOfBlocks && opening.nextInterval === range.from && closing.nextInterval === range.to)
    return opened.value;
  throw archiveError(range, "VOLUME_MISNAMED");
}

/** Returns the error to throw for a statement archive that is damaged or has a newer format. */
export function archiveError({ first, last }: ArchiveRange, reason: string): AppError {
  const detail = { height: first, reason, why: `statements/${first}-${last}.*: ${reason}` };
  return new AppError(reason === "VOLUME_NEWER" ? "STATEMENTS_NEWER" : "STATEMENTS_DAMAGED", detail);
}

/** Returns a `LEDGER_DAMAGED` error for the block at a height. */
export function damagedLedgerError(at: Height, reason: string, seen?: string): AppError {
  const why = `height ${at}: ${reason}${seen === undefined ? "" : ` (${seen})`}`;
  return new AppError("LEDGER_DAMAGED", { height: at, reason, why });
}
