/** Relays as libp2p has them: places taken, and calls through them. */
import { type Libp2p, stop } from "@libp2p/interface";
import { peerIdFromString } from "@libp2p/peer-id";
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import { parseAddress } from "../roster.ts";
import { TransportError } from "../transportError.ts";
import type { PeerLinks } from "./peerLinks.ts";
import type { RelayLayer, RelayPlace } from "./relayKeeper.ts";

/** Time of one attempt: several round trips to the relay and to whoever is called. */
const ATTEMPT_MS = 10_000;

/** What listens anew; libp2p's own type does not tell of it. */
type Listening = {
  readonly components: {
    readonly transportManager: {
      listen(addresses: readonly Multiaddr[]): Promise<void>;
      getTransports(): unknown[];
    };
  };
};

/** @param texts multiaddresses with the relay's PeerId @returns them parsed @throws TransportError `TRANSPORT_ADDRESS` */
export function parseRelays(texts: readonly string[]): readonly RelayPlace[] {
  return texts.map((text) => {
    const address = parseAddress(text);
    const peerId = address.getComponents().findLast(({ name }) => name === "p2p")?.value;
    if (peerId === undefined) throw new TransportError("TRANSPORT_ADDRESS", { address: text });
    return { peerId, address };
  });
}

/** @param node running @param links of the node @returns its relays */
export function relayLayer(node: Libp2p, links: PeerLinks): RelayLayer {
  const circuitOf = ({ peerId }: RelayPlace) => `/p2p/${peerId}/p2p-circuit`;
  const { transportManager } = (node as unknown as Listening).components;
  // A place that is given while the node stops would be renewed by a timer that nobody ends.
  node.addEventListener("stop", () => void stop(...transportManager.getTransports()).catch(() => {}));
  return {
    hasPlace: (relay) => {
      const isConnected = node.getConnections(peerIdFromString(relay.peerId)).length > 0;
      return isConnected && node.getMultiaddrs().some((own) => own.toString().includes(circuitOf(relay)));
    },
    takePlace: async (relay, signal) => {
      // Listening on a relay that is away would leave a dead listener behind.
      await dialInTime(node, relay.address, signal);
      await transportManager.listen([multiaddr(`${relay.address}/p2p-circuit`)]);
    },
    callThrough: async (relay, peerId, signal) => {
      await dialInTime(node, multiaddr(`${relay.address}/p2p-circuit/p2p/${peerId}`), signal);
    },
    leadsTo: (relay, peerId) =>
      links.connections(peerId).some(({ remoteAddr }) => remoteAddr.toString().includes(circuitOf(relay))),
    linkWith: (peerId) => links.linkWith(peerId),
  };
}

/** Not `AbortSignal.any`: Node 20 collects a timeout that nothing else holds, and then it never ends. */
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
