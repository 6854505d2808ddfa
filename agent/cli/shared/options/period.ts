/** The period of a report: `--from`, `--to`, and the time zone in which days start. */
import type { Command } from "commander";
import { usageError } from "../../../app/failures/appError.ts";
import type { WantedPeriod } from "../../../app/statements/householdLedger.ts";
import type { GenesisBody } from "../../../core/membership/genesis.ts";
import { type IntervalIndex, intervalIndex } from "../../../core/units.ts";
import { intervalFrom, isDate } from "../../../input/calendar.ts";
import { isTimeZone, LocalTime, machineTimeZone, timeZoneFix } from "../../../input/localTime.ts";
import { isRelativeDay, timeIn } from "../../../input/typedTime.ts";
import type { CliDependencies } from "../dependencies.ts";

const NUMBER = /^\d{1,12}$/;
const DATE_IN_DIGITS = /^(20\d\d)(?:(\d\d)(\d\d)?)?$/;
/** The last day that has a four-digit year. */
const LATEST_MS = Date.UTC(9999, 11, 31);
const FORMS =
  "use a day (2026-11-26, today, yesterday), a month (2026-11), a timestamp (2026-11-26T09:30+02:00, or Z for UTC) or an interval number";

/** Options that {@link withPeriod} adds. */
export type PeriodFlags = { readonly from?: string; readonly to?: string; readonly timeZone?: string };

type Intervals = Pick<GenesisBody, "intervalMs" | "firstInterval">;

export function withPeriod(command: Command): Command {
  return command
    .option(
      "--from <time>",
      "start: a day, month, timestamp or interval (default: the first settled interval)",
    )
    .option("--to <time>", "end, exclusive, in the same forms (default: after the last settled interval)")
    .option("--time-zone <zone>", "time zone, such as Europe/Vienna, UTC or local");
}

/**
 * Returns the time zone for a report. It prints a note if a day is interpreted in UTC although local time
 * differs.
 *
 * @param usual the zone to use without `--time-zone`
 * @param streetZone the street's time zone, if it has one. It is the local time, unless `--time-zone local`
 *   asks for this computer's.
 * @throws AppError `CLI_USAGE`
 */
export function timeOf(
  { from = "", to = "", timeZone }: PeriodFlags,
  { env, terminal }: Pick<CliDependencies, "env" | "terminal">,
  usual: "local" | "UTC",
  streetZone: string | null = null,
): LocalTime {
  const isOfStreet = timeZone === undefined && streetZone !== null && isTimeZone(streetZone);
  const local = isOfStreet ? streetZone : machineTimeZone(env);
  const named = timeZone ?? ([from, to].some(isRelativeDay) ? "local" : usual);
  const zone = named === "local" ? local : named;
  if (!isTimeZone(zone)) throw usageError(`invalid --time-zone ${JSON.stringify(zone)}`, timeZoneFix(zone));
  const hasDay = [from, to].some((text) => !NUMBER.test(text) && timeIn(["month", "day"], text) !== null);
  if (timeZone === undefined && zone !== local && !local.endsWith("UTC") && hasDay)
    terminal.error(
      `edso: days are in UTC; add --time-zone ${isOfStreet ? `${local} for local days` : `local to use ${local}`}\n`,
    );
  return new LocalTime(zone);
}

/**
 * Parses `--from` and `--to` into intervals.
 *
 * @throws AppError `CLI_USAGE`
 */
export function wantedPeriod(
  { from, to }: PeriodFlags,
  time: LocalTime,
  street: Intervals,
  nowMs: number,
): WantedPeriod {
  return {
    from: from === undefined ? null : intervalOption("--from", from, time, street, nowMs),
    to: to === undefined ? null : intervalOption("--to", to, time, street, nowMs),
  };
}

/** Parses an interval number, or a time, which selects the first interval that starts at or after it. */
export function intervalOption(
  option: string,
  text: string,
  time: LocalTime,
  street: Intervals,
  nowMs: number,
): IntervalIndex {
  if (NUMBER.test(text)) return numbered(option, text, street, nowMs);
  const read = timeIn(["month", "day", "offset"], text, { time, nowMs });
  if (read !== null && read.date >= "1970")
    return intervalFrom(Math.min(read.atMs, LATEST_MS), street.intervalMs);
  const date = /^\d{4}-\d\d(-\d\d)?/.exec(text)?.[0];
  if (date === undefined || isDate(date)) throw usageError(`${option} ${text} is not a valid time`, FORMS);
  throw usageError(
    `${option} ${text}: there is no such day`,
    "use year-month-day; to include a whole month, end at the first day of the next",
  );
}

/**
 * Parses an interval number. Digits that look like a date are accepted only if the street has had that
 * interval.
 */
function numbered(
  option: string,
  text: string,
  { intervalMs, firstInterval }: Intervals,
  nowMs: number,
): IntervalIndex {
  const interval = Number(text);
  const [, year, month = "01", day = "01"] = DATE_IN_DIGITS.exec(text) ?? [];
  const date = `${year}-${month}-${day}`;
  if (isDate(date) && (interval < firstInterval || interval * intervalMs > nowMs))
    throw usageError(
      `${option} ${text} is not an interval of this street`,
      `if you mean the day, use ${date}`,
    );
  return intervalIndex(Math.min(interval, intervalFrom(LATEST_MS, intervalMs)));
}
