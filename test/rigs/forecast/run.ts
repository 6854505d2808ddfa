/**
 * Runs the dashboard's forecast over the past of some homes, and compares it with "same as yesterday": `npm run
 * rig -- forecast [FILE]`. A forecast is made at the start of every hour, from the intervals before it alone.
 */
import { readFileSync } from "node:fs";
import { forecastOf } from "../../../agent/app/statements/streetForecast.ts";
import { madeUpBalancesWh } from "../../support/market/madeUpBalances.ts";
import { parseFlags, runRig, type Totals, UsageError, valueFlag, whole } from "../rig.ts";

const HOUR_MS = 3_600_000;
const QUARTERS = 4;
const TIMING = { intervalMs: HOUR_MS / QUARTERS, timeLapse: 1, firstInterval: 0 as never };
/** The first week only teaches the forecast, as it does in a new street. */
const FIRST_HOUR = 7 * 24;
const LEAST_GAIN_PERCENT = 10;
/** The rows of the report: a name, the first and the last hour ahead, and whether the gain is required. */
const ROWS = [
  ["all 24 hours", 0, 23, true],
  ["the current hour", 0, 0, false],
  ["1 to 5 hours ahead", 1, 5, false],
  ["6 to 23 hours ahead", 6, 23, false],
] as const;

type Options = { readonly source: string; readonly hourlyWh: readonly number[] };
type Miss = { readonly ahead: number; readonly forecastW: number; readonly yesterdayW: number };

process.exitCode = await runRig({
  name: "forecast",
  usage: `npm run rig -- forecast [FILE] [--days 28]
FILE is a CSV file with one row for each hour: the column "start", and Wh in columns that end in _used and _made.
Without a file, the rig makes up eight homes for --days days.`,
  read,
  run,
});

function read(args: readonly string[]): Options {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: { days: valueFlag(28) },
  });
  const [path, other] = positionals;
  if (other !== undefined) throw new UsageError(`unexpected argument ${JSON.stringify(other)}`);
  if (path !== undefined) return { source: path, hourlyWh: readHours(path) };
  return { source: "made-up homes", hourlyWh: madeUpBalancesWh(whole("days", values.days, 9, 400), 60) };
}

/** Returns the balance of all homes in each hour of a file. */
function readHours(path: string): readonly number[] {
  const [headings = [], ...rows] = readText(path)
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(","));
  const signs = headings.map((name) => (name.endsWith("_made") ? 1 : name.endsWith("_used") ? -1 : 0));
  if (headings[0] !== "start" || !signs.includes(-1))
    throw new UsageError(`${path} needs the column "start" first, and columns that end in _used and _made`);
  if (rows.length < FIRST_HOUR + 24) throw new UsageError(`${path} has fewer than eight days`);
  return rows.map((cells, hour) => {
    const wh = signs.reduce<number>(
      (sum, sign, at) => (sign === 0 ? sum : sum + sign * Number(cells[at] || "-")),
      0,
    );
    if (Number.isNaN(wh) || Date.parse(cells[0]!) !== Date.parse(rows[0]![0]!) + hour * HOUR_MS)
      throw new UsageError(`line ${hour + 2} of ${path} is not the next hour, or lacks a number`);
    return wh;
  });
}

function readText(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${(error as Error).message}`);
  }
}

function run({ source, hourlyWh }: Options): Totals {
  const quartersWh = hourlyWh.flatMap((wh) => Array<number>(QUARTERS).fill(wh / QUARTERS));
  const misses: Miss[] = [];
  const startedMs = performance.now();
  for (let hour = FIRST_HOUR; hour + 24 <= hourlyWh.length; hour++) {
    const { hours } = forecastOf(
      { from: 0, wh: quartersWh.slice(0, hour * QUARTERS) },
      TIMING,
      hour * HOUR_MS,
    );
    for (const [ahead, { fromMs, spareW }] of hours.entries()) {
      const measured = hourlyWh[fromMs / HOUR_MS]!;
      const yesterday = hourlyWh[fromMs / HOUR_MS - 24]!;
      const forecastW = Math.abs((spareW ?? Number.NaN) - measured);
      misses.push({ ahead, forecastW, yesterdayW: Math.abs(yesterday - measured) });
    }
  }
  const forecasts = misses.length / 24;
  const eachMs = ((performance.now() - startedMs) / forecasts).toFixed(1);
  console.log(`${source}: ${forecasts} forecasts of 24 hours, ${eachMs} ms each; mean absolute error in W`);
  console.log(line("", "forecast", "yesterday", "better by"));
  const failed = ROWS.filter(([name, first, last, isRequired]) => {
    const some = misses.filter(({ ahead }) => first <= ahead && ahead <= last);
    const mean = (key: "forecastW" | "yesterdayW") =>
      some.reduce((sum, one) => sum + one[key], 0) / some.length;
    const gain = 100 * (1 - mean("forecastW") / mean("yesterdayW"));
    console.log(
      line(name, mean("forecastW").toFixed(0), mean("yesterdayW").toFixed(0), `${gain.toFixed(1)} %`),
    );
    return isRequired && !(gain >= LEAST_GAIN_PERCENT);
  }).length;
  console.log(`Over all 24 hours, the forecast must be at least ${LEAST_GAIN_PERCENT} % better.`);
  return { passed: 1 - failed, failed };
}

function line(name: string, ...cells: readonly string[]): string {
  return name.padEnd(22) + cells.map((cell) => cell.padStart(11)).join("");
}
