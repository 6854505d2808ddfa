/** Callers with the key of an invitation, at a gateway or a relay: let in for a minute, and for their errand alone. */
import type { ConnectionGater, Libp2p, StreamMiddleware } from "@libp2p/interface";
import { MAX_VISIT_ANSWER_BYTES } from "../../../core/wire/visit.ts";
import type { Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import { refusalLedger } from "../refusals.ts";
import { MAX_REQUEST_STREAMS, RequestStreams } from "../requests/requestStreams.ts";

/** Protocol id of all that is said about invitations. */
export const VISIT_PROTOCOL = "/edso/invitation/1";
/** Passes that a gateway shows a relay in one request. */
export const PASSES_AT_ONCE = 60;
/** Of one question and its answer. */
export const VISIT_LIMITS = { timeoutMs: 10_000, maxAnswerBytes: MAX_VISIT_ANSWER_BYTES };
/** Two questions take seconds. */
export const VISIT_MS = 60_000;

/** Connections of one visitor: one for each way of its invitation, and one that is not noticed as dead yet. */
const CONNECTIONS_PER_VISITOR = 4;

/** What visits rest on. */
export type VisitModules = { readonly clock: Clock; readonly logger: Logger };

/** What libp2p asks before each stream, either way; its own type does not tell of it. */
type Registering = {
  readonly components: { readonly registrar: { getMiddleware(protocol: string): StreamMiddleware[] } };
};

/** @returns both ends of the protocol; a handler that fails ends that visit and nothing else */
export function visitStreams({ clock, logger }: VisitModules): RequestStreams {
  return new RequestStreams({
    protocol: VISIT_PROTOCOL,
    clock,
    refusals: refusalLedger(logger),
    maxAnswerBytes: () => MAX_VISIT_ANSWER_BYTES,
    onFault: (error) => logger.error("invitation.not-answered", error),
  });
}

/** Owns the connections of visitors. */
export class Visitors {
  readonly streams: RequestStreams;
  readonly #clock: Clock;
  readonly #isExpected: (peerId: string) => boolean;
  /** Connections by PeerId: whoever came as a visitor stays one, also when its pass is gone. */
  readonly #present = new Map<string, number>();

  constructor(modules: VisitModules, isExpected: (peerId: string) => boolean) {
    this.streams = visitStreams(modules);
    this.#clock = modules.clock;
    this.#isExpected = isExpected;
  }

  /** @param gater that lets members in @returns one that lets visitors in, too; a stranger costs one more look-up */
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

  /** @param node not started @param others protocols that visitors may use besides their own */
  async attach(node: Libp2p, others: readonly string[] = []): Promise<void> {
    const allowed = new Set([VISIT_PROTOCOL, ...others]);
    const membersOnly: StreamMiddleware = (stream, connection, next) => {
      const peerId = connection.remotePeer.toString();
      if (this.#present.has(peerId) || this.#isExpected(peerId)) throw new Error("for members only");
      next(stream, connection);
    };
    // `node.use` guards only protocols that are named, and libp2p appends to its list with every stream.
    (node as unknown as Registering).components.registrar.getMiddleware = (protocol) =>
      allowed.has(protocol) ? [] : [membersOnly];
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
