/**
 * Notifies the service manager that the agent is ready, alive or stopping. The watchdog heartbeat comes from
 * a timer and waits for nothing, so a hung event loop stops it but an unresponsive meter does not.
 */

import type { AgentView } from "../api/agentView.ts";
import type { StatusView } from "../api/status.ts";
import { isIdle } from "../base/ticks.ts";
import type { Cancel, Clock } from "../ports/clock.ts";
import type { ServiceManager } from "../ports/serviceManager.ts";
import type { SupervisedRuns } from "./supervisor.ts";

/**
 * The number of heartbeats per watchdog timeout. The event loop may thus be busy for two thirds of the
 * timeout.
 */
const BEATS_PER_TIMEOUT = 3;
/** However long the timeout is, a heartbeat comes between a change and the moment when the process is idle again. */
const MAX_PAUSE_MS = 20_000;

/** The part of an agent that supplies the status line. */
type StatusSource = Pick<AgentView, "status">;

/** Sends the heartbeats and the status line of one process. */
export class Heartbeat {
  readonly #manager: ServiceManager;
  readonly #clock: Pick<Clock, "after">;
  #agent: StatusSource | null = null;
  #cancel: Cancel = () => {};
  #hasEnded = false;
  #reportedStatus = "";
  #hasFault = false;

  constructor(manager: ServiceManager, clock: Pick<Clock, "after">) {
    this.#manager = manager;
    this.#clock = clock;
  }

  /**
   * Takes the status line from the agent of a new run. Returns a function that detaches it. Heartbeats
   * continue between runs.
   */
  follow(agent: StatusSource): () => Promise<void> {
    this.#agent = agent;
    // Start-up may have replaced the status line.
    this.#reportedStatus = "";
    return async () => {
      this.#agent = null;
    };
  }

  /**
   * Reports readiness, and sends heartbeats until the runs have ended. Call this once the first run has
   * started.
   */
  accompany(runs: SupervisedRuns): SupervisedRuns {
    this.#manager.notify({ isReady: true });
    this.#beat();
    const done = runs.done.finally(() => this.#end());
    const stop = () => {
      this.#end();
      return runs.stop();
    };
    return { done, stop };
  }

  #end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#cancel();
    this.#manager.notify({ isStopping: true });
  }

  #beat(): void {
    const { silenceMs } = this.#manager;
    if (silenceMs === null) return;
    this.#cancel = this.#clock.after(Math.min(silenceMs / BEATS_PER_TIMEOUT, MAX_PAUSE_MS), () =>
      this.#beat(),
    );
    this.#manager.notify({ isAlive: true });
    // In an idle process, only the sentence and the severity of a lasting fault can change the line.
    if (!isIdle() || this.#hasFault) void this.#reportStatus();
  }

  /**
   * Sends the status line if it has changed. An agent that is shutting down has no status, so the previous
   * line stays.
   */
  async #reportStatus(): Promise<void> {
    const view = await this.#agent?.status().catch(() => undefined);
    if (view !== undefined) this.#hasFault = (view.health?.verdict ?? "ok") !== "ok";
    const status = view === undefined ? this.#reportedStatus : statusLine(view);
    if (status === this.#reportedStatus) return;
    this.#reportedStatus = status;
    this.#manager.notify({ status });
  }
}

/** The worst fault comes first, because `systemctl status` cuts the line off at the terminal's edge. */
function statusLine({ observesBecause, ledger, voters, clock, health }: StatusView): string {
  const [worst, ...others] = (health?.faults ?? []).filter(({ severity }) => severity !== "info");
  const more = others.length === 0 ? "" : ` (and ${others.length} more)`;
  const fault = worst === undefined ? "" : `${worst.severity}: ${worst.says.replace(/\.$/, "")}${more}; `;
  const part = observesBecause === null ? "voting" : `not voting: ${observesBecause}`;
  const isDoubted = clock === "synchronised" && [worst, ...others].some((one) => one?.part === "clock");
  const trust = isDoubted ? "in doubt" : clock;
  return `${fault}height ${ledger.height}, ${voters.connected} of ${voters.total} voters online, clock ${trust}, ${part}`;
}
