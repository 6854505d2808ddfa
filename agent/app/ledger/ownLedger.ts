/**
 * Reads the street's ledger for the web UI through the agent. Pruned blocks are read from the statement
 * archives.
 */

import type { LocalApi } from "../../api/endpoints.ts";
import { LruCache } from "../../base/lruCache.ts";
import type { VoterKey } from "../../core/consensus/certificate.ts";
import { type Block, readBlock } from "../../core/ledger/blocks/block.ts";
import { contextUpTo, knownVoters, votersAfterStoredEntry } from "../../core/ledger/chain/knownVoters.ts";
import { type OpenedArchive, openArchive, withArchive } from "../../core/ledger/reports/archive.ts";
import { type FilteredBlock, filteredBlockOf } from "../../core/ledger/reports/filteredBlock.ts";
import { type InclusionProof, inclusionProofOf } from "../../core/ledger/reports/inclusionProof.ts";
import {
  keysOf,
  openStreetHistory,
  type StreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, type LedgerContext, votersAt } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type Height, height } from "../../core/units.ts";
import type { BlockReader } from "../../history/storedBlocks.ts";
import { HeldChain } from "../../history/totals/heldChain.ts";
import type { ArchiveRange } from "../../ports/archiveStore.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import { AppError } from "../failures/appError.ts";

/** The block cache, in encoded bytes. It holds a day of a small street, or a few blocks of a large one. */
const HELD_BLOCK_BYTES = 1_048_576;

export type LedgerApi = Pick<LocalApi, "changeAbove" | "volumes" | "volume" | "frames"> & BlockReader;
/** The extent of the agent's ledger, and the name of its household. */
export type LedgerHead = {
  readonly name: string;
  readonly height: number;
  readonly base: number;
  readonly lastInterval: number | null;
};
/** The household's part of a block, and the whole block unless it has been pruned. */
export type Entry = { readonly filtered: FilteredBlock; readonly whole: Block | null };

type HeldBlock = { readonly block: Block; readonly certificate: Uint8Array };

/**
 * Reads and caches the household's part of the ledger for one epoch. Only one caller may use it at a time.
 */
export class OwnLedger {
  readonly context: LedgerContext;
  streetHistory: StreetHistory;
  keys: ReadonlySet<MemberId> = new Set();
  head: LedgerHead = { name: "", height: 0, base: 0, lastInterval: null };
  readonly #agent: LedgerApi;
  readonly #blocks = new LruCache<number, HeldBlock>(HELD_BLOCK_BYTES);
  #archiveRanges: readonly ArchiveRange[] = [];
  #archive: OpenedArchive | null = null;
  /** Blocks that were prefetched together with an earlier block. */
  #run: readonly StoredBlock[] = [];
  #rosterHistoryHeight = height(0);
  #lastFound = 0;

  constructor(context: LedgerContext, agent: LedgerApi) {
    this.context = context;
    this.#agent = agent;
    this.streetHistory = openStreetHistory(context.genesis, genesisState(context), context.epochs);
  }

  /** The first interval that is not settled. */
  get end(): number {
    return this.head.lastInterval === null ? this.context.genesis.firstInterval : this.head.lastInterval + 1;
  }

  /** Advances to a new head, loading membership changes and, after pruning, the list of archives. */
  async follow(head: LedgerHead): Promise<void> {
    if (head.height === this.head.height && head.base === this.head.base) return;
    for await (const change of this.#rosterHistory(this.#rosterHistoryHeight, head.height)) {
      this.streetHistory = withRosterHistoryEntry(this.streetHistory, change.entry);
      this.#rosterHistoryHeight = change.height;
    }
    if (head.base !== this.head.base) this.#archiveRanges = await this.#agent.volumes();
    this.keys = keysOf(this.streetHistory, head.name);
    this.head = head;
  }

  /**
   * Returns the part of the chain that the gateway currently holds, against which the daily totals are
   * checked.
   */
  heldChain(): HeldChain {
    const { context, head } = this;
    const { block, volume: archive } = this.#agent;
    return new HeldChain({ context, head, archives: this.#archiveRanges, block, archive });
  }

  nameOf(account: string): string {
    return this.streetHistory.households.get(account as MemberId)?.name ?? account;
  }

  /** Returns the entry that contains a settled interval, or the next available entry if that one is gone. */
  async entryFrom(interval: number): Promise<Entry> {
    const range = this.#archiveRanges.find(({ to, last }) => interval < to && last <= this.head.base);
    const filtered = range && (await this.#opened(range)).find(({ block }) => interval <= block.header.to);
    if (filtered !== undefined) return { filtered, whole: null };
    const whole = await this.#search(interval);
    return { filtered: filteredBlockOf(whole, this.keys), whole };
  }

  /**
   * Returns the inclusion proof for the household's part of a block, with the commit certificate unless the
   * block has been pruned. Returns null if the block is not available.
   */
  async proven(at: Height): Promise<{ filtered: InclusionProof; certificate: Uint8Array | null } | null> {
    if (at < 1 || at > this.head.height) return null;
    if (at >= this.head.base) {
      const { block, certificate } = await this.#block(at);
      return { filtered: inclusionProofOf(block, this.keys), certificate };
    }
    const range = this.#archiveRanges.find(({ first, last }) => first <= at && at <= last);
    const filtered = range && (await this.#opened(range))[at - range.first];
    return filtered === undefined ? null : { filtered, certificate: null };
  }

  /** Returns the voters of a block, verified through the membership history. */
  async voters(at: Height): Promise<readonly VoterKey[]> {
    const context = contextUpTo(this.context, at);
    let known = knownVoters(context, genesisState(context));
    for await (const change of this.#rosterHistory(known.height, at - 1)) {
      const along = votersAfterStoredEntry(context, known, change);
      if (along.kind !== "accept") throw unreadable(change.height);
      known = along.value;
    }
    return votersAt(context, known, at).voters;
  }

  async *#rosterHistory(above: Height, until: number) {
    let change = await this.#agent.changeAbove(above);
    while (change !== null && change.height <= until) {
      yield change;
      change = await this.#agent.changeAbove(change.height);
    }
  }

  /**
   * Finds the block that settles an interval. Every block settles at least one interval, so each block that
   * is read gives both a lower and an upper bound for the height.
   */
  async #search(interval: number): Promise<Block> {
    let [low, high] = [Math.max(1, this.head.base), this.head.height];
    let at = Math.min(Math.max(low, this.#lastFound), high);
    for (let isLeap = true; low < high; isLeap = !isLeap) {
      const { from, to } = (await this.#block(at)).block.header;
      if (interval > to) [low, high] = [Math.min(high, at + 1), Math.min(high, at + interval - to)];
      else if (interval < from) [low, high] = [Math.max(low, at - (from - interval)), Math.max(low, at - 1)];
      else [low, high] = [at, at];
      // Most blocks settle exactly one interval, in which case the far bound is the block we want.
      const far = interval > to ? high : low;
      at = isLeap ? far : Math.floor((low + high) / 2);
    }
    this.#lastFound = low;
    const { block } = await this.#block(low);
    if (block.header.to < interval) throw unreadable(low);
    return block;
  }

  async #block(at: number): Promise<HeldBlock> {
    const known = this.#blocks.get(at);
    if (known !== undefined) return known;
    const stored = await this.#stored(height(at));
    const read = stored && readBlock(stored.block);
    if (stored === null || read?.kind !== "accept") throw unreadable(at);
    const held = { block: read.value, certificate: stored.certificate };
    this.#blocks.set(at, held, stored.block.length);
    return held;
  }

  /**
   * Fetches a block. If the two preceding blocks are cached, the caller is reading in order, so the following
   * blocks are prefetched.
   */
  async #stored(at: Height): Promise<StoredBlock | null> {
    const inRun = () => this.#run.find((stored) => stored.height === at);
    const isInOrder = [2, 1].every((back) => this.#blocks.get(at - back) !== undefined);
    if (isInOrder && inRun() === undefined)
      this.#run = (await this.#agent.blocks?.({ from: at, to: height(this.head.height) })) ?? [];
    return inRun() ?? this.#agent.block(at);
  }

  async #opened({ first }: ArchiveRange): Promise<readonly InclusionProof[]> {
    if (this.#archive?.opening.height === first - 1) return this.#archive.inclusionProofs;
    const encoded = await this.#agent.volume(height(first));
    const opened = encoded && openArchive(this.context, encoded);
    if (opened?.kind !== "accept") throw unreadable(first);
    this.#archive = opened.value;
    this.streetHistory = withArchive(this.streetHistory, opened.value);
    this.keys = keysOf(this.streetHistory, this.head.name);
    return opened.value.inclusionProofs;
  }
}

function unreadable(at: number): AppError {
  return new AppError("PAGE_BOOKS_UNREADABLE", { height: at });
}
