/** A malicious gateway that gives false answers to sync requests. */

import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { encodeSyncAnswer, readSyncAnswer, type SyncAnswer } from "../../../agent/core/wire/syncAnswer.ts";
import type { Transport } from "../../../agent/ports/transport.ts";

/** Changes an answer, or returns null to abort it. */
export type Lie = (answer: SyncAnswer) => SyncAnswer | Uint8Array | null;

/**
 * Wraps a transport so that `lie` changes each sync answer. Everything else is honest, and so are the answers if `lie`
 * is null.
 */
export function lyingPeer(transport: Transport, context: () => LedgerContext, lie: Lie | null): Transport {
  const { maxAnswerBytes } = transport;
  return {
    start: (validate) => transport.start(validate),
    stop: () => transport.stop(),
    setRoster: (roster) => transport.setRoster(roster),
    peers: () => transport.peers(),
    counters: () => transport.counters(),
    refusals: () => transport.refusals(),
    publish: (channel, bytes) => transport.publish(channel, bytes),
    maxAnswerBytes,
    request: (peerId, bytes, limits) => transport.request(peerId, bytes, limits),
    serve: (handler) =>
      transport.serve(
        lie === null
          ? handler
          : async (request) => {
              const answer = await handler(request);
              if (answer === null) return null;
              const { chainId } = context().roster;
              const read = readSyncAnswer(answer, chainId, maxAnswerBytes);
              if (read.kind !== "accept") throw new Error(read.code);
              const lied = lie(read.value);
              return lied === null || lied instanceof Uint8Array ? lied : encodeSyncAnswer(lied, chainId);
            },
      ),
  };
}
