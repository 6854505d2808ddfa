/** Reads blocks in order of height, finds them by interval, and adds the members' names for display. */

import type { BlockView } from "../../api/printed/ledger.ts";
import { isAgentError } from "../../core/errors.ts";
import { type Block, type BlockHeader, readBlock } from "../../core/ledger/blocks/block.ts";
import { headerBytes, readHeader } from "../../core/ledger/blocks/header.ts";
import { proveState } from "../../core/ledger/chain/certifiedState.ts";
import { snapshotBelow } from "../../core/ledger/chain/snapshotPlan.ts";
import { decisionFacts } from "../../core/ledger/reports/decisionFacts.ts";
import {
  openStreetHistory,
  type StreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { genesisState } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Currency } from "../../core/market/coins.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import { height } from "../../core/units.ts";
import { firstBlockReaching, storedBlocks } from "../../history/storedBlocks.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import { AppError } from "../failures/appError.ts";
import { blockView } from "./blockView.ts";
import { damagedLedgerError, firstState, prunedDetail, rosterHistoryOf } from "./prunedHistory.ts";
import type { LedgerSource, OpenLedger, SourceHead } from "./source.ts";

/**
 * The error that an agent of the first release returns when it is asked for states or for the membership
 * history.
 */
const OLDER_AGENT = "API_REFUSED";

/** A block in its stored and its decoded form. */
export type ReadBlock = { readonly stored: StoredBlock; readonly block: Block };

/** A stored block with the view that is displayed for it. */
export type NamedBlock = { readonly stored: StoredBlock; readonly view: BlockView };

/**
 * Reads and decodes the blocks from height `from` to height `to`, inclusive. It does not verify them.
 *
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function* readBlocks(
  source: LedgerSource,
  from: number,
  to: number,
): AsyncGenerator<ReadBlock, void> {
  if (from > to) return;
  let next = from;
  for await (const stored of storedBlocks(source, { from: height(from), to: height(to) })) {
    const at = height(next++);
    const read = readBlock(stored.block);
    if (read.kind === "accept") yield { stored, block: read.value };
    else if (!(await isBaseWithoutBody(source, stored))) throw damagedLedgerError(at, read.code);
    else if (from === to) throw await missingBlockError(source, at);
  }
  if (next <= to) throw await missingBlockError(source, next);
}

/**
 * Returns the header of a block without decoding its body.
 *
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function headerAt(source: LedgerSource, at: number): Promise<BlockHeader> {
  const stored = await source.block(height(at));
  if (stored === null) throw await missingBlockError(source, at);
  const read = readHeader(stored.block);
  if (read.kind !== "accept") throw damagedLedgerError(height(at), read.code);
  return read.value.header;
}

/**
 * Returns the height of the first block above the base that ends at or after `interval`, or the head's height
 * plus 1 if there is no such block.
 *
 * @throws AppError as {@link headerAt}
 */
export function heightReaching(source: LedgerSource, head: SourceHead, interval: number): Promise<number> {
  const heights = { low: (head?.base ?? 0) + 1, high: head?.height ?? 0 };
  return firstBlockReaching(interval, heights, (at) => headerAt(source, at));
}

/**
 * Returns the height of the block that settled an interval. A search by height works because each block
 * continues where the previous one ended.
 *
 * @throws AppError `LEDGER_NO_INTERVAL`, `LEDGER_DAMAGED`
 */
export async function heightOfInterval(source: LedgerSource, interval: number): Promise<number> {
  const head = await source.head();
  const base = head?.base ?? 0;
  const first = base === 0 ? null : await source.block(height(base));
  const lowest = first === null || (await isBaseWithoutBody(source, first)) ? base + 1 : base;
  const newestHeight = head?.height ?? 0;
  const at = await firstBlockReaching(interval, { low: lowest, high: newestHeight }, (probed) =>
    headerAt(source, probed),
  );
  if (at <= newestHeight && (await headerAt(source, at)).from <= interval) return at;
  const isPruned = base > 0 && at === lowest;
  throw new AppError("LEDGER_NO_INTERVAL", {
    interval,
    newestHeight,
    ...(isPruned ? prunedDetail(base) : {}),
  });
}

/**
 * Returns the newest verified snapshot from before an interval, or the ledger's first state if there is none.
 * Starting there saves a statement for one day from reading a year of blocks.
 *
 * @param interval the first interval that the caller will read, or null to read all blocks
 * @throws AppError as {@link firstState}
 */
export async function stateBefore(
  interval: number | null,
  head: SourceHead,
  source: LedgerSource,
  context: LedgerContext,
): Promise<LedgerState> {
  const first = await firstState(head, source, context);
  if (head === null || interval === null || interval <= first.nextInterval) return first;
  const at = Math.min(await heightReaching(source, head, interval), head.height);
  return (await snapshotBefore({ source, context }, at, first)) ?? first;
}

/**
 * Returns the newest snapshot between the ledger's first state `first` and the block at height `at`,
 * verified. Returns null if there is none.
 */
export async function snapshotBefore(
  ledger: OpenLedger,
  at: number,
  first: LedgerState,
): Promise<LedgerState | null> {
  const below = snapshotBelow(height(at));
  return below <= first.height ? null : keptState(ledger, below);
}

/**
 * Returns the verified state after a block, or null if the source does not keep that state or it fails
 * verification.
 */
export async function keptState({ source, context }: OpenLedger, at: number): Promise<LedgerState | null> {
  const state = await source.history.stateAfter(height(at)).catch(nullForOlderAgent);
  const stored = state === null ? null : await source.block(height(at));
  const proven = state === null || stored === null ? null : proveState(context, stored, state);
  return proven?.kind === "accept" ? proven.value : null;
}

/**
 * Returns null if the error comes from an older agent that lacks the route. Any other error is thrown again.
 */
export function nullForOlderAgent(error: unknown): null {
  if (isAgentError(error) && error.code === OLDER_AGENT) return null;
  throw error;
}

/**
 * Reads blocks like {@link readBlocks} and replaces member ids with names. The names come from the genesis,
 * or from the membership history for members that joined later.
 */
export async function* namedBlocks(
  source: LedgerSource,
  context: LedgerContext,
  from: number,
  to: number,
  currency: Currency = null,
): AsyncGenerator<NamedBlock, void> {
  const { genesis, roster } = context;
  const later = await laterHouseholds(source, context, to).catch(nullForOlderAgent);
  const nameOf = (id: MemberId) =>
    resolveAliases(genesis, (roster.byId.get(id) ?? later?.get(id))?.name ?? id);
  for await (const { stored, block } of readBlocks(source, from, to)) {
    const view = blockView(stored, block, nameOf, currency);
    const transactions = view.transactions.map((one) => ({
      ...one,
      what: resolveAliases(genesis, one.what),
    }));
    const decisions = block.body.decisions?.map((one) => decisionFacts(one, nameOf, genesis, currency));
    yield { stored, view: { ...view, transactions, ...(decisions && { decisions }) } };
  }
}

/** Returns the error to throw for a block that the source does not have. */
export async function missingBlockError(source: LedgerSource, at: number): Promise<AppError> {
  const base = (await source.head())?.base ?? 0;
  return new AppError("LEDGER_NO_BLOCK", {
    height: at,
    ...(at <= base && base > 0 ? prunedDetail(base) : {}),
  });
}

/**
 * Checks whether a block is the ledger's first and has only a header. This is the case after a rewind to a
 * state from the statement archives.
 */
async function isBaseWithoutBody(source: LedgerSource, stored: StoredBlock): Promise<boolean> {
  const isHeaderOnly = headerBytes(stored.block)?.length === stored.block.length - 1;
  return isHeaderOnly && (await source.head())?.base === stored.height;
}

async function laterHouseholds(
  source: LedgerSource,
  context: LedgerContext,
  to: number,
): Promise<StreetHistory["households"]> {
  let book = openStreetHistory(context.genesis, genesisState(context), context.epochs);
  for await (const { entry } of rosterHistoryOf(source, height(0), height(to)))
    book = withRosterHistoryEntry(book, entry);
  return book.households;
}
