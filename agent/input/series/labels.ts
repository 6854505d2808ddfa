/**
 * Finds what the headings, title rows and cells of a download say about its time zone, its times, its unit and its
 * currency.
 *
 * @source docs/reference/meter-data.md
 */

import { isNamedTimeZone } from "../localTime.ts";
import { fixedZone, type Zone, zoneNamed } from "../timestamps.ts";
import { isCurrency } from "../writtenAmount.ts";

/** Whether a time is the start or the end of its reading or price. */
export type Marks = "start" | "end";

/** The texts around the values of a table. */
export type Labels = {
  /** The rows above the header, and a row of units below it. */
  readonly titles: readonly (readonly string[])[];
  readonly headings: readonly string[];
  /** The first row of values. */
  readonly sample: readonly string[];
};

/** A longer text is a paragraph and not a label. This bounds the work of the patterns. */
const MAX_LABEL_CHARACTERS = 256;
const ZONE_WORDS: readonly (readonly [RegExp, string])[] = [
  [/\b(ces?t|mes?z)\b/i, "Europe/Berlin"],
  [/\b(ees?t|oes?z)\b/i, "Europe/Helsinki"],
  [/\bWES?T\b/, "Europe/Lisbon"],
  [/\bBST\b/, "Europe/London"],
  [/(\b|time|hour|date|stamp|start|end)(utc|gmt)\b/i, "UTC"],
];
/** In `CET (UTC+1) / CEST (UTC+2)` and in `(UTC+01:00) Berlin`, the first offset holds only in winter. */
const CHANGING_OFFSET = /\b[CEW]ES?T\b.*\b[CEW]EST\b|\((UTC|GMT)[+-][\d:]+\) \p{Lu}/u;
const ZONE_LABEL =
  /time ?zone|zeit ?zone|tijdzone|tidszon|fuseau|zona horaria|fuso hor|^tz$|^(utc )?offset$/i;
const ABOUT_TIMES = /\b(times|timestamps|hours|zeiten|zeitangaben|zeitstempel|tijden|heures)\b/i;
/** A preposition counts only as the first or last word, because `converted to UTC` names no end. */
const MARK_WORDS: Readonly<Record<Marks, RegExp>> = {
  start:
    /start|begin|anfang|\b(debut|ini[cz]io)\b|^(from|von|van|vanaf|fra|desde)\b|\b(from|von|van|fra|od)$/,
  end: /\bend(e|ing|date|time|datum|zeit|uhrzeit)?\b|\b(eind\w*|fine?|fim|slut\w*)\b|^(to|until|bis|tot|till?|hasta)\b|\b(to|until|bis|tot|till?|do)$/,
};
const UNIT_LABEL = /^(units?|uom|unit of measure(ment)?|\w*einheit|eenheid|unite|unidad|unita|enhe[dt])$/;
const ABOUT_VALUES = /unit|einheit|values|werte|energ|verbr|consum|usage|pri[cjsx]|preis/i;
/** Other ISO codes count only where a currency is expected, because many are also words or names of places. */
const MARKET_CURRENCY =
  /(?<=\b|price|preis|pris)(EUR|GBP|CHF|SEK|NOK|DKK|ISK|PLN|CZK|HUF|BGN|RSD|UAH|USD|CAD|AUD|NZD|ZAR|JPY|INR)\b/gi;
const PER_ENERGY = /(?<![a-z])[a-z]{3}(?=[\s_]*(\/|per|_)[\s_]*[km]wh)/gi;
const CURRENCY_SIGNS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/€|\beuro(s|cents?)?\b/i, ["EUR"]],
  [/£|\bpence\b|\bp ?\/ ?kwh/i, ["GBP"]],
  [/\b(rp|rappen)\b/i, ["CHF"]],
  [/zł/i, ["PLN"]],
  [/kč/i, ["CZK"]],
  [/(^|\P{L})(kr|öre|øre)(\P{L}|$)/iu, ["SEK", "NOK", "DKK", "ISK"]],
];

/** Puts spaces between the words of a label such as `TimeUTC` or `DATE_FROM`, and removes their accents. */
export function wordsOf(label: string): string {
  return label
    .slice(0, MAX_LABEL_CHARACTERS)
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})|_/g, " ")
    .trim();
}

/** Returns the time zone or the UTC offset that a label names, or null. */
export function zoneIn(label: string): Zone | null {
  const name = /[A-Z][a-z]+(\/[A-Z][A-Za-z_-]+)+/.exec(label.slice(0, MAX_LABEL_CHARACTERS))?.[0];
  if (name !== undefined && isNamedTimeZone(name)) return zoneNamed(name);
  const words = wordsOf(label);
  const [, hours, minutes = "00"] = /(?:^|UTC|GMT) ?([+-]\d\d?)(?::?(\d\d))?(?!\d)/i.exec(words) ?? [];
  if (hours !== undefined && !CHANGING_OFFSET.test(words)) return fixedZone(`${hours}:${minutes}`);
  const known = ZONE_WORDS.find(([pattern]) => pattern.test(words))?.[1];
  return known === undefined || (known === "UTC" && hours !== undefined) ? null : zoneNamed(known);
}

/** Returns the column that holds each row's time zone, or -1. */
export function zoneColumn({ headings }: Labels): number {
  return headings.findIndex((heading) => ZONE_LABEL.test(wordsOf(heading)));
}

/**
 * Returns the zone that a table states for the times in the columns `at`, or null. A title such as `Exported at
 * 10:00 UTC` says nothing about the rows.
 */
export function statedZone(labels: Labels, at: readonly number[]): Zone | null {
  const { titles, headings, sample } = labels;
  const texts = [
    ...at.map((one) => headings[one] ?? ""),
    sample[zoneColumn(labels)] ?? "",
    ...titles.flatMap((cells) => at.map((one) => cells[one] ?? "").filter((cell) => /^\S+$/.test(cell))),
    ...titles
      .map((cells) => cells.join(" "))
      .filter((title) => ZONE_LABEL.test(wordsOf(title)) || ABOUT_TIMES.test(title)),
  ];
  return texts.reduce<Zone | null>((found, text) => found ?? zoneIn(text), null);
}

/** Returns whether a heading names a start or an end. It returns null for neither, and for both. */
export function marksIn(heading: string): Marks | null {
  const words = wordsOf(heading)
    .toLowerCase()
    .replace(/[([].*?[)\]]|\b(utc|gmt|ces?t|local)\b/g, (part) => (/start|\bend/.test(part) ? part : ""))
    .trim();
  const isStart = MARK_WORDS.start.test(words);
  const isEnd = MARK_WORDS.end.test(words);
  return isStart === isEnd ? null : isStart ? "start" : "end";
}

/** Returns the column that holds the unit of the values in column `at`, or -1. It is the next such column. */
export function unitColumn(headings: readonly string[], at: number): number {
  const found = headings.flatMap((heading, one) =>
    UNIT_LABEL.test(wordsOf(heading).toLowerCase().replace("ß", "ss")) ? one : [],
  );
  return found.find((one) => one > at) ?? found.at(-1) ?? -1;
}

/**
 * Returns the unit that the title rows state for column `at`. It is the one above that column, or else the only
 * one in any title. A title such as `Connection: 11 kW` describes something else.
 */
export function unitInTitles<Unit>(
  titles: Labels["titles"],
  at: number,
  unitIn: (label: string) => Unit | null | undefined,
): Unit | undefined {
  const labels = titles.filter((cells) => !cells.some((cell) => /^[\d.,]+$/.test(cell)));
  const isAboutValues = (cell: string) =>
    !/\d\W*[km]?w/i.test(cell) && (/^\S+$/.test(cell) || ABOUT_VALUES.test(wordsOf(cell)));
  const unitsIn = (cells: readonly string[]) =>
    new Set(cells.filter(isAboutValues).flatMap((cell) => unitIn(cell) ?? []));
  const found = [unitsIn(labels.map((cells) => cells[at] ?? "")), unitsIn(labels.flat())];
  return [...(found.find(({ size }) => size === 1) ?? [])][0];
}

/** Returns the ISO codes of the currencies that a label may mean. One that is given per kWh or MWh excludes others. */
export function currenciesIn(label: string): readonly string[] {
  const text = label.slice(0, MAX_LABEL_CHARACTERS);
  const codes = (matches: readonly string[] | null) =>
    (matches ?? []).map((code) => code.toUpperCase()).filter(isCurrency);
  const perEnergy = codes(text.match(PER_ENERGY));
  if (perEnergy.length > 0) return perEnergy;
  return [
    ...codes(text.match(/(?<=^|[([])[A-Z]{3}(?=$|[)\]])/g)),
    ...codes(wordsOf(text).match(MARKET_CURRENCY)),
    ...CURRENCY_SIGNS.flatMap(([sign, currencies]) => (sign.test(text) ? currencies : [])),
  ];
}
