/**
 * A gateway's libp2p stack: TCP, Noise, Yamux, identify, ping and gossipsub, and circuit relay if relays are
 * configured. Automatic connections are made outside it, in `meeting/`, and then handed to it.
 */

import { type GossipSub, gossipsub } from "@chainsafe/libp2p-gossipsub";
import type { MetricsRegister } from "@chainsafe/libp2p-gossipsub/metrics";
import { type Identify, identify } from "@libp2p/identify";
import type { ConnectionGater, Libp2p, PrivateKey } from "@libp2p/interface";
import { type Ping, ping } from "@libp2p/ping";
import { tcp } from "@libp2p/tcp";
import { type YamuxMuxerInit, yamux } from "@libp2p/yamux";
import { createLibp2p, type Libp2pOptions } from "libp2p";
import type { Clock } from "../../ports/clock.ts";
import { encryption } from "./encryption.ts";
import { MAX_PENDING_HANDSHAKES } from "./gate/pendingHandshakes.ts";
import { gossipOptions } from "./gossip/gossipOptions.ts";
import { routerOf } from "./gossip/gossipRouter.ts";
import { runHeartbeat } from "./gossip/heartbeat.ts";
import {
  type Limits,
  MAX_CONNECTIONS,
  MAX_STREAMS,
  STREAM_BUFFER_BYTES,
  STREAM_WINDOW_BYTES,
} from "./limits.ts";
import { SILENT_LINK_MS } from "./links/linkKeeper.ts";
import { maintainConnections } from "./links/maintainConnections.ts";
import { lookupInTurn } from "./links/nameLookup.ts";

type Services = { readonly identify: Identify; readonly ping: Ping; readonly gossip: GossipSub };

/** A node and its services. */
export type GossipNode = Libp2p<Services>;

/** Creates a node with a gater that admits more peers than the roster's gater does. */
type NodeVisitorAccess = {
  around(
    gater: Required<ConnectionGater>,
    create: (gater: ConnectionGater) => Promise<GossipNode>,
  ): Promise<GossipNode>;
};

/** The inputs of {@link createNode}. */
export type NodeSetup = {
  readonly privateKey: PrivateKey;
  readonly listen: readonly string[];
  /** The number of configured relays. */
  readonly relays: number;
  readonly topics: readonly string[];
  readonly limits: Limits;
  readonly gater: Required<ConnectionGater>;
  /** Admits the gateways that this one has invited. Without it, only members are admitted. */
  readonly visitorAccess?: NodeVisitorAccess | undefined;
  readonly register: MetricsRegister;
  readonly clock: Pick<Clock, "after" | "monotonicMs" | "nowMs">;
};

/** Creates a node that is not started yet. */
export async function createNode(setup: NodeSetup): Promise<GossipNode> {
  // The library passes all of these options to the socket, although its types list only some.
  const dialling = { noDelay: true, lookup: lookupInTurn() };
  const options: Libp2pOptions<Services> = {
    start: false,
    privateKey: setup.privateKey,
    addresses: { listen: [...setup.listen] },
    transports: [tcp({ dialOpts: dialling }), ...(await relayTransports(setup.relays))],
    connectionEncrypters: [encryption()],
    streamMuxers: [yamux(muxerOptions())],
    connectionManager: connectionOptions(setup.relays),
    connectionMonitor: { enabled: false },
    services: {
      // Gossip starts only after identify has succeeded, and identify is never retried.
      identify: identify({ timeout: SILENT_LINK_MS }),
      ping: ping(),
      gossip: gossipsub(gossipOptions(setup)),
    },
  };
  const create = (connectionGater: ConnectionGater) => createLibp2p({ ...options, connectionGater });
  const node = await (setup.visitorAccess?.around(setup.gater, create) ?? create(setup.gater));
  maintainConnections(node, setup.clock);
  node.addEventListener("start", () => {
    const stopHeartbeat = runHeartbeat(routerOf(node.services.gossip), setup.clock);
    node.addEventListener("stop", stopHeartbeat, { once: true });
  });
  return node;
}

async function relayTransports(relays: number): Promise<NonNullable<Libp2pOptions["transports"]>> {
  if (relays === 0) return [];
  const { circuitRelayTransport } = await import("@libp2p/circuit-relay-v2");
  // The first granted reservation clears the library's queue, and any reservation that was still queued would
  // wait forever.
  return [circuitRelayTransport({ reservationConcurrency: relays })];
}

function muxerOptions(): YamuxMuxerInit {
  return {
    enableKeepAlive: false,
    maxInboundStreams: MAX_STREAMS,
    maxOutboundStreams: MAX_STREAMS,
    streamOptions: {
      maxStreamWindowSize: STREAM_WINDOW_BYTES,
      maxReadBufferLength: STREAM_BUFFER_BYTES,
      maxWriteBufferLength: STREAM_BUFFER_BYTES,
    },
  };
}

/**
 * Returns the connection limits. A whole street may start at once behind one address, so it allows as many
 * connections per second as a street can have gateways.
 */
function connectionOptions(relays: number): NonNullable<Libp2pOptions["connectionManager"]> {
  return {
    maxConnections: MAX_CONNECTIONS + relays,
    // The gater decides which pending connection to close. libp2p would reject the newest.
    maxIncomingPendingConnections: MAX_CONNECTIONS + MAX_PENDING_HANDSHAKES,
    inboundConnectionThreshold: MAX_CONNECTIONS,
    reconnectRetries: 0,
  };
}
