/** Local time of one zone, both ways. */

import type { Environment } from "./environment.ts";
import { nearest } from "./nearest.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** Offsets of zones change at whole quarters of an hour. */
const OFFSET_HOLDS_MS = 900_000;
const WEEKEND = [0, 6];
/** Offsets that are remembered: those of a month and more. */
const MAX_OFFSETS = 4_096;

/** @param name any @returns whether it is of the IANA list */
export function isTimeZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

/** @param name that is no zone @returns what to write instead */
export function timeZoneFix(name: string): string {
  const meant = nearest(name.replaceAll(" ", "_"), Intl.supportedValuesOf("timeZone"));
  return `write a name of the IANA list, such as ${meant ?? "Europe/Vienna"}`;
}

/** @param env variables of the process @returns the zone that `TZ` names, else the system's, else UTC */
export function machineTimeZone(env: Environment): string {
  const names = [env.TZ?.replace(/^:/, ""), new Intl.DateTimeFormat().resolvedOptions().timeZone];
  return names.find((name) => name !== undefined && isTimeZone(name)) ?? "UTC";
}

/** @param time such as `06:30` @returns minutes of the day */
export function minutesOf(time: string): number {
  const [hours = "0", minutes = "0"] = time.split(":");
  return Number(hours) * 60 + Number(minutes);
}

/** A zone of the IANA list. */
export class LocalTime {
  readonly zone: string;
  readonly #format: Intl.DateTimeFormat;
  readonly #offsets = new Map<number, number>();

  /** @param timeZone name of the IANA list @throws RangeError for another */
  constructor(timeZone: string) {
    this.zone = timeZone;
    this.#format = new Intl.DateTimeFormat("en-GB", {
      timeZone,
      hourCycle: "h23",
      year: "numeric",
      month: "numeric",
      day: "numeric",
      hour: "numeric",
      minute: "numeric",
      second: "numeric",
    });
  }

  /** @param instantMs of Unix time @returns what a clock on the wall says then */
  at(instantMs: number): { readonly minuteOfDay: number; readonly isWeekend: boolean } {
    const wallMs = instantMs + this.#offsetAt(instantMs);
    const minuteOfDay = Math.floor((wallMs % DAY_MS) / MINUTE_MS);
    return { minuteOfDay, isWeekend: WEEKEND.includes(new Date(wallMs).getUTCDay()) };
  }

  /** @param instantMs of Unix time @returns `2027-01-01 06:00:00` */
  textOf(instantMs: number): string {
    return new Date(instantMs + this.#offsetAt(instantMs)).toISOString().slice(0, 19).replace("T", " ");
  }

  /**
   * @param local `2027-01-01` or `2027-01-01 06:00`
   * @returns the first instant at which a clock on the wall says so; where clocks jump over it, the one that the old offset gives
   */
  instantOf(local: string): number {
    const wallMs = Date.parse(`${local.slice(0, 10)}T${local.slice(11) || "00:00"}Z`);
    const candidates = [wallMs - DAY_MS, wallMs + DAY_MS].map((near) => wallMs - this.#offsetAt(near));
    const sorted = candidates.sort((one, other) => one - other);
    return sorted.find((instant) => instant + this.#offsetAt(instant) === wallMs) ?? sorted.at(-1) ?? wallMs;
  }

  /** @param instantMs of Unix time @returns how far clocks on the wall are ahead of UTC then */
  offsetMinutesAt(instantMs: number): number {
    return Math.round(this.#offsetAt(instantMs) / MINUTE_MS);
  }

  #offsetAt(instantMs: number): number {
    const bucket = Math.floor(instantMs / OFFSET_HOLDS_MS) * OFFSET_HOLDS_MS;
    const known = this.#offsets.get(bucket);
    if (known !== undefined) return known;
    const parts = Object.fromEntries(
      this.#format.formatToParts(bucket).map(({ type, value }) => [type, Number(value)]),
    );
    const { year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0 } = parts;
    const offset = Date.UTC(year, month - 1, day, hour, minute, second) - bucket;
    if (this.#offsets.size >= MAX_OFFSETS) this.#offsets.clear();
    this.#offsets.set(bucket, offset);
    return offset;
  }
}
