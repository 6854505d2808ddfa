/** Lets a peer that is not on the roster connect for a moment. It may answer sync requests, and can open no stream. */

import type { Connection, ConnectionGater, StreamMiddleware } from "@libp2p/interface";
import type { UnknownCallerHandler } from "../../../ports/transport.ts";
import { refusalCounter } from "../refusals.ts";
import { RequestStreams, SYNC_PROTOCOL } from "../requests/requestStreams.ts";
import { VISIT_MS, type VisitModules } from "./visitors.ts";

const MAX_CALLERS = 4;

export class UnknownCallerGate {
  handler: UnknownCallerHandler | null = null;
  readonly #modules: VisitModules;
  readonly #present = new Set<string>();

  constructor(modules: VisitModules) {
    this.#modules = modules;
  }

  guardOf(protocol: string): StreamMiddleware {
    return (stream, connection, next) => {
      const isOwnRequest = protocol === SYNC_PROTOCOL && stream.direction === "outbound";
      if (this.#present.has(connection.remotePeer.toString()) && !isOwnRequest)
        throw new Error("for members only");
      next(stream, connection);
    };
  }

  widen(gater: Required<ConnectionGater>): Required<ConnectionGater> {
    const isWanted = () => this.handler?.isWanted() === true && this.#present.size < MAX_CALLERS;
    return {
      ...gater,
      denyInboundEncryptedConnection: async (peer, caller) => {
        if (!(await gater.denyInboundEncryptedConnection(peer, caller))) return false;
        // A member may have been denied for its number of connections.
        const isUnknown = await gater.denyInboundUpgradedConnection(peer, caller);
        const peerId = peer.toString();
        if (!isUnknown || !isWanted() || this.#present.has(peerId) || caller.status !== "open") return true;
        this.#present.add(peerId);
        const cancel = this.#modules.clock.after(VISIT_MS, () => caller.abort(new Error("the call is over")));
        const leave = () => {
          cancel();
          this.#present.delete(peerId);
        };
        caller.addEventListener("close", leave, { once: true });
        return false;
      },
      denyInboundUpgradedConnection: (peer, caller) =>
        !this.#present.has(peer.toString()) && gater.denyInboundUpgradedConnection(peer, caller),
      denyInboundRelayedConnection: (relay, peer) =>
        !isWanted() && gater.denyInboundRelayedConnection(relay, peer),
    };
  }

  /** Hands a new connection of an unknown caller to the handler, and then ends it. A proven member connects again. */
  async meet(connection: Connection): Promise<void> {
    const { clock, logger } = this.#modules;
    const peerId = connection.remotePeer.toString();
    if (!this.#present.has(peerId)) return;
    const onFault = (error: unknown) => logger.error("neighbours.search-failed", error);
    const streams = new RequestStreams({
      clock,
      refusals: refusalCounter(logger),
      maxAnswerBytes: () => 0,
      onFault,
    });
    await this.handler
      ?.meet({ peerId, request: (bytes, limits) => streams.request(connection, bytes, limits) })
      .catch(onFault);
    connection.abort(new Error("the call is over"));
  }
}
