/** Exchanges the public addresses of gateways, and dials an address to test whether it is reachable. */
import type { Connection } from "@libp2p/interface";
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import type { Clock } from "../../../ports/clock.ts";
import type { PublicPeerChannel, SeenGateway } from "../../../ports/transport.ts";
import { hostOf } from "../hosts.ts";
import type { RefusalCounter } from "../refusals.ts";
import { Libp2pRequestChannel } from "../requests/libp2pRequestChannel.ts";
import { MAX_REQUEST_BYTES } from "../requests/requestStreams.ts";
import type { PeerLinks } from "./peerLinks.ts";

/** The protocol id. */
export const PUBLIC_PEER_PROTOCOL = "/edso/doors/1";

/** Time limit for one dial. It allows several round trips on a slow connection. */
const DIAL_MS = 5_000;

/** Options of {@link Libp2pPublicPeerChannel}. */
export type PublicPeerChannelOptions = {
  readonly clock: Clock;
  readonly refusals: RefusalCounter;
  readonly onFault: (error: unknown) => void;
  readonly listen: readonly Multiaddr[];
  readonly links: PeerLinks;
  readonly outsideHosts: PublicPeerChannel["outsideHosts"];
  /** Opens a new connection, even if others already exist. */
  readonly dial: (address: Multiaddr, signal: AbortSignal) => Promise<Connection>;
};

/** The libp2p implementation of {@link PublicPeerChannel}. */
export class Libp2pPublicPeerChannel extends Libp2pRequestChannel implements PublicPeerChannel {
  readonly port: number | null;
  readonly #options: PublicPeerChannelOptions;

  constructor(options: PublicPeerChannelOptions) {
    super(
      { ...options, protocol: PUBLIC_PEER_PROTOCOL, maxAnswerBytes: () => MAX_REQUEST_BYTES },
      options.links,
      // This protocol also repeats its messages, and only its service can tell which of them are changes.
      () => {},
    );
    this.#options = options;
    this.port = portOf(options.listen);
  }

  seen(peerId: string): SeenGateway | null {
    const [connection] = this.#options.links.connections(peerId);
    if (connection === undefined || this.#options.links.linkWith(peerId)?.isRelayed) return null;
    const host = hostOf(connection.remoteAddr);
    if (host === undefined) return null;
    return { host, dialledPort: connection.direction === "outbound" ? tcpPortOf(connection.remoteAddr) : 0 };
  }

  outsideHosts(): readonly string[] {
    return this.#options.outsideHosts();
  }

  async tryDial(peerId: string, address: string): Promise<boolean> {
    const { dial, clock } = this.#options;
    const abort = new AbortController();
    const cancel = clock.after(DIAL_MS, () => abort.abort(new Error("no response")));
    try {
      const connection = await dial(multiaddr(`${address}/p2p/${peerId}`), abort.signal);
      // libp2p may merge this dial with one to the same gateway that is in progress. That connection proves
      // nothing about this address, and it is in use.
      if (!connection.remoteAddr.toString().startsWith(`${address}/`)) return false;
      await connection.close({ signal: abort.signal }).catch((error: Error) => connection.abort(error));
      return true;
    } catch {
      return false;
    } finally {
      cancel();
    }
  }
}

/** Returns the TCP port on which others can dial this gateway, or null if it listens only on loopback. */
function portOf(listen: readonly Multiaddr[]): number | null {
  const outside = listen.filter((address) => !/^(::1$|127\.)/.test(hostOf(address) ?? ""));
  const [first] = outside;
  const port = first === undefined ? 0 : tcpPortOf(first);
  return port === 0 ? null : port;
}

function tcpPortOf(address: Multiaddr): number {
  return Number(address.getComponents().find(({ name }) => name === "tcp")?.value ?? 0);
}
