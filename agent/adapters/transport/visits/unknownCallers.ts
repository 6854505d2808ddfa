/** Lets a peer that is not on the roster connect for a moment. It may answer sync requests, and can open no stream. */

import type { Connection, ConnectionGater, StreamMiddleware } from "@libp2p/interface";
import type { UnknownCallerHandler } from "../../../ports/transport.ts";
import { refusalCounter } from "../refusals.ts";
import { RequestStreams, SYNC_PROTOCOL } from "../requests/requestStreams.ts";
import { BriefStays } from "./briefStays.ts";
import type { VisitModules } from "./visitors.ts";

const MAX_CALLERS = 4;

export class UnknownCallerGate {
  handler: UnknownCallerHandler | null = null;
  readonly #modules: VisitModules;
  readonly #present: BriefStays;

  constructor(modules: VisitModules) {
    this.#modules = modules;
    this.#present = new BriefStays(modules.clock);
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
    const hasRoomFor = (peerId: string) => this.#present.peers < MAX_CALLERS && !this.#present.has(peerId);
    return this.#present.widen(gater, (peerId) => this.handler?.isWanted() === true && hasRoomFor(peerId));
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
