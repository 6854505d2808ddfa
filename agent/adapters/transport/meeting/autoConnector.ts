/**
 * Connects two libp2p nodes that share a secret, even if neither has an open port. It loads HyperDHT when it is first
 * used, and leaves the DHT again soon after the last listener and the last dial have ended.
 *
 * @source docs/reference/protocol/automatic-connections.md
 */
import type { Connection, Libp2p } from "@libp2p/interface";
import { onChangeTick, onTick } from "../../../base/ticks.ts";
import type { AddressStore } from "../../../ports/addressStore.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { AutoConnectStatus, AutoConnectTest } from "../../../ports/transport.ts";
import { bootstrapNodesOf } from "./bootstrapNodes.ts";
import type { DhtNode } from "./dhtNode.ts";
import { keepKnownNodes, loadKnownNodes, MAX_KNOWN_NODES, type NodeAddress } from "./knownNodes.ts";
import { MeetingFailed } from "./meetingFailed.ts";

/** A punch through a symmetric router can take 35 s. */
const DIAL_MS = 45_000;
const CHECK_MS = 10_000;
const UNUSED_MS = 20_000;
/** The known nodes change slowly, and each write wears the SD card. */
const KEEP_NODES_MS = 86_400_000;
const SELF_TEST_MS = 30_000;
/**
 * A punch needs the responses of this many nodes to judge a router.
 *
 * @source hyperdht 6.34.0, lib/nat.js
 */
const MIN_NODES = 3;

/** Options of {@link AutoConnector}. */
export type AutoConnectorOptions = {
  /** Each node as `host:port`. If there is neither a node nor a default, the connector sends nothing. */
  readonly bootstrapNodes?: readonly string[] | undefined;
  /** Returns true if the computer is on a network, but has no IPv4 address. */
  readonly hasOnlyIpv6?: () => boolean;
  readonly store: AddressStore;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** Options of one dial. */
export type MeetingDial = {
  readonly signal: AbortSignal;
  /** The peer that must answer. Without it, the caller checks who has answered. */
  readonly peerId?: string;
  /** Called between the punch and libp2p's handshake. */
  readonly onPunched?: () => void;
};

type Running = { readonly dht: DhtNode; readonly library: typeof import("./dhtNode.ts") };

/** Listens and dials under the meeting keys that follow from secrets. */
export class AutoConnector {
  /** Counts how often the DHT has come back or the public address has changed. Earlier failures then say nothing. */
  renewals = 0;
  readonly #options: AutoConnectorOptions & { readonly bootstrapNodes: readonly string[] };
  #starting: Promise<Running | null> | null = null;
  #dht: DhtNode | null = null;
  #state: AutoConnectStatus["dht"];
  #publicHost: string | null = null;
  #isSymmetric: boolean | null = null;
  #stored: readonly NodeAddress[] = [];
  #keepNodesAtMs = 0;
  #kept = Promise.resolve();
  /** The number of listeners and of dials in progress. */
  #users = 0;
  #usedAtMs = 0;
  #cancelCheck: Cancel = () => {};

  constructor(options: AutoConnectorOptions) {
    this.#options = { ...options, bootstrapNodes: bootstrapNodesOf(options.bootstrapNodes) };
    this.#state = this.#options.bootstrapNodes.length === 0 ? "no-nodes" : "unused";
  }

  status(): Omit<AutoConnectStatus, "failures"> {
    const isFindable = this.#state === "reachable" && this.#dht?.isFindable === true;
    const isSymmetric = this.#dht?.isSymmetric ?? this.#isSymmetric;
    return { dht: this.#state, isSymmetric, isFindable, ...this.#obstacleIn(this.#state) };
  }

  /**
   * Passes callers who know the secret to the node, whose gater decides about them. It also works if the internet comes
   * later. Returns a function that ends the listening, and leaves the connections open.
   */
  listen(node: Libp2p, secret: Uint8Array): Cancel {
    let isListening = true;
    let stop: Cancel = () => {};
    this.#users += 1;

    void this.#start().then((running) => {
      if (running === null || !isListening) return;
      stop = running.dht.listen(
        secret,
        (socket) => void running.library.upgradeInbound(node, socket),
        (error) => this.#options.logger.debug("dht.not-announced", { reason: String(error) }),
      );
    });

    return () => {
      if (!isListening) return;
      isListening = false;
      this.#users -= 1;
      stop();
    };
  }

  /**
   * Makes one attempt to connect the node to the listener of a secret.
   *
   * @throws MeetingFailed
   */
  async dial(
    node: Libp2p,
    secret: Uint8Array,
    { signal, peerId, onPunched }: MeetingDial,
  ): Promise<Connection> {
    const timeout = new AbortController();
    const cancelTimeout = this.#options.clock.after(DIAL_MS, () => timeout.abort());
    this.#users += 1;
    try {
      const running = await this.#start();
      if (running === null || this.#state === "unreachable") throw new MeetingFailed("no-dht");

      const socket = await running.dht.punch(secret, AbortSignal.any([signal, timeout.signal]));
      onPunched?.();
      return await running.library.upgradeOutbound(node, socket, signal, peerId);
    } catch (error) {
      if (!(error instanceof MeetingFailed)) throw new MeetingFailed("refused", error);
      // A search that has reached no node also ends with "not found".
      const hasNodes = this.#state !== "unreachable" && (this.#dht?.knownNodes().length ?? 0) > 0;
      throw hasNodes ? error : new MeetingFailed("no-dht");
    } finally {
      cancelTimeout();
      this.#users -= 1;
      this.#usedAtMs = this.#options.clock.monotonicMs();
    }
  }

  /** Announces every key again. Call it when a link has ended, because the router may have a new address or port. */
  announce(): void {
    this.#dht?.announce();
  }

  /** Tests whether this gateway can be found, and then stops the connector. It stores nothing. */
  async selfTest(): Promise<AutoConnectTest> {
    if (this.#state === "no-nodes") return { dht: "no-nodes", isSymmetric: null, isFindable: false };
    this.#keepNodesAtMs = Number.POSITIVE_INFINITY;
    const running = await this.#start();
    if (running === null) return { dht: "not-started", isSymmetric: null, isFindable: false };
    this.#users += 1;

    let cancel: Cancel = () => {};
    const isFindable = await Promise.race([
      running.dht.canBeFound().catch(() => false),
      new Promise<boolean>((resolve) => {
        cancel = this.#options.clock.after(SELF_TEST_MS, () => resolve(false));
      }),
    ]);
    const { dht: state, isSymmetric } = this.status();
    const dht = isFindable || state === "reachable" ? "reachable" : "unreachable";
    const obstacle = this.#obstacleIn(dht);

    cancel();
    this.#users -= 1;
    await this.stop();
    return { dht, isSymmetric, isFindable, ...obstacle };
  }

  /** Closes every socket, including those of open connections. The next use starts the connector again. */
  async stop(): Promise<void> {
    const starting = this.#starting;
    this.#isSymmetric = this.status().isSymmetric;
    this.#starting = null;
    this.#dht = null;
    this.#cancelCheck();
    if (this.#state !== "no-nodes") this.#state = "unused";
    await (await starting)?.dht.destroy();
    await this.#kept;
  }

  #obstacleIn(state: AutoConnectStatus["dht"]): Pick<AutoConnectStatus, "obstacle"> {
    if (state === "unreachable" && this.#options.hasOnlyIpv6?.()) return { obstacle: "no-ipv4" };

    // The library forgets every node during an outage, which says nothing about the DHT's size.
    const nodes = state === "reachable" ? (this.#dht?.knownNodes().length ?? 0) : 0;
    return nodes > 0 && nodes < MIN_NODES ? { obstacle: "few-nodes" } : {};
  }

  /** Starts or resumes the DHT node. Returns null if there are no nodes to ask, or if the library cannot run. */
  #start(): Promise<Running | null> {
    if (this.#state === "no-nodes") return Promise.resolve(null);
    this.#usedAtMs = this.#options.clock.monotonicMs();
    if (this.#starting !== null && this.#state !== "unused") return this.#starting;

    this.#state = "starting";
    this.#cancelCheck();
    const starting: Promise<Running | null> = this.#open(this.#starting).then(
      (running) => {
        if (this.#starting !== starting) return running;
        this.#dht = running.dht;
        void this.#check(running.dht);
        return running;
      },
      (error) => {
        this.#options.logger.error("dht.not-started", error);
        this.#state = "unreachable";
        return null;
      },
    );
    this.#starting = starting;
    return starting;
  }

  async #open(earlier: Promise<Running | null> | null): Promise<Running> {
    const suspended = await earlier;
    if (suspended !== null) return suspended.dht.resume().then(() => suspended);

    const { bootstrapNodes, store, clock } = this.#options;
    const library = await import("./dhtNode.ts");
    this.#stored = await loadKnownNodes(store, bootstrapNodes);
    return { library, dht: new library.DhtNode(bootstrapNodes, this.#stored, clock) };
  }

  async #check(dht: DhtNode): Promise<void> {
    const { clock } = this.#options;
    if (this.#users > 0) this.#usedAtMs = clock.monotonicMs();
    const unusedMs = clock.monotonicMs() - this.#usedAtMs;

    if (unusedMs < UNUSED_MS) {
      const publicHost = await dht.probe(this.#stored).catch(() => null);
      if (this.#dht !== dht) return;
      this.#noteProbe(dht, publicHost);
    } else if (!dht.hasSockets) {
      return this.stop();
    } else if (this.#state !== "unused") {
      // Open links need no DHT, and its upkeep would cost as much traffic as they do.
      this.#state = "unused";
      dht.suspend().catch(() => {});
    } else if (unusedMs >= KEEP_NODES_MS) {
      // Otherwise the known nodes would be out of date when they are needed.
      return void this.#start();
    }

    const schedule = this.#state === "unused" ? onChangeTick : onTick;
    this.#cancelCheck = schedule(clock, CHECK_MS, () => void this.#check(dht));
  }

  #noteProbe(dht: DhtNode, publicHost: string | null): void {
    const before = this.#state;
    this.#state = publicHost === null ? "unreachable" : "reachable";
    if (this.#state !== before)
      if (publicHost === null) this.#options.logger.warn("dht.unreachable");
      else this.#options.logger.info("dht.reachable");
    if (publicHost === null) return;

    const isRenewed = before !== "starting" && (before === "unreachable" || publicHost !== this.#publicHost);
    this.#publicHost = publicHost;
    if (isRenewed) this.renewals += 1;
    if (isRenewed || !dht.isFindable) dht.announce();
    this.#keepNodes(dht);
  }

  #keepNodes(dht: DhtNode): void {
    const { bootstrapNodes, store, clock, logger } = this.#options;
    if (clock.monotonicMs() < this.#keepNodesAtMs) return;
    this.#keepNodesAtMs = clock.monotonicMs() + KEEP_NODES_MS;

    // Older nodes fill the list, so that a moment with few responses does not shorten it.
    const nodes = [...dht.knownNodes(), ...this.#stored];
    const byAddress = new Map(nodes.map((node) => [`${node.host}:${node.port}`, node]));
    this.#stored = [...byAddress.values()].slice(0, MAX_KNOWN_NODES);
    this.#kept = keepKnownNodes(store, bootstrapNodes, this.#stored).catch((error) =>
      logger.warn("dht.nodes-not-kept", { reason: String(error) }),
    );
  }
}
