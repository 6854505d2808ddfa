/** Parses the accounts, names and times that a site's manager types into a command or a form. */

import { TENANT_TEXT } from "../../../config/stored/tenantsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { readSiteAccount, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import { intervalFrom } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { readTime } from "../../../input/typedTime.ts";
import { dateReader, type Parsed } from "../../../input/valueParsers.ts";
import { BillingError } from "../billingError.ts";
import { ALL_TIME, accountsOf, localText, type SiteAccounts, settledPart } from "./siteAccounts.ts";

/** The end of a lease may be known this many years ahead. A later date is treated as a typo in the year. */
const MOST_YEARS_AHEAD = 3;
const YEAR_MS = 366 * 86_400_000;

/**
 * Parses an account number and checks that the account exists.
 *
 * @throws BillingError `ACCOUNT_UNKNOWN`
 */
export function knownAccount(
  { siteAccounts }: { readonly siteAccounts: SiteAccounts },
  text: string,
): SiteAccount {
  const account = readSiteAccount(text);
  if (account !== null && accountsOf(siteAccounts).includes(account)) return account;
  throw new BillingError("ACCOUNT_UNKNOWN", { why: msg`account ${text} does not exist` });
}

/** Normalises a tenant's name or address to one line, and validates it. */
export function parseTenantText(text: string): Parsed<string> {
  const value = text
    .trim()
    .normalize()
    .replace(/\s*\n\s*/g, ", ")
    .replace(/\s+/g, " ");
  return TENANT_TEXT.test(value)
    ? { value }
    : {
        message: msg`is too long or contains control characters`,
        fix: msg`use one line of at most 160 characters`,
      };
}

/** Parses a day, or a day and a time in the site's time zone, and returns the interval that starts then. */
export function intervalOf(
  siteAccounts: Parameters<typeof localText>[0] & { readonly state: { readonly nextInterval: number } },
  text: string,
  nowMs: number,
  readDate = dateReader([]),
): Parsed<IntervalIndex> {
  const { time, genesis, state } = siteAccounts;
  const read = readTime(text, { time, nowMs, readDate });
  if (!("value" in read)) return read;
  const { form, atMs } = read.value;
  if (atMs < 0 || atMs > state.nextInterval * genesis.intervalMs + MOST_YEARS_AHEAD * YEAR_MS)
    return { message: msg`${text} is too far from today`, fix: msg`check the year` };
  const value = intervalFrom(atMs, genesis.intervalMs);
  return form === "month" || form === "day" || atMs % genesis.intervalMs === 0
    ? { value }
    : { message: msg`no interval starts at ${text}`, fix: msg`use ${localText(siteAccounts, value)}` };
}

/**
 * Returns the period after checking that the ledger has settled it to its end.
 *
 * @throws BillingError `BILL_NOT_SETTLED`
 */
export function settledWhole(siteAccounts: SiteAccounts, period: Period): Period {
  const settled = settledPart(siteAccounts, ALL_TIME);
  if (period.to > settled.to || period.to <= settled.from)
    throw new BillingError("BILL_NOT_SETTLED", {
      why: msg`the ledger is settled only from ${localText(siteAccounts, settled.from)} to ${localText(siteAccounts, settled.to)}`,
    });
  return period;
}
