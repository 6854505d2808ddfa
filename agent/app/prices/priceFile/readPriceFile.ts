/**
 * Reads a CSV file or a workbook of market prices, such as an export of SMARD, ENTSO-E or Energy-Charts. It never guesses a
 * unit or a column: if the file does not settle one, the error names the option that does.
 */

import { shortCoins } from "../../../core/market/coins.ts";
import type { TimedPrice } from "../../../core/market/priceSpans.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { columnUse } from "../../../input/columnReport.ts";
import { sheetTexts } from "../../../input/downloadFile.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import type { Marks } from "../../../input/tableLabels.ts";
import { type Zone, zoneNamed } from "../../../input/timestamps.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";
import { checkCurrency, type PriceUnit, priceColumn, priceReader, statedUnit } from "./column.ts";
import { fileFault, type PriceTable, priceTableOf, quotedCell } from "./table.ts";
import { timedPricesOf } from "./times.ts";

/** What is known about the street, and what the user has said about the file. */
export type PriceFileOptions = {
  readonly currency: string;
  /** The street's time zone, which applies if neither the file nor the user names another. */
  readonly timeZone: string;
  /** The highest price of the weekly tariff, against which the unit is checked. */
  readonly usualPrice: bigint;
  readonly column?: string | undefined;
  readonly unit?: PriceUnit | undefined;
  readonly fileZone?: Zone | undefined;
  readonly dates?: DateOrder | undefined;
};

/** The prices of a file, and how they were read. */
export type PriceFile = {
  /** In order of time, and never empty. */
  readonly prices: readonly TimedPrice[];
  readonly column: string;
  /** The headings of the columns from which the times were read. */
  readonly timeColumns: readonly string[];
  /** The headings of the columns that were not used. */
  readonly ignored: readonly string[];
  readonly unit: PriceUnit;
  readonly marks: Marks;
  /** The time zone of the times, or null if each one names its offset. */
  readonly zone: string | null;
};

/** SMARD's export of a year of quarter hours for all countries takes 5 MB. */
const MAX_FILE_BYTES = 16 * 1_048_576;
/**
 * A wrong unit changes prices by a factor of 100 or 1,000. Half of a file's prices never exceed the household
 * tariff by the first factor, and its highest price is never below the tariff by the second.
 */
const IMPLAUSIBLE = { above: 5n, below: 100n } as const;

/**
 * Returns the market prices in a file.
 *
 * @throws FileError as `readInputFile`; ConfigError `TABLE_INVALID`
 */
export async function readPriceFile(path: string, options: PriceFileOptions): Promise<PriceFile> {
  const sheets = await sheetTexts(path, await readInputFile(path, MAX_FILE_BYTES));
  const table = firstAuction(priceTableOf(path, sheets, options.fileZone !== undefined));
  const line = table.rows[0]?.line ?? 1;
  const at = priceColumn(table, options.column, options.currency);
  const column = table.headings[at] || `number ${at + 1}`;
  const unit = options.unit ?? statedUnit(table, at);
  if (unit === null)
    throw fileFault(
      path,
      line,
      `names no unit for the column ${quotedCell(column)}`,
      "add --unit MWh, --unit kWh or --unit ct",
    );
  checkCurrency(table, at, options.currency);
  const timeHeading = table.times.at.map((one) => table.headings[one]).join(" ");
  const zone = options.fileZone ?? table.times.zone ?? zoneNamed(options.timeZone);
  // ENTSO-E calls its times MTU, and always writes the day first.
  const dates = options.dates ?? (/^MTU\b/.test(timeHeading) ? "dmy" : undefined);
  const { prices, marks, hasOffsets } = timedPricesOf(table, {
    zone,
    dates,
    priceOf: priceReader(table, at, unit),
  });
  const fault = sizeFault(prices, unit, options);
  if (fault !== null)
    throw fileFault(path, line, fault, "check the unit, and add --unit MWh, --unit kWh or --unit ct");
  return { prices, column, ...otherColumns(table, at), unit, marks, zone: hasOffsets ? null : zone.name };
}

/** Returns a unit as it is written after a price, such as `EUR/MWh`. */
export function unitText(unit: PriceUnit, currency: string): string {
  return unit === "ct" ? "ct/kWh" : `${currency}/${unit}`;
}

function otherColumns(
  { headings, times: { at: timeAt }, rows }: PriceTable,
  priceAt: number,
): Pick<PriceFile, "timeColumns" | "ignored"> {
  const headingAt = (at: number) => columnUse(headings[at] ?? "", at, null).heading;
  const isIgnored = (at: number) =>
    at !== priceAt && !timeAt.includes(at) && (headings[at] !== "" || rows.some(({ cells }) => cells[at]));
  return {
    timeColumns: timeAt.map(headingAt),
    ignored: [...headings.keys()].filter(isIgnored).map(headingAt),
  };
}

/** ENTSO-E lists two auctions for some zones. The one with the lowest sequence is the European day-ahead auction. */
function firstAuction(table: PriceTable): PriceTable {
  const at = table.headings.findIndex((heading) => plainHeading(heading) === "sequence");
  const [first] = [...new Set(table.rows.map(({ cells }) => cells[at] ?? ""))]
    .filter((text) => /\d/.test(text))
    .sort();
  const rows = table.rows.filter(({ cells }) => cells[at] === first || !/\d/.test(cells[at] ?? ""));
  return { ...table, rows };
}

function sizeFault(
  prices: readonly TimedPrice[],
  unit: PriceUnit,
  { usualPrice, currency }: PriceFileOptions,
) {
  const sizes = prices
    .map(({ price }) => (price < 0n ? -price : price))
    .sort((one, other) => Number(one - other));
  const median = sizes[sizes.length >> 1] ?? 0n;
  const highest = sizes.at(-1) ?? 0n;
  const isHigh = median > usualPrice * IMPLAUSIBLE.above;
  if (usualPrice <= 0n || !(isHigh || highest * IMPLAUSIBLE.below < usualPrice)) return null;
  const read = `${isHigh ? `about ${shortCoins(median)}` : `at most ${shortCoins(highest)}`} ${currency}/kWh`;
  return `has prices of ${read} when read as ${unitText(unit, currency)}, but the tariff is ${shortCoins(usualPrice)} ${currency}/kWh`;
}
