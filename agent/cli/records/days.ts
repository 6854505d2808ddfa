/** Days of records, as they are typed and shown: those of UTC. */
import type { Command } from "commander";
import { isDate, laterDate } from "../../config/calendar.ts";
import { DAY_SECONDS, dayStart, LATEST_SECONDS, type Span } from "../../core/records/span.ts";
import { usageError } from "../failures/cliError.ts";

const DAY_LENGTH = "2027-01-31".length;

/** Options that {@link withDays} adds. */
export type DayFlags = { readonly from?: string; readonly to?: string };

export function withDays(command: Command): Command {
  return command
    .option("--from <day>", "day or month (UTC) that it begins with: 2027-01-31, 2027-01, yesterday, today")
    .option("--to <day>", "the same, that it ends before (default: the one after --from)");
}

/** @throws CliError `CLI_USAGE` */
export function spanOption({ from, to }: DayFlags): Span {
  if (from === undefined)
    throw usageError("no --from is given", "name the day or the month, such as --from yesterday");
  const span = { from: dayOption("--from", from), to: dayOption("--to", to ?? laterDate(dateOf(from), 1)) };
  if (span.from < span.to) return span;
  throw usageError(
    "--to is not after --from",
    "--to names the first day that is left out; one day needs none",
  );
}

/** @returns its first second @throws CliError `CLI_USAGE` */
export function dayOption(option: string, typed: string): number {
  const date = dateOf(typed);
  if (isDate(date) && date >= "1970" && date < "9999") return Date.parse(date) / 1_000;
  throw usageError(
    `${option} is ${JSON.stringify(typed)}`,
    "write a day (2027-01-31, yesterday, today) or a month (2027-01)",
  );
}

/** With the time of day where it is not midnight. */
export function instantText(seconds: number): string {
  return new Date(seconds * 1_000)
    .toISOString()
    .replace(/T00:00:00.*|\.000Z/, "")
    .replace("T", " ");
}

export function spanText({ from, to }: Span): string {
  if (from === 0) return to === LATEST_SECONDS ? "all days" : `before ${instantText(to)}`;
  const isWholeDays = from === dayStart(from) && to === dayStart(to);
  const last = isWholeDays ? to - DAY_SECONDS : to;
  return last === from ? instantText(from) : `${instantText(from)} to ${instantText(last)}`;
}

function dateOf(typed: string): string {
  const back = ["today", "yesterday"].indexOf(typed);
  return back < 0 ? typed : laterDate(new Date(Date.now()).toISOString().slice(0, DAY_LENGTH), -back);
}
