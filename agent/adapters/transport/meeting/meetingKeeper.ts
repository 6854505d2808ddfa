/**
 * Connects automatically to the neighbours that TCP does not reach. The gateway is findable only while a neighbour is
 * missing. Both sides dial, so a gateway that returns does not wait for its neighbours' back-off.
 *
 * @source docs/reference/protocol/automatic-connections.md, "When a gateway listens and dials"
 */
import type { Libp2p } from "@libp2p/interface";
import { onChangeTick, onTick } from "../../../base/ticks.ts";
import { listenerSecretOf, pairSecretOf } from "../../../core/membership/meetingSecrets.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { AutoConnectStatus, MeetingFailure } from "../../../ports/transport.ts";
import { isThroughRelay } from "../hosts.ts";
import type { PeerLinks } from "../links/peerLinks.ts";
import type { RosterMembers } from "../roster.ts";
import type { AutoConnector } from "./autoConnector.ts";
import { MeetingFailed } from "./meetingFailed.ts";

const CHECK_MS = 1_000;
/** The time in which mDNS and TCP find a neighbour on the same network. */
const TCP_FIRST_MS = 8_000;
/** The time that the neighbour gets for its announcement. The higher peer id waits longer, so that one side dials. */
const FIRST_DIAL_MS = { lower: 2_000, higher: 8_000 } as const;
/** The pause between two dials is this share of the time for which the neighbour has been missing. */
const PAUSE = { share: 1 / 8, leastMs: 3_000, mostMs: 600_000 } as const;
const MAX_DIALS = 4;
/** Each key costs its own announcements, so further missing neighbours take turns. Each dials once within a turn. */
const PAIR_KEYS = { most: 8, turnMs: 2 * PAUSE.mostMs } as const;
/** Replacing an SD card takes at least this long, and a restart or a short outage does not. */
const RESTORE_MS = 3_600_000;

/** What a transport needs for automatic connections. */
export type AutoConnectSetup = {
  readonly connector: Pick<AutoConnector, "listen" | "dial" | "announce" | "renewals" | "status" | "stop">;
  /** Returns null while this gateway does not know the street's secret, and once a former member knows it too. */
  readonly streetSecret: () => Uint8Array | null;
  /** Returns the street's secret if this neighbour's backup may name none of the present members. */
  readonly restoredSecret?: (peerId: string) => Uint8Array | null;
};

/** Options of {@link MeetingKeeper}. */
export type MeetingKeeperOptions = AutoConnectSetup & {
  readonly node: Libp2p;
  /** The Ed25519 seed of the transport key. */
  readonly secretKey: Uint8Array;
  readonly members: Pick<RosterMembers, "peerIds">;
  readonly links: Pick<PeerLinks, "isDirect" | "hasStreams" | "linkWith" | "connections">;
  readonly clock: Clock;
  readonly logger: Logger;
};

/** A neighbour without a direct link that carries gossip. */
type Missing = {
  /** When the search begins, or began anew. */
  sinceMs: number;
  nextDialAtMs: number;
  failure: MeetingFailure | null;
  /** The number of consecutive dials that have ended with this failure. */
  attempts: number;
  dialling: AbortController | null;
  pairSecret?: Uint8Array | null;
};

/** Checks the links once a second while a neighbour is missing, and otherwise after a change. */
export class MeetingKeeper {
  readonly #options: MeetingKeeperOptions;
  readonly #selfPeerId: string;
  readonly #missing = new Map<string, Missing>();
  /** The neighbours whose last link was punched. TCP gets no head start with them. */
  readonly #punched = new Set<string>();
  /** Ends the listening, by the neighbour with which the secret is shared, or by the own peer id for the street's. */
  readonly #listening = new Map<string, Cancel>();
  #renewals = 0;
  #cancel: Cancel = () => {};

  constructor(options: MeetingKeeperOptions) {
    this.#options = options;
    this.#selfPeerId = options.node.peerId.toString();
  }

  start(): void {
    this.#noteLinks();
    this.#listen();
    this.#dialDue();
    const schedule = this.#missing.size === 0 ? onChangeTick : onTick;
    this.#cancel = schedule(this.#options.clock, CHECK_MS, () => this.start());
  }

  /** Stops listening and dialling. Existing connections stay open. */
  stop(): void {
    this.#cancel();
    for (const { dialling } of this.#missing.values()) dialling?.abort();
    for (const stop of this.#listening.values()) stop();
  }

  failures(): AutoConnectStatus["failures"] {
    return [...this.#missing].flatMap(([peerId, { failure, attempts }]) =>
      failure === null ? [] : { peerId, reason: failure, attempts },
    );
  }

  #noteLinks(): void {
    const { members, links, connector, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    // A link that the neighbour's gater closes again never carries gossip, so it does not end the back-off.
    const isLinked = (peerId: string) => links.isDirect(peerId) && links.hasStreams(peerId);

    for (const [peerId, { dialling }] of this.#missing) {
      if (members.peerIds.has(peerId) && !isLinked(peerId)) continue;
      dialling?.abort();
      this.#missing.delete(peerId);
      if (links.linkWith(peerId)?.isPunched === true) this.#punched.add(peerId);
    }

    for (const peerId of members.peerIds.keys()) {
      if (this.#missing.has(peerId) || isLinked(peerId)) continue;
      const wasPunched = this.#punched.delete(peerId);
      if (wasPunched) connector.announce();
      const search = this.#searchFrom(nowMs + (wasPunched ? 0 : TCP_FIRST_MS), peerId);
      this.#missing.set(peerId, { ...search, failure: null, attempts: 0, dialling: null });
    }

    if (connector.renewals === this.#renewals) return;
    this.#renewals = connector.renewals;
    for (const [peerId, missing] of this.#missing) Object.assign(missing, this.#searchFrom(nowMs, peerId));
  }

  #searchFrom(sinceMs: number, peerId: string): Pick<Missing, "sinceMs" | "nextDialAtMs"> {
    const delayMs = FIRST_DIAL_MS[this.#selfPeerId < peerId ? "lower" : "higher"];
    return { sinceMs, nextDialAtMs: sinceMs + delayMs };
  }

  /** Listens under the street's secret. A gateway that may not use it listens for single neighbours instead. */
  #listen(): void {
    const { connector, node, streetSecret, clock } = this.#options;
    const sought = [...this.#missing].filter(([, { sinceMs }]) => clock.monotonicMs() >= sinceMs);
    const street = sought.length === 0 ? null : streetSecret();
    const wanted = new Map(
      street === null
        ? inTurn(sought, clock.monotonicMs()).map(([peerId, missing]) => [
            peerId,
            this.#pairSecret(peerId, missing),
          ])
        : [[this.#selfPeerId, street]],
    );

    for (const [peerId, stop] of this.#listening) {
      if (wanted.has(peerId)) continue;
      stop();
      this.#listening.delete(peerId);
    }
    for (const [peerId, shared] of wanted)
      if (shared !== null && !this.#listening.has(peerId))
        this.#listening.set(peerId, connector.listen(node, listenerSecretOf(shared, this.#selfPeerId)));
  }

  #dialDue(): void {
    const { links, clock } = this.#options;
    const idle = [...this.#missing].filter(([, { dialling }]) => dialling === null);
    const places = MAX_DIALS - (this.#missing.size - idle.length);
    const due = idle
      .filter(([peerId, { nextDialAtMs }]) => clock.monotonicMs() >= nextDialAtMs && !links.isDirect(peerId))
      .sort(([, left], [, right]) => left.nextDialAtMs - right.nextDialAtMs);
    for (const [peerId, missing] of due.slice(0, places)) void this.#dial(peerId, missing);
  }

  async #dial(peerId: string, missing: Missing): Promise<void> {
    const { streetSecret, restoredSecret, clock, logger } = this.#options;
    missing.dialling = new AbortController();
    const { signal } = missing.dialling;

    // A former member can pose as the listener of the street's secret and so learn the caller's address. After a
    // removal, that secret is therefore only the last resort for a neighbour that may have been restored.
    const mayBeRestored = streetSecret() === null && clock.monotonicMs() - missing.sinceMs >= RESTORE_MS;
    const lastResort = (mayBeRestored && restoredSecret?.(peerId)) || null;
    let failure = await this.#dialUnder(streetSecret(), peerId, signal);
    for (const shared of [this.#pairSecret(peerId, missing), lastResort])
      if (failure?.reason === "not-found" && !signal.aborted)
        failure = await this.#dialUnder(shared, peerId, signal);
    if (failure === null) logger.debug("peer_punched", { peerId });
    else if (!signal.aborted) logger.debug("peer_punch_failed", { peerId, reason: failure.message });

    const nowMs = clock.monotonicMs();
    const pauseMs = Math.min(PAUSE.mostMs, Math.max(PAUSE.leastMs, (nowMs - missing.sinceMs) * PAUSE.share));
    missing.nextDialAtMs = nowMs + pauseMs * (0.5 + Math.random() / 2);
    missing.attempts = failure?.reason === missing.failure ? missing.attempts + 1 : 1;
    missing.failure = failure?.reason ?? null;
    missing.dialling = null;
  }

  async #dialUnder(
    shared: Uint8Array | null,
    peerId: string,
    signal: AbortSignal,
  ): Promise<MeetingFailed | null> {
    const { connector, node, links } = this.#options;
    if (shared === null) return new MeetingFailed("not-found");

    const onPunched = () => {
      // The neighbour's own dial may have been faster, and a second connection would double the pings.
      if (links.isDirect(peerId)) this.#missing.get(peerId)?.dialling?.abort();

      // gossipsub stays on its first connection with a neighbour, so a relayed one must end before the new one opens.
      for (const connection of links.connections(peerId))
        if (isThroughRelay(connection.remoteAddr)) connection.abort(new Error("a direct route is available"));
    };
    return connector.dial(node, listenerSecretOf(shared, peerId), { signal, peerId, onPunched }).then(
      () => null,
      (failure: MeetingFailed) => failure,
    );
  }

  #pairSecret(peerId: string, missing: Missing): Uint8Array | null {
    const { members, secretKey } = this.#options;
    const otherKey = members.peerIds.get(peerId)?.publicKey?.raw;
    missing.pairSecret ??= otherKey === undefined ? null : pairSecretOf(secretKey, otherKey);
    return missing.pairSecret;
  }
}

/** Returns the neighbours for which the gateway listens now. The turns count from when the first one went missing. */
function inTurn(sought: readonly [string, Missing][], nowMs: number): readonly [string, Missing][] {
  const turn = Math.floor((nowMs - (sought[0]?.[1].sinceMs ?? nowMs)) / PAIR_KEYS.turnMs);
  const first = (turn % Math.ceil(sought.length / PAIR_KEYS.most)) * PAIR_KEYS.most;
  return sought.slice(first, first + PAIR_KEYS.most);
}
