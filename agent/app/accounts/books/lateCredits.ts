/**
 * Finds what bills have charged for late energy beyond the mean price, and plans to credit it.
 *
 * @source docs/reference/bills.md, "Fees and adjustments"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import { readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { intervalIndex } from "../../../core/units.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import type { AdjustmentPreview, BillsPreview } from "../accountingViews.ts";
import { centsOf, microCoinsPerCent } from "../bills/figures.ts";
import { issuedNumbering } from "../bills/numbering.ts";
import { EntryError } from "../entryError.ts";
import { lateExcessIn } from "../lateExcess.ts";
import { dayOf } from "./movement.ts";
import { planAdjustment } from "./planAdjustment.ts";

/** The excess in one bill that is not credited yet, in today's currency. */
type LateCredit = BillsPreview["lateCredits"][number] & { readonly outages: string[] };

const TEXTS = {
  en: "Late energy at the mean price",
  de: "Nachträgliche Energie zum Durchschnittspreis",
} as const;

export async function lateCreditsOf(
  accounting: Accounting,
  bills: readonly Bill[],
): Promise<readonly LateCredit[]> {
  const { settings, intervalMs } = accounting;

  // From its start on, the final settlement has already replaced the ledger's prices.
  const endOf = ({ figures, finalSettlement }: Bill) =>
    Math.min(figures.toMs, finalSettlement?.sinceMs ?? figures.toMs);
  const withLate = bills
    .filter((bill) => bill.figures.fromMs < endOf(bill))
    .filter(({ figures }) => figures.lines.some(({ kind }) => kind === "late"));
  const credited = new Set(
    (await readAdjustments(accounting.dataDirectory)).flatMap(({ outages = [] }) => outages),
  );
  const credits = [];
  for (const group of groupsOf(withLate, (bill) => `${bill.figures.fromMs} ${endOf(bill)}`)) {
    const found = await lateExcessIn(accounting, {
      from: intervalIndex(group[0].figures.fromMs / intervalMs),
      to: intervalIndex(endOf(group[0]) / intervalMs),
    });
    const open = found
      .map((one) => ({ ...one, key: `${one.account} ${one.fromMs} ${one.toMs}` }))
      .filter(({ key }) => !credited.has(key));
    for (const bill of group) {
      const own = open.filter(({ account }) => account === bill.account);
      const amount = converted(
        settings,
        totalOf(own, ({ microCoins }) => microCoins),
        dayOf(bill, accounting),
        todayOf(accounting),
      );
      const cents = centsOf(amount, settings);
      if (cents > 0 && accounting.recipients.some((one) => one === bill.account))
        credits.push({
          account: bill.account,
          bill: bill.number ?? 0,
          cents,
          outages: own.map(({ key }) => key),
        });
    }
  }
  return credits;
}

/**
 * Plans the adjustment that credits the excess in an issued bill.
 *
 * @throws EntryError `ENTRY_INVALID` if there is none
 */
export async function planLateCredit(
  accounting: Accounting,
  account: string,
  number: number,
): Promise<LocalPlan<AdjustmentPreview>> {
  const { issued, settings } = accounting;
  const entry = issued.current(account).find((one) => one.number === number);
  const [credit] = await lateCreditsOf(accounting, entry ? [await issued.read(entry)] : []);
  if (credit === undefined)
    throw new EntryError("ENTRY_INVALID", {
      field: "bill",
      why: msg`account ${account} has no bill ${printedNumber(await issuedNumbering(issued), number)} with an excess that is still to be credited`,
    });
  return planAdjustment(accounting, {
    account,
    forBill: number,
    outages: credit.outages,
    kind: "late",
    isSale: false,
    amount: -BigInt(credit.cents) * microCoinsPerCent(settings),
    text: TEXTS[settings.language],
  });
}
