/** Records which gateway committed which block and when, as reported by the local APIs across restarts. */
import { agentClient } from "../../../agent/adapters/http/client.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { pause } from "../../../agent/cli/shared/terminal/terminal.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import { type Height, height as heightOf } from "../../../agent/core/units.ts";
import type { GatewayProcess } from "./gatewayProcess.ts";

/** The delay before a closed stream is reopened. */
const RECONNECT_MS = 200;
/** The delay between two requests to the same gateway. */
const POLL_MS = 200;

/** A commit as one gateway reported it. */
export type ToldCommit = {
  readonly gateway: string;
  readonly height: Height;
  readonly blockHash: Hash;
  /** The Unix time at which the report arrived. */
  readonly heardAtMs: number;
};

/** Owns one stream of commits for each gateway, across all of its restarts. */
export class CommitWatch {
  readonly #gateways: readonly GatewayProcess[];
  readonly #onCommit: (commit: ToldCommit) => void;
  readonly #known: ReadonlyMap<string, number>;
  readonly #aborter = new AbortController();
  readonly #heads = new Map<string, ToldCommit>();
  readonly #told: ToldCommit[] = [];

  /**
   * `known` has the height of each ledger before the first start, by name. Commits up to that height are not passed to
   * `onCommit`.
   */
  constructor(
    gateways: readonly GatewayProcess[],
    onCommit: (commit: ToldCommit) => void,
    known: ReadonlyMap<string, number> = new Map(),
  ) {
    this.#gateways = gateways;
    this.#onCommit = onCommit;
    this.#known = known;
  }

  /** Opens the streams. */
  start(): void {
    for (const gateway of this.#gateways) void this.#follow(gateway);
  }

  /** Closes the streams. */
  stop(): void {
    this.#aborter.abort();
  }

  /** Every reported commit, in order of arrival. */
  get told(): readonly ToldCommit[] {
    return this.#told;
  }

  /** Returns the greatest height that any gateway has reported or started with, or 0. */
  highest(): number {
    return Math.max(0, ...this.#gateways.map(({ name }) => this.heightOf(name)));
  }

  /** Returns the greatest height that the named gateway has reported or started with, or 0. */
  heightOf(gateway: string): number {
    return this.#heads.get(gateway)?.height ?? this.#known.get(gateway) ?? 0;
  }

  async #follow(gateway: GatewayProcess): Promise<void> {
    const { signal } = this.#aborter;
    const client = agentClient(gateway.place.socketPath);
    while (!signal.aborted) {
      try {
        const after = heightOf(this.heightOf(gateway.name));
        for await (const commit of client.commits({ after, signal })) this.#note(gateway.name, commit);
      } catch {
        // The gateway is down or was killed during the stream, so the loop reconnects.
      }
      await pause(RECONNECT_MS, signal);
    }
  }

  #note(gateway: string, commit: { readonly height: Height; readonly blockHash: Hash }): void {
    const told = { ...commit, gateway, heardAtMs: Date.now() };
    this.#heads.set(gateway, told);
    this.#told.push(told);
    this.#onCommit(told);
  }
}

/** Requests a gateway's status once. Returns null if it does not answer. */
export async function statusOf(gateway: GatewayProcess): Promise<StatusView | null> {
  return agentClient(gateway.place.socketPath, { timeoutMs: 2_000 })
    .status()
    .catch(() => null);
}

/**
 * Polls the gateways until `holds` accepts their statuses. A status is null if the gateway does not answer. Returns the
 * last statuses and the elapsed time, which is null if `limitMs` ran out.
 */
export async function untilStatuses(
  gateways: readonly GatewayProcess[],
  holds: (statuses: readonly (StatusView | null)[]) => boolean,
  limitMs: number,
  signal: AbortSignal,
): Promise<{ readonly afterMs: number | null; readonly statuses: readonly (StatusView | null)[] }> {
  const startedMs = performance.now();
  for (;;) {
    const statuses = await Promise.all(gateways.map(statusOf));
    const afterMs = performance.now() - startedMs;
    if (holds(statuses)) return { afterMs, statuses };
    if (afterMs > limitMs || signal.aborted) return { afterMs: null, statuses };
    await pause(POLL_MS, signal);
  }
}
