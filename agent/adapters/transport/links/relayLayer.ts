/** Makes reservations at relays and dials through them, using libp2p. */
import { type Libp2p, stop } from "@libp2p/interface";
import { peerIdFromString } from "@libp2p/peer-id";
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import { parseAddress } from "../roster.ts";
import { TransportError } from "../transportError.ts";
import type { PeerLinks } from "./peerLinks.ts";
import type { ConfiguredRelay, RelayLayer } from "./relayKeeper.ts";

/** Time limit for one attempt. It allows several round trips to the relay and to the dialled gateway. */
const ATTEMPT_MS = 10_000;

/** The internal transport manager, which can start further listeners. libp2p's types do not expose it. */
type Listening = {
  readonly components: {
    readonly transportManager: {
      listen(addresses: readonly Multiaddr[]): Promise<void>;
      getTransports(): unknown[];
    };
  };
};

/**
 * Parses multiaddresses of relays, each of which must include the relay's peer id.
 *
 * @throws TransportError `TRANSPORT_ADDRESS`
 */
export function parseRelays(texts: readonly string[]): readonly ConfiguredRelay[] {
  return texts.map((text) => {
    const address = parseAddress(text);
    const peerId = address.getComponents().findLast(({ name }) => name === "p2p")?.value;
    if (peerId === undefined) throw new TransportError("TRANSPORT_ADDRESS", { address: text });
    return { peerId, address };
  });
}

/** Returns the relay operations of a running node. */
export function relayLayer(node: Libp2p, links: PeerLinks): RelayLayer {
  const circuitOf = ({ peerId }: ConfiguredRelay) => `/p2p/${peerId}/p2p-circuit`;
  const { transportManager } = (node as unknown as Listening).components;
  // A reservation that is granted while the node is stopping would be renewed by a timer that is never
  // cancelled.
  node.addEventListener("stop", () => void stop(...transportManager.getTransports()).catch(() => {}));
  return {
    hasPlace: (relay) => {
      const isConnected = node.getConnections(peerIdFromString(relay.peerId)).length > 0;
      return isConnected && node.getMultiaddrs().some((own) => own.toString().includes(circuitOf(relay)));
    },
    reserve: async (relay, signal) => {
      // Dial first, because listening on an offline relay would leave a dead listener behind.
      await dialInTime(node, relay.address, signal);
      await transportManager.listen([multiaddr(`${relay.address}/p2p-circuit`)]);
    },
    dialThrough: async (relay, peerId, signal) => {
      await dialInTime(node, multiaddr(`${relay.address}/p2p-circuit/p2p/${peerId}`), signal);
    },
    leadsTo: (relay, peerId) =>
      links.connections(peerId).some(({ remoteAddr }) => remoteAddr.toString().includes(circuitOf(relay))),
    linkWith: (peerId) => links.linkWith(peerId),
  };
}

/** Dials with a time limit, on a timer that does not keep the process alive. */
async function dialInTime(node: Libp2p, address: Multiaddr, stopped: AbortSignal): Promise<void> {
  const attempt = new AbortController();
  const end = () => attempt.abort();
  const timer = setTimeout(end, ATTEMPT_MS).unref();
  stopped.addEventListener("abort", end);
  try {
    await node.dial(address, { signal: attempt.signal });
  } finally {
    clearTimeout(timer);
    stopped.removeEventListener("abort", end);
  }
}
