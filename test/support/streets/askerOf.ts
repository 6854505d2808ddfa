/** Fetches from a gateway that consists only of a store. There is no transport, and no time passes. */
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { height, round } from "../../../agent/core/units.ts";
import { readSnapshotRequest } from "../../../agent/core/wire/snapshotRequest.ts";
import { encodeSyncAnswer } from "../../../agent/core/wire/syncAnswer.ts";
import { readSyncRequest } from "../../../agent/core/wire/syncRequest.ts";
import type { LedgerStore, StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import type { BackfillModules } from "../../../agent/services/network/backfill.ts";
import { answerRosterHistory } from "../../../agent/services/network/rosterHistoryAnswerer.ts";
import type { IsServed } from "../../../agent/services/network/servedPast.ts";
import { answerSnapshot } from "../../../agent/services/network/snapshotAnswerer.ts";

const MAX_ANSWER_BYTES = 262_144;
const BLOCKS_AN_ANSWER = 10;

/** Stands for a requester that may have every stored block. */
export const servesAll: IsServed = async () => true;

/** Returns the modules that fetch snapshots, the membership history and old blocks from `store`. */
export function askerOf(
  context: LedgerContext,
  store: LedgerStore,
  blocksAnAnswer = BLOCKS_AN_ANSWER,
): BackfillModules {
  const sources = { context, store, maxAnswerBytes: MAX_ANSWER_BYTES };
  const after = (_delayMs: number, run: () => void) => {
    queueMicrotask(run);
    return () => {};
  };
  const ask = async (request: Uint8Array) => {
    const read = readSnapshotRequest(request, context.roster);
    if (read.kind !== "accept") return blocksFor(context, store, request, blocksAnAnswer);
    return read.value.kind === "piece"
      ? answerSnapshot(sources, read.value, servesAll)
      : answerRosterHistory(sources, read.value);
  };
  return { ...sources, clock: { monotonicMs: () => 0, after }, ask, knows: NEWEST_PROTOCOL_VERSION };
}

async function blocksFor(
  { roster }: LedgerContext,
  store: LedgerStore,
  request: Uint8Array,
  count: number,
): Promise<Uint8Array> {
  const head = (await store.head())?.height ?? height(0);
  const read = readSyncRequest(request, roster, head);
  if (read.kind !== "accept") throw new Error(read.code);
  const blocks: StoredBlock[] = [];
  while (blocks.length < count) {
    const stored = await store.block(height(read.value.head + 1 + blocks.length));
    if (stored === null) break;
    blocks.push(stored);
  }
  const nothing = { round: round(0), nowMs: null, bodies: [], votes: [], transactions: [], readings: [] };
  return encodeSyncAnswer(
    { ...nothing, head, lowest: height(Math.max(1, store.base)), blocks },
    roster.chainId,
  );
}
