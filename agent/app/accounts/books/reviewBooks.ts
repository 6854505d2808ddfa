/**
 * Reviews the accounts for wrong amounts. It stores nothing, so a finding lasts exactly until its cause is corrected.
 *
 * @source docs/reference/accounts.md, "Findings of the review"
 */

import type { Finding } from "../../../api/printed/booksReview.ts";
import { mapPausably, withPauses } from "../../../base/pausable.ts";
import { readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { Accounting } from "../accounting.ts";
import { differenceFindings } from "../bills/differenceTexts.ts";
import { reviewBills } from "../legacy/reviewBills.ts";
import { hasRecentLegacyBills, ledgerFacts, upgradedOn } from "../legacy/reviewFacts.ts";
import { matchBankRows } from "./matchBankRows.ts";
import { type History, readHistory } from "./readHistory.ts";
import { reviewBank } from "./reviewBank.ts";
import { reviewPayments } from "./reviewPayments.ts";

/**
 * Returns the findings by account, each account's in the order in which to correct them.
 *
 * @throws BillingError `BILL_FILE_LOST` if an account's newest bill is lost, `SEPA_RECORD_DAMAGED`; FileError
 */
export async function reviewBooks(accounting: Accounting): Promise<Finding[]> {
  return [...(await recordFindings(accounting)), ...(await differenceFindings(accounting))];
}

async function recordFindings(accounting: Accounting): Promise<Finding[]> {
  const { kind, settings, tenants, dataDirectory } = accounting;
  const history = await readHistory(accounting);
  const { accounts, bankRows, terms } = history;
  const movements = accounts.flatMap((one) => one.movements);
  const details = await readBankDetails(dataDirectory);
  const listed = (await accounting.overview()).accounts;
  const shared = {
    ...terms,
    ...(await ledgerFacts(accounting)),
    kind,
    settings,
    upgradedOn: upgradedOn(history),
    adjustments: await readAdjustments(dataDirectory),
    originals: accounts
      .flatMap(({ issued }) =>
        issued.filter((bill) => bill.corrects === null && bill.figures.lines.length > 0),
      )
      .sort((one, other) => one.figures.fromMs - other.figures.fromMs),
    rows: matchBankRows(movements, bankRows, ({ amount }) => terms.round(amount, terms)),
    lastFileMs: Math.max(0, ...accounts.map(({ orders }) => orders.at(-1)?.batch.createdMs ?? 0)),
  };
  const findingsOf = (one: History["accounts"][number]) => {
    const { account } = one;
    const hasLeft = !listed.some((it) => it.account === account && it.stays.some(({ to }) => to === null));
    const facts = { ...shared, hasLeft, recipient: details[account] };
    return [...reviewBills(one, facts), ...reviewPayments(one, facts)].map((fault) => ({
      account,
      name: tenants[account as SiteAccount]?.name ?? "",
      currency: settings.currency,
      changes: [],
      ...fault,
      cents: Math.abs(fault.cents),
    }));
  };
  const ofAccounts = await withPauses(mapPausably(accounts, findingsOf, { every: 1 }));
  return [...(await reviewBank(accounting, history)), ...ofAccounts.flat()];
}

/** Counts the findings to remind a treasurer of. It reads only one bill, unless there are recent legacy bills. */
export async function countFindings(accounting: Accounting): Promise<number> {
  if (!(await hasRecentLegacyBills(accounting))) return 0;
  return (await recordFindings(accounting)).filter(({ account }) => account !== "").length;
}
