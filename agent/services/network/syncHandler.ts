/**
 * Handles the requests of other gateways. A summary is answered with what it lacks, and a request for a
 * snapshot or the membership history with one piece of it.
 */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import type { Height } from "../../core/units.ts";
import type { Refusal } from "../../core/verdict.ts";
import { readDirectoryRequest } from "../../core/wire/directoryRequest.ts";
import {
  isSnapshotRequest,
  readSnapshotRequest,
  type SnapshotRequest,
} from "../../core/wire/snapshotRequest.ts";
import { encodeSyncAnswer } from "../../core/wire/syncAnswer.ts";
import { readSyncRequest } from "../../core/wire/syncRequest.ts";
import type { Clock } from "../../ports/clock.ts";
import type { PeerRequest, RequestHandler } from "../../ports/transport.ts";
import { answerDirectory } from "./directoryKeeper.ts";
import { answerRosterHistory } from "./rosterHistoryAnswerer.ts";
import { type IsServed, isServedTo, type ServedPastSources } from "./servedPast.ts";
import { answerSnapshot } from "./snapshotAnswerer.ts";
import { type AnswerSources, answerSummary } from "./syncAnswerer.ts";

/** The dependencies of the request handler. */
export type HandlerModules = {
  readonly context: LedgerContext;
  readonly clock: Clock;
  /** Returns the current sources for a response. */
  readonly sources: () => AnswerSources & ServedPastSources;
  /** Called with the head that the requesting peer claims to have. */
  readonly onHead: (peerId: string, head: Height) => void;
  readonly onRefused: (peerId: string, refusal: Refusal) => void;
  readonly isStopped: () => boolean;
};

/** Creates the request handler for the transport. */
export function syncHandler(modules: HandlerModules): RequestHandler {
  // The peers whose last summary came from a release that cannot read this ledger. The roster bounds its
  // size.
  const outdated = new Set<string>();
  return async (request) => {
    try {
      return await answer(modules, request, outdated);
    } catch (error) {
      // Reads fail while the store is closing. That is not a fault if the gateway is stopping.
      if (modules.isStopped()) return null;
      throw error;
    }
  };
}

async function answer(
  { context, clock, sources, onHead, onRefused }: HandlerModules,
  { peerId, bytes }: PeerRequest,
  outdated: Set<string>,
): Promise<Uint8Array | null> {
  const { roster } = context;
  const isServed: IsServed = (at) => isServedTo(sources(), peerId, at);

  // Three kinds of request share this protocol.
  const directoryRequest = readDirectoryRequest(bytes);
  if (directoryRequest !== null) return answerDirectory(sources().ledger, peerId, directoryRequest.wantsKey);

  if (isSnapshotRequest(bytes)) {
    if (outdated.has(peerId)) return null;
    const read = readSnapshotRequest(bytes, roster);
    if (read.kind === "accept") return answerFarBehind(sources(), read.value, isServed);
    onRefused(peerId, read);
    return null;
  }

  const { ledger, store } = sources();
  const read = readSyncRequest(bytes, ledger.wireRoster, ledger.state.height);
  if (read.kind !== "accept") {
    onRefused(peerId, read);
    return null;
  }

  // A peer that does not know the ledger's rules could not use a snapshot, so it is remembered and gets none.
  if ((read.value.knows ?? FIRST_RELEASE) < store.rules) outdated.add(peerId);
  else outdated.delete(peerId);

  // The time of the response lets the peer compare clocks, so an unset clock states none.
  onHead(peerId, read.value.head);
  const found = await answerSummary(sources(), read.value, isServed);
  const nowMs = clock.trust() === "unsynchronised" ? null : clock.nowMs();
  return encodeSyncAnswer({ ...found, nowMs }, roster.chainId);
}

function answerFarBehind(
  sources: AnswerSources,
  request: SnapshotRequest,
  isServed: IsServed,
): Promise<Uint8Array | null> {
  return request.kind === "piece"
    ? answerSnapshot(sources, request, isServed)
    : answerRosterHistory(sources, request);
}
