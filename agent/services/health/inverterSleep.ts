/** Decides whether the night can explain an inverter's silence. */
import { DAY_MS, HOUR_MS, type UnixMs } from "../../core/units.ts";

/**
 * The local times between which an inverter is expected to be awake on every day of the year. The end is early,
 * because an inverter that switches off before it has a warning all night, and in northern Sweden the sun sets
 * soon after 13:00.
 */
const MIDDAY = { fromMs: 11 * HOUR_MS, toMs: 13 * HOUR_MS } as const;
/** A flat tariff gets this zone from a computer that has none, so it does not say where the street is. */
const NO_PLACE = /^(Etc\/)?UTC$/;

let cached: { readonly timeZone: string; readonly format: Intl.DateTimeFormat } | null = null;

/**
 * Returns true if a silence that lasts until now includes no part of a midday.
 *
 * @param timeZone the street's time zone; without one, only a silence of a whole day is known to include a midday
 */
export function isNightLong(lastedMs: number, nowMs: UnixMs, timeZone: string | null): boolean {
  const localMs = timeZone === null || NO_PLACE.test(timeZone) ? null : timeOfDayMs(nowMs, timeZone);
  if (localMs === null) return lastedMs < DAY_MS;
  if (localMs >= MIDDAY.fromMs && localMs < MIDDAY.toMs) return false;
  return lastedMs <= (localMs - MIDDAY.toMs + DAY_MS) % DAY_MS;
}

/** Returns null if this computer does not know the time zone. */
function timeOfDayMs(nowMs: UnixMs, timeZone: string): number | null {
  try {
    if (cached?.timeZone !== timeZone)
      cached = { timeZone, format: new Intl.DateTimeFormat("en-GB", { timeZone, timeStyle: "medium" }) };
  } catch {
    return null;
  }
  return Date.parse(`1970-01-01T${cached.format.format(nowMs)}Z`) + (nowMs % 1000);
}
