/** Counts calendar days from 1970, so that a community's values can be looked up by day. */

import { DAY_MS } from "../../core/units.ts";
import { dateAt } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { msg } from "../../input/message.ts";

/** The days from `from` up to, but not including, `to`. */
export type DaySpan = { readonly from: number; readonly to: number };

export function dayNumber(date: string): number {
  return Date.parse(date) / DAY_MS;
}

export function dateOfDay(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, "2027-01-31".length);
}

/** Returns the local day that contains an instant. */
export function dayAt(time: LocalTime, atMs: number): number {
  return dayNumber(dateAt(time, atMs));
}

/** Returns the common days of two spans. If there are none, `from` is not below `to`. */
export function overlapOf(one: DaySpan, other: DaySpan): DaySpan {
  return { from: Math.max(one.from, other.from), to: Math.min(one.to, other.to) };
}

export function overlaps(one: DaySpan, other: DaySpan): boolean {
  return one.from < other.to && other.from < one.to;
}

export function daysIn({ from, to }: DaySpan): readonly number[] {
  return Array.from({ length: to - from }, (_, at) => from + at);
}

/** Divides a span at those of the given days that lie within it. */
export function dividedAt({ from, to }: DaySpan, days: readonly number[]): readonly DaySpan[] {
  const inner = [...new Set(days)].filter((day) => from < day && day < to).sort((one, other) => one - other);
  return (from < to ? [from, ...inner] : []).map((start, at) => ({ from: start, to: inner[at] ?? to }));
}

/** Returns the first day of a day's month. */
export function monthStartOf(day: number): number {
  return day - new Date(day * DAY_MS).getUTCDate() + 1;
}

/** Names the first and the last day of a span. */
export function spanText({ from, to }: DaySpan): string {
  return to - from === 1 ? msg`on ${dateOfDay(from)}` : msg`from ${dateOfDay(from)} to ${dateOfDay(to - 1)}`;
}
