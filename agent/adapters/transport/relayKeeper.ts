/**
 * Keeps a place at each configured relay, and through it links with two neighbours while there are not two other ways.
 * All gateways prefer the same neighbours, so that a message crosses the relay a few times and not once for each pair.
 * libp2p gives up a relay that was away once; this does not.
 */
import type { Multiaddr } from "@multiformats/multiaddr";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { PeerLink, RelayStatus } from "../../ports/transport.ts";

/** Ways into the street that each gateway keeps: one may fail, or drop what it should pass on. */
export const WAYS = 2;
const LOOK_MS = 1_000;
/** Until a relay, or a neighbour that has no place there, is tried again. */
const FIRST_BACK_OFF_MS = 2_000;
const MAX_BACK_OFF_MS = 30_000;
/** How often a gateway with enough ways looks for the neighbours that all prefer: so two halves of a street find each other. */
const HEAL_MS = 60_000;

/** A configured relay. */
export type RelayPlace = { readonly peerId: string; readonly address: Multiaddr };

/** What the keeper asks of libp2p. */
export interface RelayLayer {
  /** @returns true while the relay lets others through to this gateway */
  hasPlace(relay: RelayPlace): boolean;
  /** @throws anything when it gives none */
  takePlace(relay: RelayPlace, signal: AbortSignal): Promise<void>;
  /** @throws anything when that gateway has no place there */
  callThrough(relay: RelayPlace, peerId: string, signal: AbortSignal): Promise<void>;
  linkWith(peerId: string): PeerLink | null;
}

/** What a keeper is made of. */
export type RelayKeeperOptions = {
  readonly relays: readonly RelayPlace[];
  /** @returns PeerIds of the other gateways */
  readonly roster: () => readonly string[];
  readonly layer: RelayLayer;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** Looks once a second. */
export class RelayKeeper {
  readonly #options: RelayKeeperOptions;
  readonly #abort = new AbortController();
  /** When a relay or a neighbour may be tried again, and how often it has failed. */
  readonly #failed = new Map<string, { readonly untilMs: number; readonly times: number }>();
  readonly #busy = new Set<string>();
  #healAtMs = 0;
  #cancel: Cancel = () => {};

  constructor(options: RelayKeeperOptions) {
    this.#options = options;
  }

  /** @returns whether each relay lets others through to this gateway */
  places(): readonly RelayStatus[] {
    const { relays, layer } = this.#options;
    return relays.map((relay) => ({ address: relay.address.toString(), hasPlace: layer.hasPlace(relay) }));
  }

  start(): void {
    if (this.#options.relays.length > 0) this.#look();
  }

  stop(): void {
    this.#cancel();
    this.#abort.abort();
  }

  #look(): void {
    if (this.#abort.signal.aborted) return;
    const { relays, layer, clock } = this.#options;
    for (const relay of relays) {
      if (layer.hasPlace(relay)) this.#linkThrough(relay);
      else this.#try(relay.peerId, () => layer.takePlace(relay, this.#abort.signal), "relay.place");
    }
    this.#cancel = clock.after(LOOK_MS, () => this.#look());
  }

  #linkThrough(relay: RelayPlace): void {
    const { roster, layer, clock } = this.#options;
    const preferred = [...roster()].sort();
    const links = preferred.map((peerId) => layer.linkWith(peerId));
    const ways = links.filter((link) => link !== null && !link.isNear).length;
    const isHealing = clock.monotonicMs() >= this.#healAtMs;
    if (ways >= WAYS && !isHealing) return;
    if (isHealing) this.#healAtMs = clock.monotonicMs() + HEAL_MS;
    const away = preferred.filter((_, place) => links[place] === null && (ways < WAYS || place < WAYS));
    const next = away.find((peerId) => this.#mayTry(peerId));
    if (next === undefined || this.#busy.size > 0) return;
    this.#try(next, () => layer.callThrough(relay, next, this.#abort.signal), "relay.link");
  }

  #mayTry(peerId: string): boolean {
    return this.#options.clock.monotonicMs() >= (this.#failed.get(peerId)?.untilMs ?? 0);
  }

  #try(peerId: string, attempt: () => Promise<void>, event: string): void {
    if (this.#busy.has(peerId) || !this.#mayTry(peerId)) return;
    this.#busy.add(peerId);
    const { logger } = this.#options;
    attempt()
      .then(() => {
        this.#failed.delete(peerId);
        logger.info(event, { peerId });
      })
      .catch((error: unknown) => {
        this.#noteFailed(peerId);
        const reason = error instanceof Error ? error.message : String(error);
        logger.debug(`${event}-failed`, { peerId, reason });
      })
      .finally(() => this.#busy.delete(peerId));
  }

  #noteFailed(peerId: string): void {
    const times = (this.#failed.get(peerId)?.times ?? 0) + 1;
    const delayMs = Math.min(MAX_BACK_OFF_MS, FIRST_BACK_OFF_MS * 2 ** (times - 1));
    this.#failed.set(peerId, { untilMs: this.#options.clock.monotonicMs() + delayMs, times });
  }
}
