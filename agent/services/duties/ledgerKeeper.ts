/**
 * Keeps the ledger at the length that the policy or the bills require, in the background. It prunes older blocks, fetches
 * the blocks that a snapshot skipped, and measures the free disk space.
 *
 * @source docs/concepts/data-retention.md
 */

import type { DiskUsageView } from "../../api/history.ts";
import { backOff } from "../../base/backOff.ts";
import { isAgentError } from "../../core/errors.ts";
import { blockHash } from "../../core/ledger/blocks/block.ts";
import { encodedBlockProtocolVersion } from "../../core/ledger/blocks/blockProtocolVersion.ts";
import { otherBillingKeeper } from "../../core/ledger/chain/billingKeepers.ts";
import {
  daysOf,
  isExpired,
  keptDaysAt,
  type Retention,
  yearsLeft,
} from "../../core/ledger/chain/retention.ts";
import { snapshotBelow } from "../../core/ledger/chain/snapshotPlan.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { DAY_MS, type Height, height, type IntervalIndex } from "../../core/units.ts";
import type { ArchiveRange, ArchiveStore } from "../../ports/archiveStore.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { DiskSpace } from "../../ports/diskSpace.ts";
import type { StoredPast } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Random } from "../../ports/random.ts";
import type { PeerStatus, Transport } from "../../ports/transport.ts";
import type { VoteJournal } from "../../ports/voteJournal.ts";
import type { Refusals } from "../base/refusals.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { ChainModules } from "../ledger/ledgerOpening.ts";
import type { PruningModules } from "../ledger/pruning.ts";
import { convertArchive, pruneNewest, pruneOldest, storedHeader } from "../ledger/pruning.ts";
import type { Releases } from "../ledger/releases.ts";
import type { BackfillModules } from "../network/backfill.ts";
import { fetchBackfill, PAST_FREE_BYTES, relayedWaitMs } from "../network/backfill.ts";
import type { SyncPeers } from "../network/syncPeers.ts";
import { MIN_FREE_BYTES } from "../voting/diskGuard.ts";
import { NeededPast } from "./neededPast.ts";
import { type PruningTimeModules, pruningTime } from "./pruningTime.ts";

/** The dependencies of {@link LedgerKeeper}. */
export type KeeperModules = ChainModules &
  Retention &
  Pick<PruningModules, "differences"> &
  Pick<PruningTimeModules, "keepsCommunity" | "clock"> & {
    readonly enrolled: PruningModules["enrolled"];
    /** The store for statement archives. Without it, nothing is pruned. */
    readonly statements?: ArchiveStore;
    readonly isUpdateProved?: () => Promise<boolean>;
    readonly isBehind: () => boolean;
    readonly ledger: Pick<LedgerService, "state" | "next" | "reduceTo">;
    readonly peers: Pick<SyncPeers, "lacksNext" | "holds">;
    readonly releases: Pick<Releases, "own">;
    readonly voteJournal: Pick<VoteJournal, "forgetBlocksBelow">;
    readonly disk: DiskSpace;
    readonly transport: Transport;
    readonly clock: Clock;
    readonly random: Random;
    readonly logger: Logger;
    readonly refusals: Refusals;
    readonly onFault: (error: unknown) => void;
  };

/**
 * The time between two checks. Each prunes or fetches at most the blocks between two snapshots, so a year of
 * 15-minute intervals takes 137 checks.
 */
export const KEEPER_CHECK_MS = 60_000;
/**
 * The wait before old blocks are requested, after a start and after a failed request. Current blocks have
 * priority.
 */
const PAST_WAIT_MS = 600_000;
/** That wait doubles with each consecutive failure, up to about a day. */
const MAX_DOUBLINGS = 7;
const REQUEST_TIMEOUT_MS = 10_000;
/** The statement archives that one check reads, and converts if necessary. A year of them takes nine checks. */
const ARCHIVES_PER_CHECK = 16;

type StoredSizes = Readonly<
  Record<"ledger" | "statements", { readonly bytes: number; readonly days: number }>
> & { readonly gaps: readonly Intervals[] };
type Intervals = { readonly from: number; readonly to: number };

/** Prunes and backfills one ledger. */
export class LedgerKeeper {
  readonly #modules: KeeperModules;
  readonly #needed: NeededPast;
  readonly #present: () => IntervalIndex | null;
  readonly #listeners = new Set<() => void>();
  /** The statement archives that were there at the start, and have not been read yet. */
  #unreadArchives: ArchiveRange[] | null = null;
  #cancel: Cancel = () => {};
  #isStopped = false;
  #pastDueMs = 0;
  #pastFailures = 0;
  #wasKeeper = false;
  #diskUsage: DiskUsageView | null = null;
  #lacking: MemberId | null = null;
  #sizes: { readonly blocks: string; readonly stored: StoredSizes } | null = null;

  constructor(modules: KeeperModules) {
    this.#needed = new NeededPast(modules);
    this.#present = () => pruningTime(modules, modules.ledger.state, this.#needed.awaitsSuccessors());
    this.#modules = { ...modules, leastKeptDays: () => this.#needed.leastKeptDays() };
  }

  /** The disk usage at the last check, or null if it could not be measured. */
  get room(): DiskUsageView | null {
    return this.#diskUsage;
  }

  /** The treasurer or the deputy, if it lacked blocks for bills at the last check. Only those two gateways find out. */
  get lacking(): MemberId | null {
    return this.#lacking;
  }

  /** Calls a listener after blocks have been pruned, until the returned function is called. */
  onPruned(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Measures the disk usage before it returns. Nothing is changed until the first check. */
  async start(): Promise<void> {
    this.#pastDueMs = this.#modules.clock.monotonicMs() + PAST_WAIT_MS;
    await this.#measureAndWait();
  }

  /** Stops the checks. A running step ends when the store closes, and the store applies it atomically. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  async #measureAndWait(): Promise<void> {
    this.#diskUsage = await this.#storedSizes()
      .then((stored) => diskUsageOf(this.#modules, stored))
      .then((usage) => (this.#needed.isComplete ? { ...usage, beginsBeforeAdmission: true } : usage))
      .catch(() => null);
    this.#lacking = this.#findLacking();

    if (this.#isStopped) return;
    this.#cancel = this.#modules.clock.after(KEEPER_CHECK_MS, () => void this.#check());
  }

  /** Compares this ledger's first block with the one that the other gateway with the blocks for bills has claimed. */
  #findLacking(): MemberId | null {
    const { context, store, ledger, peers, enrolled } = this.#modules;
    const otherId = otherBillingKeeper(context, ledger.state, enrolled.id);
    const other = otherId && ledger.next.roster.byId.get(otherId);
    if (!other) return null;
    if (peers.lacksNext(other.peerId, store.base)) return other.id;

    // Blocks that the other gateway lacks too are gone for good, so a fault about them could not be cleared.
    const usage = this.#diskUsage;
    const isShort = store.base > 0 && usage !== null && usage.heldDays < usage.keptDays;
    return isShort && !peers.lacksNext(other.peerId, beforeNextFetch(store.base)) ? enrolled.id : null;
  }

  /** Measures the files only if the blocks have changed, because each file wakes the agent twice. */
  async #storedSizes(): Promise<StoredSizes> {
    const blocks = `${this.#modules.store.base} ${this.#modules.ledger.state.head}`;
    if (this.#sizes?.blocks !== blocks) this.#sizes = { blocks, stored: await storedSizesOf(this.#modules) };
    return this.#sizes.stored;
  }

  async #check(): Promise<void> {
    const { transport, logger, onFault } = this.#modules;
    try {
      await this.#needed.refresh();
      transport.keepLinksWith?.(this.#needed.keepersToReach());
      await this.#prune();
      await this.#refill();
    } catch (error) {
      if (this.#isStopped) return;
      if (!isAgentError(error) || !error.code.startsWith("STATEMENTS_")) return onFault(error);
      logger.error("ledger.not-pruned", error);
    }
    await this.#measureAndWait();
  }

  async #prune(): Promise<void> {
    const { statements, isUpdateProved, store, ledger, enrolled, voteJournal, logger } = this.#modules;
    if (statements === undefined || (await isUpdateProved?.()) === false) return;
    const modules = { ...this.#modules, statements };
    const { state, next } = ledger;
    const present = this.#present();

    const lowest = await pruneOldest(modules, state, present);
    if (lowest !== null) logger.info("ledger.pruned", { lowest, keptDays: keptDaysAt(state, modules) });

    // A removed gateway may still have to vote until its removal is active.
    const hasLeft = hasMovedOut(state, enrolled.id) && !next.roster.byId.has(enrolled.id);
    const reduced = hasLeft ? await pruneNewest(modules, state, present) : null;
    if (reduced !== null) ledger.reduceTo(reduced);

    // The other files follow the ledger.
    if (lowest !== null) for (const listener of this.#listeners) listener();
    await voteJournal.forgetBlocksBelow(hasLeft ? height(state.height + 1) : store.base);
    if (lowest !== null || this.#unreadArchives === null) await this.#eraseDamaged();
    await this.#convertArchives(statements);
  }

  /** A damaged copy has nothing newer than the time at which it was moved aside. */
  async #eraseDamaged(): Promise<void> {
    const { ledger, disk, clock, logger } = this.#modules;
    // A copy may still be put back in place of an empty ledger.
    if (this.#present() === null || ledger.state.height === 0) return;
    await disk
      .eraseDamagedBefore?.(clock.nowMs() - keptDaysAt(ledger.state, this.#modules) * DAY_MS)
      .catch((error: unknown) => logger.error("ledger.not-pruned", error));
  }

  async #convertArchives(statements: ArchiveStore): Promise<void> {
    const { context, logger } = this.#modules;
    this.#unreadArchives ??= [...(await statements.ranges())];

    for (const range of this.#unreadArchives.splice(0, ARCHIVES_PER_CHECK)) {
      // An archive that cannot be converted stays as it is until the next start, and holds up no other.
      const code = await convertArchive({ context, statements }, range).catch((error: unknown) => {
        if (isAgentError(error)) return error.code;
        throw error;
      });
      if (code !== null) logger.warn("statements.not-converted", { first: range.first, code });
    }
  }

  async #refill(): Promise<void> {
    const { context, store, ledger, transport, clock, refusals, releases } = this.#modules;
    const peer = this.#choosePeer();
    if (peer === null) return;
    const { peerId, link } = peer;
    const header = await storedHeader(store, store.base);
    const wanted = { ...this.#modules, leastKeptDays: () => this.#needed.leastFetchedDays() };
    if (isExpired(header, ledger.state, context.genesis.intervalMs, wanted, this.#present())) return;

    let relayedBytes = 0;
    const ask = async (request: Uint8Array) => {
      const answer = await this.#ask(peerId, request);
      if (link?.isRelayed) relayedBytes += request.length + (answer?.length ?? 0);
      return answer;
    };
    const fetching = {
      context,
      clock: this.#stoppable(),
      maxAnswerBytes: transport.maxAnswerBytes,
      ask,
      knows: releases.own,
    };
    const past = await fetchBackfill(fetching, { height: header.height, head: blockHash(header) });
    if (past.kind === "reject") refusals.note(past.code, "sync", peerId);
    if (past.kind === "accept") await this.#prepend(past.value);

    const failedWaitMs = backOff(Math.min(this.#pastFailures, MAX_DOUBLINGS), PAST_WAIT_MS);
    const waitMs = Math.max(past.kind === "accept" ? 0 : failedWaitMs, relayedWaitMs(relayedBytes));
    this.#pastDueMs = clock.monotonicMs() + waitMs;
    this.#pastFailures = past.kind === "accept" ? 0 : this.#pastFailures + 1;
  }

  async #prepend(past: StoredPast): Promise<void> {
    const { store, logger } = this.#modules;
    await store.requireProtocolVersion(
      Math.max(...past.blocks.map(({ block }) => encodedBlockProtocolVersion(block))),
    );
    await store.prepend(past);
    logger.info("ledger.refilled", { base: store.base });
  }

  /** Picks a peer to ask for old blocks, or returns null if none should be asked now. */
  #choosePeer(): PeerStatus | null {
    const { store, transport, peers, clock, random, isBehind } = this.#modules;

    // Peers may withhold old blocks until the ledger names this gateway, so the earlier failures must not delay it.
    const isKeeper = this.#needed.isKeeper();
    if (isKeeper && !this.#wasKeeper && this.#pastFailures > 0) this.#pastFailures = this.#pastDueMs = 0;
    this.#wasKeeper = isKeeper;
    if (this.#needed.isComplete) return null;

    const hasFreeSpace = (this.#diskUsage?.freeBytes ?? 0) >= PAST_FREE_BYTES;
    if (store.base === 0 || !hasFreeSpace || isBehind() || clock.monotonicMs() < this.#pastDueMs) return null;

    // Only the treasurer and the deputy may have the oldest blocks, and each request in vain doubles the wait.
    const beforeWanted = beforeNextFetch(store.base);
    const holders = transport
      .peers()
      .filter(({ peerId, connected }) => connected && !peers.lacksNext(peerId, beforeWanted));

    // A direct link costs the relay nothing, but a peer that has failed must not be the only one that is asked.
    const direct = holders.filter(({ link }) => link?.isRelayed !== true);
    const choice = direct.length > 0 && this.#pastFailures === 0 ? direct : holders;
    return choice[Math.floor(random() * choice.length)] ?? null;
  }

  /** Returns a clock whose timers never fire once the keeper is stopped. */
  #stoppable(): BackfillModules["clock"] {
    const { clock } = this.#modules;
    return {
      monotonicMs: () => clock.monotonicMs(),
      after: (delayMs, callback) => {
        if (!this.#isStopped) this.#cancel = clock.after(delayMs, callback);
        return this.#cancel;
      },
    };
  }

  async #ask(peerId: string, request: Uint8Array): Promise<Uint8Array | null> {
    const { transport } = this.#modules;
    try {
      return await transport.request(peerId, request, {
        timeoutMs: REQUEST_TIMEOUT_MS,
        maxAnswerBytes: transport.maxAnswerBytes,
      });
    } catch (error) {
      if (isAgentError(error)) return null;
      throw error;
    }
  }
}

/** Returns the height before the first block of the next step of fetching. */
function beforeNextFetch(base: Height): Height {
  return height(Math.max(0, snapshotBelow(base) - 1));
}

async function storedSizesOf({ context, store, statements, ledger }: KeeperModules): Promise<StoredSizes> {
  const { intervalMs, firstInterval } = context.genesis;
  const first = store.base === 0 ? firstInterval : (await storedHeader(store, store.base)).from;
  const archives = (await statements?.ranges()) ?? [];
  const stated = archives.reduce((sum, { from, to }) => sum + to - from, 0);
  return {
    ledger: { bytes: await store.sizeBytes(), days: daysOf(ledger.state.nextInterval - first, intervalMs) },
    statements: { bytes: (await statements?.sizeBytes()) ?? 0, days: daysOf(stated, intervalMs) },
    gaps: gapsBetween([...archives, { from: first, to: Number.POSITIVE_INFINITY }]),
  };
}

/** Returns what lies between the ranges. They may overlap, because a ledger can be downloaded again. */
function gapsBetween(ranges: readonly Intervals[]): readonly Intervals[] {
  const gaps: Intervals[] = [];
  let reached: number | undefined;
  for (const { from, to } of ranges.toSorted((one, other) => one.from - other.from)) {
    if (reached !== undefined && from > reached) gaps.push({ from: reached, to: from });
    reached = Math.max(reached ?? to, to);
  }
  return gaps;
}

async function diskUsageOf(modules: KeeperModules, stored: StoredSizes): Promise<DiskUsageView> {
  const { intervalMs } = modules.context.genesis;
  const { freeBytes } = await modules.disk.status();
  const keptDays = keptDaysAt(modules.ledger.state, modules);
  const diskUsage = { spareBytes: freeBytes - MIN_FREE_BYTES, keptDays, ...stored };
  return {
    freeBytes,
    ledgerBytes: diskUsage.ledger.bytes,
    statementsBytes: diskUsage.statements.bytes,
    heldDays: Math.floor(diskUsage.ledger.days),
    keptDays: diskUsage.keptDays,
    ...(stored.gaps.length > 0 && { gaps: stored.gaps }),
    yearsLeft: yearsLeft(diskUsage, intervalMs),
  };
}
