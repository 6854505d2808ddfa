/** Reads what the review needs to know about the time of the legacy bills. */

import { DAY_MS } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import type { Accounting } from "../accounting.ts";
import { currenciesOf } from "../bills/currencies.ts";
import { timeOf } from "../books/movement.ts";
import type { History } from "../books/readHistory.ts";
import { isLegacyBill } from "./billTerms.ts";
import type { BillFacts } from "./reviewBills.ts";

/** Reminders end after this time, because a street then no longer has the blocks for a correction. */
const REMINDER_MS = 400 * DAY_MS;

/** Reads only the oldest of the recent bills, because legacy bills come before all others. */
export async function hasRecentLegacyBills({
  issued,
  recipients,
  intervalMs,
  nowMs,
}: Accounting): Promise<boolean> {
  const first = issued.entries.find(
    ({ account, to }) => to * intervalMs > nowMs() - REMINDER_MS && recipients.includes(account),
  );
  const bill = first ? await issued.load(first) : null;
  return bill !== null && isLegacyBill(bill);
}

/** Returns the day after the last on which a release with legacy bills may have run, or an empty text without such bills. */
export function upgradedOn({ accounts, terms }: History): string {
  const bills = accounts.flatMap(({ issued }) => issued).sort((one, other) => one.issuedMs - other.issuedMs);
  const first = bills.find((bill) => !isLegacyBill(bill));
  if (!bills.some(isLegacyBill)) return "";
  return laterDate(first ? dateAt(timeOf(first), first.issuedMs) : terms.today, 1);
}

/** Returns the currencies of the ledger's prices, and from when the gateway can still correct a bill. */
export async function ledgerFacts(
  accounting: Accounting,
): Promise<Pick<BillFacts, "currencies" | "intervalMs" | "heldFromMs">> {
  const { intervalMs } = accounting;
  if (accounting.kind === "community") return { currencies: [], intervalMs, heldFromMs: 0 };
  const ledger =
    accounting.kind === "street" ? accounting.street.ledger : await accounting.site.keeper.states();
  const base = ledger.base.height === 0 ? 0 : ledger.base.nextInterval;
  const heldFrom = accounting.kind === "street" ? base : accounting.site.siteAccounts.since;
  return { currencies: await currenciesOf(ledger), intervalMs, heldFromMs: heldFrom * intervalMs };
}
