/**
 * Follows the street's commits through the local API of every running gateway, so that the demo continues if
 * one of them exits. A height is reported once all running gateways have it, or after a timeout.
 */
import { setMaxListeners } from "node:events";
import type { CommitEvent, LocalApi } from "../../api/endpoints.ts";
import type { IntervalView } from "../../api/interval.ts";
import { pause } from "../../cli/shared/terminal/terminal.ts";
import type { Hash } from "../../core/hash.ts";
import { type Height, height as heightOf } from "../../core/units.ts";

/** How long to wait for one gateway's response before trying another. */
export const ANSWER_LIMIT_MS = 2_000;
/** Delay before a broken commit stream is reopened. */
const RECONNECT_MS = 250;
/** Delay between checks of whether a gateway has started. */
const READY_POLL_MS = 150;

/** The part of a gateway's local API that the follower uses. */
export interface FollowedGateway extends Pick<LocalApi, "status" | "intervals"> {
  commits(options: { after: Height; signal: AbortSignal }): AsyncIterable<CommitEvent>;
}

/** One committed interval, with the heads of the gateways that have its height. */
export type FollowedInterval = {
  readonly view: IntervalView;
  readonly heads: Readonly<Record<string, Hash>>;
};

/** Settings of a {@link DemoFollower}. */
export type FollowOptions = {
  /** How long to wait for the other gateways after the first one has reached a height. */
  readonly agreementWaitMs: number;
  /** Time without a commit after which `onStall` is called, once per stall. */
  readonly stallAfterMs: number;
  readonly onStall: (silentMs: number) => void;
};

/** Owns one stream of commits per gateway. */
export class DemoFollower {
  readonly #gateways: Map<string, FollowedGateway>;
  readonly #options: FollowOptions;
  readonly #aborter = new AbortController();
  readonly #heads = new Map<number, Map<string, Hash>>();
  readonly #deadlines = new Map<number, number>();
  #reportedHeight = 0;
  #wake: () => void = () => {};

  constructor(gateways: ReadonlyMap<string, FollowedGateway>, options: FollowOptions) {
    this.#gateways = new Map(gateways);
    this.#options = options;
    allowListeners(this.#aborter.signal);
  }

  /** Opens the streams. */
  start(): void {
    for (const [name, gateway] of this.#gateways) void this.#follow(name, gateway);
  }

  /** Closes the streams, which also ends {@link intervals}. */
  stop(): void {
    this.#aborter.abort();
    this.#wake();
  }

  /** Stops waiting for a gateway that has exited. */
  drop(name: string): void {
    this.#gateways.delete(name);
    this.#wake();
  }

  /** Yields every committed interval in order, until {@link stop} is called or no gateway is left. */
  async *intervals(): AsyncGenerator<FollowedInterval, void> {
    while (await this.#isNextHeightDue()) {
      const height = heightOf(this.#reportedHeight + 1);
      const views = await this.#ask(height);
      if (views === null) {
        await pause(RECONNECT_MS, this.#aborter.signal);
        continue;
      }
      const heads = this.#headsAt(height);
      this.#reportedHeight = height;
      this.#heads.delete(height);
      this.#deadlines.delete(height);
      for (const view of views) yield { view, heads };
    }
  }

  async #isNextHeightDue(): Promise<boolean> {
    let silentSinceMs = performance.now();
    while (!this.#aborter.signal.aborted && this.#gateways.size > 0) {
      const nowMs = performance.now();
      const waitMs = this.#waitForNextMs(nowMs);
      if (waitMs <= 0) return true;
      if (nowMs - silentSinceMs >= this.#options.stallAfterMs) {
        this.#options.onStall(nowMs - silentSinceMs);
        silentSinceMs = Number.POSITIVE_INFINITY;
      }
      const stallInMs = silentSinceMs + this.#options.stallAfterMs - nowMs;
      await this.#change(Math.min(waitMs, Math.max(stallInMs, 1)));
    }
    return false;
  }

  #waitForNextMs(nowMs: number): number {
    const height = this.#reportedHeight + 1;
    const deadlineMs = this.#deadlines.get(height);
    if (deadlineMs === undefined) return Number.POSITIVE_INFINITY;
    const holders = this.#heads.get(height);
    const areAllThere = [...this.#gateways.keys()].every((name) => holders?.has(name));
    return areAllThere ? 0 : deadlineMs - nowMs;
  }

  async #change(limitMs: number): Promise<void> {
    const waiter = new AbortController();
    this.#wake = () => waiter.abort();
    await pause(Math.min(limitMs, 2 ** 31 - 1), waiter.signal);
    this.#wake = () => {};
  }

  async #follow(name: string, gateway: FollowedGateway): Promise<void> {
    const { signal } = this.#aborter;
    let after = heightOf(0);
    while (!signal.aborted && this.#gateways.has(name)) {
      try {
        for await (const commit of gateway.commits({ after, signal })) {
          this.#note(name, commit);
          after = commit.height;
        }
      } catch {
        // The gateway has exited or is about to. The code that watches its process reports that.
      }
      await pause(RECONNECT_MS, signal);
    }
  }

  #note(name: string, { height, blockHash }: CommitEvent): void {
    if (height <= this.#reportedHeight) return;
    const holders = this.#heads.get(height) ?? new Map<string, Hash>();
    this.#heads.set(height, holders.set(name, blockHash));
    if (!this.#deadlines.has(height)) {
      this.#deadlines.set(height, performance.now() + this.#options.agreementWaitMs);
    }
    this.#wake();
  }

  #headsAt(height: Height): Readonly<Record<string, Hash>> {
    const heads = [...(this.#heads.get(height) ?? [])].filter(([name]) => this.#gateways.has(name));
    return Object.fromEntries(heads.sort(([left], [right]) => compareNames(left, right)));
  }

  async #ask(height: Height): Promise<readonly IntervalView[] | null> {
    const holders = this.#heads.get(height) ?? new Map<string, Hash>();
    for (const [name, gateway] of this.#gateways) {
      if (!holders.has(name)) continue;
      const views = await within(ANSWER_LIMIT_MS, gateway.intervals(height)).catch(() => null);
      if (views !== null) return views;
    }
    return null;
  }
}

/**
 * Waits until every gateway responds, for at most `limitMs` or until `signal` is aborted.
 *
 * @returns the names of the gateways that have not responded, which is empty when the street is up
 */
export async function silentGateways(
  gateways: ReadonlyMap<string, FollowedGateway>,
  limitMs: number,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const deadlineMs = performance.now() + limitMs;
  const silent = new Set(gateways.keys());
  // A busy gateway responds late, and further requests would only slow it down. Each therefore gets one at a time.
  const asked = new Set<string>();
  const allUp = new AbortController();
  const ends = AbortSignal.any([signal, allUp.signal]);
  while (silent.size > 0 && !signal.aborted && performance.now() < deadlineMs) {
    for (const [name, gateway] of gateways) {
      if (asked.has(name)) continue;
      asked.add(name);
      gateway.status().then(
        () => {
          silent.delete(name);
          if (silent.size === 0) allUp.abort();
        },
        () => asked.delete(name),
      );
    }
    await pause(READY_POLL_MS, ends);
  }
  return [...silent];
}

/**
 * Lifts the listener limit. Each gateway adds a listener to the signal, and by default Node warns of a leak
 * above ten.
 */
function allowListeners(signal: AbortSignal): void {
  setMaxListeners(0, signal);
}

/** Rejects if `answer` takes longer than `limitMs`. */
export function within<T>(limitMs: number, answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new DOMException("no response", "TimeoutError")), limitMs);
    answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Compares names in natural order, so that `dep2` comes before `dep10`. */
function compareNames(left: string, right: string): number {
  return left.localeCompare(right, "en", { numeric: true });
}
