/**
 * What a policy says of cutting off a tenant whose credit is used up. No policy can be stricter than {@link CUT_BOUNDS}.
 *
 * @source docs/cuts.md, "Terms"
 */
import { type Cbor, count, type Decoder, integer, list, oneOf, tuple } from "../codec.ts";

/** What a cut needs beside the warning: the manager's signature, or nothing. */
export const CUT_ORDERERS = ["manager", "rule"] as const;

/** Least and most of each term; `day` in minutes of the local day. */
export const CUT_BOUNDS = {
  lowDays: { least: 0, most: 60 },
  noticeHours: { least: 2, most: 2_160 },
  floorW: { least: 100, most: 100_000 },
  day: { least: 6 * 60, most: 22 * 60 },
} as const;

/** Every holiday of a few years, or a whole winter. */
export const MAX_SPARED_DATES = 366;

/** Clocks change twice a year. */
export const MAX_OFFSETS = 64;

const MINUTE_MS = 60_000;
const DAY_MINUTES = 1_440;
const DAY_MS = DAY_MINUTES * MINUTE_MS;
const WEEK_DAYS = 7;
/** 1 January 1970 was a Thursday. */
const FIRST_WEEKDAY = 3;

/** The terms. */
export type CutTerms = {
  readonly by: (typeof CUT_ORDERERS)[number];
  /** An account is low when it lasts for fewer days. */
  readonly lowDays: number;
  /** From the warning to the earliest cut. */
  readonly noticeHours: number;
  readonly floorW: number;
  /** With cuts; Monday is 0. */
  readonly weekdays: readonly number[];
  /** Minutes of the local day: a cut begins from the first and before the second, and ends with the third. */
  readonly hours: readonly [from: number, beginsBefore: number, until: number];
  /** Local days without cuts, counted from 1970. */
  readonly dates: readonly number[];
  /** From an interval on, minutes that local time is ahead of UTC; the ledger knows no zone. */
  readonly offsets: readonly (readonly [from: number, minutes: number])[];
};

/** @param terms of a policy @param at an interval @param intervalMs its length @returns what a cut may do in it */
export function cutHourOf(terms: CutTerms, at: number, intervalMs: number): "begin" | "go-on" | "none" {
  const offset = terms.offsets.findLast(([from]) => from <= at);
  if (offset === undefined) return "none";
  const localMs = at * intervalMs + offset[1] * MINUTE_MS;
  const [day, ofDayMs] = [Math.floor(localMs / DAY_MS), localMs % DAY_MS];
  const [from, beginsBefore, until] = terms.hours;
  if (!terms.weekdays.includes((day + FIRST_WEEKDAY) % WEEK_DAYS) || terms.dates.includes(day)) return "none";
  if (ofDayMs < from * MINUTE_MS || ofDayMs + intervalMs > until * MINUTE_MS) return "none";
  return ofDayMs < beginsBefore * MINUTE_MS ? "begin" : "go-on";
}

/** @param terms any @returns their place in a policy */
export function cborCutTerms({
  by,
  lowDays,
  noticeHours,
  floorW,
  weekdays,
  hours,
  dates,
  offsets,
}: CutTerms): Cbor {
  return [by, lowDays, noticeHours, floorW, weekdays, hours, dates, offsets];
}

/** Decoder of {@link cborCutTerms}. */
export function cutTermsDecoder(value: unknown): CutTerms {
  const minute = within(CUT_BOUNDS.day);
  const [by, lowDays, noticeHours, floorW, weekdays, hours, dates, offsets] = tuple(
    oneOf(CUT_ORDERERS),
    within(CUT_BOUNDS.lowDays),
    within(CUT_BOUNDS.noticeHours),
    within(CUT_BOUNDS.floorW),
    list(count(WEEK_DAYS - 1), WEEK_DAYS),
    tuple(minute, minute, minute),
    list(count(), MAX_SPARED_DATES),
    list(tuple(count(), within({ least: -DAY_MINUTES, most: DAY_MINUTES })), MAX_OFFSETS),
  )(value);
  return { by, lowDays, noticeHours, floorW, weekdays, hours, dates, offsets };
}

function within({ least, most }: { readonly least: number; readonly most: number }): Decoder<number> {
  return (value) => Number(integer(BigInt(least), BigInt(most))(value));
}
