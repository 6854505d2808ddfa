/** A street of real services in which the planned power flows, and whose clock can skip idle time. */
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { readHeader } from "../../../agent/core/ledger/blocks/header.ts";
import { type LedgerState, readState } from "../../../agent/core/ledger/state/state.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import type { Hop } from "../../support/fakes/memoryTransport.ts";
import { MemoryStreet, type StreetGateway, type StreetOptions } from "../../support/streets/memoryStreet.ts";
import { bidsOf, flowsOf, policyOf } from "./market.ts";
import type { StreetPlan } from "./plan.ts";

/** The clock runs normally for this long on both sides of an interval boundary, while the meters are read. */
const AROUND_BOUNDARY_MS = 600;

/** Owns the gateways. All its times count from the start of the street's first interval. */
export class TradingStreet {
  readonly street: MemoryStreet;
  /** The gateways' log. A time such as `4+30.000` is 30 s into the interval with the index 4. */
  readonly log: string[] = [];
  /** The encoded state after each block, by height. */
  readonly #states = new Map<number, Uint8Array>();
  readonly #plan: StreetPlan;
  readonly #startMs: number;
  /** The number of intervals that each gateway has settled. */
  readonly #settled = new Map<string, number>();
  /** The gateways to which each gossip message has been sent. */
  readonly #receivers = new WeakMap<Uint8Array, Set<string>>();
  /** Is called before a gateway sends a gossip message of its own. */
  onPublish: (hop: Hop) => void = () => {};

  constructor(plan: StreetPlan, options: Pick<StreetOptions, "wrapTransport"> = {}) {
    this.#plan = plan;
    this.street = new MemoryStreet({
      ...options,
      gateways: plan.homes,
      mode: "grid-tied",
      intervalMs: QUARTER_MS,
      termMax: plan.termMax,
      policiesFrom: (first) => [policyOf(plan, first)],
      wrapStore: (name, store) => this.#observed(name, store),
    });
    this.#startMs = this.street.genesis.body.firstInterval * QUARTER_MS;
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
    this.#scheduleFlows();

    await this.skipTo(QUARTER_MS / 4);
    for (const [name, bid] of bidsOf(this.#plan, street.genesis.body.firstInterval)) {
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
    return this.settledBy(names) >= Math.floor((this.nowMs - graceMs(QUARTER_MS)) / QUARTER_MS);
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
    while (this.nowMs < toMs) {
      const boundaryMs = Math.floor(this.nowMs / QUARTER_MS) * QUARTER_MS;
      const nextMs = boundaryMs + QUARTER_MS;
      await this.runTo(Math.min(toMs, boundaryMs + AROUND_BOUNDARY_MS));

      if (settling.length > 0) {
        leapTo(boundaryMs + graceMs(QUARTER_MS));
        await this.runTo(Math.min(toMs, nextMs), () => this.haveCaughtUp(settling));
      }

      leapTo(nextMs - AROUND_BOUNDARY_MS);
      await this.runTo(Math.min(toMs, nextMs));
    }
    await this.street.clock.advance(0);
  }

  /** The meters count an interval's energy in its middle, whether or not their gateway runs. */
  #scheduleFlows(): void {
    const flows = flowsOf(this.#plan);
    const schedule = (interval: number) => {
      if (interval >= this.#plan.intervals) return;
      this.street.clock.after((interval + 0.5) * QUARTER_MS - this.nowMs, () => {
        for (const { name, generation, consumption } of this.street.gateways) {
          const { generatedWh, consumedWh } = flows.get(name)![interval]!;
          generation.add(generatedWh);
          consumption.add(consumedWh);
        }
        schedule(interval + 1);
      });
    };
    schedule(0);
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
      const time = `${Math.floor(this.nowMs / QUARTER_MS)}+${((this.nowMs % QUARTER_MS) / 1_000).toFixed(3)}`;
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
