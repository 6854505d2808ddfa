/** The arguments and options that tell `edso estimate` which files to read, and how. */
import { existsSync } from "node:fs";
import { type Command, Option } from "commander";
import { EstimateError } from "../../app/estimate/estimateError.ts";
import { UNITS, unitNamed } from "../../app/estimate/meterData/energyValues.ts";
import type { NamedFile } from "../../app/estimate/meterData/homes.ts";
import type { NamedColumns } from "../../app/estimate/meterData/layouts.ts";
import { MAX_VALUES, type ReadOptions } from "../../app/estimate/meterData/meterFile.ts";
import { readMeterFile } from "../../app/estimate/meterData/readMeterFile.ts";
import { readOperatorMeters } from "../../app/estimate/readOperatorMeters.ts";
import { usageError } from "../../app/failures/appError.ts";
import { isTimeZone, timeZoneFix } from "../../input/localTime.ts";
import { quoted } from "../../input/series/seriesFile.ts";
import { fixedZone, type Zone, zoneNamed } from "../../input/timestamps.ts";
import { DATE_ORDERS, type DateOrder } from "../../input/valueParsers.ts";
import { collect } from "../shared/options/values.ts";
import { type Display, withProgress } from "../shared/terminal/progress.ts";

/** Twelve monthly files in each direction for 200 homes fit. */
const MAX_FILES = 5_000;

export type DataFlags = Partial<
  Record<`${"start" | "end" | "import" | "export" | "net"}Column`, readonly string[]>
> &
  Partial<Record<"unit" | "fileTimeZone", string>> & { readonly dates?: DateOrder };

export function withDataOptions(command: Command): Command {
  return command
    .optionsGroup("Meter data:")
    .option(
      "--start-column <heading>",
      "column with the start of each reading, by heading or by position such as '#2'; repeat it for separate date and time columns",
      collect,
    )
    .addOption(
      new Option("--end-column <heading>", "like --start-column, for the end of each reading")
        .argParser<readonly string[]>(collect)
        .conflicts("startColumn"),
    )
    .option(
      "--import-column <heading>",
      "column with the import from the grid, or the consumption; repeat it to add columns",
      collect,
    )
    .option(
      "--export-column <heading>",
      "column with the export to the grid, or the generation; repeat it to add columns",
      collect,
    )
    .addOption(
      new Option("--net-column <heading>", "column with the import, and the export as negative values")
        .argParser<readonly string[]>(collect)
        .conflicts(["importColumn", "exportColumn"]),
    )
    .option(
      "--unit <unit>",
      "unit of values for which the file names none: Wh, kWh, MWh, W or kW (default for plain files: Wh)",
    )
    .addOption(
      new Option("--dates <order>", "order of day and month in dates such as 01/02/2026").choices(
        DATE_ORDERS,
      ),
    )
    .option(
      "--file-time-zone <zone>",
      "time zone or UTC offset of the times in the files (default: the file's, the utility's, or the street's)",
    );
}

/**
 * Checks the name of a time zone, and returns it.
 *
 * @throws AppError `CLI_USAGE`
 */
export function timeZoneOption(option: string, name: string): string {
  if (isTimeZone(name)) return name;
  throw usageError(`${option} ${JSON.stringify(name)} is not a known time zone`, timeZoneFix(name));
}

/**
 * Converts the options for the readers.
 *
 * @param streetZone applies to files whose format has no time zone of its own
 * @throws AppError `CLI_USAGE`
 */
export function readOptionsOf(flags: DataFlags, intervalMs: number, streetZone: string): ReadOptions {
  const unit = unitNamed(flags.unit ?? "");
  if (flags.unit !== undefined && unit === undefined)
    throw usageError(`invalid --unit ${JSON.stringify(flags.unit)}`, `use one of ${UNITS.join(", ")}`);
  const { fileTimeZone } = flags;
  const given =
    fileTimeZone === undefined
      ? null
      : (fixedZone(fileTimeZone) ?? zoneNamed(timeZoneOption("--file-time-zone", fileTimeZone)));
  const zones = new Map<string, Zone>();
  const zoneOf = (name = streetZone) => {
    const zone = given ?? zones.get(name) ?? zoneNamed(name);
    zones.set(name, zone);
    return zone;
  };
  return {
    intervalMs,
    named: namedColumns(flags),
    unit,
    dateOrder: flags.dates,
    hasGivenZone: given !== null,
    zoneOf,
  };
}

/**
 * Reads the files of the command line. Each argument is a path, or `NAME=PATH`.
 *
 * @throws FileError; EstimateError; AppError `CLI_USAGE`
 */
export async function readFiles(
  args: readonly string[],
  options: ReadOptions,
  terminal: Display,
): Promise<readonly NamedFile[]> {
  if (args.length > MAX_FILES)
    throw new EstimateError("ESTIMATE_TOO_LARGE", { why: `more than ${MAX_FILES} files were given` });
  const files: NamedFile[] = [];
  let values = 0;
  await withProgress(terminal, { label: "Reading", total: args.length, unit: "files" }, async (report) => {
    for (const argument of args) {
      // A file may have an equals sign in its name.
      const [, name = null, path = argument] =
        (!existsSync(argument) && /^([^=]*\S[^=]*)=(.+)$/.exec(argument)) || [];
      const file = (await readOperatorMeters(path, options)) ?? (await readMeterFile(path, options));
      values += file.channels.reduce((sum, { series }) => sum + series.milliWh.length, 0);
      if (values > MAX_VALUES)
        throw new EstimateError("ESTIMATE_TOO_LARGE", {
          why: `the files have more than ${MAX_VALUES} values`,
        });
      report(files.push({ name, file }));
    }
  });
  const read = files.flatMap(({ file }) => file.named ?? []);
  const unused = options.named?.energy.find(({ heading }) => !read.includes(heading));
  if (unused === undefined) return files;
  throw usageError(
    `no file has the column ${quoted(unused.heading)} together with the named time column`,
    "check the headings, or leave out the option",
  );
}

function namedColumns({
  startColumn,
  endColumn,
  importColumn,
  exportColumn,
  netColumn,
}: DataFlags): NamedColumns | null {
  const time = startColumn ?? endColumn ?? [];
  const energy = (
    [
      [importColumn, "used"],
      [exportColumn, "made"],
      [netColumn, "net"],
    ] as const
  ).flatMap(([headings = [], flow]) => [...new Set(headings)].map((heading) => ({ heading, flow })));
  if (time.length + energy.length === 0) return null;
  if (time.length >= 1 && time.length <= 2 && energy.length > 0)
    return { marks: startColumn === undefined ? "end" : "start", time, energy };
  throw usageError(
    "named columns need one or two columns for the time, and at least one for the energy",
    "give --start-column or --end-column, and --import-column, --export-column or --net-column",
  );
}
