/** A malicious gateway on the roster. It has its real key, and runs gossipsub without edso's limits. */
import { type GossipSub, type GossipsubOpts, gossipsub, StrictNoSign } from "@chainsafe/libp2p-gossipsub";
import { type Identify, identify } from "@libp2p/identify";
import type { Libp2p } from "@libp2p/interface";
import { noise } from "@libp2p/noise";
import { tcp } from "@libp2p/tcp";
import { yamux } from "@libp2p/yamux";
import { createLibp2p } from "libp2p";
import { transportKey } from "../../../agent/adapters/transport/peerId.ts";

/** The topics of a street opened by `openLibp2pStreet`. */
export const TEST_TOPICS = {
  readings: "edso/1/test/readings",
  transactions: "edso/1/test/transactions",
  votes: "edso/1/test/votes",
} as const;

/** The gateway's libp2p node, and the messages that it received by gossip. */
export type RawGateway = {
  readonly node: Libp2p<{ gossip: GossipSub; identify: Identify }>;
  readonly received: readonly Uint8Array[];
};

/**
 * Starts and subscribes a node with the key and address of `seat`. `options` changes gossipsub's unlimited settings.
 */
export async function startRawGateway(
  seat: { readonly secretKey: Uint8Array; readonly address: string },
  options: Partial<GossipsubOpts> = {},
): Promise<RawGateway> {
  const received: Uint8Array[] = [];
  const node = await createLibp2p({
    privateKey: transportKey(seat.secretKey),
    addresses: { listen: [seat.address] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    services: {
      identify: identify(),
      gossip: gossipsub({
        globalSignaturePolicy: StrictNoSign,
        allowPublishToZeroTopicPeers: true,
        ...options,
      }),
    },
  });
  for (const topic of Object.values(TEST_TOPICS)) node.services.gossip.subscribe(topic);
  node.services.gossip.addEventListener("message", (event) => received.push(event.detail.data));
  return { node, received };
}
