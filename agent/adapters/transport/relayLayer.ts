/** Relays as libp2p has them: places taken, and calls through them. */
import { type Libp2p, stop } from "@libp2p/interface";
import { peerIdFromString } from "@libp2p/peer-id";
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import type { PeerLinks } from "./peerLinks.ts";
import type { RelayLayer, RelayPlace } from "./relayKeeper.ts";
import { parseAddress } from "./roster.ts";
import { TransportError } from "./transportError.ts";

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
  const within = (signal: AbortSignal) => AbortSignal.any([signal, AbortSignal.timeout(ATTEMPT_MS)]);
  return {
    hasPlace: (relay) => {
      const isConnected = node.getConnections(peerIdFromString(relay.peerId)).length > 0;
      return isConnected && node.getMultiaddrs().some((own) => own.toString().includes(circuitOf(relay)));
    },
    takePlace: async (relay, signal) => {
      // Listening on a relay that is away would leave a dead listener behind.
      await node.dial(relay.address, { signal: within(signal) });
      const { transportManager } = (node as unknown as Listening).components;
      await transportManager.listen([multiaddr(`${relay.address}/p2p-circuit`)]);
      // A place that is given while the node stops would be renewed by a timer that nobody ends.
      if (signal.aborted) await stop(...transportManager.getTransports());
    },
    callThrough: async (relay, peerId, signal) => {
      await node.dial(multiaddr(`${relay.address}/p2p-circuit/p2p/${peerId}`), { signal: within(signal) });
    },
    leadsTo: (relay, peerId) =>
      links.connections(peerId).some(({ remoteAddr }) => remoteAddr.toString().includes(circuitOf(relay))),
    linkWith: (peerId) => links.linkWith(peerId),
  };
}
