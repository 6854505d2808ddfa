/**
 * Maintains one gossip link with every gateway on the roster, by checking the links periodically. A gateway
 * that is offline or only reachable through a relay is dialled, with back-off. A connection that carries no
 * gossip is closed and dialled again, because gossipsub forgets a neighbour whose stream has failed and never
 * opens another stream on the same connection.
 */

import { setMaxListeners } from "node:events";
import type { Connection } from "@libp2p/interface";
import type { Multiaddr } from "@multiformats/multiaddr";
import { backOff } from "../../../base/backOff.ts";
import { IDLE_PERIOD_MS, onChangeTick, onTick } from "../../../base/ticks.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import { ringAfter } from "../ringAfter.ts";

const CHECK_INTERVAL_MS = 250;
/** Time between two checks while no link is being established and no dial is due before the next check. */
const IDLE_CHECK_MS = 2_000;
/**
 * The gateway with the higher peer id waits this long, so that two gateways rarely dial each other at the
 * same time.
 */
const HIGHER_PEER_DELAY_MS = 5_000;
/**
 * Maximum time from opening a connection until it carries gossip. It allows for identify and two streams on a
 * slow gateway that has just started.
 */
export const SILENT_LINK_MS = 15_000;
/**
 * Maximum number of concurrent dials. A handshake costs both sides CPU time, and a whole street may start in
 * the same second.
 */
const MAX_DIALS = 4;
const FIRST_BACK_OFF_MS = 500;
const MAX_BACK_OFF_MS = 30_000;

/** A gateway on the roster, with its addresses parsed. */
export type RosterPeer = {
  readonly peerId: string;
  readonly addresses: readonly Multiaddr[];
  /** The given addresses that cannot be used. */
  readonly unusable?: readonly string[];
};

/** The libp2p operations that the keeper needs. */
export interface LinkLayer {
  /** Returns the open connections with a gateway. */
  connections(peerId: string): readonly Pick<Connection, "abort">[];
  /** Returns true if at least one of these connections is not relayed. */
  isDirect(peerId: string): boolean;
  /** Returns the gateways with which gossip flows in both directions. */
  gossiping(): ReadonlySet<string>;
  /** Dials a gateway. Throws if none of its addresses responds. */
  dial(peer: RosterPeer, signal: AbortSignal): Promise<void>;
}

/** Options of {@link LinkKeeper}. */
export type LinkKeeperOptions = {
  readonly selfPeerId: string;
  readonly roster: readonly RosterPeer[];
  readonly links: LinkLayer;
  readonly clock: Clock;
  readonly logger: Logger;
};

type Link = {
  peer: RosterPeer;
  state: "away" | "silent" | "gossiping";
  isDialling: boolean;
  /** True if a dial has found a direct route and has closed the relayed link. */
  isLeavingRelay: boolean;
  /**
   * Number of dials and disconnects since the link last carried gossip. A dial that a gater rejects
   * afterwards also counts.
   */
  attempts: number;
  nextDialAtMs: number;
  silentSinceMs: number;
};

/** Dials gateways, monitors the links and closes those that do not work. */
export class LinkKeeper {
  readonly #options: LinkKeeperOptions;
  #links: readonly Link[] = [];
  readonly #abort = new AbortController();
  #cancelCheck: Cancel = () => {};
  #isIdle = false;

  constructor(options: LinkKeeperOptions) {
    this.#options = options;
    setMaxListeners(0, this.#abort.signal);
    this.setRoster(options.roster);
  }

  /** Sets the gateways to keep links with. Links with gateways that remain on the roster are not affected. */
  setRoster(roster: readonly RosterPeer[]): void {
    const known = new Map(this.#links.map((link) => [link.peer.peerId, link]));
    this.#links = ringAfter(this.#options.selfPeerId, roster).map((peer): Link => {
      const kept = known.get(peer.peerId);
      if (kept !== undefined) return this.#renewed(kept, peer);
      const link: Link = {
        peer,
        state: "away",
        isDialling: false,
        isLeavingRelay: false,
        attempts: 0,
        nextDialAtMs: 0,
        silentSinceMs: 0,
      };
      link.nextDialAtMs = this.#nowMs() + this.#headStartMs(link);
      return link;
    });
    this.checkSoon();
  }

  /** Updates a link's peer. A new address is dialled immediately, however often the old one has failed. */
  #renewed(link: Link, peer: RosterPeer): Link {
    const known = new Set(link.peer.addresses.map(String));
    if (peer.addresses.some((address) => !known.has(address.toString())))
      Object.assign(link, { attempts: 0, nextDialAtMs: this.#nowMs() });
    return Object.assign(link, { peer });
  }

  /** Runs the first check immediately. */
  start(): void {
    this.#check();
  }

  /** Brings the next check forward. Call it when a link has changed. */
  checkSoon(): void {
    if (this.#isIdle) this.#scheduleCheck(false);
  }

  /** Stops checking and aborts dials in progress. Existing connections stay open. */
  stop(): void {
    this.#cancelCheck();
    this.#abort.abort();
  }

  #check(): void {
    if (this.#abort.signal.aborted) return;
    const gossiping = this.#options.links.gossiping();
    for (const link of this.#links) this.#tend(link, gossiping.has(link.peer.peerId));
    this.#dialDue();
    this.#scheduleCheck(this.#links.every((link) => this.#canWait(link)));
  }

  #scheduleCheck(isIdle: boolean): void {
    if (this.#abort.signal.aborted) return;
    this.#cancelCheck();
    this.#isIdle = isIdle;
    const { clock } = this.#options;
    const check = () => this.#check();
    const isDialSoon = this.#links.some((link) => this.#isDue(link, IDLE_PERIOD_MS));
    const schedule = isDialSoon ? onTick : onChangeTick;
    this.#cancelCheck = isIdle
      ? schedule(clock, IDLE_CHECK_MS, check)
      : clock.after(CHECK_INTERVAL_MS, check);
  }

  #canWait(link: Link): boolean {
    return link.state !== "silent" && !link.isDialling && !this.#isDue(link, IDLE_CHECK_MS);
  }

  #tend(link: Link, isGossiping: boolean): void {
    if (this.#options.links.connections(link.peer.peerId).length === 0) {
      this.#tendOffline(link);
    } else if (isGossiping) {
      this.#tendGossiping(link);
    } else {
      this.#tendSilent(link);
    }
  }

  #tendOffline(link: Link): void {
    if (link.state === "away") return;
    this.#leave(link);
    if (link.isLeavingRelay) link.attempts = 0;
    const headStartMs = link.isLeavingRelay ? 0 : this.#headStartMs(link);
    link.isLeavingRelay = false;
    link.nextDialAtMs = this.#nowMs() + headStartMs + backOffMs(link.attempts);
  }

  #tendGossiping(link: Link): void {
    if (link.state === "gossiping") return;
    link.state = "gossiping";
    link.attempts = 0;
    this.#options.logger.info("peer_connected", { peerId: link.peer.peerId });
  }

  #tendSilent(link: Link): void {
    if (link.state !== "silent") {
      this.#leave(link);
      link.state = "silent";
      link.silentSinceMs = this.#nowMs();
      return;
    }
    if (this.#nowMs() - link.silentSinceMs < SILENT_LINK_MS) return;
    link.attempts += 1;
    this.#options.logger.debug("peer_hung_up", { peerId: link.peer.peerId, silentMs: SILENT_LINK_MS });
    for (const connection of this.#options.links.connections(link.peer.peerId)) {
      connection.abort(new Error("no gossip on this connection"));
    }
    this.#tendOffline(link);
  }

  #leave(link: Link): void {
    if (link.state === "gossiping") this.#options.logger.info("peer_lost", { peerId: link.peer.peerId });
    link.state = "away";
  }

  /**
   * Starts the dials that are due. Those with the fewest attempts go first, so that offline gateways do not
   * delay those that are online.
   */
  #dialDue(): void {
    const places = MAX_DIALS - this.#links.filter((link) => link.isDialling).length;
    const due = this.#links
      .filter((link) => this.#isDue(link))
      .sort((left, right) => left.attempts - right.attempts || left.nextDialAtMs - right.nextDialAtMs);
    for (const link of due.slice(0, Math.max(0, places))) void this.#dial(link);
  }

  #isDue(link: Link, inMs = 0): boolean {
    const lacksDirectLink = !this.#options.links.isDirect(link.peer.peerId);
    const isOurs = link.peer.addresses.length > 0 && !link.isDialling;
    return lacksDirectLink && isOurs && this.#nowMs() + inMs >= link.nextDialAtMs;
  }

  async #dial(link: Link): Promise<void> {
    link.isDialling = true;
    link.attempts += 1;
    try {
      await this.#options.links.dial(link.peer, this.#abort.signal);
      link.isLeavingRelay = link.state !== "away" && !this.#options.links.isDirect(link.peer.peerId);
    } catch (error) {
      const reason = error instanceof Error ? error.name : String(error);
      this.#options.logger.debug("peer_dial_failed", {
        peerId: link.peer.peerId,
        attempts: link.attempts,
        reason,
      });
    }
    link.isDialling = false;
    link.nextDialAtMs = this.#nowMs() + backOffMs(link.attempts);
  }

  #headStartMs(link: Link): number {
    return this.#options.selfPeerId < link.peer.peerId ? 0 : HIGHER_PEER_DELAY_MS;
  }

  #nowMs(): number {
    return this.#options.clock.monotonicMs();
  }
}

/**
 * Returns a delay that doubles from 0.5 s up to 30 s. It is randomly reduced by up to half, so that the
 * gateways of a street do not all dial at the same time.
 */
function backOffMs(attempts: number): number {
  const ceilingMs = backOff(attempts, FIRST_BACK_OFF_MS, MAX_BACK_OFF_MS);
  return ceilingMs * (0.5 + Math.random() / 2);
}
