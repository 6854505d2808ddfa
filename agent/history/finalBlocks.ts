/**
 * Adds the final settlement's differences to stored blocks. A block without late energy costs nothing. For any
 * other, the result is read from the store, or computed by replaying the ledger from the snapshot before the
 * oldest interval that it needs. The replay continues from there for the next block, so a long catch-up reads
 * each block once.
 *
 * @source docs/reference/protocol/final-settlement.md
 */
import { type Block, type BlockHeader, blockHash, readBlock } from "../core/ledger/blocks/block.ts";
import { readHeader } from "../core/ledger/blocks/header.ts";
import { proveState } from "../core/ledger/chain/certifiedState.ts";
import { verifyNext } from "../core/ledger/chain/chain.ts";
import { snapshotBelow } from "../core/ledger/chain/snapshotPlan.ts";
import {
  type ClosedIntervals,
  openClosedIntervals,
  type Steps,
} from "../core/ledger/final/closedIntervals.ts";
import {
  finalSettlement,
  hasFinalSettlement,
  type PlacedArrival,
  rememberBlock,
} from "../core/ledger/final/finalSettlement.ts";
import { firstNeeded, type LateEnergy, lateEnergyIn } from "../core/ledger/final/lateEnergy.ts";
import type { BlockDifferences, FinalBlock } from "../core/ledger/reports/difference.ts";
import { genesisState, type LedgerContext } from "../core/ledger/state/context.ts";
import type { LedgerState } from "../core/ledger/state/state.ts";
import { DAY_MS, type Height, height } from "../core/units.ts";
import type { DifferenceStore } from "../ports/differenceStore.ts";
import type { StoredBlock } from "../ports/ledgerStore.ts";
import { type BlockReader, storedBlocks } from "./storedBlocks.ts";
import { keepDifferences, storedDifferences } from "./storedDifferences.ts";

/** The ledger from which a block's differences are computed. */
export type FinalSource = BlockReader & {
  /** Returns the height of the state that the ledger starts with. */
  readonly base: () => Promise<number>;
  readonly stateAfter: (at: Height) => Promise<Uint8Array | null>;
  /** Returns the error for a block or a state that is missing or damaged. */
  readonly unreadable: (at: Height) => Error;
  readonly differences?: DifferenceStore | undefined;
  /** True if new results are stored. Only the agent does that. */
  readonly isKeeper?: boolean;
  /** Called between two small steps. It may wait, or throw to end the work. */
  readonly pace?: (() => Promise<void>) | undefined;
};

/** A replay that began after block `start`, and has reached `state`. */
type Replay = { readonly start: number; readonly closed: ClosedIntervals; state: LedgerState };

const NO_DIFFERENCES: BlockDifferences = { differences: [], positions: [], unchecked: [] };

/**
 * A replay begins anew once it remembers this much more than a block needs. That bounds its memory in a street
 * whose hourly meters bring late energy all the time.
 */
const MAX_SURPLUS_MS = 42 * DAY_MS;

/** Computes differences for one street. Ask for its blocks in ascending order. */
export class FinalBlocks {
  readonly #context: LedgerContext;
  /** The context with a verifier that accepts every signature. */
  readonly #trusting: LedgerContext;
  readonly #since: number;
  #replay: Replay | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  /** @param since the first interval whose late energy trades. With any but 0, the source must have no stored results. */
  constructor(context: LedgerContext, since = 0) {
    this.#context = context;
    this.#since = since;
    this.#trusting = { ...context, voters: { ...context.voters, verify: () => true } };
  }

  /** Returns a whole block of the ledger with its differences. */
  async complete(block: Block, source: FinalSource): Promise<FinalBlock> {
    const late = lateEnergyIn(block, this.#context.genesis.intervalMs);
    if (late.length === 0) return block;

    // There is one replay, so its users take turns.
    const final = this.#queue.then(() => this.#differences(block.header, late, source));
    this.#queue = final.catch(() => {
      this.#replay = null;
    });
    return { ...block, final: await final };
  }

  async #differences(
    header: BlockHeader,
    late: readonly LateEnergy[],
    source: FinalSource,
  ): Promise<BlockDifferences> {
    const { differences, isKeeper } = source;
    const base = await source.base();
    const stored = differences && (await storedDifferences(differences, header, base));
    if (stored) return stored;

    // The ledger's first block has no state before it, and none of the intervals that its late energy concerns.
    if (header.height <= base)
      return { ...NO_DIFFERENCES, unchecked: late.map(({ member, from, to }) => ({ member, from, to })) };

    const { intervalMs, firstInterval } = this.#context.genesis;
    const needed = Math.max(firstInterval, Math.min(...late.map((one) => firstNeeded(one, intervalMs))));
    const final = await this.#compute(header, await this.#replayFor(header, needed, base, source), source);
    if (isKeeper && differences) await keepDifferences(differences, header, base, final);
    return final;
  }

  /** Returns the running replay if it remembers enough and is not far behind, and otherwise a new one. */
  async #replayFor(header: BlockHeader, needed: number, base: number, source: FinalSource): Promise<Replay> {
    let start = Math.max(base, snapshotBelow(header.height));
    const running = await this.#runningBefore(header, source);
    const isEnough = running !== null && (running.closed.first <= needed || running.start <= base);
    const surplusMs = (needed - (running?.closed.first ?? 0)) * this.#context.genesis.intervalMs;
    const isNear =
      running !== null && (running.state.height >= start || running.state.nextInterval >= needed);
    if (running !== null && isEnough && isNear && surplusMs < MAX_SURPLUS_MS) return running;

    this.#replay = null;
    while (start > base && (await storedHeader(source, height(start))).to >= needed)
      start = Math.max(base, snapshotBelow(height(start)));
    const state = await this.#provenState(height(start), source);
    this.#replay = { start, state, closed: openClosedIntervals(state, this.#since) };
    return this.#replay;
  }

  /** Returns the running replay if it can continue to a block. A rewind or pruning may have removed its blocks. */
  async #runningBefore(header: BlockHeader, source: FinalSource): Promise<Replay | null> {
    const running = this.#replay;
    if (running === null || running.state.height >= header.height || running.start < (await source.base()))
      return null;
    return (await source.block(running.state.height))?.blockHash === running.state.head ? running : null;
  }

  async #compute(header: BlockHeader, replay: Replay, source: FinalSource): Promise<BlockDifferences> {
    // A site keeps its metering points, so its ledger need not be replayed to find that out.
    if (!hasFinalSettlement(replay.state)) return NO_DIFFERENCES;

    let arrivals: readonly PlacedArrival[] = [];
    for await (const stored of storedBlocks(source, {
      from: height(replay.state.height + 1),
      to: header.height,
    })) {
      const before = replay.state;
      const { block, state } = this.#recomputed(before, stored, source);
      arrivals = rememberBlock(replay.closed, this.#trusting, before, block);
      replay.state = state;
      await source.pace?.();
    }
    if (replay.state.head !== blockHash(header)) throw source.unreadable(height(replay.state.height + 1));

    return runSteps(finalSettlement(replay.closed, arrivals), source);
  }

  /**
   * The hashes tie every block to the one that the caller trusts, so signatures need no second check. A transaction
   * can be refused for a signature inside it, though, and such a block needs the real verifier.
   */
  #recomputed(before: LedgerState, stored: StoredBlock, source: FinalSource) {
    const quick = verifyNext(this.#trusting, before, stored);
    const verdict = quick.kind === "accept" ? quick : verifyNext(this.#context, before, stored);
    if (verdict.kind !== "accept") throw source.unreadable(stored.height);
    return verdict.value.validated;
  }

  async #provenState(at: Height, source: FinalSource): Promise<LedgerState> {
    if (at === 0) return genesisState(this.#context);
    const stored = await source.block(at);
    const encoded = await source.stateAfter(at);
    const proven = stored && encoded && proveState(this.#context, stored, encoded);
    if (proven?.kind !== "accept") throw source.unreadable(at);
    return proven.value;
  }
}

/** Runs a computation of the core, and reads the intervals that it asks for. */
async function runSteps<Result>(steps: Steps<Result>, source: FinalSource): Promise<Result> {
  let block: Block | null = null;
  let step = steps.next(null);

  while (!step.done) {
    await source.pace?.();
    const wanted = step.value;
    if (wanted !== null && block?.header.height !== wanted.height)
      block = await wholeBlock(source, wanted.height);
    step = steps.next((wanted && block?.body.intervals[wanted.interval - block.header.from]) ?? null);
  }

  return step.value;
}

async function wholeBlock(source: FinalSource, at: Height): Promise<Block> {
  const stored = await source.block(at);
  const read = stored && readBlock(stored.block);
  if (read?.kind !== "accept") throw source.unreadable(at);
  return read.value;
}

async function storedHeader(source: FinalSource, at: Height): Promise<BlockHeader> {
  const stored = await source.block(at);
  const read = stored && readHeader(stored.block);
  if (read?.kind !== "accept") throw source.unreadable(at);
  return read.value.header;
}
