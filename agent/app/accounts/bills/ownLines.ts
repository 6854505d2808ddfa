/**
 * The lines of a bill that do not come from the ledger: the fee for each member, and the issuer's adjustments.
 *
 * @source docs/reference/bills.md, "Fees and adjustments"
 */

import type { Bill, Figures } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { DAY_MS } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import type { TaxedAdjustment } from "../books/adjustmentTax.ts";
import { dayOf, timeOf, type Valuation } from "../books/movement.ts";
import { billMessages } from "./billMessages.ts";
import { centsOf, microCoinsPerCent, taxPercentOf } from "./figures.ts";

export type Line = Figures["lines"][number];

/** No entered adjustment has this number. */
export const CANCELLATION = 0;

/** Every month's number of days divides this number, so the shares of a month add up exactly. */
const MONTH_PARTS = 28n * 29n * 30n * 31n;

/** Adds up the exact amounts of lines. */
export function amountOf(lines: readonly Line[]): bigint {
  return totalOf(lines, ({ microCoins }) => BigInt(microCoins));
}

/** Returns the fee for the days at whose noon the account had a home, or no line if there is none. */
export function feeLines(bill: Bill, settings: BillSettings): readonly Line[] {
  const { stays, fromMs, toMs } = bill.figures;
  const time = timeOf(bill);
  const monthly = microCoinsOf(settings.memberFee ?? "0");
  if (monthly === 0n) return [];
  let parts = 0n;
  for (let day = dateAt(time, fromMs), last = dateAt(time, toMs); day <= last; day = laterDate(day, 1)) {
    const noon = time.instantOf(`${day} 12:00`);
    const month = day.slice(0, "2027-01".length);
    const days = (Date.parse(laterDate(month, 1)) - Date.parse(month)) / DAY_MS;
    if (stays.some((stay) => stay.fromMs <= noon && noon < stay.toMs)) parts += MONTH_PARTS / BigInt(days);
  }
  const cents = centsOf((monthly * parts) / MONTH_PARTS, settings);
  const microCoins = `${BigInt(cents) * microCoinsPerCent(settings)}`;
  return cents === 0
    ? []
    : [{ kind: "member-fee", wh: 0, cents, microCoins, taxPercent: taxPercentOf(settings, "member-fee") }];
}

export function adjustmentLine(adjustment: TaxedAdjustment, bill: Bill, valuation: Valuation): Line {
  const { number, text, date, microCoins, taxPercent, isSale, forBill, days } = adjustment;
  const amount = converted(valuation.settings, BigInt(microCoins), date, dayOf(bill, valuation));
  const cents = valuation.round(amount, bill.style);
  return {
    kind: "adjustment",
    wh: 0,
    cents,
    microCoins: `${BigInt(cents) * microCoinsPerCent(bill.style)}`,
    taxPercent,
    ...(isSale && { isSale }),
    ...(forBill !== undefined && { forBill }),
    adjustment: { number, text, ...(days && { days }) },
  };
}

/**
 * Returns the opposite of the charges for a cancelled bill's period, for each direction and tax rate. They have the form
 * of adjustments, which every release keeps off the ledger.
 */
export function cancellingLines(lines: readonly Line[], { style, cancels }: Bill): readonly Line[] {
  if (cancels === undefined) return [];
  const { reversal, title, numbered } = billMessages(style);
  return groupsOf(lines, ({ taxPercent, isSale }) => `${taxPercent} ${isSale}`)
    .filter((group) => amountOf(group) !== 0n)
    .map((group) => ({
      kind: "adjustment",
      wh: 0,
      cents: 0 - group.reduce((sum, { cents }) => sum + cents, 0),
      microCoins: `${-amountOf(group)}`,
      taxPercent: group[0].taxPercent,
      ...(group[0].isSale && { isSale: true }),
      adjustment: { number: CANCELLATION, text: `${reversal}: ${title} ${numbered(cancels)}` },
    }));
}
