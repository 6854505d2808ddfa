/** The time that a record, a grant, a request or an erasure is about. */
import { count, shape, tuple } from "../codec.ts";
import { RECORD_DAYS } from "../membership/recordTerms.ts";
import { type Form, plain } from "./form.ts";

/** Days of records are those of UTC. */
export const DAY_SECONDS = 86_400;

/** The last day of the year 9999: every instant can be written as a date. */
export const LATEST_SECONDS = 253_402_214_400;

/** Seconds since 1970, `to` exclusive and after `from`. */
export type Span = { readonly from: number; readonly to: number };

/** Form of seconds since 1970. */
export const INSTANT = plain(count(LATEST_SECONDS));

/** Form of a span. */
export const SPAN: Form<Span> = {
  write: ({ from, to }) => [from, to],
  read: (value) => {
    const [from, to] = tuple(INSTANT.read, INSTANT.read)(value);
    if (from >= to) throw shape("span", value);
    return { from, to };
  },
};

/** @returns true when all of `inner` lies in `outer` */
export function covers(outer: Span, inner: Span): boolean {
  return outer.from <= inner.from && inner.to <= outer.to;
}

/** @returns true when both have a second in common */
export function overlaps(one: Span, other: Span): boolean {
  return one.from < other.to && other.from < one.to;
}

/** @returns the first second of the day that this one lies in */
export function dayStart(seconds: number): number {
  return seconds - (seconds % DAY_SECONDS);
}

/** @returns the first second of which records are still kept */
export function keptFrom(nowSeconds: number): number {
  return Math.max(0, dayStart(nowSeconds) - RECORD_DAYS * DAY_SECONDS);
}

/** @param spans apart and in order @returns the same with one more; those that touch it become one with it */
export function withSpan(spans: readonly Span[], added: Span): readonly Span[] {
  const touching = [added, ...spans.filter(({ from, to }) => from <= added.to && added.from <= to)];
  return [
    ...spans.filter(({ to }) => to < added.from),
    { from: Math.min(...touching.map(({ from }) => from)), to: Math.max(...touching.map(({ to }) => to)) },
    ...spans.filter(({ from }) => from > added.to),
  ];
}
