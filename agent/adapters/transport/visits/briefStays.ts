/** Lets peers that are not on the roster connect for one minute. */

import type { ConnectionGater } from "@libp2p/interface";
import type { Clock } from "../../../ports/clock.ts";

/** Maximum duration of a visit. Its requests take only seconds. */
export const VISIT_MS = 60_000;

/** Counts the connections of such peers, and ends each when its time is over. */
export class BriefStays {
  readonly #clock: Clock;
  /** Number of connections by peer id. */
  readonly #present = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get peers(): number {
    return this.#present.size;
  }

  connectionsOf(peerId: string): number {
    return this.#present.get(peerId) ?? 0;
  }

  has(peerId: string): boolean {
    return this.#present.has(peerId);
  }

  /** Extends a gater so that it also admits the peers that `isWelcome` accepts. */
  widen(gater: Required<ConnectionGater>, isWelcome: (peerId: string) => boolean): Required<ConnectionGater> {
    return {
      ...gater,
      denyInboundEncryptedConnection: async (peer, caller) => {
        if (!(await gater.denyInboundEncryptedConnection(peer, caller))) return false;
        // A member may have been denied for its number of connections.
        const isUnknown = await gater.denyInboundUpgradedConnection(peer, caller);
        const peerId = peer.toString();
        if (!isUnknown || !isWelcome(peerId) || caller.status !== "open") return true;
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
        !this.has(peer.toString()) && gater.denyInboundUpgradedConnection(peer, caller),
      denyInboundRelayedConnection: (relay, peer) =>
        !isWelcome(peer.toString()) && gater.denyInboundRelayedConnection(relay, peer),
    };
  }

  #count(peerId: string, more: number): void {
    const connections = this.connectionsOf(peerId) + more;
    if (connections > 0) this.#present.set(peerId, connections);
    else this.#present.delete(peerId);
  }
}
