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
import type { MemberId } from "../../core/membership/address.ts";
import { type Height, height } from "../../core/units.ts";
import type { ArchiveStore } from "../../ports/archiveStore.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { DiskSpace } from "../../ports/diskSpace.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Random } from "../../ports/random.ts";
import type { Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { ChainModules } from "../ledger/ledgerOpening.ts";
import type { PruningModules } from "../ledger/pruning.ts";
import { pruneOldest, storedHeader } from "../ledger/pruning.ts";
import type { Releases } from "../ledger/releases.ts";
import type { BackfillModules } from "../network/backfill.ts";
import { fetchBackfill, PAST_FREE_BYTES, servesPast } from "../network/backfill.ts";
import type { SyncPeers } from "../network/syncPeers.ts";
import { MIN_FREE_BYTES } from "../voting/diskGuard.ts";
import { type DepartureModules, presentAfterMove } from "./departure.ts";
import { NeededPast } from "./neededPast.ts";

/** The dependencies of {@link LedgerKeeper}. */
export type KeeperModules = ChainModules &
  Retention &
  Pick<PruningModules, "differences"> &
  Pick<DepartureModules, "keepsCommunity"> & {
    readonly enrolled: PruningModules["enrolled"];
    /** The store for statement archives. Without it, nothing is pruned. */
    readonly statements?: ArchiveStore;
    readonly isUpdateProved?: () => Promise<boolean>;
    readonly isBehind: () => boolean;
    readonly ledger: Pick<LedgerService, "state" | "next">;
    readonly peers: Pick<SyncPeers, "lacksNext">;
    readonly releases: Pick<Releases, "own">;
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

type StoredSizes = Readonly<
  Record<"ledger" | "statements", { readonly bytes: number; readonly days: number }>
> & { readonly gaps: readonly Intervals[] };
type Intervals = { readonly from: number; readonly to: number };

/** Prunes and backfills one ledger. */
export class LedgerKeeper {
  readonly #modules: KeeperModules;
  readonly #needed: NeededPast;
  #cancel: Cancel = () => {};
  #isStopped = false;
  #pastDueMs = 0;
  #pastFailures = 0;
  #diskUsage: DiskUsageView | null = null;
  #lacking: MemberId | null = null;
  #sizes: { readonly blocks: string; readonly stored: StoredSizes } | null = null;

  constructor(modules: KeeperModules) {
    this.#needed = new NeededPast(modules);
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
    const { logger, onFault } = this.#modules;
    try {
      await this.#needed.refresh();
      await this.#prune();
      await this.#refill();
    } catch (error) {
      if (this.#isStopped) return;
      if (!isAgentError(error) || error.code !== "STATEMENTS_WRITE") return onFault(error);
      logger.error("ledger.not-pruned", error);
    }
    await this.#measureAndWait();
  }

  async #prune(): Promise<void> {
    const { statements, isUpdateProved, ledger, logger } = this.#modules;
    if (statements === undefined || (await isUpdateProved?.()) === false) return;
    const present = presentAfterMove(this.#modules, ledger.state);
    const lowest = await pruneOldest({ ...this.#modules, statements }, ledger.state, present);
    if (lowest !== null)
      logger.info("ledger.pruned", { lowest, keptDays: keptDaysAt(ledger.state, this.#modules) });
  }

  async #refill(): Promise<void> {
    const { context, store, ledger, transport, clock, logger, refusals, releases } = this.#modules;
    const peerId = this.#choosePeer();
    if (peerId === null) return;
    const header = await storedHeader(store, store.base);
    if (isExpired(header, ledger.state, context.genesis.intervalMs, this.#modules)) return;
    const ask = (request: Uint8Array) => this.#ask(peerId, request);
    const fetching = {
      context,
      clock: this.#stoppable(),
      maxAnswerBytes: transport.maxAnswerBytes,
      ask,
      knows: releases.own,
    };
    const past = await fetchBackfill(fetching, { height: header.height, head: blockHash(header) });
    if (past.kind === "reject") refusals.note(past.code, "sync", peerId);
    if (past.kind === "accept") {
      await store.requireProtocolVersion(
        Math.max(...past.value.blocks.map(({ block }) => encodedBlockProtocolVersion(block))),
      );
      await store.prepend(past.value);
      logger.info("ledger.refilled", { base: store.base });
      this.#pastFailures = 0;
    } else {
      this.#pastDueMs =
        clock.monotonicMs() + backOff(Math.min(this.#pastFailures, MAX_DOUBLINGS), PAST_WAIT_MS);
      this.#pastFailures += 1;
    }
  }

  /**
   * Picks a peer to ask for old blocks, or returns null if none should be asked now.
   */
  #choosePeer(): string | null {
    const { store, transport, peers, clock, random, isBehind } = this.#modules;
    if (this.#needed.isComplete) return null;

    const hasFreeSpace = (this.#diskUsage?.freeBytes ?? 0) >= PAST_FREE_BYTES;
    if (store.base === 0 || !hasFreeSpace || isBehind() || clock.monotonicMs() < this.#pastDueMs) return null;

    // Only the treasurer and the deputy may have the oldest blocks, and each request in vain doubles the wait.
    const beforeWanted = beforeNextFetch(store.base);
    const holders = transport
      .peers()
      .filter((peer) => servesPast(peer) && !peers.lacksNext(peer.peerId, beforeWanted));
    return holders[Math.floor(random() * holders.length)]?.peerId ?? null;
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
