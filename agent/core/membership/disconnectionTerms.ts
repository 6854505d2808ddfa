/**
 * A policy's terms for disconnecting a tenant whose credit is used up. No policy can be stricter than {@link
 * DISCONNECTION_BOUNDS}.
 *
 * @source docs/reference/policy-file.md, "Disconnection terms"
 */
import { type Cbor, count, type Decoder, integer, list, oneOf, tuple } from "../codec.ts";
import { DAY_MS, MINUTE_MS } from "../units.ts";

/** What triggers a disconnection after the warning: the manager's signature, or the rule alone. */
export const DISCONNECTION_TRIGGERS = ["manager", "rule"] as const;

/** The minimum and maximum of each term. `day` is in minutes of the local day. */
export const DISCONNECTION_BOUNDS = {
  lowDays: { least: 0, most: 60 },
  noticeHours: { least: 2, most: 2_160 },
  floorW: { least: 100, most: 100_000 },
  day: { least: 6 * 60, most: 22 * 60 },
} as const;

/**
 * The maximum number of dates without disconnections. It is enough for every holiday of several years, or for
 * a whole winter.
 */
export const MAX_SPARED_DATES = 366;

/** The maximum number of UTC offsets. Clocks change twice a year. */
export const MAX_OFFSETS = 64;

const DAY_MINUTES = 1_440;
const WEEK_DAYS = 7;
/** 1 January 1970 was a Thursday. */
const FIRST_WEEKDAY = 3;

/** The disconnection terms of a policy. */
export type DisconnectionTerms = {
  readonly by: (typeof DISCONNECTION_TRIGGERS)[number];
  /** An account counts as low when its credit will last fewer days than this. */
  readonly lowDays: number;
  /** The time from the warning to the earliest disconnection. */
  readonly noticeHours: number;
  /** The power that remains available where the switch can limit it. A relay leaves none. */
  readonly floorW: number;
  /** The weekdays on which disconnections are allowed. Monday is 0. */
  readonly weekdays: readonly number[];
  /** Minutes of the local day. A disconnection may begin in `[from, beginsBefore)`, and ends at `until`. */
  readonly hours: readonly [from: number, beginsBefore: number, until: number];
  /** The local dates without disconnections, in days since 1970. */
  readonly dates: readonly number[];
  /**
   * The offset of local time from UTC in minutes, each from a given interval on. The ledger has no time zone
   * database.
   */
  readonly offsets: readonly (readonly [from: number, minutes: number])[];
};

/** Returns whether a disconnection may begin in interval `at`, may only continue, or is not allowed. */
export function disconnectionWindowAt(
  terms: DisconnectionTerms,
  at: number,
  intervalMs: number,
): "begin" | "go-on" | "none" {
  const offset = terms.offsets.findLast(([from]) => from <= at);
  if (offset === undefined) return "none";
  const localMs = at * intervalMs + offset[1] * MINUTE_MS;
  const day = Math.floor(localMs / DAY_MS);
  const ofDayMs = localMs % DAY_MS;
  const [from, beginsBefore, until] = terms.hours;
  if (!terms.weekdays.includes((day + FIRST_WEEKDAY) % WEEK_DAYS) || terms.dates.includes(day)) return "none";
  if (ofDayMs < from * MINUTE_MS || ofDayMs + intervalMs > until * MINUTE_MS) return "none";
  return ofDayMs < beginsBefore * MINUTE_MS ? "begin" : "go-on";
}

/** Converts the terms to their CBOR value in a policy. */
export function cborDisconnectionTerms({
  by,
  lowDays,
  noticeHours,
  floorW,
  weekdays,
  hours,
  dates,
  offsets,
}: DisconnectionTerms): Cbor {
  return [by, lowDays, noticeHours, floorW, weekdays, hours, dates, offsets];
}

/** Decoder of {@link cborDisconnectionTerms}. */
export function disconnectionTermsDecoder(value: unknown): DisconnectionTerms {
  const minute = within(DISCONNECTION_BOUNDS.day);
  const [by, lowDays, noticeHours, floorW, weekdays, hours, dates, offsets] = tuple(
    oneOf(DISCONNECTION_TRIGGERS),
    within(DISCONNECTION_BOUNDS.lowDays),
    within(DISCONNECTION_BOUNDS.noticeHours),
    within(DISCONNECTION_BOUNDS.floorW),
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
