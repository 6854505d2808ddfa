/**
 * Admits peers that hold an invitation's key to a gateway or a relay. They may stay for one minute, and may
 * use only the protocols for visitors.
 */
import type { ConnectionGater, Libp2p, StreamMiddleware } from "@libp2p/interface";
import { MAX_JOIN_ANSWER_BYTES } from "../../../core/wire/joinRequest.ts";
import type { Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import { refusalCounter } from "../refusals.ts";
import { MAX_REQUEST_STREAMS, RequestStreams } from "../requests/requestStreams.ts";
import { BriefStays } from "./briefStays.ts";

/** The protocol id for all requests about invitations. */
export const VISIT_PROTOCOL = "/edso/invitation/1";
/** Maximum number of passes that a gateway submits to a relay in one request. */
export const PASSES_AT_ONCE = 60;
/** Limits for one request and its response. */
export const VISIT_LIMITS = { timeoutMs: 10_000, maxAnswerBytes: MAX_JOIN_ANSWER_BYTES };

/**
 * Maximum number of connections per visitor: one for each address in its invitation, and one that is dead but
 * not yet detected.
 */
const CONNECTIONS_PER_VISITOR = 4;

/** Dependencies of visits. */
export type VisitModules = { readonly clock: Clock; readonly logger: Logger };

/**
 * The internal registrar, whose middleware libp2p runs before each stream in either direction. libp2p's types
 * do not expose it.
 */
type Registering = {
  readonly components: { readonly registrar: { getMiddleware(protocol: string): StreamMiddleware[] } };
};

/** Returns the client and server sides of the protocol. A failing handler ends only that visit. */
export function visitStreams({ clock, logger }: VisitModules): RequestStreams {
  return new RequestStreams({
    protocol: VISIT_PROTOCOL,
    clock,
    refusals: refusalCounter(logger),
    maxAnswerBytes: () => MAX_JOIN_ANSWER_BYTES,
    onFault: (error) => logger.error("invitation.not-answered", error),
  });
}

/** Owns the visitors' connections. */
export class Visitors {
  readonly streams: RequestStreams;
  readonly #isExpected: (peerId: string) => boolean;
  /** A peer that connected as a visitor remains one, even after its pass is gone. */
  readonly #present: BriefStays;

  constructor(modules: VisitModules, isExpected: (peerId: string) => boolean) {
    this.streams = visitStreams(modules);
    this.#present = new BriefStays(modules.clock);
    this.#isExpected = isExpected;
  }

  /** Extends a gater for members so that it also admits visitors. */
  widen(gater: Required<ConnectionGater>): Required<ConnectionGater> {
    return this.#present.widen(
      gater,
      (peerId) => this.#isExpected(peerId) && this.#present.connectionsOf(peerId) < CONNECTIONS_PER_VISITOR,
    );
  }

  /**
   * Serves the visit protocol on a node that is not started yet, and blocks visitors from all other protocols
   * except `others`. `further` adds checks of other peers.
   */
  async attach(
    node: Libp2p,
    others: readonly string[] = [],
    further: (protocol: string) => readonly StreamMiddleware[] = () => [],
  ): Promise<void> {
    const allowed = new Set([VISIT_PROTOCOL, ...others]);
    const membersOnly: StreamMiddleware = (stream, connection, next) => {
      const peerId = connection.remotePeer.toString();
      if (this.#present.has(peerId) || this.#isExpected(peerId)) throw new Error("for members only");
      next(stream, connection);
    };
    // `node.use` guards only protocols that are named explicitly, and libp2p appends to its list with every
    // stream.
    (node as unknown as Registering).components.registrar.getMiddleware = (protocol) => [
      ...further(protocol),
      ...(allowed.has(protocol) ? [] : [membersOnly]),
    ];
    await node.handle(
      VISIT_PROTOCOL,
      (stream, { remotePeer }) => this.streams.answer(stream, remotePeer.toString()),
      { maxInboundStreams: MAX_REQUEST_STREAMS },
    );
  }
}
