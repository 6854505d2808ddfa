/**
 * Verifies a ledger from the genesis, or from the certified state that it starts with. It recomputes every
 * block, checks every signature, and compares the gateway's other stored data with the result.
 */

import type { VerifiedRosterHistory, VerifyReport } from "../../api/printed/ledgerVerify.ts";
import type { LedgerReader } from "../../app/dependencies.ts";
import { AppError } from "../../app/failures/appError.ts";
import { archiveError, damagedLedgerError } from "../../app/ledger/reader/failures.ts";
import { archivesUpTo, readArchive, rosterHistoryOf } from "../../app/ledger/reader/history.ts";
import { firstState } from "../../app/ledger/reader/states.ts";
import type { LedgerSource, SourceHead } from "../../app/ledger/source.ts";
import { equalBytes } from "../../core/bytes.ts";
import { validateRosterHistoryEnd, votersAfterStoredEntry } from "../../core/ledger/chain/knownVoters.ts";
import { beginWalk, isRosterHistoryTruncated } from "../../core/ledger/chain/rosterHistoryWalk.ts";
import { validateArchive } from "../../core/ledger/reports/archive.ts";
import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { type Height, height } from "../../core/units.ts";
import type { Refusal } from "../../core/verdict.ts";
import { replay } from "../../history/replay.ts";
import {
  type Display,
  type ReportProgress,
  withProgress,
  withProgressOver,
} from "../shared/terminal/progress.ts";

type Walk = { readonly state: LedgerState; readonly signatures: number };

/**
 * Verifies the whole ledger, shows the progress on the terminal, and returns a report.
 *
 * @throws AppError `LEDGER_DAMAGED` with the height and the reason, `LEDGER_BEHIND_OUTBOX`; StoreError
 *   `STORE_DAMAGED`
 */
export async function verifyLedger(
  source: LedgerSource,
  context: LedgerContext,
  terminal: Display,
): Promise<VerifyReport> {
  const head = await source.head();
  const task = { label: "Verifying", total: (head?.height ?? 0) - (head?.base ?? 0), unit: "blocks" };
  const walk = await withProgress(terminal, task, (report) => walkTo(head, source, context, report));
  if (head !== null && walk.state.head !== head.blockHash)
    throw damagedLedgerError(head.height, "HEAD_DIFFERS");
  const { reader } = source;
  const stored = reader === null ? null : await compareStored(reader, head, walk);
  return {
    schema: "edso.ledger-verify/1",
    ok: true,
    source: source.kind,
    base: head?.base ?? 0,
    height: walk.state.height,
    head: walk.state.head,
    signatures: walk.signatures,
    stateEqual: stored === null ? null : true,
    trail: reader === null ? null : await verifyRosterHistory(source, context, walk.state, reader.base),
    outboxHeight: stored?.outboxHeight ?? null,
    statementBlocks: await verifyStatements(source, context, head?.base ?? 0, terminal),
  };
}

async function walkTo(
  head: SourceHead,
  source: LedgerSource,
  context: LedgerContext,
  report: ReportProgress,
): Promise<Walk> {
  let state = await firstState({ source, context }, head);
  let signatures = 0;
  const base = state.height;
  for await (const { verdict } of replay(context, state, blocksAbove(source, base, head?.height ?? 0))) {
    const at = height(state.height + 1);
    if (verdict.kind !== "accept") throw damagedLedgerError(at, verdict.code, verdict.detail);
    state = verdict.value.state;
    signatures += verdict.value.signatures;
    report(at - base);
  }
  return { state, signatures };
}

async function* blocksAbove(source: LedgerSource, above: number, to: number) {
  for (let at = height(above + 1); at <= to; at = height(at + 1)) {
    const stored = await source.block(at);
    if (stored === null && at < ((await source.head())?.base ?? 0))
      throw new AppError("LEDGER_BEGINS_LATER", { height: at });
    if (stored === null) throw damagedLedgerError(at, "BLOCK_MISSING");
    yield stored;
  }
}

/**
 * Compares the stored state and the outbox with the recomputed chain. The outbox records the last block that
 * had one of this gateway's readings, which reveals a ledger that was rolled back.
 */
async function compareStored(
  reader: LedgerReader,
  head: SourceHead,
  walk: Walk,
): Promise<{ readonly outboxHeight: number | null }> {
  const stored = await reader.head();
  const top = head?.height ?? height(0);
  if (stored !== null && !equalBytes(stored.state, encodeState(walk.state)))
    throw damagedLedgerError(top, "STATE_DIFFERS");
  if ((await reader.block(height(top + 1))) !== null) throw damagedLedgerError(top, "BLOCK_ABOVE_HEAD");
  const release = await reader.lastRelease();
  if (release === null) return { outboxHeight: null };
  if (release.height > top) {
    const why = `the outbox records a reading from this gateway in block ${release.height}, but the ledger ends at block ${top}`;
    throw new AppError("LEDGER_BEHIND_OUTBOX", { height: top, outboxHeight: release.height, why });
  }
  const isKnown = release.height >= (head?.base ?? 0);
  // The replay has already verified the hash of every stored block.
  if (isKnown && (await reader.block(release.height))?.blockHash !== release.blockHash)
    throw damagedLedgerError(release.height, "OUTBOX_DIFFERS");
  return { outboxHeight: release.height };
}

/**
 * Verifies the membership history. It establishes the voters who certified the oldest stored block, and other
 * gateways download it when they sync.
 */
async function verifyRosterHistory(
  source: LedgerSource,
  context: LedgerContext,
  state: LedgerState,
  base: number,
): Promise<VerifiedRosterHistory | null> {
  if (state.height <= baseHeight(newestEpoch(context))) return null;
  let { known } = beginWalk(context, state.height);
  let changesToBase = 0;
  const endBy = (at: Height, { code, detail }: Refusal) => {
    if (isRosterHistoryTruncated(known, code)) return null;
    throw damagedLedgerError(at, code, detail);
  };
  for await (const change of rosterHistoryOf(source, known.height, state.height)) {
    const followed = votersAfterStoredEntry(context, known, change);
    if (followed.kind !== "accept") return endBy(change.height, followed);
    known = followed.value;
    if (change.height <= base) changesToBase += 1;
  }
  const end = validateRosterHistoryEnd(known, state);
  return end.kind === "accept" ? { changes: known.rosterChanges, changesToBase } : endBy(state.height, end);
}

/**
 * Verifies the statement archives and returns how many blocks they cover. Each archive carries its own
 * proofs, and must end with exactly the block that the next archive or the ledger starts with.
 */
async function verifyStatements(
  source: LedgerSource,
  context: LedgerContext,
  base: number,
  terminal: Display,
): Promise<number> {
  let next = { height: base, head: base === 0 ? undefined : (await source.block(height(base)))?.blockHash };
  let blocks = 0;
  const ranges = (await archivesUpTo(source, base)).toReversed();
  const task = { label: "Verifying", total: ranges.length, unit: "statement archives" };
  for await (const range of withProgressOver(terminal, task, ranges)) {
    const verdict = validateArchive(await readArchive(source, context, range));
    if (verdict.kind !== "accept") throw archiveError(range, verdict.code);
    const { opening, inclusionProofs, closing } = verdict.value;
    if (closing.height === next.height && closing.head !== next.head)
      throw archiveError(range, "BLOCK_WRONG_HASH");
    next = opening;
    blocks += inclusionProofs.length;
  }
  return blocks;
}
