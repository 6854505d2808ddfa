/** Keeps the list of current faults, remembers when each began, and reports each beginning and end once. */
import type { FaultView, HealthChange, HealthView } from "../../api/health.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import { onTick } from "../../ticks.ts";

/** A fault as a check finds it. `since` is given only if the fault began before it could be found. */
export type FoundFault = Omit<FaultView, "since"> & { readonly since?: string };

/** The dependencies of {@link HealthMonitor}. */
export type HealthModules = {
  /** Returns the current faults, most important first. */
  readonly find: () => readonly FoundFault[];
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "after">;
  readonly logger: Pick<Logger, "info" | "warn">;
};

const CHECK_MS = 2_000;

/** Checks the gateway's health periodically, and whenever somebody asks. */
export class HealthMonitor {
  readonly #modules: HealthModules;
  readonly #listeners = new Set<(change: HealthChange) => void>();
  #faults: ReadonlyMap<string, FaultView> = new Map();
  #cancel: Cancel = () => {};

  constructor(modules: HealthModules) {
    this.#modules = modules;
  }

  start(): void {
    this.current();
    this.#cancel = onTick(this.#modules.clock, CHECK_MS, () => this.start());
  }

  stop(): void {
    this.#cancel();
  }

  /** Checks now, so that no reader of the status knows more than the log does. */
  current(): HealthView {
    const before = this.#faults;
    const now = new Date(this.#modules.clock.nowMs()).toISOString();
    const faults = new Map<string, FaultView>();
    for (const found of this.#modules.find()) {
      const key = `${found.code} ${found.subject}`;
      faults.set(key, { ...found, since: before.get(key)?.since ?? found.since ?? now });
    }
    this.#faults = faults;
    for (const [key, fault] of before) if (!faults.has(key)) this.#report({ kind: "ended", fault });
    for (const [key, fault] of faults) if (!before.has(key)) this.#report({ kind: "begun", fault });
    const all = [...faults.values()];
    const verdict = (["error", "warning"] as const).find((one) =>
      all.some(({ severity }) => severity === one),
    );
    return { verdict: verdict ?? "ok", faults: all };
  }

  /** Calls `listener` when a fault begins or ends, and at once for each fault that has begun already. */
  onChange(listener: (change: HealthChange) => void): Cancel {
    this.#listeners.add(listener);
    for (const fault of this.#faults.values()) listener({ kind: "begun", fault });
    return () => void this.#listeners.delete(listener);
  }

  #report(change: HealthChange): void {
    const { logger } = this.#modules;
    const { code, subject, says, next } = change.fault;
    if (change.kind === "begun") logger.warn("notice.begun", { code, subject, says, next });
    else logger.info("notice.ended", { code, subject });
    for (const listener of this.#listeners) listener(change);
  }
}
