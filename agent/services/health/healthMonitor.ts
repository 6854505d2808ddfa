/** Keeps the list of current faults, remembers when each began, and reports each beginning and end once. */
import type { FaultView, HealthChange, HealthView } from "../../api/health.ts";
import { noteDeadline, onChangeTick } from "../../base/ticks.ts";
import { AgentError } from "../../core/errors.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { FoundFault } from "./fault.ts";

/** The dependencies of {@link HealthMonitor}. */
export type HealthModules = {
  /** Returns the current faults, with causes before their effects. */
  readonly find: () => readonly FoundFault[];
  /** Returns true for a fault that stays in the list although it is no longer found, because its end is unknown. */
  readonly keeps?: (fault: FaultView) => boolean;
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "after">;
  readonly logger: Pick<Logger, "info" | "warn" | "error">;
};

const CHECK_MS = 4_000;
const WORST_FIRST = ["error", "warning", "info"] as const;
/** A fault's start is moved if the wall clock has been changed by more than this since. */
const CLOCK_STEP_MS = 60_000;
const UNCONFIRMED = " This gateway cannot tell whether that is still true.";

/** `foundAtMs` and `beganAtMs` are on the monotonic clock. `shown` is null until the fault counts. */
type Known = { readonly foundAtMs: number; readonly beganAtMs: number; readonly shown: FaultView | null };

/** Checks the gateway's health on the ticks after a change and before a deadline, and whenever somebody asks. */
export class HealthMonitor {
  readonly #modules: HealthModules;
  readonly #listeners = new Set<(change: HealthChange) => void>();
  #known: ReadonlyMap<string, Known> = new Map();
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(modules: HealthModules) {
    this.#modules = modules;
  }

  start(): void {
    this.check();
    this.#cancel = onChangeTick(this.#modules.clock, CHECK_MS, () => this.start());
  }

  /** Stops checking. Services that are shutting down would look like faults. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Checks now and returns the result, so that no reader of the status knows more than the log does. */
  check(): HealthView {
    if (!this.#isStopped) this.#update();
    const faults = WORST_FIRST.flatMap((wanted) =>
      this.#shown().filter(({ severity }) => severity === wanted),
    );
    const worst = faults[0]?.severity ?? "info";
    return { verdict: worst === "info" ? "ok" : worst, faults };
  }

  /** Calls `listener` when a fault begins or ends, and at once for each fault that has begun already. */
  onChange(listener: (change: HealthChange) => void): Cancel {
    this.#listeners.add(listener);
    for (const fault of this.#shown()) listener({ kind: "begun", fault });
    return () => void this.#listeners.delete(listener);
  }

  #shown(): readonly FaultView[] {
    return [...this.#known.values()].flatMap(({ shown }) => shown ?? []);
  }

  #update(): void {
    const before = this.#known;
    const known = new Map<string, Known>();
    for (const found of this.#modules.find()) {
      const key = `${found.code} ${found.subject}`;
      if (!known.has(key)) known.set(key, this.#follow(found, before.get(key)));
    }
    for (const [key, { shown, ...times }] of before) {
      if (!shown || known.has(key) || !this.#modules.keeps?.(shown)) continue;
      const says = shown.says.endsWith(UNCONFIRMED) ? shown.says : shown.says + UNCONFIRMED;
      known.set(key, { ...times, shown: { ...shown, says } });
    }
    this.#known = known;
    for (const [key, { shown }] of before)
      if (shown && !known.get(key)?.shown) this.#report({ kind: "ended", fault: shown });
    for (const [key, { shown }] of known) {
      const earlier = before.get(key)?.shown;
      if (shown && !earlier) this.#report({ kind: "begun", fault: shown });
      // A search of the log by level must also find a fault that has become more severe.
      else if (shown && earlier && isWorse(shown, earlier)) this.#log({ kind: "begun", fault: shown });
    }
  }

  #follow({ lastedMs = 0, afterMs = 0, ...fault }: FoundFault, before: Known | undefined): Known {
    const { clock } = this.#modules;
    const nowMs = clock.monotonicMs();
    const { foundAtMs, beganAtMs } = before ?? { foundAtMs: nowMs, beganAtMs: nowMs - Math.max(0, lastedMs) };
    const waitMs = foundAtMs + afterMs - nowMs;
    noteDeadline(waitMs);
    if (waitMs > 0) return { foundAtMs, beganAtMs, shown: null };

    const sinceMs = clock.nowMs() - (nowMs - beganAtMs);
    const earlier = before?.shown?.since;
    const isKept = earlier !== undefined && Math.abs(Date.parse(earlier) - sinceMs) < CLOCK_STEP_MS;
    const since = isKept ? earlier : new Date(sinceMs).toISOString();
    return { foundAtMs, beganAtMs, shown: { ...fault, since } };
  }

  #report(change: HealthChange): void {
    this.#log(change);
    for (const listener of this.#listeners) listener(change);
  }

  #log(change: HealthChange): void {
    const { logger } = this.#modules;
    const { code, severity, subject, since, says, next, energy } = change.fault;
    const begun = { code, severity, subject, since, says, next, ...(energy && { energy }) };
    if (change.kind === "ended") logger.info("notice.ended", { code, subject, since });
    else if (severity === "info") logger.info("notice.begun", begun);
    else if (severity === "warning") logger.warn("notice.begun", begun);
    else logger.error("notice.begun", new AgentError(code), begun);
  }
}

function isWorse(fault: FaultView, other: FaultView): boolean {
  return WORST_FIRST.indexOf(fault.severity) < WORST_FIRST.indexOf(other.severity);
}
