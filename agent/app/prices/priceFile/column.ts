/** Chooses the column of market prices in a table, finds its unit, and reads its numbers. */

import { MAX_PRICE } from "../../../core/codec.ts";
import { floorDivided } from "../../../core/integers.ts";
import { type PricePerKwh, pricePerKwh } from "../../../core/units.ts";
import { currenciesIn, unitColumn, unitInTitles } from "../../../input/series/labels.ts";
import { NO_VALUE } from "../../../input/series/numbers.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import { NUMERIC, type PriceTable } from "./table.ts";

/** The units of a market price: the currency per MWh or per kWh, or its hundredth per kWh. */
export const PRICE_UNITS = ["MWh", "kWh", "ct"] as const;
export type PriceUnit = (typeof PRICE_UNITS)[number];

/** One of each unit, in millionths of the currency per kWh. */
const MICRO_PER_KWH: Readonly<Record<PriceUnit, bigint>> = { MWh: 1_000n, kWh: 1_000_000n, ct: 10_000n };
const PRICE_WORD = /price|preis|prix|prijs|pris|prezzo|precio|cena/i;
const CENTS = /¢|(^|[^\p{L}])(c|ct|cts|(euro)?cents?|p|pence|rp|öre|øre)([^\p{L}]|$)/iu;
const CURRENCY_HEADING = /^(currency(code)?|wa?e?hrung|valuta|devise|moneda|waluta|mena)$/;
const NUMBER = {
  ".": /^(\d{0,12}|[1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d{1,20}))?(?:e([-+]?\d{1,2}))?$/i,
  ",": /^(\d{0,12}|[1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d{1,20}))?(?:e([-+]?\d{1,2}))?$/i,
} as const;
type Mark = keyof typeof NUMBER;
const MARKS: readonly Mark[] = [".", ","];

/**
 * Returns the index of the column with the market prices.
 *
 * @param wanted a part of its heading, or its number from 1
 * @throws ConfigError `TABLE_INVALID` if no single column fits
 */
export function priceColumn(table: PriceTable, wanted: string | undefined, currency: string): number {
  const { file, headings, headerLine: line, columns: times, rows } = table;
  const isNumber = (cell: string) =>
    MARKS.some((mark) => NUMBER[mark].test(digitsOf(cell))) && NUMERIC.test(cell);
  const numeric = headings.flatMap((_, at) =>
    ![...times.at, times.endAt, times.offsetAt].includes(at) &&
    rows.some(({ cells }) => isNumber(cells[at] ?? ""))
      ? at
      : [],
  );

  const found =
    wanted === undefined ? likeliest(numeric, headings, currency) : named(numeric, headings, wanted);
  if (found[0] !== undefined && found.length === 1) return found[0];

  // edso does not guess between columns, because the wrong one would still give plausible prices.
  if (numeric.length === 0)
    throw file.invalid(line, "there is no column of prices", "write each price as a number, such as 106.45");
  const listed = (found.length > 0 ? found : numeric).map((at) => `${at + 1} ${quoted(headings[at] ?? "")}`);
  throw file.invalid(
    line,
    found.length > 0
      ? "there are several columns of prices"
      : `there are no prices under ${quoted(wanted ?? "")}`,
    `add --column with the number or the heading of one: ${listed.join(", ")}`,
  );
}

/** Returns the unit that a heading names, or null. A heading such as `Wind [MWh]` names no price. */
function unitIn(heading: string): PriceUnit | null {
  const isMoney = /(\/|per|pro)[\s_]*[km]wh|\p{Sc}/iu.test(heading) || PRICE_WORD.test(heading);
  const energies = ["mwh", "kwh"].filter((unit) =>
    heading
      .toLowerCase()
      .replace(/(?<=\b[km]) wh/, "wh")
      .includes(unit),
  );
  const isCents = CENTS.test(heading);
  if (energies.length !== 1 || !(isMoney || isCents || currenciesIn(heading).length > 0)) return null;
  if (energies[0] === "mwh") return "MWh";
  return isCents ? "ct" : "kWh";
}

/** Returns the unit that the heading, the cells, a column of units or the titles state for a column, or null. */
export function statedUnit(table: PriceTable, at: number): PriceUnit | null {
  const { file, headings, titles, rows } = table;
  const inHeading = unitIn(headings[at] ?? "");
  const unitAt = inHeading === null ? unitColumn(headings, at) : -1;
  const seen = new Set<string>();
  let unit = inHeading;
  for (const { line, cells } of rows) {
    const text = `${cells[unitAt] ?? ""} ${suffixOf(cells[at])}`;
    const own = seen.has(text) ? null : unitIn(`price ${text}`);
    if (own !== null && own !== (unit ?? own))
      throw file.invalid(line, `the unit changes to ${quoted(text.trim())}`, "give all prices in one unit");
    seen.add(text);
    unit ??= own;
  }
  return unit ?? unitInTitles(titles, at, unitIn) ?? null;
}

/**
 * Refuses a column whose heading or rows name another currency. If they name none, the titles count.
 *
 * @throws ConfigError `TABLE_INVALID`
 */
export function checkCurrency(
  { file, titles, headings, rows }: PriceTable,
  at: number,
  currency: string,
): void {
  const currencyAt = headings.findIndex((heading) => CURRENCY_HEADING.test(plainHeading(heading)));
  const unitAt = unitColumn(headings, at);
  const texts = new Set([
    headings[at] ?? "",
    ...rows.flatMap(({ cells }) => [cells[currencyAt] ?? "", cells[unitAt] ?? "", suffixOf(cells[at])]),
  ]);
  const stated = [...texts].map(currenciesIn).filter((named) => named.length > 0);
  const inTitles = titles.flat().flatMap(currenciesIn);
  const other = (stated.length > 0 ? stated : [inTitles])
    .filter((named) => named.length > 0 && !named.includes(currency))
    .map((named) => [...new Set(named)].join(" or "))[0];
  if (other !== undefined)
    throw file.invalid(
      rows[0]?.line ?? 1,
      `the prices are in ${other}, but the street's currency is ${currency}`,
      `convert the prices to ${currency}, and change the heading`,
    );
}

/**
 * Returns a function that reads a row's price, rounded to a millionth of the currency per kWh. It returns null
 * for a row without a price. The whole column decides whether a point or a comma marks the decimals.
 *
 * @throws ConfigError `TABLE_INVALID`
 */
export function priceReader(
  table: PriceTable,
  at: number,
  unit: PriceUnit,
): (row: Row) => PricePerKwh | null {
  const mark = decimalMark(table, at);
  return ({ line, cells }) => {
    const cell = cells[at] ?? "";
    if (NO_VALUE.test(cell)) return null;
    const [, whole = "", part = "", exponent = "0"] = NUMBER[mark].exec(digitsOf(cell)) ?? [];
    const fault = (what: string, fix: string) => table.file.invalid(line, `${quoted(cell)} is ${what}`, fix);
    if (whole + part === "")
      throw fault("not a valid price", `write it like the other prices, such as 106${mark}45`);
    const shift = Number(exponent) - part.length;
    const scaled =
      BigInt(whole.replace(/[.,]/g, "") + part) * MICRO_PER_KWH[unit] * 10n ** BigInt(Math.max(0, shift));
    const divisor = 10n ** BigInt(Math.max(0, -shift));
    const size = floorDivided(2n * scaled + divisor, 2n * divisor);
    if (size > MAX_PRICE) throw fault("an impossibly high price", "correct it");
    return pricePerKwh(/^[^\d]*[-\u2212\u2013(]|-$/.test(cell) ? -size : size);
  };
}

function likeliest(
  numeric: readonly number[],
  headings: readonly string[],
  currency: string,
): readonly number[] {
  const tests = [
    (heading: string) => unitIn(heading) !== null || PRICE_WORD.test(heading),
    (heading: string) => plainHeading(heading).includes("dayahead"),
    // A column that names no currency may be in the street's.
    (heading: string) => currenciesIn(heading).length === 0 || currenciesIn(heading).includes(currency),
  ];
  return tests.reduce((left, test) => {
    const passing = left.filter((at) => test(headings[at] ?? ""));
    return passing.length > 0 ? passing : left;
  }, numeric);
}

function named(numeric: readonly number[], headings: readonly string[], wanted: string): readonly number[] {
  if (/^#?\d+$/.test(wanted)) return numeric.filter((at) => at + 1 === Number(wanted.replace("#", "")));
  const part = plainHeading(wanted);
  const plain = headings.map(plainHeading);
  const matches = [
    numeric.filter((at) => plain[at] === part),
    numeric.filter((at) => plain[at]?.startsWith(part)),
    numeric.filter((at) => plain[at]?.includes(part)),
  ];
  return matches.find((found) => found.length > 0) ?? [];
}

/** Returns the currency and the unit that are written beside a price. */
function suffixOf(cell = ""): string {
  return cell.replace(/[-\d.,]/g, "").trim();
}

/** Removes the sign, the currency, the unit and the spaces that group digits. */
function digitsOf(cell: string): string {
  return cell
    .replace(/(?<=\d) ?[\p{L}\p{Sc}]{1,5} ?\/ ?[km]wh$/iu, "")
    .replace(/\p{Sc}|\b[A-Z]{3}\b/gu, "")
    .trim()
    .replace(/^\((.*)\)$|^[-+\u2212\u2013]\s*(.*)$|^(.*)-$/, "$1$2$3")
    .replace(/(?<=\d)[ '’](?=\d{3}(\D|$))/g, "")
    .trim();
}

function decimalMark({ file, rows }: PriceTable, at: number): Mark {
  const priced = rows.filter(({ cells }) => !NO_VALUE.test(cells[at] ?? ""));
  const marked = priced.filter(({ cells }) => /[.,]/.test(cells[at] ?? ""));
  const [point = 0, comma = 0] = MARKS.map(
    (mark) => marked.filter(({ cells }) => NUMBER[mark].test(digitsOf(cells[at] ?? ""))).length,
  );
  if (point !== comma || marked[0] === undefined) return point >= comma ? "." : ",";
  // Prices in cents always have three decimals, but a market price is rarely in the thousands all day.
  const first = marked[0].cells[at] ?? "";
  if (marked.length === priced.length) return first.includes(",") ? "," : ".";
  throw file.invalid(
    marked[0].line,
    `the separator in ${quoted(first)} could mark decimals or thousands`,
    "write it with two or four decimal places",
  );
}
