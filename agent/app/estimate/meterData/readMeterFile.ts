/** Opens a file of meter data, recognises its format and reads it. */

import { readInputFile } from "../../../files/inputFile.ts";
import { findInSheets, possibleTables } from "../../../input/series/findTable.ts";
import { isDated } from "../../../input/series/rowTimes.ts";
import { quoted, SeriesFile } from "../../../input/series/seriesFile.ts";
import { isFilled, type Sheet, sheetsOf, type View } from "../../../input/series/sheets.ts";
import { columnsNamed, layoutOf, type NamedColumns, namesOf } from "./layouts.ts";
import { METER_DATA, type MeterFile, type ReadOptions } from "./meterFile.ts";
import { isNem12Channel, readNem12 } from "./nem12.ts";
import { listed, readTable } from "./readTable.ts";
import { MAX_REGISTERS, type MeterTable } from "./tableRows.ts";
import { unfolded } from "./timesAcross.ts";

/** A year of quarter hours for 200 homes takes about 60 MB. */
export const MAX_FILE_BYTES = 134_217_728;
const MAX_HEADINGS_SHOWN = 12;
const NAME_COLUMNS =
  "name the columns with --start-column or --end-column, and --import-column or --export-column; docs/reference/meter-data.md lists the formats";
/** Tables that cannot be read by naming their columns, recognised by one of their cells. */
const OTHER_TABLES: readonly (readonly [cell: RegExp, what: string, fix: string])[] = [
  [/therms|m³/i, "a download for gas", "use the file for electricity"],
  [/^NEM12$/i, "a NEM12 file without a 200 record", "download the file again"],
  [
    /^NEM13$/i,
    "a NEM13 file, which has only the meter's counters",
    "ask for the interval data in NEM12 format",
  ],
];

/**
 * Reads a file of meter data in any supported format.
 *
 * @throws FileError as `readInputFile`; EstimateError
 */
export async function readMeterFile(path: string, options: ReadOptions): Promise<MeterFile> {
  const file = new SeriesFile(path, METER_DATA);
  const { sheets } = await sheetsOf(file, await readInputFile(path, MAX_FILE_BYTES));
  const recognised = findInSheets(file, sheets, (views) => readerOf(views, options));
  if (recognised === null) throw unknownFormat(file, sheets, options);
  const read = await recognised.found();

  const channels = read.channels.filter(({ series }) => series.to > series.from);
  if (channels.length === 0)
    throw file.refused(
      "invalid",
      "has no readings of electricity that cover a whole interval",
      "download a period for which the meter has sent readings",
    );

  const empty = read.channels.filter((channel) => !channels.includes(channel));
  const notes = [
    ...(sheets.length > 1 ? [`Only the sheet ${quoted(recognised.sheet)} was read.`] : []),
    ...read.notes,
    ...empty.map(({ owner, flow }) => `The file has no values for what ${owner || "the home"} ${flow}.`),
    ...optionNotes(read, options),
  ];
  return { ...read, channels, notes };
}

/** Names the options that were given but do not apply to a file. */
function optionNotes({ format, units }: MeterFile, { unit, hasGivenZone }: ReadOptions): readonly string[] {
  return [
    format === "nem12" && hasGivenZone && "NEM12 has a fixed time zone, so --file-time-zone does not apply.",
    unit !== undefined &&
      units.some((one) => one !== unit) &&
      `The unit in the file takes precedence over --unit ${unit}.`,
  ].filter((note) => note !== false);
}

/** Returns a function that reads a sheet, or undefined if the sheet has no known layout. */
function readerOf(views: readonly View[], options: ReadOptions): (() => Promise<MeterFile>) | undefined {
  const tables = possibleTables(views);
  for (const table of tables) {
    const { header, headings, headerLine, below } = table;
    if (isNem12Channel(header)) return () => readNem12(table, headerLine, options.intervalMs);

    const next = below.find(({ cells }) => isFilled(cells.slice(1)))?.cells ?? [];
    const isAboveTime = (at: number) => isDated(next[at] ?? "") && !isDated(header[at] ?? "");
    const layout = layoutOf(headings, options.named, isAboveTime);
    if (layout !== undefined) return () => readNamed({ ...table, layout }, options);
  }

  // Tables with a column for each time are tried only when no row is an ordinary header.
  for (const table of tables) {
    const long = unfolded(table);
    if (long !== undefined) return () => readTable(long, options);
  }
  return undefined;
}

/** Reads a table whose columns were found by their headings or positions, and records which the user named. */
async function readNamed(table: MeterTable, options: ReadOptions): Promise<MeterFile> {
  const named = table.layout.format === "named" ? options.named : null;
  checkHeadings(table, named);
  const isRead = (name: string) =>
    table.layout.columns.some(({ at }) => columnsNamed(table.headings, name).includes(at));
  return { ...(await readTable(table, options)), named: named === null ? [] : namesOf(named).filter(isRead) };
}

function checkHeadings({ file, headerLine, headings, layout }: MeterTable, named: NamedColumns | null): void {
  const { columns } = layout;
  if (columns.length > MAX_REGISTERS)
    throw file.refused("size", `has more than ${MAX_REGISTERS} columns of energy`);

  const names = named === null ? [] : namesOf(named);
  for (const name of names) {
    const found = columnsNamed(headings, name).map((at) => `#${at + 1} ${quoted(headings[at] ?? "")}`);
    if (found.length > 1)
      throw file.invalid(
        headerLine,
        `${quoted(name)} matches the columns ${listed(found)}`,
        "give the whole heading, or the position in quotes, such as '#3'",
      );
  }

  const keys = columns.map(({ home, flow, at }) =>
    home === undefined ? at : `${home.toLowerCase()} ${flow}`,
  );
  const isDoubled = (at: number) => named === null && headings.lastIndexOf(headings[at] ?? "") !== at;
  const twice = columns.find(({ at }, index) => keys.indexOf(keys[index] ?? "") !== index || isDoubled(at));
  if (twice !== undefined)
    throw file.invalid(
      headerLine,
      `the column ${quoted(twice.heading)} occurs twice`,
      "rename or remove one of them",
    );
}

function unknownFormat(file: SeriesFile, sheets: readonly Sheet[], options: ReadOptions): Error {
  // The row with the most words is probably the header.
  const widest = sheets
    .flatMap(({ views }) => possibleTables(views))
    .map(({ headings }) => headings.filter((heading) => /^[^\d]*\p{L}{2}/u.test(heading)))
    .reduce((one, other) => (other.length > one.length ? other : one), []);

  const [, what, fix] = OTHER_TABLES.find(([heading]) => widest.some((one) => heading.test(one))) ?? [];
  if (what !== undefined) return file.refused("format", `is ${what}`, fix);

  const shown = widest.slice(0, MAX_HEADINGS_SHOWN).map(quoted).join(", ");
  const lacks = options.named === null ? "is in no known format" : "does not have the named columns";
  return file.refused(
    "format",
    `${lacks}: ${shown === "" ? "it has no header" : `its headings are ${shown}`}`,
    NAME_COLUMNS,
  );
}
