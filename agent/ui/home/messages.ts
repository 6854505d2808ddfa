/** Loads the dashboard's texts in the user's language only, and holds the formats that only the dashboard uses. */

import { ago, clock, currency, dateText, SPACE } from "../shared/format.ts";
import { locale, powerText } from "../shared/locale.ts";
import { translated } from "../shared/translated.ts";
import type { Texts } from "./texts/en.ts";

export let t: Texts;

export async function loadTexts(): Promise<void> {
  t = await translated({
    en: async () => (await import("./texts/en.ts")).en,
    de: async () => (await import("./texts/de.ts")).de,
  })();
}

export function power(watts: number | null): string {
  return watts === null ? t.unknown : Object.values(powerText(watts)).join(SPACE);
}

/** Returns the word that follows an amount, which is empty if the amount has a currency symbol. */
export function unitWord(): string {
  return currency.value === null ? t.coins : "";
}

/** Joins names as in "A, B and C". */
export function listText(names: readonly string[]): string {
  return new Intl.ListFormat(locale).format(names);
}

export function age(seconds: number): string {
  return seconds < 1 ? t.justNow : ago(seconds);
}

export const day = dateText({ weekday: "long", day: "numeric", month: "long" });
export const shortDay = dateText({ weekday: "short", day: "numeric", month: "short" });
export const month = dateText({ month: "long", year: "numeric" });
const zonedClock = dateText({ hour: "numeric", minute: "2-digit", timeZoneName: "short" });

/** Names an hour of the day. The time zone is added around a clock change, where a time can occur twice. */
export function hourText(fromMs: number, toMs: number): string {
  const offsetAt = (ms: number) => new Date(ms).getTimezoneOffset();
  const text = offsetAt(2 * fromMs - toMs) === offsetAt(toMs) ? clock : zonedClock;
  return `${text(fromMs)}–${text(toMs)}`;
}
