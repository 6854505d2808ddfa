/** A street of real services in which the planned power flows, and whose clock can skip idle time. */
import type { BidRequest } from "../../../agent/api/bids.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { readHeader } from "../../../agent/core/ledger/blocks/header.ts";
import { type LedgerState, readState } from "../../../agent/core/ledger/state/state.ts";
import type { IntervalIndex } from "../../../agent/core/units.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import type { Hop } from "../fakes/memoryTransport.ts";
import { MemoryStreet, type StreetGateway, type StreetOptions } from "./memoryStreet.ts";

/** The energy of one home in one interval. */
export type Flow = { readonly generatedWh: number; readonly consumedWh: number };

/** A street, and what its homes do. */
export type TradingOptions = StreetOptions & {
  readonly intervalMs: number;
  /** True if the clock also skips most of the time in which a street waits for an absent home. */
  readonly skipsWaits?: boolean;
  /** Returns a home's energy in an interval. It is called once, in the middle of that interval. */
  readonly flowOf: (name: string, interval: number) => Flow | undefined;
  /** Returns the bids that the homes place in the first interval. */
  readonly bidsFrom: (first: IntervalIndex) => readonly (readonly [string, BidRequest])[];
};

/** The clock runs normally for this long on both sides of an interval boundary, while the meters are read. */
const AROUND_BOUNDARY_MS = 600;
/** A block is awaited for this long, which is more than the wait after a standstill. */
const BLOCK_WAIT_MS = 900_000;
/** With `skipsWaits`, the clock runs normally for the first rounds of a block. It then alternately leaps and runs. */
const FIRST_ROUNDS_MS = 10_000;
const WAIT_LEAP_MS = 20_000;
const WAIT_STEP_MS = 1_000;

/** Owns the gateways. All its times count from the start of the street's first interval. */
export class TradingStreet {
  readonly street: MemoryStreet;
  /** The gateways' log. A time such as `4+30.000` is 30 s into the interval with the index 4. */
  readonly log: string[] = [];
  /** The encoded state after each block, by height. */
  readonly #states = new Map<number, Uint8Array>();
  readonly #options: TradingOptions;
  readonly #intervalMs: number;
  readonly #startMs: number;
  /** The number of intervals that each gateway has settled. */
  readonly #settled = new Map<string, number>();
  /** The gateways to which each gossip message has been sent. */
  readonly #receivers = new WeakMap<Uint8Array, Set<string>>();
  /** Is called before a gateway sends a gossip message of its own. */
  onPublish: (hop: Hop) => void = () => {};

  constructor(options: TradingOptions) {
    this.#options = options;
    this.#intervalMs = options.intervalMs;
    this.street = new MemoryStreet({ ...options, wrapStore: (name, store) => this.#observed(name, store) });
    this.#startMs = this.street.genesis.body.firstInterval * this.#intervalMs;
    for (const gateway of this.street.gateways) this.#followLog(gateway);
  }

  get nowMs(): number {
    return this.street.clock.nowMs() - this.#startMs;
  }

  /** Starts the gateways and the power flows, and places the bids. */
  async start(): Promise<void> {
    const { street } = this;
    street.hub.dropWhere((hop) => this.#isDuplicate(hop));
    await street.start();
    this.#scheduleFlow(0);

    await this.skipTo(this.#intervalMs / 4);
    for (const [name, bid] of this.#options.bidsFrom(street.genesis.body.firstInterval)) {
      const placed = await street.gateway(name).agent.bids.placeBid(bid);
      if (placed.kind !== "accept") throw new Error(`the bid of ${name} was refused with ${placed.code}`);
    }
  }

  /** Returns the number of intervals that all of these gateways have settled. */
  settledBy(names: readonly string[]): number {
    return Math.min(...names.map((name) => this.#settled.get(name) ?? 0));
  }

  /** Returns true if these gateways have settled every interval whose grace period has ended. */
  haveCaughtUp(names: readonly string[]): boolean {
    return this.settledBy(names) >= Math.floor((this.nowMs - graceMs(this.#intervalMs)) / this.#intervalMs);
  }

  /** The height of the newest block on any gateway. */
  get height(): number {
    return this.#states.size;
  }

  /** Returns the state after a block. */
  stateAt(height: number): LedgerState {
    const read = readState(this.#states.get(height)!);
    if (read.kind !== "accept") throw new Error(`the state at height ${height} is unreadable`);
    return read.value;
  }

  /** Lists the agents that ended with an error, and the heights at which the chains differ. */
  faults(): readonly string[] {
    const hashes = new Map<number, string>();
    const faults: string[] = [];
    for (const gateway of this.street.gateways) {
      for (const error of gateway.faults) faults.push(`${gateway.name} ended with ${error}`);
      for (const { height, blockHash } of gateway.storeDisk.blocks) {
        if ((hashes.get(height) ?? blockHash) !== blockHash)
          faults.push(`the chain forks at height ${height}`);
        hashes.set(height, blockHash);
      }
    }
    return faults;
  }

  /** Lets time pass with every timer on time, until `toMs` or until `isDone` returns true. */
  async runTo(toMs: number, isDone = () => false): Promise<void> {
    if (toMs > this.nowMs && !isDone()) await this.street.clock.advance(toMs - this.nowMs, isDone);
  }

  /**
   * Lets time pass, but skips the time in which the gateways would only poll each other. Their timers then run late.
   * @param settling The gateways whose block is awaited in each interval. During a standstill there are none.
   */
  async skipTo(toMs: number, settling = this.street.gateways.map(({ name }) => name)): Promise<void> {
    const leapTo = (atMs: number) => this.street.clock.leapTo(this.#startMs + Math.min(toMs, atMs));
    const runTo = (atMs: number, isDone?: () => boolean) => this.runTo(Math.min(toMs, atMs), isDone);
    while (this.nowMs < toMs) {
      const { lastMs, nextMs } = this.#meterTimes();
      await runTo(Math.min(nextMs, lastMs + AROUND_BOUNDARY_MS));

      const cutOffMs =
        Math.floor(this.nowMs / this.#intervalMs) * this.#intervalMs + graceMs(this.#intervalMs);
      if (settling.length > 0 && cutOffMs < nextMs) {
        leapTo(cutOffMs);
        await this.#awaitBlocks(Math.min(toMs, nextMs, this.nowMs + BLOCK_WAIT_MS), settling);
      }

      leapTo(nextMs - AROUND_BOUNDARY_MS);
      await runTo(nextMs);
    }
    await this.street.clock.advance(0);
  }

  async #awaitBlocks(untilMs: number, settling: readonly string[]): Promise<void> {
    const isDone = () => this.haveCaughtUp(settling);
    if (this.#options.skipsWaits !== true) return this.runTo(untilMs, isDone);

    await this.runTo(Math.min(untilMs, this.nowMs + FIRST_ROUNDS_MS), isDone);
    while (this.nowMs < untilMs && !isDone()) {
      this.street.clock.leapTo(this.#startMs + Math.min(untilMs, this.nowMs + WAIT_LEAP_MS));
      await this.runTo(Math.min(untilMs, this.nowMs + WAIT_STEP_MS), isDone);
    }
  }

  /** Returns the last and the next time at which the street's clock or a wrong clock shows an interval boundary. */
  #meterTimes(): { readonly lastMs: number; readonly nextMs: number } {
    const lastOfEach = [0, ...Object.values(this.#options.clockAheadMs ?? {})].map(
      (aheadMs) => Math.floor((this.nowMs + aheadMs) / this.#intervalMs) * this.#intervalMs - aheadMs,
    );
    return { lastMs: Math.max(...lastOfEach), nextMs: Math.min(...lastOfEach) + this.#intervalMs };
  }

  /** The meters count an interval's energy in its middle, whether or not their gateway runs. */
  #scheduleFlow(interval: number): void {
    this.street.clock.after(Math.max(0, (interval + 0.5) * this.#intervalMs - this.nowMs), () => {
      for (const { name, generation, consumption } of this.street.gateways) {
        const flow = this.#options.flowOf(name, interval);
        generation.add(flow?.generatedWh ?? 0);
        consumption.add(flow?.consumedWh ?? 0);
      }
      this.#scheduleFlow(interval + 1);
    });
  }

  /** The hub forwards each message over every link. Delivering it only once to each gateway saves most of the work. */
  #isDuplicate(hop: Hop): boolean {
    let receivers = this.#receivers.get(hop.bytes);
    if (receivers === undefined) {
      receivers = new Set([hop.from]);
      this.#receivers.set(hop.bytes, receivers);
      this.onPublish(hop);
    }

    const isDuplicate = receivers.has(hop.to);
    receivers.add(hop.to);
    return isDuplicate;
  }

  #followLog({ name, log }: StreetGateway): void {
    const note = (event: string, fields = {}) => {
      const time = `${Math.floor(this.nowMs / this.#intervalMs)}+${((this.nowMs % this.#intervalMs) / 1_000).toFixed(3)}`;
      this.log.push(`${time} ${name} ${event} ${JSON.stringify(fields)}`);
    };
    Object.assign(log, { debug: () => {}, info: note, warn: note });
  }

  #observed(name: string, store: LedgerStore): LedgerStore {
    const { commit } = store;
    const observedCommit: LedgerStore["commit"] = async (stored, state, entry) => {
      await commit.call(store, stored, state, entry);
      const read = readHeader(stored.block);
      if (read.kind !== "accept") throw new Error(`${name} stored an unreadable block`);
      this.#settled.set(name, read.value.header.to + 1 - this.street.genesis.body.firstInterval);
      this.#states.set(stored.height, state);
    };
    return Object.assign(store, { commit: observedCommit });
  }
}
