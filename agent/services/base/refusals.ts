/** Counts refused input by error code. Logging is rate-limited, so that bad input cannot flood the log. */
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";

/** The kind of input that was refused. */
export type RefusalOrigin =
  | "reading"
  | "transaction"
  | "vote"
  | "block"
  | "meter"
  | "sync"
  | "doors"
  | "names"
  | "mismatches"
  | "gateway-reports"
  | "upload-notices"
  | "recovery"
  | "surplus"
  | "records";

/** Counts and logs refusals. */
export type Refusals = {
  /** Records one refusal. `detail` must be short and must not contain household data. */
  readonly note: (code: string, origin: RefusalOrigin, detail?: string) => void;
  /** Returns the number of refusals per code since the agent started. */
  readonly counts: () => readonly { readonly code: string; readonly count: number }[];
};

/** Each code is logged at most once in this period. */
const QUIET_MS = 10_000;
/** The set of codes is finite. This limit is a safeguard in case a code ever includes untrusted input. */
const MAX_CODES = 200;

/** Creates an empty refusal counter. */
export function refusalCounter(clock: Clock, logger: Logger): Refusals {
  const counts = new Map<string, { count: number; loggedAtMs: number }>();
  return {
    note: (code, origin, detail) => {
      const nowMs = clock.monotonicMs();
      const entry = counts.get(code) ?? { count: 0, loggedAtMs: Number.NEGATIVE_INFINITY };
      if (!counts.has(code) && counts.size >= MAX_CODES) return;
      entry.count += 1;
      counts.set(code, entry);
      if (nowMs - entry.loggedAtMs < QUIET_MS) return;
      entry.loggedAtMs = nowMs;
      logger.warn("input.refused", {
        code,
        origin,
        count: entry.count,
        ...(detail === undefined ? {} : { detail }),
      });
    },
    counts: () =>
      [...counts].map(([code, { count }]) => ({ code, count })).sort((a, b) => (a.code < b.code ? -1 : 1)),
  };
}
