/**
 * Detects two gateways that run with the same key. They cannot connect to each other, but a neighbour can be
 * connected to both. That neighbour asks each connection for the random id of its run, and notifies both if
 * the ids differ. A restart raises no alarm, because the previous run no longer responds.
 *
 * @source docs/reference/protocol/network.md, "Detecting a cloned key"
 */

import { randomBytes } from "node:crypto";
import { isIP } from "node:net";
import type { Connection } from "@libp2p/interface";
import { noteChange } from "../../../base/ticks.ts";
import type { Cancel } from "../../../ports/clock.ts";
import type { Clone, PeerRequest } from "../../../ports/transport.ts";
import { hostOf, isThroughRelay } from "../hosts.ts";
import { RequestStreams, type RequestStreamsOptions } from "../requests/requestStreams.ts";
import type { PeerLinks } from "./peerLinks.ts";

const RUN_PROTOCOL = "/edso/run/1";

const RUN_BYTES = 16;
const LIMITS = { timeoutMs: 5_000, maxAnswerBytes: RUN_BYTES } as const;
/** By this time, a connection that only tested whether an address is reachable has been closed. */
const FIRST_CHECK_MS = 1_000;
const CHECK_AGAIN_MS = 30_000;
/** Longer than a disconnected clone takes to reconnect. */
const REMEMBERED_MS = 120_000;
const MAX_HOSTS = 2;
/**
 * Requests are plain text. `which` asks for the run id, and `twice` reports a clone and is followed by the
 * hosts.
 */
const WHICH = "which";
const TWICE = "twice";

/** Options of {@link CloneWatch}. */
export type CloneWatchOptions = Omit<RequestStreamsOptions, "protocol" | "maxAnswerBytes"> & {
  readonly links: Pick<PeerLinks, "connections">;
};

/**
 * Compares the run ids of a neighbour's connections. It sends nothing while there is only one connection with
 * each neighbour.
 */
export class CloneWatch {
  readonly streams: RequestStreams;
  readonly #options: CloneWatchOptions;
  readonly #run = randomBytes(RUN_BYTES);
  /** Holds at most two entries for each gateway on the roster. */
  readonly #found = new Map<string, { readonly clone: Clone; readonly atMs: number }>();
  readonly #checks = new Map<string, Cancel>();

  constructor(options: CloneWatchOptions) {
    this.#options = options;
    this.streams = new RequestStreams({
      ...options,
      protocol: RUN_PROTOCOL,
      maxAnswerBytes: () => RUN_BYTES,
    });
    this.streams.serve(async (request) => this.#answer(request));
  }

  /**
   * Schedules a comparison of a peer's connections in `afterMs`. Call it when a connection with that peer has
   * opened.
   */
  scheduleCheck(peerId: string, afterMs = FIRST_CHECK_MS): void {
    const { clock, links, onFault } = this.#options;
    if (links.connections(peerId).length === 0) return;
    this.#checks.get(peerId)?.();
    this.#checks.set(
      peerId,
      clock.after(afterMs, () => void this.#compare(peerId).catch(onFault)),
    );
  }

  stop(): void {
    for (const cancel of this.#checks.values()) cancel();
  }

  /** Returns the clones that were recently detected here or reported by a neighbour. */
  found(): readonly Clone[] {
    const sinceMs = this.#options.clock.monotonicMs() - REMEMBERED_MS;
    return [...this.#found.values()].flatMap(({ clone, atMs }) => (atMs > sinceMs ? clone : []));
  }

  async #compare(peerId: string): Promise<void> {
    const connections = this.#options.links.connections(peerId);
    if (connections.length < 2) return;
    const runs = await Promise.all(connections.map((connection) => this.#request(connection, [WHICH])));
    if (new Set(runs.filter((run) => run !== null)).size < 2) return;
    const hosts = connections.flatMap(({ remoteAddr }) =>
      isThroughRelay(remoteAddr) ? [] : (hostOf(remoteAddr) ?? []),
    );
    this.#note({ peerId, isOwn: false, hosts });
    await Promise.all(connections.map((connection) => this.#request(connection, [TWICE, ...hosts])));
    this.scheduleCheck(peerId, CHECK_AGAIN_MS);
  }

  /** Sends a request. Returns the run id of the other end, or null if it does not respond. */
  #request(connection: Connection, parts: readonly string[]): Promise<string | null> {
    return this.streams.request(connection, Buffer.from(parts.join(" ")), LIMITS).then(
      (run) => Buffer.from(run).toString("hex"),
      () => null,
    );
  }

  #answer({ peerId, bytes }: PeerRequest): Uint8Array | null {
    if (this.#options.links.connections(peerId).length === 0) return null;
    const [command, ...hosts] = Buffer.from(bytes).toString().split(" ");
    if (command === TWICE) this.#note({ peerId, isOwn: true, hosts });
    return this.#run;
  }

  #note({ peerId, isOwn, hosts }: Clone): void {
    // Addresses with an IPv6 zone are dropped, because a zone can contain arbitrary text.
    const valid = [...new Set(hosts)].filter((host) => isIP(host) !== 0 && !host.includes("%"));
    const clone = { peerId, isOwn, hosts: valid.slice(0, MAX_HOSTS) };
    noteChange();
    this.#found.set(`${peerId} ${isOwn}`, { clone, atMs: this.#options.clock.monotonicMs() });
  }
}
