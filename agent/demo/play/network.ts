/**
 * Sits between the demo's gateways and their transports. It takes a gateway off the network, and it knows which
 * readings have not reached every gateway yet.
 */

import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { readWire } from "../../core/wire/envelope.ts";
import type { RosterEntry, Transport } from "../../ports/transport.ts";
import { withMethods } from "./withMethods.ts";

/** A reading as it is sent, both by gossip and within the response to a sync request. */
type SentReading = Readonly<{ author: string; interval: number; bytes: Buffer; holders: Set<string> }>;
type Link = { readonly transport: Transport; roster: readonly RosterEntry[] };

/** All gateways are given by name. */
export class Network {
  readonly #links = new Map<string, Link>();
  /** The readings for the next block, and those of a gateway that is offline. */
  #readings: SentReading[] = [];
  #offline: string | null = null;
  #requests = 0;

  /** The gateway that is off the network. */
  get offline(): string | null {
    return this.#offline;
  }

  /** True while no sync request waits for its response. */
  get isQuiet(): boolean {
    return this.#requests === 0;
  }

  /** Returns the transport that a gateway's agent gets. */
  wrap(name: string, transport: Transport, { roster }: LedgerContext): Transport {
    const link: Link = { transport, roster: [] };
    this.#links.set(name, link);

    return withMethods(transport, {
      setRoster: (entries) => {
        link.roster = entries;
        this.#connect(name, link);
      },
      // An offline gateway's transport has no roster, and its agent would take that for unusable addresses.
      peers: () => {
        const peers = transport.peers();
        return peers.length > 0 ? peers : link.roster.map((entry) => ({ ...entry, connected: false }));
      },
      publish: (channel, bytes) => {
        const read = channel === "readings" ? readWire(channel, bytes, roster.chainId, () => []) : null;
        if (read?.kind === "accept" && read.value.kind === "reading") {
          const { interval } = read.value.signed.reading;
          this.#readings.push({
            author: name,
            interval,
            bytes: Buffer.from(bytes),
            holders: new Set([name]),
          });
        }
        return transport.publish(channel, bytes);
      },
      start: (validate) =>
        transport.start((message) => {
          // A gateway that is one block behind ignores a catch-up reading, and has to fetch it later.
          const verdict = validate(message);
          if (verdict.kind === "accept" || verdict.code !== "READING_OPEN_INTERVAL")
            this.#noteReceived(name, message.bytes);
          return verdict;
        }),
      request: async (peerId, bytes, limits) => {
        this.#requests += 1;
        const response = await transport.request(peerId, bytes, limits).finally(() => {
          this.#requests -= 1;
        });
        this.#noteReceived(name, response);
        return response;
      },
    });
  }

  /** Closes all connections of one gateway and prevents new ones. With null, every gateway is online again. */
  setOffline(name: string | null): void {
    this.#offline = name;
    for (const [one, link] of this.#links) this.#connect(one, link);
  }

  hasSent(author: string, interval: number): boolean {
    return this.#readings.some((sent) => sent.author === author && sent.interval === interval);
  }

  /** Returns true if these gateways have all of each other's readings. */
  haveExchanged(names: readonly string[]): boolean {
    return this.#readings.every(
      ({ author, holders }) => !names.includes(author) || names.every((name) => holders.has(name)),
    );
  }

  /** Forgets the readings for the block that is due. Call it before that block, which may cause catch-up readings. */
  noteBlockDue(): void {
    this.#readings = this.#readings.filter(({ author }) => author === this.#offline);
  }

  /** The others lose the offline gateway's addresses, because a transport dials a new address without a back-off. */
  #connect(name: string, { transport, roster }: Link): void {
    const entries = roster.map((entry) =>
      entry.name === this.#offline ? { ...entry, addresses: [] } : entry,
    );
    transport.setRoster(name === this.#offline ? [] : entries);
  }

  #noteReceived(name: string, bytes: Uint8Array): void {
    const received = Buffer.from(bytes);
    for (const sent of this.#readings) if (received.includes(sent.bytes)) sent.holders.add(name);
  }
}
