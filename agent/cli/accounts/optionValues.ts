/**
 * Parses the accounts, amounts and times that a site manager types. An invalid option throws AppError
 * `CLI_USAGE`.
 */

import type { Command } from "commander";
import { Option } from "commander";
import type { Accounting } from "../../app/accounts/accounting.ts";
import { recipientAccount } from "../../app/accounts/recipients.ts";
import { intervalOf, parseTenantText } from "../../app/accounts/site/typedValues.ts";
import { householdOf } from "../../app/accounts/street/streetAccounts.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { Tenant } from "../../config/stored/tenantsFile.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { LocalTime } from "../../input/localTime.ts";
import { timeIn } from "../../input/typedTime.ts";
import { DATE_ORDERS, dateReader, type Parsed } from "../../input/valueParsers.ts";
import { parseAmount } from "../../input/writtenAmount.ts";
import type { Session } from "./session.ts";

export const CASHIER_KEYS = [
  "--cashier-keys <dir>",
  "sign with the cashier's keys in this directory",
] as const;

export function optionOf<Value>(option: string, read: Parsed<Value>): Value {
  if ("value" in read) return read.value;
  throw usageError(`${option}: ${read.message}`, read.fix);
}

export function amountOption({ accounting }: Session, option: string, text: string): bigint {
  return optionOf(option, parseAmount(text, accounting.settings.currency));
}

/** Finds a recipient's account by its number, or in a street also by the name of its home. */
export function namedAccount({ accounting }: Session, text: string): string {
  return accounting.kind === "street"
    ? householdOf(accounting.street, text).account
    : recipientAccount(accounting, text);
}

/** Parses a day in the time zone of the accounts. A time after it is ignored, as in a bank file. */
export function dayOption({ accounting }: Session, option: string, text: string): string {
  const context = { time: new LocalTime(accounting.settings.timeZone), nowMs: accounting.nowMs() };
  return timeIn(["day"], text, context)?.date ?? optionOf(option, dateReader([])(text));
}

export function withSettledPeriod(command: Command): Command {
  return command
    .requiredOption("--from <day>", "first day of the period")
    .requiredOption("--to <day>", "first day after the period");
}

/** Parses `--from` and `--to` in the time zone of the accounts. */
export function periodOptions(
  { accounting }: Session,
  flags: Readonly<Record<"from" | "to", string>>,
): Period {
  const accounts = calendarOf(accounting);
  const nowMs = accounting.nowMs();
  const from = optionOf("--from", intervalOf(accounts, flags.from, nowMs));
  const to = optionOf("--to", intervalOf(accounts, flags.to, nowMs));
  if (to <= from)
    throw usageError(
      "--to must be later than --from",
      "the period ends before --to; for a single day, use the next day as --to",
    );
  return { from, to };
}

function calendarOf(accounting: Accounting): Parameters<typeof intervalOf>[0] {
  if (accounting.kind !== "community")
    return accounting.kind === "site" ? accounting.site.siteAccounts : accounting.street;
  const { community, intervalMs } = accounting;
  return {
    time: community.time,
    genesis: { intervalMs },
    state: { nextInterval: accounting.nowMs() / intervalMs },
  };
}

export function datesOption(): Option {
  return new Option(
    "--dates <order>",
    "order of day and month in the file, for ambiguous dates such as 01/02/2027",
  ).choices(DATE_ORDERS);
}

/** Parses `--name` and `--address`, as far as they are given. */
export function tenantOptions({ name, address }: Partial<Pick<Tenant, "name" | "address">>): Partial<Tenant> {
  return {
    ...(name !== undefined && { name: optionOf("--name", parseTenantText(name)) }),
    ...(address !== undefined && { address: optionOf("--address", parseTenantText(address)) }),
  };
}
