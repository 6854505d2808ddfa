/**
 * Recovers whatever gossip loses. Every few seconds, and immediately when something seems to be missing, this
 * gateway sends a peer a summary of what it has and receives what it lacks. No vote, proposal, reading or
 * block is therefore lost permanently.
 *
 * @source docs/reference/protocol/sync.md, "Sync requests"
 */

import { answerTimeoutMs } from "../../core/consensus/timing.ts";
import { isAgentError } from "../../core/errors.ts";
import { SNAPSHOT_EVERY } from "../../core/ledger/chain/snapshotPlan.ts";
import { contextAt } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { type Height, height as heightOf, type IntervalIndex } from "../../core/units.ts";
import { type Refusal, reject } from "../../core/verdict.ts";
import { LONGEST_ANSWER_BYTES, readSyncAnswer } from "../../core/wire/syncAnswer.ts";
import { encodeSyncRequest } from "../../core/wire/syncRequest.ts";
import type { Cancel } from "../../ports/clock.ts";
import type { DiskSpace } from "../../ports/diskSpace.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Random } from "../../ports/random.ts";
import type { RequestHandler, Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { ConsensusService } from "../consensus/consensus.ts";
import { gatewayCount } from "../consensus/gatewayCount.ts";
import type { RoundTrips } from "../consensus/roundTrips.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import { PAST_FREE_BYTES } from "./backfill.ts";
import type { CatchUpReport } from "./catchUpReport.ts";
import { APART_MS } from "./neighbourClocks.ts";
import { ownSummary } from "./ownSummary.ts";
import { peerIdsOf, silentMembers } from "./silentMembers.ts";
import { fetchSnapshot } from "./snapshotFetch.ts";
import { syncHandler } from "./syncHandler.ts";
import { adoptSnapshot, type IntakeModules, needsNewerVersion, takeAnswer } from "./syncIntake.ts";
import { jitteredMs, pauseMs } from "./syncPause.ts";
import type { SyncPeers } from "./syncPeers.ts";

/** The dependencies of the sync service. */
export type SyncModules = IntakeModules & {
  /** The heads that the peers claim to have. */
  readonly peers: SyncPeers;
  readonly enrolled: Pick<RosterMember, "id" | "name">;
  readonly catchUp: CatchUpReport;
  readonly store: LedgerStore;
  readonly disk: Pick<DiskSpace, "status">;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  readonly consensus: ConsensusService;
  readonly transport: Transport;
  readonly random: Random;
  readonly roundTrips: RoundTrips;
  readonly logger: Logger;
  readonly refusals: Refusals;
  readonly onFault: (error: unknown) => void;
  /**
   * How many blocks the gateway must be behind to fetch a snapshot instead. Tests set it to replace
   * the built-in limits.
   */
  readonly blocksBeforeSnapshot?: number;
};

/**
 * The minimum time between two requests, however much is missing. It keeps requests below a peer's sustained
 * rate limit.
 */
const MIN_GAP_MS = 100;
/** The time until the next request while a block body is missing or no peer is available. */
const RETRY_MS = 500;
/** How long a peer is avoided after it did not respond, and after it sent an invalid response. */
const AVOID_SILENT_MS = 5_000;
const AVOID_WRONG_MS = 60_000;
/** The time between two requests while this release cannot read the missing blocks. */
const OUTDATED_PAUSE_MS = 30_000;

/**
 * Up to this many blocks are fetched and recomputed one by one, and beyond that a snapshot is used. It is
 * more than a month of 15-minute intervals, and takes a few minutes.
 */
export const BLOCKS_BEFORE_SNAPSHOT = 4_096;
/** The number of peers that must claim to be that far ahead. If fewer are connected, all of them must. */
const SNAPSHOT_HINTS = 2;
/** How often a new home asks for a snapshot before it fetches blocks. A street has none in its first days. */
const FIRST_SNAPSHOT_TRIES = 3;

/** Syncs with one peer at a time, and answers the sync requests of all peers. */
export class SyncService {
  readonly #modules: SyncModules;
  readonly #peers: SyncPeers;
  readonly #report: CatchUpReport;
  #isStopped = true;
  #startHeight = 0;
  #firstSnapshotTries = 0;
  #isBusy = false;
  #isKicked = false;
  #cancel: Cancel = () => {};
  #stopListening: () => void = () => {};
  #dueMs = Number.POSITIVE_INFINITY;
  #lastMs = Number.NEGATIVE_INFINITY;
  #askedFor: { readonly interval: IntervalIndex; readonly peerIds: Set<string> } | null = null;

  constructor(modules: SyncModules) {
    this.#modules = modules;
    this.#peers = modules.peers;
    this.#report = modules.catchUp;
  }

  /** Starts answering requests and sending its own. */
  start(): void {
    this.#isStopped = false;
    this.#startHeight = this.#modules.ledger.state.height;
    this.#stopListening = this.#modules.ledger.onCommit(() => this.#onCommit());
    this.#modules.transport.serve(this.#handler());
    this.#wakeIn(jitteredMs(RETRY_MS, this.#modules.random));
  }

  /** Stops sending and answering requests. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel();
    this.#stopListening();
  }

  /** Sends a request as soon as the rate limit allows, because something seems to be missing. */
  kick(): void {
    if (!this.#modules.releases.canFollow) return;
    this.#isKicked = true;
    if (!this.#isBusy) this.#wakeIn(0);
  }

  #wakeIn(delayMs: number): void {
    if (this.#isStopped) return;
    const { clock } = this.#modules;
    const nowMs = clock.monotonicMs();
    const dueMs = Math.max(nowMs + delayMs, this.#lastMs + MIN_GAP_MS);
    if (!(dueMs < this.#dueMs)) return;
    this.#cancel();
    this.#dueMs = dueMs;
    this.#cancel = clock.after(dueMs - nowMs, () => {
      this.#syncOnce().catch((error: unknown) => {
        if (!this.#isStopped) this.#modules.onFault(error);
      });
    });
  }

  async #syncOnce(): Promise<void> {
    this.#dueMs = Number.POSITIVE_INFINITY;
    this.#lastMs = this.#modules.clock.monotonicMs();
    this.#isKicked = false;
    this.#isBusy = true;
    const { transport, ledger, context, consensus } = this.#modules;
    const connected = transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
    const { peerIds: awaited } = this.#awaited();
    const first = peerIdsOf(context, consensus.holdersOfLacked(), awaited);
    const peerId = this.#peers.choose(connected, ledger.state.height, first, (one) => {
      const clock = this.#modules.clocks?.compared(one) ?? 0;
      return clock === "unset" || Math.abs(clock) >= APART_MS;
    });
    if (peerId !== null && awaited.has(peerId)) this.#askedFor?.peerIds.add(peerId);
    const nextMs = peerId === null ? RETRY_MS : await this.#turnTo(peerId, connected);
    this.#peers.noteTurn(this.#modules.clock.monotonicMs() - this.#lastMs);
    this.#isBusy = false;
    this.#wakeIn(this.#isKicked ? 0 : Math.min(nextMs, this.#awaited().inMs));
  }

  /**
   * Returns the peers that should be asked for a missing reading and have not been asked yet, and the time
   * until that is due.
   */
  #awaited(): { readonly peerIds: ReadonlySet<string>; readonly inMs: number } {
    const { context, ledger, readingPool, clock } = this.#modules;
    const { interval, peerIds, inMs } = silentMembers(context, ledger.state, readingPool, clock.nowMs());
    if (this.#askedFor?.interval !== interval) this.#askedFor = { interval, peerIds: new Set() };
    const { peerIds: asked } = this.#askedFor;
    const left = new Set(peerIds.filter((peerId) => !asked.has(peerId)));
    const isOver = inMs === null || (inMs === 0 && left.size === 0);
    return { peerIds: left, inMs: isOver ? Number.POSITIVE_INFINITY : inMs };
  }

  /** Fetches blocks or a snapshot from a peer, and returns the delay in ms until the next request. */
  async #turnTo(peerId: string, connected: readonly string[]): Promise<number> {
    const { ledger } = this.#modules;
    if (!this.#modules.releases.canFollow) return this.#syncWith(peerId);
    if (this.#startsFromSnapshot(peerId)) return this.#fetchFirstSnapshot(peerId);

    const blocksBeforeSnapshot = this.#modules.blocksBeforeSnapshot ?? (await this.#blocksBeforeSnapshot());
    const { height } = ledger.state;
    // A snapshot is up to SNAPSHOT_EVERY blocks old, and must still be far enough ahead to justify skipping
    // blocks.
    const far = height + blocksBeforeSnapshot + SNAPSHOT_EVERY;
    const isFar = (this.#peers.claimed(peerId) ?? 0) > far;
    const hasHints = this.#peers.claimsAbove(far) >= Math.min(SNAPSHOT_HINTS, connected.length);
    const lacksNext = this.#peers.lacksNext(peerId, height);
    const unheard = this.#peers.unheard(connected);
    // The claim of a single peer is not enough to skip the blocks in between, so ask another peer first.
    if (unheard !== null && (lacksNext || (isFar && !hasHints))) return this.#syncWith(unheard);
    if (!lacksNext && (!hasHints || !isFar || this.#peers.hasNoSnapshot(peerId)))
      return this.#syncWith(peerId);
    const above = lacksNext ? height : heightOf(height + blocksBeforeSnapshot);
    if (await this.#fetchSnapshot(peerId, above)) return 0;
    // A peer with neither the blocks nor a snapshot is of no use. If it has the blocks, fetch them one by
    // one.
    if (lacksNext) this.#peers.avoid(peerId, AVOID_SILENT_MS);
    this.#peers.noteNoSnapshot(peerId, AVOID_WRONG_MS);
    return 0;
  }

  /**
   * A gateway that started with almost no blocks, as on a new SD card, takes any snapshot above its head. It does
   * so only if it can fetch the skipped blocks afterwards, so that the household keeps its history.
   */
  async #blocksBeforeSnapshot(): Promise<number> {
    const { ledger, store } = this.#modules;
    const { height } = ledger.state;
    // The first responses already bring some blocks, so the present height is only compared with the rest.
    const isNew =
      this.#startHeight < SNAPSHOT_EVERY && store.base === 0 && height < this.#peers.aheadBy(height);
    return isNew && (await this.#canFetchPast()) ? 0 : BLOCKS_BEFORE_SNAPSHOT;
  }

  async #canFetchPast(): Promise<boolean> {
    const status = await this.#modules.disk.status().catch(() => null);
    return (status?.freeBytes ?? 0) >= PAST_FREE_BYTES;
  }

  /**
   * Returns true if a gateway that is not in the genesis has an empty ledger. It asks for a snapshot before anything else,
   * because the answer to its first summary would bring the neighbours' readings from the street's first day.
   */
  #startsFromSnapshot(peerId: string): boolean {
    const { ledger, enrolled } = this.#modules;
    const isEmpty = ledger.state.height === 0;
    const mayHaveOne = (this.#peers.claimed(peerId) ?? SNAPSHOT_EVERY) >= SNAPSHOT_EVERY;
    const hasTriesLeft = this.#firstSnapshotTries < FIRST_SNAPSHOT_TRIES;
    return isEmpty && !ledger.next.roster.byId.has(enrolled.id) && mayHaveOne && hasTriesLeft;
  }

  async #fetchFirstSnapshot(peerId: string): Promise<number> {
    this.#firstSnapshotTries += 1;
    // A home that was admitted before the snapshot would lose its own history, unless it can fetch that later.
    const canFetchPast = await this.#canFetchPast();
    await this.#fetchSnapshot(peerId, heightOf(0), (state) => canFetchPast || !this.#isHouseholdIn(state));
    return 0;
  }

  /** A gateway that replaces another has a new key, but its household's name. */
  #isHouseholdIn(state: LedgerState): boolean {
    const { context, enrolled } = this.#modules;
    const { members } = contextAt(context, state, state.height).roster;
    return members.some(({ id, name }) => id === enrolled.id || name === enrolled.name);
  }

  /** Fetches and adopts a snapshot. Returns false if the peer has none to serve. */
  async #fetchSnapshot(peerId: string, above: Height, isWanted = (_: LedgerState) => true): Promise<boolean> {
    const { context, ledger, logger, clock } = this.#modules;
    const fromMs = clock.monotonicMs();
    const ask = (request: Uint8Array) => this.#ask(peerId, request, () => {});
    const maxAnswerBytes = LONGEST_ANSWER_BYTES;
    const fetched = await fetchSnapshot({ context, state: ledger.state, clock, maxAnswerBytes, ask }, above);
    if (fetched.kind === "ignore") return this.#isStopped;
    if (fetched.kind === "reject") this.#refuse(peerId, fetched);
    else if (isWanted(fetched.value.state) && (await adoptSnapshot(this.#modules, fetched.value))) {
      const { height } = fetched.value.block;
      const durationMs = Math.round(clock.monotonicMs() - fromMs);
      logger.info("sync.snapshot-adopted", { height, source: this.#nameOf(peerId), durationMs });
    }
    this.#report.refresh();
    return true;
  }

  /** Sends a summary and processes the response. Returns the delay in ms until the next request. */
  async #syncWith(peerId: string): Promise<number> {
    const { context, ledger, consensus } = this.#modules;
    const claimed = this.#peers.claimed(peerId) ?? 0;
    const asked = ownSummary(this.#modules);
    const received = await this.#ask(peerId, encodeSyncRequest(asked, ledger.wireRoster));
    // A peer that answers nothing has not shown that it lacks a snapshot.
    if (received === null) this.#firstSnapshotTries = 0;
    if (received === null || this.#isStopped) return 0;
    const read = readSyncAnswer(received, context.roster.chainId, LONGEST_ANSWER_BYTES);
    if (read.kind !== "accept") return this.#refuse(peerId, read);
    const { head, lowest } = read.value;
    // [REJECT] the peer claimed a higher head than it has; a peer that lost its ledger looks the same, and
    // has nothing to offer either
    if (head < claimed) return this.#refuse(peerId, reject("SYNC_HEAD_WENT_BACK", `height ${head}`));
    this.#peers.claim(peerId, head, lowest);
    const before = this.#report.position();
    const intake = await takeAnswer(this.#modules, asked, read.value, peerId);
    this.#report.noteBlocks(this.#nameOf(peerId), intake.blocks, before);
    if (intake.refusal !== null) return this.#refuse(peerId, intake.refusal);
    if (needsNewerVersion(read.value, asked)) return this.#onNewerVersion(peerId, read.value.needs);
    this.#report.refresh();
    if (this.#peers.aheadBy(ledger.state.height) > 0) return 0;
    return consensus.instance.bodiesWanted.size > 0 ? RETRY_MS : pauseMs(this.#modules);
  }

  /** Sends a request. Returns null if there is no valid response, in which case another peer is asked. */
  async #ask(
    peerId: string,
    bytes: Uint8Array,
    onSilent = () => this.#peers.avoid(peerId, AVOID_SILENT_MS),
  ): Promise<Uint8Array | null> {
    const { transport, logger, clock, roundTrips, ledger } = this.#modules;
    const limits = {
      timeoutMs: answerTimeoutMs(gatewayCount(ledger.next)),
      maxAnswerBytes: LONGEST_ANSWER_BYTES,
    };
    try {
      return await roundTrips.measured(peerId, clock, transport.request(peerId, bytes, limits));
    } catch (error) {
      if (!isAgentError(error)) throw error;
      const { code } = error;
      if (code === "TRANSPORT_TOO_LONG") this.#refuse(peerId, { kind: "reject", code });
      else onSilent();
      logger.debug("sync.unanswered", { peer: this.#nameOf(peerId), code });
      return null;
    }
  }

  #handler(): RequestHandler {
    const { context, clock, consensus, transport, refusals, ledger } = this.#modules;
    const instance = () => consensus.instance;
    return syncHandler({
      context,
      clock,
      sources: () => ({ ...this.#modules, maxAnswerBytes: transport.maxAnswerBytes, instance }),
      onHead: (peerId, head) => {
        this.#peers.claim(peerId, head);
        this.#report.refresh();
        if (this.#peers.aheadBy(ledger.state.height) > 0 && !this.#isAboutToDecide(head)) this.kick();
      },
      onRefused: (peerId, { code }) => refusals.note(code, "sync", this.#nameOf(peerId)),
      isStopped: () => this.#isStopped,
    });
  }

  /**
   * In a catch-up, the first gateway to store a block asks the others for readings while they are still deciding it.
   * Asking that gateway in turn would fetch the block a second time. The regular requests recover a lost vote.
   */
  #isAboutToDecide(head: Height): boolean {
    const { standstill, instance } = this.#modules.consensus;
    return standstill.isCatchingUp && head === instance.config.height && instance.bodies.size > 0;
  }

  #onCommit(): void {
    this.#report.refresh();
    if (!this.#isBusy) this.#wakeIn(this.#awaited().inMs);
  }

  /**
   * Handles a peer's claim that its blocks need a newer protocol version. Other peers are asked until the
   * local ledger confirms the claim. Returns the delay in ms until the next request.
   */
  #onNewerVersion(peerId: string, needs: number): number {
    const { releases, refusals } = this.#modules;
    releases.hint(peerId, needs);
    if (releases.canFollow) {
      refusals.note("RULES_UNKNOWN", "sync", this.#nameOf(peerId));
      this.#peers.avoid(peerId, OUTDATED_PAUSE_MS);
    }
    this.#report.refresh();
    return releases.canFollow ? 0 : OUTDATED_PAUSE_MS;
  }

  #refuse(peerId: string, { code, detail }: Refusal): number {
    const peer = this.#nameOf(peerId);
    this.#modules.refusals.note(code, "sync", detail === undefined ? peer : `${peer}: ${detail}`);
    this.#modules.logger.warn("sync.peer-avoided", { peer, code, forMs: AVOID_WRONG_MS });
    this.#peers.avoid(peerId, AVOID_WRONG_MS);
    this.#report.refresh();
    return 0;
  }

  #nameOf(peerId: string): string {
    const { members } = this.#modules.ledger.next.roster;
    return members.find((member) => member.peerId === peerId)?.name ?? peerId;
  }
}
