/**
 * Keeps a reservation at each configured relay, and links with two neighbours through it unless two other
 * routes exist. All gateways prefer the same neighbours, so that a message crosses the relay only a few times
 * and not once for each pair. Unlike libp2p, this keeps retrying a relay that has been offline.
 */

import type { Multiaddr } from "@multiformats/multiaddr";
import { backOff } from "../../../base/backOff.ts";
import { onTick } from "../../../base/ticks.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { PeerLink, RelayStatus } from "../../../ports/transport.ts";

/**
 * Number of routes into the street that each gateway keeps, because one may fail or may drop messages that it
 * should forward.
 */
export const MIN_ROUTES = 2;
const CHECK_MS = 1_000;
/** Back-off before retrying a relay, or a neighbour that has no reservation there. */
const FIRST_BACK_OFF_MS = 2_000;
const MAX_BACK_OFF_MS = 30_000;
/**
 * How often a gateway with enough routes dials the neighbours that all gateways prefer. This reconnects the
 * two halves of a partitioned street.
 */
const HEAL_MS = 60_000;
/** Time to wait after a link has ended, because it may be about to be replaced by a direct one. */
const DIRECT_FIRST_MS = 3_000;
/**
 * Number of consecutive failed dials before a relay is reported as not forwarding. A single failure may just
 * mean that a neighbour is offline.
 */
const MAX_FAILED_DIALS = 3;

/** A configured relay. */
export type ConfiguredRelay = { readonly peerId: string; readonly address: Multiaddr };

/** The libp2p operations that the keeper needs. */
export interface RelayLayer {
  /** Returns true while this gateway has a reservation, so that others can reach it through the relay. */
  hasPlace(relay: ConfiguredRelay): boolean;
  /** Requests a reservation. Throws if the relay does not grant one. */
  reserve(relay: ConfiguredRelay, signal: AbortSignal): Promise<void>;
  /** Dials a gateway through the relay. Throws if that gateway has no reservation there. */
  dialThrough(relay: ConfiguredRelay, peerId: string, signal: AbortSignal): Promise<void>;
  /** Returns true while a link with the gateway leads through this relay. */
  leadsTo(relay: ConfiguredRelay, peerId: string): boolean;
  linkWith(peerId: string): PeerLink | null;
}

/** Options of {@link RelayKeeper}. */
export type RelayKeeperOptions = {
  readonly relays: readonly ConfiguredRelay[];
  /** Returns the peer ids of the other gateways. */
  readonly roster: () => readonly string[];
  readonly layer: RelayLayer;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** Checks the reservations and the relayed links once a second. */
export class RelayKeeper {
  readonly #options: RelayKeeperOptions;
  readonly #abort = new AbortController();
  /** For each relay or neighbour that has failed, when it may be tried again and how often it has failed. */
  readonly #failed = new Map<string, { readonly untilMs: number; readonly times: number }>();
  /**
   * The peer that each relay is currently being used to reach. It is tracked per relay, so that a stalled
   * relay does not delay the others.
   */
  readonly #busy = new Map<ConfiguredRelay, string>();
  readonly #failedDials = new Map<ConfiguredRelay, number>();
  readonly #healAtMs = new Map<ConfiguredRelay, number>();
  /** The neighbours that are linked or were linked a moment ago. */
  readonly #linkedAtMs = new Map<string, number>();
  #required: readonly string[] = [];
  #isOneOwed = false;
  #cancel: Cancel = () => {};

  constructor(options: RelayKeeperOptions) {
    this.#options = options;
  }

  /** Returns the status of each relay. */
  statuses(): readonly RelayStatus[] {
    const { relays, layer } = this.#options;
    return relays.map((relay) => ({
      address: relay.address.toString(),
      hasPlace: layer.hasPlace(relay),
      isSilent: (this.#failedDials.get(relay) ?? 0) >= MAX_FAILED_DIALS && !this.#carries(relay),
    }));
  }

  start(): void {
    if (this.#options.relays.length > 0) this.#check();
  }

  stop(): void {
    this.#cancel();
    this.#abort.abort();
  }

  /**
   * Requests one more link. Call it when the existing routes do not deliver this gateway's readings in time.
   */
  widen(): void {
    this.#isOneOwed = true;
  }

  /** Keeps links with these neighbours besides the routes, because requests are not forwarded. */
  keepLinksWith(peerIds: readonly string[]): void {
    this.#required = peerIds;
  }

  #check(): void {
    if (this.#abort.signal.aborted) return;
    const { relays, roster, layer, clock } = this.#options;
    this.#noteLost();
    // Nothing is dialled while all neighbours are linked, so earlier failures could never be disproved.
    if (roster().every((peerId) => layer.linkWith(peerId) !== null)) this.#failedDials.clear();
    for (const relay of relays) {
      if (this.#busy.has(relay)) continue;
      if (layer.hasPlace(relay)) this.#linkThrough(relay);
      else if (this.#mayTry(relay, relay.peerId))
        void this.#try(relay, relay.peerId, "relay.place", layer.reserve(relay, this.#abort.signal));
    }
    this.#cancel = onTick(clock, CHECK_MS, () => this.#check());
  }

  #noteLost(): void {
    const { roster, layer, clock } = this.#options;
    for (const [peerId, atMs] of this.#linkedAtMs)
      if (clock.monotonicMs() - atMs >= DIRECT_FIRST_MS) this.#linkedAtMs.delete(peerId);
    for (const peerId of roster())
      if (layer.linkWith(peerId) !== null) this.#linkedAtMs.set(peerId, clock.monotonicMs());
  }

  #linkThrough(relay: ConfiguredRelay): void {
    const { layer } = this.#options;
    const dialled = new Set(this.#busy.values());
    const forRoutes = this.#wantedThrough(relay);
    const required = this.#required.filter((peerId) => layer.linkWith(peerId) === null);
    const next = [...forRoutes, ...required].find(
      (peerId) => !dialled.has(peerId) && this.#mayTry(relay, peerId),
    );
    if (next === undefined || this.#linkedAtMs.has(next)) return;
    void this.#try(relay, next, "relay.link", layer.dialThrough(relay, next, this.#abort.signal)).then(
      (isLinked) => {
        if (isLinked) this.#isOneOwed = false;
        // A required neighbour that is offline says nothing about the relay.
        else if (!forRoutes.includes(next)) return;
        this.#failedDials.set(relay, isLinked ? 0 : (this.#failedDials.get(relay) ?? 0) + 1);
      },
    );
  }

  /** Returns the neighbours of which one should be dialled, in order of preference. */
  #wantedThrough(relay: ConfiguredRelay): readonly string[] {
    const { roster, relays, layer, clock } = this.#options;
    const preferred = [...roster()].sort();
    const isUnlinked = (peerId: string) => layer.linkWith(peerId) === null;
    const far = preferred.map((peerId) => layer.linkWith(peerId)).filter((link) => link?.isOnLan === false);
    // Links through the same relay fail together, so they count as one route.
    const independentRoutes =
      far.filter((link) => !link?.isRelayed).length + relays.filter((one) => this.#carries(one)).length;
    const isShort =
      far.length < MIN_ROUTES || this.#isOneOwed || (independentRoutes < MIN_ROUTES && !this.#carries(relay));
    if (!isShort && clock.monotonicMs() < (this.#healAtMs.get(relay) ?? 0)) return [];
    this.#healAtMs.set(relay, clock.monotonicMs() + HEAL_MS);
    return (isShort ? preferred : preferred.slice(0, MIN_ROUTES)).filter(isUnlinked);
  }

  #carries(relay: ConfiguredRelay): boolean {
    return this.#options.roster().some((peerId) => this.#options.layer.leadsTo(relay, peerId));
  }

  #mayTry(relay: ConfiguredRelay, peerId: string): boolean {
    return this.#options.clock.monotonicMs() >= (this.#failed.get(relay.peerId + peerId)?.untilMs ?? 0);
  }

  async #try(
    relay: ConfiguredRelay,
    peerId: string,
    event: string,
    attempt: Promise<void>,
  ): Promise<boolean> {
    const { logger, clock } = this.#options;
    const key = relay.peerId + peerId;
    this.#busy.set(relay, peerId);
    try {
      await attempt;
      this.#failed.delete(key);
      logger.info(event, { peerId });
      return true;
    } catch (error) {
      const times = (this.#failed.get(key)?.times ?? 0) + 1;
      const delayMs = backOff(times - 1, FIRST_BACK_OFF_MS, MAX_BACK_OFF_MS);
      this.#failed.set(key, { untilMs: clock.monotonicMs() + delayMs, times });
      logger.debug(`${event}-failed`, {
        peerId,
        reason: error instanceof Error ? error.message : String(error),
      });
      return false;
    } finally {
      this.#busy.delete(relay);
    }
  }
}
