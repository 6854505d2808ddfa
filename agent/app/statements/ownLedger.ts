/** Caches what the web UI reads of the ledger. Pruned blocks are read from the statement archives. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import type { Bill } from "../../api/printed/bills.ts";
import { LruCache } from "../../base/lruCache.ts";
import type { VoterKey } from "../../core/consensus/certificate.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { contextUpTo, knownVoters, votersAfterStoredEntry } from "../../core/ledger/chain/knownVoters.ts";
import { type OpenedArchive, withArchive } from "../../core/ledger/reports/archive.ts";
import type { FinalBlock } from "../../core/ledger/reports/difference.ts";
import { type FilteredBlock, filteredBlockOf } from "../../core/ledger/reports/filteredBlock.ts";
import { type InclusionProof, inclusionProofOf } from "../../core/ledger/reports/inclusionProof.ts";
import {
  keysOf,
  openStreetHistory,
  type StreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, type LedgerContext, votersAt } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type Height, height } from "../../core/units.ts";
import { type BlockReader, firstBlockReaching } from "../../history/storedBlocks.ts";
import { HeldChain } from "../../history/totals/heldChain.ts";
import type { ArchiveRange } from "../../ports/archiveStore.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import { AppError } from "../failures/appError.ts";
import { blockAt, oldestWholeBlock, type ReadBlock } from "../ledger/reader/blocks.ts";
import { finalBlock } from "../ledger/reader/finalBlock.ts";
import { readArchive, rosterHistoryOf } from "../ledger/reader/history.ts";
import { headAndBase, headState, type LedgerStates } from "../ledger/reader/states.ts";
import type { StateSource } from "../ledger/source.ts";
import { countedPart, finalSinceMsOf, isProvisional } from "./finalSince.ts";

/** The block cache, in encoded bytes. It holds a day of a small street, or a few blocks of a large one. */
const HELD_BLOCK_BYTES = 1_048_576;

export type LedgerApi = Pick<LocalApi, "stateAfter" | "changeAbove" | "volumes" | "volume" | "frames"> &
  BlockReader &
  Pick<StateSource, "differences">;
/** Reads the bills that the gateway has received under one of its household's keys. */
type OwnBills = (keys: ReadonlySet<string>) => Promise<readonly Bill[]>;
/** The extent of the agent's ledger, and the name of its household. */
export type LedgerHead = {
  readonly name: string;
  readonly height: number;
  readonly blockHash: string;
  readonly base: number;
  readonly lastInterval: number | null;
};
/** The household's part of a block with its differences, and the whole block unless it has been pruned. */
export type Entry = {
  readonly filtered: FilteredBlock & { readonly block: FinalBlock };
  readonly whole: Block | null;
};

/**
 * Reads and caches the household's part of the ledger for one epoch. Only one caller may use it at a time.
 */
export class OwnLedger {
  readonly context: LedgerContext;
  streetHistory: StreetHistory;
  keys: ReadonlySet<MemberId> = new Set();
  head: LedgerHead = { name: "", height: 0, blockHash: "", base: 0, lastInterval: null };
  readonly #agent: LedgerApi;
  readonly #bills: OwnBills;
  #finalSinceMs: number | null = null;
  #headState: LedgerState | null = null;
  readonly #source: StateSource & { readonly history: LedgerApi };
  readonly #blocks = new LruCache<number, ReadBlock>(HELD_BLOCK_BYTES);
  #archiveRanges: readonly ArchiveRange[] = [];
  #archive: OpenedArchive | null = null;
  /** Blocks that were prefetched together with an earlier block. */
  #run: readonly StoredBlock[] = [];
  #rosterHistoryHeight = height(0);
  #oldestWhole = 1;
  #lastFound = 0;

  constructor(context: LedgerContext, agent: LedgerApi, bills: OwnBills = async () => []) {
    this.context = context;
    this.#bills = bills;
    this.#agent = agent;
    this.#source = {
      head: async () => this.head,
      block: (at) => this.#stored(at),
      history: agent,
      unreadable,
      ...(agent.differences && { differences: agent.differences }),
    };
    this.streetHistory = openStreetHistory(context.genesis, genesisState(context), context.epochs);
  }

  /** The first interval that is not settled. */
  get end(): number {
    return this.head.lastInterval === null ? this.context.genesis.firstInterval : this.head.lastInterval + 1;
  }

  /** Returns false if what is cached may be wrong or incomplete for a new head, as it is after a rewind. */
  async canFollow(head: LedgerHead): Promise<boolean> {
    const { height: at, blockHash, base } = this.head;
    if (head.base < base) return false;
    if (at === 0 || head.blockHash === blockHash) return true;

    // A bill that has arrived since can move the start of the final settlement.
    const sinceMs = this.#finalSinceMs;
    if (sinceMs !== null && sinceMs !== finalSinceMsOf(await this.#bills(this.keys))) return false;
    return (await this.#agent.block(height(at)))?.blockHash === blockHash;
  }

  /** Advances to a new head, loading membership changes and, after pruning, the list of archives. */
  async follow(head: LedgerHead): Promise<void> {
    if (head.height === this.head.height && head.base === this.head.base) return;
    for await (const change of rosterHistoryOf(this.#source, this.#rosterHistoryHeight, head.height)) {
      this.streetHistory = withRosterHistoryEntry(this.streetHistory, change.entry);
      this.#rosterHistoryHeight = change.height;
    }
    if (head.base !== this.head.base) {
      this.#archiveRanges = await this.#agent.volumes();
      this.#oldestWhole = await oldestWholeBlock(this.#source, head.base);
    }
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

  /** Reads the newest state and the first one. */
  states(): Promise<LedgerStates> {
    return headAndBase({ source: this.#source, context: this.context });
  }

  /** Returns the time from which differences count. */
  async finalSinceMs(): Promise<number> {
    this.#finalSinceMs ??= finalSinceMsOf(await this.#bills(this.keys));
    return this.#finalSinceMs;
  }

  /** Returns true if the street still awaits readings for a period. */
  async isProvisional(period: IntervalRange): Promise<boolean> {
    if (this.#headState?.height !== this.head.height)
      this.#headState = await headState({ source: this.#source, context: this.context });
    return isProvisional(this.#headState, period, this.context.genesis.intervalMs);
  }

  nameOf(account: string): string {
    return this.streetHistory.households.get(account as MemberId)?.name ?? account;
  }

  /** Returns the entry that contains a settled interval, or the next available entry if that one is gone. */
  async entryFrom(interval: number): Promise<Entry> {
    const range = this.#archiveRanges.find(({ to, last }) => interval < to && last <= this.head.base);
    const filtered = range && (await this.#opened(range)).find(({ block }) => interval <= block.header.to);
    if (filtered !== undefined)
      return { filtered: await this.#counted(filtered, filtered.block), whole: null };
    const whole = await this.#search(interval);
    const final = await finalBlock({ source: this.#source, context: this.context }, whole);
    return { filtered: await this.#counted(filteredBlockOf(whole, this.keys), final), whole };
  }

  /** Adds the differences that count to the household's part of a block. */
  async #counted(filtered: FilteredBlock, block: FinalBlock): Promise<Entry["filtered"]> {
    const { final } = await countedPart(block, () => this.finalSinceMs(), this.context.genesis.intervalMs);
    const { header, body } = filtered.block;
    return { ...filtered, block: { header, body, ...(final && { final }) } };
  }

  /**
   * Returns the inclusion proof for the household's part of a block, with the commit certificate unless the
   * block has been pruned. Returns null if the block is not available.
   */
  async proven(at: Height): Promise<{ filtered: InclusionProof; certificate: Uint8Array | null } | null> {
    if (at < 1 || at > this.head.height) return null;
    if (at >= this.#oldestWhole) {
      const { block, stored } = await this.#block(at);
      return { filtered: inclusionProofOf(block, this.keys), certificate: stored.certificate };
    }
    const range = this.#archiveRanges.find(({ first, last }) => first <= at && at <= last);
    const filtered = range && (await this.#opened(range))[at - range.first];
    return filtered === undefined ? null : { filtered, certificate: null };
  }

  /** Returns the voters of a block, verified through the membership history. */
  async voters(at: Height): Promise<readonly VoterKey[]> {
    const context = contextUpTo(this.context, at);
    let known = knownVoters(context, genesisState(context));
    for await (const change of rosterHistoryOf(this.#source, known.height, at - 1)) {
      const along = votersAfterStoredEntry(context, known, change);
      if (along.kind !== "accept") throw unreadable(change.height);
      known = along.value;
    }
    return votersAt(context, known, at).voters;
  }

  /** Finds the block that settles an interval. It starts at the last result, because most queries read in order. */
  async #search(interval: number): Promise<Block> {
    const heights = { low: this.#oldestWhole, high: this.head.height, near: this.#lastFound };
    this.#lastFound = await firstBlockReaching(
      interval,
      heights,
      async (at) => (await this.#block(at)).block.header,
    );
    if (this.#lastFound > heights.high) throw unreadable(heights.high);
    return (await this.#block(this.#lastFound)).block;
  }

  async #block(at: number): Promise<ReadBlock> {
    const read = this.#blocks.get(at) ?? (await blockAt(this.#source, at));
    this.#blocks.set(at, read, read.stored.block.length);
    return read;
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

  async #opened(range: ArchiveRange): Promise<readonly InclusionProof[]> {
    if (this.#archive?.opening.height === range.first - 1) return this.#archive.inclusionProofs;
    this.#archive = await readArchive(this.#source, this.context, range);
    this.streetHistory = withArchive(this.streetHistory, this.#archive);
    this.keys = keysOf(this.streetHistory, this.head.name);
    return this.#archive.inclusionProofs;
  }
}

function unreadable(at: number): AppError {
  return new AppError("PAGE_BOOKS_UNREADABLE", { height: at });
}
