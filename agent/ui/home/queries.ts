/**
 * Fetches and caches the dashboard's ledger queries. Each query is repeated after every block, and the
 * previous result stays visible until the new one arrives.
 */

import { useLayoutEffect } from "preact/hooks";
import type { PeriodSums, StreetView, SumsView } from "../../api/household/accounts.ts";
import type { IntervalRange } from "../../api/household/endpoints.ts";
import { LruCache } from "../../base/lruCache.ts";
import { right } from "../frame/session.ts";
import { type Answer, askHousehold } from "../gateway.ts";
import { createQuery, type Query } from "../shared/query.ts";
import { beginOf, boundariesOf, intervalFrom, type Unit } from "./calendar.ts";
import { isLost, type Live } from "./live.ts";
import type { SettledInterval } from "./origin.ts";
import { mergeSums } from "./sums.ts";

/** More than any screen needs. It limits memory use when a page stays open for days. */
const MAX_ANSWERS = 64;

const RETRY_MS = 5_000;

/**
 * A query's state. `value` is null until a result arrives, and `code` is the error code of the last attempt.
 */
export type QueryState<Value> = {
  readonly value: Value | null;
  readonly code: string | null;
  /** The last settled interval at the time of the request, which shows how current the value is. */
  readonly lastInterval: number | null;
};

export type Bucket = { readonly fromMs: number; readonly toMs: number; readonly sums: PeriodSums };

type Result = Answer<Omit<QueryState<unknown>, "code">> | { readonly kind: "incomplete" };
/** `answered` is the endpoint and the block of the query's value. */
type Slot = { readonly query: Query<Result>; answered: string; notBeforeMs: number };

let slots: LruCache<string, Slot>;
// The owner's results must not outlive the sign-out.
right.subscribe(() => {
  slots = new LruCache(MAX_ANSWERS);
});

/**
 * Returns the cached result of a query, and requests a new one if it is out of date.
 *
 * @param name the cache key, for a query whose URL changes over time
 * @param about extra fields to store with the result
 */
export function useLedger<Value>(
  live: Live,
  endpoint: string,
  name = endpoint,
  about: object = {},
): QueryState<Value> {
  const slot = slots.get(name) ?? { query: createQuery<Result>(), answered: "", notBeforeMs: 0 };
  slots.set(name, slot);
  useLayoutEffect(() => {
    const asked = `${endpoint} ${live.home.height}`;
    if (slot.answered === asked || performance.now() < slot.notBeforeMs || !isAnswering(live)) return;
    slot.notBeforeMs = Number.POSITIVE_INFINITY;
    void slot.query.load(async () => {
      const answer = await askHousehold<{ isComplete?: boolean }>(endpoint);
      slot.notBeforeMs = answer.kind === "done" ? 0 : performance.now() + RETRY_MS;
      if (answer.kind !== "done") return answer;
      // An incomplete sum would be a wrong figure, so it is not shown.
      if (answer.value.isComplete === false) return { kind: "incomplete" };
      slot.answered = asked;
      const value = { ...answer.value, ...about };
      return { kind: "done", value: { value, lastInterval: live.home.lastInterval } };
    });
  });
  const { value: result, failure } = slot.query;
  const code = failure?.kind === "refused" ? failure.refusal.code : null;
  return { value: null, lastInterval: null, ...result, code } as QueryState<Value>;
}

/** Returns true if both the gateway and its agent are responding. */
export function isAnswering({ health }: Pick<Live, "health">): boolean {
  return !isLost.value && health[0]?.part !== "agent";
}

/** Queries the sums for each hour of a day, each day of a week or month, or each month of a year. */
export function useBuckets(live: Live, unit: Unit, back = 0): QueryState<readonly Bucket[]> {
  const boundaries = boundariesOf(unit, live.todayMs, back);
  const { value, ...rest } = useLedger<SumsView>(
    live,
    `sums?edges=${boundaries.map((ms) => intervalFrom(live.street, ms))}`,
  );
  const buckets = value?.periods.map((sums, at) => ({
    fromMs: boundaries[at] ?? 0,
    toMs: boundaries[at + 1] ?? 0,
    sums,
  }));
  return { ...rest, value: buckets === undefined ? null : unit === "year" ? byMonth(buckets) : buckets };
}

/** Queries the home's own totals in the last settled interval. Returns null while there are none. */
export function useLastInterval(live: Live): SettledInterval | null {
  const interval = live.home.lastInterval ?? live.street.firstInterval;
  const endpoint = `sums?edges=${interval},${interval + 1}`;
  const { value } = useLedger<SumsView & { interval: number }>(live, endpoint, "last interval", { interval });
  return value?.periods[0] === undefined ? null : { interval: value.interval, sums: value.periods[0] };
}

/** Queries the trades between homes, for the last settled interval or for today. */
export function useTrades(live: Live, period: "last" | "today"): QueryState<StreetView & IntervalRange> {
  const last = live.home.lastInterval ?? 0;
  const range = period === "last" ? { from: last, to: last + 1 } : rangeOf(live, "day");
  return useLedger(live, `street?from=${range.from}&to=${range.to}`, `street ${period}`, range);
}

export function rangeOf({ street, todayMs }: Live, unit: Unit, back = 0): IntervalRange {
  const boundary = (before: number) => intervalFrom(street, beginOf(unit, todayMs, before));
  return { from: boundary(back), to: boundary(back - 1) };
}

function byMonth(days: readonly Bucket[]): readonly Bucket[] {
  return [...new Set(days.map(({ fromMs }) => beginOf("month", fromMs)))].map((fromMs) => {
    const toMs = beginOf("month", fromMs, -1);
    const within = days.filter((one) => fromMs <= one.fromMs && one.fromMs < toMs);
    return { fromMs, toMs, sums: mergeSums(within.map(({ sums }) => sums)) };
  });
}
