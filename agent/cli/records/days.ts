/** Parses and formats the days of records. All days are in UTC. */
import type { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { DAY_SECONDS, dayStart, LATEST_SECONDS, type TimeRange } from "../../core/records/timeRange.ts";
import { laterDate } from "../../input/calendar.ts";
import { type TypedTime, timeIn } from "../../input/typedTime.ts";

/** The options that {@link withDays} adds. */
export type DayFlags = { readonly from?: string; readonly to?: string };

export function withDays(command: Command): Command {
  return command
    .option("--from <day>", "first day or month (UTC): 2027-01-31, 2027-01, yesterday or today")
    .option("--to <day>", "end before this day or month (default: the one after --from)");
}

/**
 * Parses `--from` and `--to` into a time range.
 *
 * @throws AppError `CLI_USAGE`
 */
export function dayRangeOption({ from, to }: DayFlags, nowMs: number): TimeRange {
  if (from === undefined)
    throw usageError("--from is missing", "add a day or a month, such as --from yesterday");
  const first = typedDay("--from", from, nowMs);
  const span = { from: first.atMs / 1_000, to: dayOption("--to", to ?? laterDate(first.date, 1), nowMs) };
  if (span.from < span.to) return span;
  throw usageError(
    "--to must be later than --from",
    "the period ends before --to; for a single day, leave --to out",
  );
}

/**
 * Parses a day or a month, and returns its start in Unix seconds.
 *
 * @throws AppError `CLI_USAGE`
 */
export function dayOption(option: string, typed: string, nowMs: number): number {
  return typedDay(option, typed, nowMs).atMs / 1_000;
}

function typedDay(option: string, typed: string, nowMs: number): TypedTime {
  const day = timeIn(["month", "day"], typed, { nowMs });
  if (day !== null && day.date >= "1970" && day.date < "9999") return day;
  throw usageError(
    `invalid ${option} ${JSON.stringify(typed)}`,
    "use a day (2027-01-31, yesterday, today) or a month (2027-01)",
  );
}

/** Formats Unix seconds as a UTC date, followed by the time of day unless it is midnight. */
export function instantText(seconds: number): string {
  return new Date(seconds * 1_000)
    .toISOString()
    .replace(/T00:00:00.*|\.000Z/, "")
    .replace("T", " ");
}

/** Formats a time range. A range of whole days is shown with its last day, inclusive. */
export function dayRangeText({ from, to }: TimeRange): string {
  if (from === 0) return to === LATEST_SECONDS ? "all days" : `before ${instantText(to)}`;
  const isWholeDays = from === dayStart(from) && to === dayStart(to);
  const last = isWholeDays ? to - DAY_SECONDS : to;
  return last === from ? instantText(from) : `${instantText(from)} to ${instantText(last)}`;
}
