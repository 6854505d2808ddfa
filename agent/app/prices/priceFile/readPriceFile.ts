/**
 * Reads a CSV file or a workbook of market prices, such as an export of SMARD, ENTSO-E or Energy-Charts. It never guesses a
 * unit or a column: if the file does not settle one, the error names the option that does.
 */

import { shortCoins } from "../../../core/market/coins.ts";
import type { TimedPrice } from "../../../core/market/priceSpans.ts";
import type { PricePerKwh } from "../../../core/units.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { columnUse } from "../../../input/columnReport.ts";
import { ConfigError } from "../../../input/configError.ts";
import { findInSheets } from "../../../input/series/findTable.ts";
import type { Marks } from "../../../input/series/labels.ts";
import { readSeries, type Series, type SeriesLayout } from "../../../input/series/readSeries.ts";
import { DAY_MINUTES } from "../../../input/series/rowTimes.ts";
import { type FileKind, quoted, SeriesFile } from "../../../input/series/seriesFile.ts";
import { type Row, sheetsOf } from "../../../input/series/sheets.ts";
import { tableFault } from "../../../input/tableFile.ts";
import { type Zone, zoneNamed } from "../../../input/timestamps.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";
import { checkCurrency, type PriceUnit, priceColumn, priceReader, statedUnit } from "./column.ts";
import { type OtherMarket, otherMarketFinder, otherMarketOfColumn } from "./market.ts";
import { type FoundTable, type PriceTable, priceTableIn } from "./table.ts";

/** What is known about the street, and what the user has said about the file. */
export type PriceFileOptions = {
  readonly currency: string;
  /** The street's time zone, which applies if neither the file nor the user names another. */
  readonly timeZone: string;
  /** The highest price of the weekly tariff, against which the unit is checked. */
  readonly usualPrice: bigint;
  /** The bidding zones that the street follows. If it has named none, a file of any zone is read. */
  readonly zones?: readonly string[];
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
  /** The number of rows that were left out, because they belong to another auction or zone. */
  readonly otherRows: number;
  readonly unit: PriceUnit;
  readonly marks: Marks;
  /** The time zone of the times, or null if each one names its offset. */
  readonly zone: string | null;
};

/** SMARD's export of a year of quarter hours for all countries takes 5 MB. */
const MAX_FILE_BYTES = 16 * 1_048_576;
/** Every cell stays in memory. This bounds a workbook as the size of the file bounds CSV. */
const MAX_CELLS = MAX_FILE_BYTES / 2;
const PRICE_FILE: FileKind = {
  maxLines: MAX_CELLS,
  maxLineCharacters: MAX_FILE_BYTES,
  refusesCutRow: false,
  errorOf: (path, { line, why, fix = "correct the file, or download it again", optionFix = fix }) => {
    const message = line === undefined ? why : `cannot be read: ${why}`;
    return new ConfigError("TABLE_INVALID", path, [tableFault(line ?? 1, "", message, optionFix)]);
  },
};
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
  const file = new SeriesFile(path, PRICE_FILE);
  const { sheets } = await sheetsOf(file, await readInputFile(path, MAX_FILE_BYTES));
  const { found } =
    findInSheets(file, sheets, (views) => priceTableIn(views, options.fileZone !== undefined)) ?? {};
  if (found === undefined)
    throw file.refused(
      "format",
      "has no row with a time and a price",
      "write rows such as 2027-01-31 18:00;106,45",
    );

  // Only all rows together show which column has the prices, and how they are written.
  const layout = seriesLayoutOf(found, options);
  const { rows, series } = await readRows(found, layout, options.zones ?? []);
  const table = { ...found, rows };
  const at = priceColumn(table, options.column, options.currency);
  const column = table.headings[at] || `number ${at + 1}`;
  const unit = options.unit ?? statedUnit(table, at);
  if (unit === null)
    throw file.refused(
      "invalid",
      `names no unit for the column ${quoted(column)}`,
      "add --unit MWh, --unit kWh or --unit ct",
    );
  checkCurrency(table, at, options.currency);
  const other = otherMarketOfColumn(table, at, options.zones ?? []);
  if (other !== null) throw file.invalid(other.line, other.why, other.fix);

  const prices = timedPrices(table, series, priceReader(table, at, unit));
  const fault = sizeFault(prices, unit, options);
  if (fault !== null)
    throw file.refused("invalid", fault, "check the unit, and add --unit MWh, --unit kWh or --unit ct");

  const isLocal = series.groups
    .get(rows)
    ?.some(({ offsetMinutes, lengthMinutes }) => offsetMinutes === null && lengthMinutes !== DAY_MINUTES);
  return {
    prices,
    column,
    ...otherColumns(table, at),
    otherRows: series.rowCount - rows.length,
    unit,
    marks: series.marks,
    zone: isLocal ? layout.zone.name : null,
  };
}

/** Returns a unit as it is written after a price, such as `EUR/MWh`. */
export function unitText(unit: PriceUnit, currency: string): string {
  return unit === "ct" ? "ct/kWh" : `${currency}/${unit}`;
}

function seriesLayoutOf(table: FoundTable, options: PriceFileOptions): SeriesLayout {
  const { columns, headings } = table;
  // ENTSO-E calls its times MTU, and always writes the day first.
  const isEntsoe = /^MTU\b/.test(headings[columns.at[0] ?? 0] ?? "");
  return {
    ...table,
    zone: options.fileZone ?? columns.zone ?? zoneNamed(options.timeZone),
    dates: { given: options.dates ?? (isEntsoe ? "dmy" : undefined) },
    lengths: "daily",
    repeats: "countOnce",
    skippedHour: "copies",
    extraCells: "remarks",
  };
}

/** Returns the rows of the street's market. It refuses a file that has only others. */
async function readRows(table: FoundTable, layout: SeriesLayout, zones: readonly string[]) {
  const otherMarketOf = otherMarketFinder(table, zones);
  const rows: Row[] = [];
  let firstOther: OtherMarket | undefined;
  let cellCount = 0;
  const series = await readSeries<readonly Row[]>(table, layout, (row) => {
    cellCount += row.cells.length;
    if (cellCount > MAX_CELLS) throw table.file.refused("size", `has more than ${MAX_CELLS} cells`);

    const other = otherMarketOf(row);
    if (other === null) rows.push(row);
    else firstOther ??= other;
    return other === null ? rows : null;
  });

  if (rows.length > 0 || firstOther === undefined) return { rows, series };
  throw table.file.invalid(firstOther.line, firstOther.why, firstOther.fix);
}

function timedPrices(
  { file, rows }: PriceTable,
  series: Series<readonly Row[]>,
  priceOf: (row: Row) => PricePerKwh | null,
): readonly TimedPrice[] {
  const closing = series.groups
    .get(rows)
    ?.find(({ minuteOfDay, number }) => minuteOfDay === DAY_MINUTES && number === undefined);
  if (series.marks === "start" && closing !== undefined)
    throw file.invalid(
      closing.line,
      "it has the time 24:00, so its times mark the end of each price",
      "give the start of each price, or head the column with the word end",
    );

  const priceAt = (row: number) => priceOf(rows[row] as Row);
  const { slots } = series.timelineOf(rows, (row) => [Number(priceAt(row) ?? Number.NaN)]);
  return slots.flatMap(({ row, startMs, lengthMs }) => {
    const price = priceAt(row);
    return price === null ? [] : { startMs, endMs: startMs + lengthMs, price };
  });
}

function otherColumns(
  { headings, columns: { at: timeAt }, rows }: PriceTable,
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
