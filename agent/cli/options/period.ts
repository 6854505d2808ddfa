/** Which time a report is about: `--from`, `--to`, and the zone whose midnight begins a day. */
import type { Command } from "commander";
import { dateAt, firstOfDate, intervalFrom, isDate, laterDate } from "../../config/calendar.ts";
import { isTimeZone, LocalTime, machineTimeZone, timeZoneFix } from "../../config/localTime.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import type { CliDependencies } from "../dependencies.ts";
import { usageError } from "../failures/cliError.ts";

const DATE = /^\d{4}-\d\d(-\d\d)?$/;
/** To the minute or finer, with its offset. @source RFC 3339 */
const INSTANT = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(:\d\d(\.\d{1,3})?)?(Z|[+-]\d\d:\d\d)$/;
const NUMBER = /^\d{1,12}$/;
const DATE_IN_DIGITS = /^(20\d\d)(?:(\d\d)(\d\d)?)?$/;
const DAYS_FROM_TODAY = new Map([
  ["today", 0],
  ["yesterday", -1],
]);
/** The last day with a year of four digits. */
const LATEST_MS = Date.UTC(9999, 11, 31);
const FORMS =
  "write a day (2026-11-26, today, yesterday), a month (2026-11), an instant (2026-11-26T09:30+02:00, or Z for UTC) or the number of an interval";

/** Options that {@link withPeriod} adds. */
export type PeriodFlags = { readonly from?: string; readonly to?: string; readonly timeZone?: string };

/** Intervals `[from, to)`; an end that is null is as far as the ledger goes. */
export type WantedPeriod = { readonly from: IntervalIndex | null; readonly to: IntervalIndex | null };

type Intervals = Pick<GenesisBody, "intervalMs" | "firstInterval">;

export function withPeriod(command: Command): Command {
  return command
    .option(
      "--from <time>",
      "day, month, instant or interval that it begins with (default: the first settled)",
    )
    .option("--to <time>", "the same, that it ends before (default: after the last settled)")
    .option("--time-zone <zone>", "of days and times: Europe/Vienna, UTC, or local for this computer's");
}

/**
 * @param usual without `--time-zone`; who names a day of UTC where clocks say otherwise is told so
 * @throws CliError `CLI_USAGE`
 */
export function timeOf(
  { from = "", to = "", timeZone }: PeriodFlags,
  { env, terminal }: Pick<CliDependencies, "env" | "terminal">,
  usual: "local" | "UTC",
): LocalTime {
  const local = machineTimeZone(env);
  const named = timeZone ?? ([from, to].some((text) => DAYS_FROM_TODAY.has(text)) ? "local" : usual);
  const zone = named === "local" ? local : named;
  if (!isTimeZone(zone)) throw usageError(`--time-zone is ${JSON.stringify(zone)}`, timeZoneFix(zone));
  if (timeZone === undefined && zone !== local && !local.endsWith("UTC") && [from, to].some(isDate))
    terminal.error(`edso: days are those of UTC; for those of ${local} add --time-zone local\n`);
  return new LocalTime(zone);
}

/** @throws CliError `CLI_USAGE` */
export function wantedPeriod({ from, to }: PeriodFlags, time: LocalTime, street: Intervals): WantedPeriod {
  return {
    from: from === undefined ? null : intervalOption("--from", from, time, street),
    to: to === undefined ? null : intervalOption("--to", to, time, street),
  };
}

/** The interval with that number, or the first that begins at or after that time. */
export function intervalOption(
  option: string,
  text: string,
  time: LocalTime,
  street: Intervals,
): IntervalIndex {
  if (NUMBER.test(text)) return numbered(option, text, street);
  const days = DAYS_FROM_TODAY.get(text);
  const written = days === undefined ? text : laterDate(dateAt(time, Date.now()), days);
  const date = DATE.test(written) ? written : INSTANT.exec(written)?.[1];
  if (date !== undefined && !isDate(date))
    throw usageError(
      `${option} ${text}: there is no such day`,
      "write year-month-day; a whole month ends before the first of the next",
    );
  const atMs = date === undefined ? Number.NaN : Date.parse(written.replace(" ", "T"));
  if (!(atMs >= 0 && atMs <= LATEST_MS)) throw usageError(`${option} ${text} is no instant`, FORMS);
  return date === written
    ? firstOfDate(time, date, street.intervalMs)
    : intervalFrom(atMs, street.intervalMs);
}

/** Digits that read as a date are an interval only where the street has had it. */
function numbered(option: string, text: string, { intervalMs, firstInterval }: Intervals): IntervalIndex {
  const interval = Number(text);
  const [, year, month = "01", day = "01"] = DATE_IN_DIGITS.exec(text) ?? [];
  const date = `${year}-${month}-${day}`;
  if (isDate(date) && (interval < firstInterval || interval * intervalMs > Date.now()))
    throw usageError(`${option} ${text} is no interval of this street`, `for the day write ${date}`);
  return intervalIndex(Math.min(interval, intervalFrom(LATEST_MS, intervalMs)));
}
