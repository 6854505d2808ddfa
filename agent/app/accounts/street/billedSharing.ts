/**
 * Decides whether a street's ledger may be billed, by how its shared energy left the supplier's bill.
 *
 * @source docs/reference/bills.md, "Which periods can be billed"
 */

import type { Period } from "../../../core/ledger/reports/statement.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import { dateAt, firstOfDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import { BillingError } from "../billingError.ts";
import { localText } from "../site/siteAccounts.ts";
import type { StreetAccounts } from "./streetAccounts.ts";

/** Returns the first time with an answer that overlaps a period, or undefined. */
export function firstWith(
  answers: readonly SharingPeriod[],
  sharing: SharingPeriod["sharing"],
  { from, to }: Period,
): SharingPeriod | undefined {
  return answers.find((one) => one.sharing === sharing && one.from < to && from < one.to);
}

/** Extends a period to a community that begins on the next day, because the hours before it belong to no whole day. */
export function upToCommunity(
  { time, genesis: { intervalMs } }: StreetAccounts,
  answers: readonly SharingPeriod[],
  period: Period,
): Period {
  const start = answers.find(({ sharing, to }) => isCommunity(sharing) && to > period.to)?.from ?? period.to;
  const midnight = firstOfDate(time, dateAt(time, start * intervalMs), intervalMs);
  return midnight === period.to ? { ...period, to: start } : period;
}

/**
 * Refuses a period in which the ledger does not say what the homes owe.
 *
 * @throws BillingError `BILL_REGISTERED`, `BILL_UNREGISTERED`
 */
export function assertBillable(
  street: StreetAccounts,
  answers: readonly SharingPeriod[],
  period: Period,
): void {
  const registered = firstWith(answers, "registered", period);
  const found = registered ?? firstWith(answers, "unregistered", period);
  if (found === undefined) return;
  const was = registered ? msg`a registered community` : msg`not registered`;
  const until = found.to < period.to ? msg` to ${localText(street, found.to)}` : "";
  throw new BillingError(registered ? "BILL_REGISTERED" : "BILL_UNREGISTERED", {
    why: msg`the street was ${was} from ${localText(street, found.from)}${until}`,
  });
}
