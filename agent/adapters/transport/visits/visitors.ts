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

/** The protocol id for all requests about invitations. */
export const VISIT_PROTOCOL = "/edso/invitation/1";
/** Maximum number of passes that a gateway submits to a relay in one request. */
export const PASSES_AT_ONCE = 60;
/** Limits for one request and its response. */
export const VISIT_LIMITS = { timeoutMs: 10_000, maxAnswerBytes: MAX_JOIN_ANSWER_BYTES };
/** Maximum duration of a visit. Its requests take only seconds. */
export const VISIT_MS = 60_000;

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
  readonly #clock: Clock;
  readonly #isExpected: (peerId: string) => boolean;
  /**
   * Number of connections by peer id. A peer that connected as a visitor remains one, even after its pass is
   * gone.
   */
  readonly #present = new Map<string, number>();

  constructor(modules: VisitModules, isExpected: (peerId: string) => boolean) {
    this.streams = visitStreams(modules);
    this.#clock = modules.clock;
    this.#isExpected = isExpected;
  }

  /**
   * Extends a gater for members so that it also admits visitors. An unknown peer costs one additional lookup.
   */
  widen(gater: Required<ConnectionGater>): Required<ConnectionGater> {
    return {
      ...gater,
      denyInboundEncryptedConnection: async (peer, caller) => {
        if (!(await gater.denyInboundEncryptedConnection(peer, caller))) return false;
        const peerId = peer.toString();
        const isCrowded = (this.#present.get(peerId) ?? 0) >= CONNECTIONS_PER_VISITOR;
        if (!this.#isExpected(peerId) || isCrowded || caller.status !== "open") return true;
        this.#count(peerId, 1);
        const cancel = this.#clock.after(VISIT_MS, () => caller.abort(new Error("the visit is over")));
        const leave = () => {
          cancel();
          this.#count(peerId, -1);
        };
        caller.addEventListener("close", leave, { once: true });
        return false;
      },
      denyInboundUpgradedConnection: (peer, caller) =>
        !this.#present.has(peer.toString()) && gater.denyInboundUpgradedConnection(peer, caller),
      denyInboundRelayedConnection: (relay, peer) =>
        !this.#isExpected(peer.toString()) && gater.denyInboundRelayedConnection(relay, peer),
    };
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

  #count(peerId: string, more: number): void {
    const connections = (this.#present.get(peerId) ?? 0) + more;
    if (connections > 0) this.#present.set(peerId, connections);
    else this.#present.delete(peerId);
  }
}
