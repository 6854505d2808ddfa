/**
 * Decides which other gateways are online. A gateway is online if its link responds, or if a connected
 * neighbour lists it among its own links. Neighbours exchange these lists when they change, so an idle street
 * sends nothing for this.
 *
 * @source docs/reference/protocol/network.md, "Who is online"
 */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gatewaysOf, type RosterMember } from "../../core/membership/roster.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Transport } from "../../ports/transport.ts";
import { signal } from "../base/signal.ts";
import type { HeardMembers } from "./heardMembers.ts";

/** The dependencies of {@link PeerPresence}. */
export type PresenceModules = {
  readonly self: MemberId;
  readonly ledger: { readonly next: Pick<LedgerContext, "roster" | "genesis"> };
  readonly transport: Pick<Transport, "peers" | "isResponding">;
  readonly presence: Pick<HeardMembers, "isHeard">;
  readonly clock: Pick<Clock, "monotonicMs">;
};

/** What is known about one other gateway. */
export type PresentPeer = {
  readonly member: RosterMember;
  readonly state: "connected" | "heard" | "away";
  /** How long it has been offline. Null while it is online, and while it may still be restarting. */
  readonly offlineMs: number | null;
  /** True if it has been online since this agent started. */
  readonly wasOnline: boolean;
};

/** How long a gateway may be away before it counts as offline. It allows for a restart on a slow board. */
const RESTART_MS = 22_000;
/** The number of neighbours that are asked about a gateway whose link was lost, and how long they may take. */
const WITNESSES = 3;
const WITNESS_MS = 2_000;
/** New links are announced after this long without a change, because a whole street may be starting. */
const STABLE_MS = 3_000;
const NEVER = Number.NEGATIVE_INFINITY;

type Tracked = {
  member: RosterMember;
  /** A `closed` link ended a moment ago, or has not been opened yet, and becomes `lost` unless it opens. */
  link: "open" | "closed" | "lost";
  linkChangedAtMs: number;
  wasLinked: boolean;
  state: PresentPeer["state"];
  wasOnline: boolean;
  /** When it began to count as offline, or null if it does not. */
  offlineAtMs: number | null;
  /** Its signed messages show that it is online only if they are newer than this. */
  heardAfterMs: number;
  /** The gateways that it has listed as its own links, with the time of the list and how long that holds. */
  readonly listed: Map<MemberId, { readonly atMs: number; readonly untilMs: number }>;
  /** The list that it last received from this gateway, and when. */
  told: { readonly members: ReadonlySet<MemberId>; readonly atMs: number } | null;
};

/** Tracks the other gateways. It has no timer, so it notices a change when it is next asked. */
export class PeerPresence {
  readonly #modules: PresenceModules;
  readonly #restartMs: number;
  readonly #changes = signal<void>();
  #hasChanged = false;
  #tracked = new Map<string, Tracked>();

  constructor(modules: PresenceModules) {
    this.#modules = modules;
    this.#restartMs = Math.min(RESTART_MS, 2 * modules.ledger.next.genesis.intervalMs);
  }

  /** Calls `listener` when {@link listsDue} finds that a gateway has gone offline or has come back. */
  onChange(listener: () => void): void {
    this.#changes.listen(listener);
  }

  /** Returns the other gateways, in roster order. */
  peers(): readonly PresentPeer[] {
    const nowMs = this.#modules.clock.monotonicMs();
    this.#refresh(nowMs);
    return [...this.#tracked.values()].map(({ member, state, wasOnline, offlineAtMs }) => {
      const offlineMs = offlineAtMs === null ? null : nowMs - offlineAtMs + this.#restartMs;
      return { member, state, wasOnline, offlineMs };
    });
  }

  /** Returns the peer ids of the neighbours with which lists should be exchanged now. */
  listsDue(): readonly string[] {
    const nowMs = this.#modules.clock.monotonicMs();
    this.#refresh(nowMs);
    if (this.#hasChanged) this.#changes.send();
    this.#hasChanged = false;

    const all = [...this.#tracked.values()];
    const open = all.filter(({ link }) => link === "open");
    const isStable = open.every(({ linkChangedAtMs }) => nowMs - linkChangedAtMs >= STABLE_MS);
    const doubtedAtMs = Math.max(...all.map(doubtedAt));

    // The neighbours that are linked to the most gateways are asked, because they are the most likely to know about a
    // missing one.
    const witnesses = open.toSorted((one, other) => other.listed.size - one.listed.size).slice(0, WITNESSES);
    const isDue = (neighbour: Tracked) => {
      const { told, listed } = neighbour;
      if (told === null) return false;
      if (witnesses.includes(neighbour) && told.atMs < doubtedAtMs) return true;
      // A neighbour that has its own link with a gateway needs no news about it.
      return all.some((one) => {
        const isNews = told.members.has(one.member.id) ? !isListed(one) : isListed(one) && isStable;
        return isNews && one !== neighbour && !listed.has(one.member.id);
      });
    };

    return open.filter(isDue).map(({ member }) => member.peerId);
  }

  /** Returns this gateway's links. One that closed a moment ago is included, so that a restart is no news. */
  ownList(): readonly MemberId[] {
    this.#refresh(this.#modules.clock.monotonicMs());
    return [...this.#tracked.values()].filter(isListed).map(({ member }) => member.id);
  }

  /** Returns the links that a neighbour has listed. */
  listOf(peerId: string): readonly MemberId[] {
    return [...(this.#tracked.get(peerId)?.listed.keys() ?? [])];
  }

  /** Records a completed round trip, in which this gateway sent `own` and the neighbour sent `theirs`. */
  noteLists(peerId: string, own: readonly MemberId[], theirs: readonly MemberId[]): void {
    const neighbour = this.#tracked.get(peerId);
    if (neighbour === undefined) return;
    const atMs = this.#modules.clock.monotonicMs();
    const { listed, link, linkChangedAtMs } = neighbour;
    neighbour.told = { members: new Set(own), atMs };
    // A neighbour that has just restarted is still connecting to the gateways that it listed before.
    const untilMs = (link === "open" ? linkChangedAtMs : atMs) + this.#restartMs;
    for (const [id, entry] of listed) listed.set(id, { ...entry, untilMs: Math.min(entry.untilMs, untilMs) });
    for (const id of theirs)
      if (this.#modules.ledger.next.roster.byId.has(id)) listed.set(id, { atMs, untilMs: Infinity });
  }

  #refresh(nowMs: number): void {
    const { self, ledger, transport } = this.#modules;
    const others = gatewaysOf(ledger.next.roster).filter(({ id }) => id !== self);
    const known = this.#tracked;
    this.#tracked = new Map(
      others.map((member) => [
        member.peerId,
        Object.assign(known.get(member.peerId) ?? untracked(member, nowMs), { member }),
      ]),
    );
    const connected = new Set(transport.peers().flatMap((peer) => (peer.connected ? peer.peerId : [])));
    for (const [peerId, one] of this.#tracked) this.#followLink(one, connected.has(peerId), nowMs);
    for (const one of this.#tracked.values()) this.#judge(one, nowMs);
  }

  #followLink(one: Tracked, isConnected: boolean, nowMs: number): void {
    const isSilent = isConnected && this.#modules.transport.isResponding?.(one.member.peerId) === false;
    const isOverdue = one.link === "closed" && nowMs - one.linkChangedAtMs >= this.#restartMs;
    const unconnected = one.link === "lost" || isOverdue ? "lost" : "closed";
    const link = isSilent ? "lost" : isConnected ? "open" : unconnected;
    if (link !== one.link) Object.assign(one, { link, linkChangedAtMs: nowMs });
    one.wasLinked ||= isConnected;
    if (link === "lost" && !isConnected) one.listed.clear();
    for (const [id, { untilMs }] of one.listed) if (nowMs >= untilMs) one.listed.delete(id);
  }

  #judge(one: Tracked, nowMs: number): void {
    const isNearby = one.link === "open" || (!isListed(one) && this.#isListedByNeighbour(one, nowMs));
    if (isNearby || isListed(one)) one.heardAfterMs = nowMs;
    // Only its signed messages tell of a gateway that is more than two links away.
    const isOnline = isNearby || this.#modules.presence.isHeard(one.member.id, one.heardAfterMs);
    const wasOffline = one.offlineAtMs !== null;
    const isOffline = !isOnline && one.link === "lost";
    one.state = one.link === "open" ? "connected" : isOnline ? "heard" : "away";
    one.wasOnline ||= isOnline;
    one.offlineAtMs = isOffline ? (one.offlineAtMs ?? nowMs) : null;
    this.#hasChanged ||= isOffline !== wasOffline;
  }

  /** A list from before the loss of this gateway's own link is outdated once the witnesses have had their time. */
  #isListedByNeighbour({ member, wasLinked, linkChangedAtMs }: Tracked, nowMs: number): boolean {
    const fromMs = wasLinked && nowMs - linkChangedAtMs >= WITNESS_MS ? linkChangedAtMs : NEVER;
    for (const { link, listed } of this.#tracked.values()) {
      const entry = listed.get(member.id);
      if (link !== "lost" && entry !== undefined && entry.atMs >= fromMs) return true;
    }
    return false;
  }
}

function untracked(member: RosterMember, nowMs: number): Tracked {
  return {
    member,
    link: "closed",
    linkChangedAtMs: nowMs,
    wasLinked: false,
    state: "away",
    wasOnline: false,
    offlineAtMs: null,
    heardAfterMs: nowMs,
    listed: new Map(),
    told: null,
  };
}

function isListed({ link, wasLinked }: Tracked): boolean {
  return link === "open" || (link === "closed" && wasLinked);
}

/** Returns since when the neighbours should be asked about a gateway: it is offline, or its link was lost. */
function doubtedAt({ link, wasLinked, linkChangedAtMs, offlineAtMs }: Tracked): number {
  return link === "lost" && wasLinked ? linkChangedAtMs : (offlineAtMs ?? NEVER);
}
