/**
 * Ends the intervals of the playable street, however busy the computer is.
 *
 * A gateway has seconds to read its meters, and a DSO has seconds for its block. The clock therefore stands still at
 * the boundary until the gateways have exchanged their readings, and at the end of the grace period until each has the
 * block. Between two intervals it runs, but it never reaches a boundary by itself.
 */

import { performance } from "node:perf_hooks";
import type { LocalApi } from "../../api/endpoints.ts";
import { pause } from "../../cli/shared/terminal/terminal.ts";
import { graceMs } from "../../core/consensus/timing.ts";
import { boundaryToleranceMs, intervalAt, intervalEndMs } from "../../core/metering/interval.ts";
import { INTERVAL_MS } from "./calendar.ts";
import type { Network } from "./network.ts";
import type { SkippingClock } from "./skippingClock.ts";
import type { LoggedEvent } from "./story.ts";

const CHECK_MS = 100;
/** The running clock stops this long before a boundary, where no gateway has begun to read its meters. */
const BEFORE_BOUNDARY_MS = 60_000;
/** Late readings are not gossiped. A skip of this length brings the gateways' next sync requests forward. */
const SYNC_SKIP_MS = 20_000;
/**
 * A lost message is repeated only by a timer, so the standing clock advances by this share of the time in which the
 * process has nothing to do and waits for no file. A busy computer leaves it no such time.
 */
const IDLE_SHARE = 1 / 5;
/** The clock advances this much with each check while the street needs a timer, as it does to recall an offline DSO. */
const TIMEOUT_STEP_MS = 250;
/** After this much of the street's time without a block, the street lacks a quorum, and the clock runs again. */
const MAX_BLOCK_WAIT_MS = 20_000;
/** A gateway logs one of these events at a boundary for which it may send no reading. */
const NO_READING = new Set(["metering.began", "reading.missing", "reading.withheld"]);

export type IntervalEndModules = {
  readonly clock: SkippingClock;
  readonly network: Network;
  /** Returns the clients of the running gateways, by name. */
  readonly running: () => ReadonlyMap<string, LocalApi>;
  readonly stopping: AbortSignal;
};

/** The block that is due. `candidates` names the DSO of each round. */
export type DueBlock = { readonly height: number; readonly candidates: readonly string[] };

export class IntervalEnd {
  readonly #modules: IntervalEndModules;
  /** What the gateways have logged since the newest boundary. It is null between two intervals. */
  #events: LoggedEvent[] | null = null;
  /** The homes on the roster, from which the visitor can remove one. It is null before the first check. */
  #members: readonly string[] | null = null;

  constructor(modules: IntervalEndModules) {
    this.#modules = modules;
    this.#release();
  }

  note(logged: LoggedEvent): void {
    this.#events?.push(logged);
  }

  /**
   * Returns true if the gateways that are online are connected, and have the same blocks and readings. An interval
   * that has almost passed in real time ends in any case.
   */
  async isReady(): Promise<boolean> {
    const { clock, network } = this.#modules;
    if (clock.isStanding) return true;
    if (!(await this.#areLevel()) || !network.isQuiet) return false;

    // A reading that no sync request of a whole interval has brought is not awaited any longer.
    const nextMs = clock.nowMs() + SYNC_SKIP_MS;
    if (network.haveExchanged(this.#online()) || nextMs >= this.#endMs() - BEFORE_BOUNDARY_MS) return true;

    clock.skipTo(nextMs);
    return false;
  }

  /** Ends the running interval. `due` is null for the last one of the history, which has its block already. */
  async end(due: DueBlock | null): Promise<void> {
    const { clock, network } = this.#modules;
    const interval = intervalAt(clock.nowMs(), INTERVAL_MS);
    const endMs = this.#endMs();
    this.#events = [];

    clock.runUntil(endMs);
    clock.skipTo(endMs);
    await this.#waitFor(() => this.#haveRead(interval), endMs + boundaryToleranceMs(INTERVAL_MS));
    await this.#endGrace(endMs);

    network.noteBlockDue();
    if (due !== null) {
      const isDsoOffline = () => !this.#online().includes(this.#dsoOfRound(due));
      await this.#waitFor(() => this.#haveBlock(due), clock.nowMs() + MAX_BLOCK_WAIT_MS, isDsoOffline);
    }

    this.#events = null;
    this.#release();
  }

  /**
   * The gateways ask for a lost reading in the middle of the grace period. The clock does not skip after that, because
   * a skip would delay the short timers that end the period.
   */
  async #endGrace(boundaryMs: number): Promise<void> {
    const { clock, network } = this.#modules;
    const lengthMs = graceMs(INTERVAL_MS);
    const maySkip = () =>
      network.haveExchanged(this.#online()) && network.isQuiet && clock.nowMs() < boundaryMs + lengthMs / 2;

    await this.#waitFor(maySkip, boundaryMs + lengthMs, () => network.isQuiet);
    clock.skipTo(boundaryMs + lengthMs);
  }

  async #waitFor(isDone: () => boolean, limitMs: number, needsTimeout = () => false): Promise<void> {
    const { clock, stopping } = this.#modules;
    while (!isDone() && clock.nowMs() < limitMs && !stopping.aborted) {
      const before = performance.eventLoopUtilization();
      await pause(CHECK_MS, stopping);

      // A process that is suspended counts as idle for all that time.
      const idleMs = Math.min(performance.eventLoopUtilization(before).idle, CHECK_MS);
      const waitsForFile = process.getActiveResourcesInfo().some((kind) => kind.startsWith("FSReq"));
      if (needsTimeout()) clock.pass(TIMEOUT_STEP_MS);
      else if (!waitsForFile) clock.pass(idleMs * IDLE_SHARE);
    }
  }

  async #areLevel(): Promise<boolean> {
    const { running, network } = this.#modules;
    const asked = [...running()].filter(([name]) => name !== network.offline);
    const statuses = await Promise.all(asked.map(([, agent]) => agent.status()));
    const [newest] = statuses.toSorted((one, other) => other.ledger.height - one.ledger.height);
    if (newest === undefined) return false;

    this.#members = [newest.name, ...newest.neighbours.map(({ name }) => name)];
    const online = this.#online();
    return statuses
      .filter(({ name }) => online.includes(name))
      .every(
        ({ ledger, settlement, neighbours }) =>
          ledger.height === newest.ledger.height &&
          settlement.unsettledIntervals === 0 &&
          neighbours.every(({ name, state }) => (state === "connected") === online.includes(name)),
      );
  }

  #haveRead(interval: number): boolean {
    const { network } = this.#modules;
    const hasRead = (name: string) =>
      network.hasSent(name, interval) ||
      this.#events?.some(({ gateway, event }) => gateway === name && NO_READING.has(event));
    return this.#metering().every(hasRead);
  }

  #haveBlock(due: DueBlock): boolean {
    const commits = this.#logged("block.committed", due);
    return this.#online().every((name) => commits.some(({ gateway }) => gateway === name));
  }

  #dsoOfRound(due: DueBlock): string {
    const round = Math.max(
      0,
      ...this.#logged("dso.recalled", due).map(({ fields }) => Number(fields.toRound)),
    );
    return due.candidates[round % due.candidates.length] ?? "";
  }

  /** An offline gateway is left out, because it runs through rounds of its own. */
  #logged(wanted: string, { height }: DueBlock): readonly LoggedEvent[] {
    const { offline } = this.#modules.network;
    return (this.#events ?? []).filter(
      ({ gateway, event, fields }) => event === wanted && fields.height === height && gateway !== offline,
    );
  }

  #metering(): readonly string[] {
    return [...this.#modules.running().keys()].filter((name) => this.#members?.includes(name) ?? true);
  }

  #online(): readonly string[] {
    return this.#metering().filter((name) => name !== this.#modules.network.offline);
  }

  #endMs(): number {
    return intervalEndMs(intervalAt(this.#modules.clock.nowMs(), INTERVAL_MS), INTERVAL_MS);
  }

  #release(): void {
    this.#modules.clock.runUntil(this.#endMs() - BEFORE_BOUNDARY_MS);
  }
}
