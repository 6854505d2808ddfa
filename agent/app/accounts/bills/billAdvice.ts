/** Finds what the issuer should know about the bills of a run. */

import { isDeepStrictEqual } from "node:util";
import { groupsOf } from "../../../base/groupsOf.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { settingsOn } from "../../../config/policy/datedSettings.ts";
import { readBankBalances } from "../../../config/stored/bankBalancesFile.ts";
import { type BankDetailsByAccount, readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { readBankRows } from "../../../config/stored/bankRowsFiles.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import type { BillsPreview } from "../accountingViews.ts";
import { BillingError } from "../billingError.ts";
import { ONLY_OPEN } from "../books/accountRecords.ts";
import { gapText, rowOfLaterBill, statementGaps, unknownOrderText } from "../books/bankAgreement.ts";
import { linkOrders } from "../books/linkOrders.ts";
import type { MoneyRecords } from "../books/openItems.ts";
import { countFindings } from "../books/reviewBooks.ts";
import { qrBillWarnings } from "../document/swissQrBill.ts";
import { type Payee, payeeOfBill } from "../payee.ts";
import type { KeptDetail } from "./decideBill.ts";
import { differenceList } from "./differenceTexts.ts";
import type { Run, RunBill } from "./planRun.ts";
import { firstDayOf, periodSettings, ratesFor } from "./runParts.ts";
import { statusChangeDays, taxWarnings } from "./taxDetails.ts";

/** Three monthly statements. */
const RECENT_DAYS = 100;

export async function billAdvice(
  accounting: Accounting,
  run: Pick<Run<unknown>, "bills" | "period">,
): Promise<Pick<BillsPreview, "warnings" | "payee" | "differences">> {
  const { bills: planned } = run;
  return {
    payee: await payeeOf(accounting, planned),
    differences: differenceList(await accounting.differences("recent"), planned),
    warnings: [
      ...(await bankWarnings(accounting)),
      ...(await reminders(accounting)),
      ...(await waitingDebits(accounting, planned)),
      ...(await undatedChanges(accounting, planned)),
      ...(await billWarnings(accounting.dataDirectory, planned)),
    ],
  };
}

async function payeeOf({ issued }: Accounting, planned: readonly RunBill[]): Promise<Payee | null> {
  const first = planned.find(({ standing, bill }) => standing === "new" && bill.terms?.iban);
  const last = issued.entries.at(-1);
  return first ? payeeOfBill(first.bill, last && (await issued.load(last))) : null;
}

/** Only the recent statements matter for new bills. `edso books review` checks all of them. */
async function bankWarnings(accounting: Accounting): Promise<readonly string[]> {
  const { dataDirectory, settings, issued } = accounting;
  const statements = await readBankBalances(dataDirectory);
  const since = laterDate(todayOf(accounting), -RECENT_DAYS);
  const recent = statements.filter(({ last }) => last >= since);
  const rows = await readBankRows(dataDirectory, since);
  const later = rowOfLaterBill(rows, issued.entries.at(-1)?.number ?? 0);
  return [
    ...(later ? [unknownOrderText(later)] : []),
    ...statementGaps(recent, rows).map((gap) => gapText(gap, settings)),
  ];
}

async function reminders(accounting: Accounting): Promise<readonly string[]> {
  // A run can replace a lost bill, so accounts that cannot be reviewed must not stop it.
  const count = await countFindings(accounting).catch((error) =>
    error instanceof BillingError ? 0 : Promise.reject(error),
  );
  const advice = msg`run \`edso books review\`, or select "Check the accounts" under Balances`;
  return count === 0 ? [] : [msg`an earlier release has left wrong amounts in the accounts; ${advice}`];
}

/** A bill announces a debit of its amount due, which still includes a debit whose payment is not imported. */
async function waitingDebits(
  accounting: Accounting,
  planned: readonly RunBill[],
): Promise<readonly string[]> {
  const billed = planned.flatMap(({ standing, bill }) =>
    standing === "new" && bill.follows !== undefined ? bill.account : [],
  );
  if (billed.length === 0) return [];
  const records = await accounting
    .records(ONLY_OPEN)
    .catch((error) => (error instanceof BillingError ? null : Promise.reject(error)));
  const isWaiting = (own: MoneyRecords) =>
    linkOrders(own).orders.some(({ state, batch }) => state === "waiting" && batch.kind === "debit");
  const accounts = [...new Set(billed)].filter((account) => records && isWaiting(records.of(account)));
  return accounts.length === 0
    ? []
    : [
        msg`no imported statement has the last direct debit of account ${accounts.join(", ")}; import it first, or the new bills announce more than will be collected`,
      ];
}

/** A setting that was changed without a date applies to all new bills, and to no issued one. */
async function undatedChanges(
  { issued, settings }: Accounting,
  planned: readonly RunBill[],
): Promise<readonly string[]> {
  const warnings: string[] = [];
  const first = planned.filter(({ standing, bill }) => standing === "new" && bill.corrects === null);
  for (const [{ part, bill }] of groupsOf(first, ({ part }) => `${part.from}`)) {
    const same = issued.entries.findLast(({ from }) => from === part.from);
    const entry = same ?? issued.numbered(bill.follows);
    const other = entry && (await issued.load(entry));
    if (!other?.rates) continue;

    const unchanged = settingsOn(periodSettings(settings, other), firstDayOf(bill));
    if (isDeepStrictEqual(ratesFor(unchanged), bill.rates)) continue;

    const [own, others] = [bill, other].map(({ style, number }) => printedNumber(style, number));
    warnings.push(
      same
        ? msg`bill ${own} has other prices or tax rates than bill ${others} for the same time; give the change its first day in ${BILL_FILE_NAME}`
        : msg`bill ${own} has other prices or tax rates than bill ${others}; if they also apply to issued bills, enter the first day of the change under Details, or in ${BILL_FILE_NAME}`,
    );
  }
  return warnings;
}

async function billWarnings(dataDirectory: string, planned: readonly RunBill[]): Promise<readonly string[]> {
  const added = planned.filter(({ standing }) => standing === "new");
  const recipients = await readBankDetails(dataDirectory);
  const ratesOf = ({ taxPercent }: BillSettings) => JSON.stringify(taxPercent);
  const ofTax = groupsOf(added, ({ part }) => ratesOf(part.settings)).flatMap((group) =>
    taxWarnings(
      group.map(({ bill }) => bill),
      group[0].part.settings,
    ),
  );
  const ofCodes = added.flatMap(({ part }) => qrBillWarnings(part.settings));
  return [
    ...new Set([
      ...ofTax,
      ...ofCodes,
      ...keptDetails(planned),
      ...planned.flatMap((one) => statusChanges(one, recipients)),
    ]),
  ];
}

/** Says what a correction leaves as it is, although the settings have changed. */
function keptDetails(planned: readonly RunBill[]): readonly string[] {
  const numbersWith = (kept: KeptDetail) =>
    planned.flatMap(({ keeps, bill }) =>
      keeps?.includes(kept) ? printedNumber(bill.style, bill.number) : [],
    );
  const details = numbersWith("details").join(", ");
  const rates = numbersWith("rates").join(", ");
  return [
    details &&
      msg`bill ${details} keeps its issuer, bank details and texts; replace it to change them (--replace)`,
    rates &&
      msg`bill ${rates} keeps its prices and tax rates; to correct them, enter the first day of the change under Details, or in ${BILL_FILE_NAME}`,
  ].filter(Boolean);
}

/** A bill states one tax status of the seller, so a later one counts only if it changes a rate. */
function statusChanges(
  { bill, part: { kept, pieces } }: RunBill,
  recipients: BankDetailsByAccount,
): readonly string[] {
  if (
    kept === null ||
    pieces?.some(({ seller }) => seller) ||
    statusChangeDays(kept, recipients).length === 0
  )
    return [];
  return [
    msg`the later tax status of account ${kept.account} has no effect on bill ${printedNumber(bill.style, bill.number)}, which begins earlier`,
  ];
}
