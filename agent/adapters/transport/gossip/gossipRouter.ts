/**
 * The gossipsub internals that decide which peer receives which message. The library has no options for this,
 * and its types hide these members, so they are declared here for the pinned version.
 * test/integration/adapters/transport/direct.test.ts fails if one of them changes.
 *
 * @source @libp2p/gossipsub, src/gossipsub.ts
 */
import type { GossipSub } from "@chainsafe/libp2p-gossipsub";
import type { RPC } from "@chainsafe/libp2p-gossipsub/message";
import type { PeerId } from "@libp2p/interface";

/** The gossipsub internals that are used for routing. */
export type GossipRouter = {
  /** gossipsub reads the options again at each heartbeat. */
  readonly opts: {
    readonly floodPublish: boolean;
    readonly scoreThresholds: { readonly gossipThreshold: number };
  };
  readonly peers: ReadonlyMap<string, PeerId>;
  /** The subscribers of each topic. */
  readonly topics: ReadonlyMap<string, ReadonlySet<string>>;
  readonly streamsOutbound: ReadonlyMap<string, unknown>;
  /** The accepted and the published messages of the last five heartbeats. */
  readonly mcache: { get(id: Uint8Array): RPC.Message | undefined };
  getScore(peerId: string): number;
  /** Handles a frame that was decoded within the limits. */
  handleReceivedRpc(from: PeerId, rpc: RPC): Promise<void>;
  /**
   * Sends one frame to many peers, either a published message or an IDONTWANT for a large one. Peers that
   * were not reached are removed from `peerIds`.
   */
  sendRpcInBatch(peerIds: Set<string>, rpc: RPC): void;
  /** Forwards an accepted message to the mesh. */
  forwardMessage(id: string, message: RPC.Message, from?: string, except?: Pick<Set<string>, "has">): void;
  /** At each heartbeat, offers the messages of the last three heartbeats to some peers outside the mesh. */
  doEmitGossip(topic: string, outsideMesh: Set<string>, ids: Uint8Array[]): void;
  /**
   * Queues an offer. It is sent at the end of this heartbeat, in one frame with the other offers for that
   * peer.
   */
  pushGossip(peerId: string, offer: RPC.ControlIHave): void;
};

/** The gossipsub internals that the heartbeat uses. heartbeat.test.ts fails if one of them changes. */
export type GossipUpkeep = {
  /** The peers that may not join a topic's mesh yet. Only heartbeats remove the entries. */
  readonly backoff: ReadonlyMap<string, unknown>;
  /** Holds the timer of the next heartbeat. */
  readonly status: { readonly heartbeatTimeout?: NodeJS.Timeout };
  /** `background` lets the scores decay, and `_backgroundInterval` is the timer that calls it. */
  readonly score: { readonly _backgroundInterval?: NodeJS.Timeout; background(): void };
  /** Repairs the mesh, offers recent messages and ages the caches. */
  heartbeat(): Promise<void>;
};

/** Casts a gossipsub instance to its internals. */
export function routerOf(gossip: GossipSub): GossipRouter & GossipUpkeep {
  return gossip as unknown as GossipRouter & GossipUpkeep;
}
