/** Converts between Unix time and the local time of a time zone. */

import { Temporal } from "temporal-polyfill";
import { DAY_MS, MINUTE_MS } from "../core/units.ts";
import { nearest } from "./nearest.ts";

const WEEKEND = [0, 6];
/** Maximum number of cached offsets, which covers several years. */
const MAX_OFFSETS = 4_096;
/** The latest time that a `Date` can hold. */
const LAST_DATE_MS = 8.64e15;

/** A repeated local time has two instants. A skipped one is converted with the offset before the change. */
export type Instants = { readonly first: number; readonly second?: number; readonly isSkipped?: true };

/** Returns whether `name` is an IANA time zone. */
export function isTimeZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

/** Returns a valid time zone's name in its usual letter case. An alias stays as it is. */
export function canonicalTimeZone(name: string): string {
  const { timeZone } = new Intl.DateTimeFormat("en", { timeZone: name }).resolvedOptions();
  return timeZone.toLowerCase() === name.toLowerCase() ? timeZone : name;
}

/** Returns whether `name` is a named time zone. Some systems also accept an offset, which a tariff cannot hold. */
export function isNamedTimeZone(name: string): boolean {
  return /^[A-Za-z]/.test(name) && isTimeZone(name);
}

/** Returns advice for an unknown time zone, suggesting the most similar name. */
export function timeZoneFix(name: string): string {
  const meant = nearest(name.replaceAll(" ", "_"), Intl.supportedValuesOf("timeZone"));
  return `use an IANA time zone name, such as ${meant ?? "Europe/Vienna"}`;
}

/** Returns the time zone in the `TZ` variable, falling back to the system's time zone and then to UTC. */
export function machineTimeZone(env: Readonly<Record<string, string | undefined>>): string {
  const names = [env.TZ?.replace(/^:/, ""), new Intl.DateTimeFormat().resolvedOptions().timeZone];
  return names.find((name) => name !== undefined && isTimeZone(name)) ?? "UTC";
}

/** Converts a time such as `06:30` to minutes since midnight. */
export function minutesOf(time: string): number {
  const [hours = "0", minutes = "0"] = time.split(":");
  return Number(hours) * 60 + Number(minutes);
}

/** Formats minutes since midnight as a time such as `06:30`. The end of the day is `24:00`. */
export function clockText(minutes: number): string {
  return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, "0")).join(":");
}

/** Converts times for one IANA time zone. */
export class LocalTime {
  readonly zone: string;
  /** The name for the library, which refuses some aliases that {@link isTimeZone} accepts, such as `IST`. */
  readonly #id: string;
  /** The offset at the start of each day in UTC. */
  readonly #offsets = new Map<number, number>();

  /**
   * Creates a converter for the named zone.
   *
   * @throws RangeError if `timeZone` is not an IANA time zone
   */
  constructor(timeZone: string) {
    this.zone = timeZone;
    this.#id = new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  }

  /** Returns the local minute of the day at a Unix time, and whether that day is a Saturday or Sunday. */
  at(instantMs: number): { readonly minuteOfDay: number; readonly isWeekend: boolean } {
    const wallMs = instantMs + this.#offsetAt(instantMs);
    const minuteOfDay = Math.floor((wallMs % DAY_MS) / MINUTE_MS);
    return { minuteOfDay, isWeekend: WEEKEND.includes(new Date(wallMs).getUTCDay()) };
  }

  /** Formats a Unix time as local time, such as `2027-01-01 06:00:00`. */
  textOf(instantMs: number): string {
    return new Date(instantMs + this.#offsetAt(instantMs)).toISOString().slice(0, 19).replace("T", " ");
  }

  /**
   * Converts a local time, `2027-01-01` or `2027-01-01 06:00`, to Unix milliseconds. A time that occurs twice
   * gives the first occurrence. A time that a clock change skips is converted with the offset from before the
   * change.
   */
  instantOf(local: string): number {
    return this.instantsOf(Date.parse(`${local.slice(0, 10)}T${local.slice(11) || "00:00"}Z`)).first;
  }

  /** Converts a local time, written as if it were UTC, to the instants at which the clocks show it. */
  instantsOf(wallMs: number): Instants {
    const day = Math.floor(wallMs / DAY_MS);
    const offsetMs = this.#offsetOnDay(day - 1);
    if (offsetMs === this.#offsetOnDay(day + 2)) return { first: wallMs - offsetMs };

    const wall = Temporal.Instant.fromEpochMilliseconds(wallMs).toZonedDateTimeISO("UTC").toPlainDateTime();
    const earlier = wall.toZonedDateTime(this.#id, { disambiguation: "earlier" });
    const later = wall.toZonedDateTime(this.#id, { disambiguation: "later" });
    if (earlier.equals(later)) return { first: earlier.epochMilliseconds };
    return wall.equals(earlier)
      ? { first: earlier.epochMilliseconds, second: later.epochMilliseconds }
      : { first: later.epochMilliseconds, isSkipped: true };
  }

  /** Returns how many minutes local time is ahead of UTC at a Unix time. */
  offsetMinutesAt(instantMs: number): number {
    return Math.round(this.#offsetAt(instantMs) / MINUTE_MS);
  }

  /** Two changes of a zone's offset are at least three days apart, so one look-up for each day is usually enough. */
  #offsetAt(instantMs: number): number {
    const day = Math.floor(instantMs / DAY_MS);
    const offsetMs = this.#offsetOnDay(day);
    const isSteady = instantMs < LAST_DATE_MS && offsetMs === this.#offsetOnDay(day + 1);
    return isSteady ? offsetMs : this.#lookUpOffset(instantMs);
  }

  #offsetOnDay(day: number): number {
    const offsetMs = this.#offsets.get(day) ?? this.#lookUpOffset(day * DAY_MS);
    if (this.#offsets.size >= MAX_OFFSETS) this.#offsets.clear();
    this.#offsets.set(day, offsetMs);
    return offsetMs;
  }

  #lookUpOffset(instantMs: number): number {
    const instant = Temporal.Instant.fromEpochMilliseconds(Math.floor(instantMs));
    return instant.toZonedDateTimeISO(this.#id).offsetNanoseconds / 1e6;
  }
}
