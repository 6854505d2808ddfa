/**
 * Plans a credit or a charge that the account's next bill shows as a taxed line.
 *
 * @source docs/reference/bills.md, "Fees and adjustments"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import { type Adjustment, addAdjustment, readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { taxChangeDays } from "../../../config/stored/taxStatus.ts";
import { TENANT_TEXT } from "../../../config/stored/tenantsFile.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { printedNumber, storedNumber } from "../../../input/billNumbers.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import { type Accounting, type Days, todayOf } from "../accounting.ts";
import type { AdjustmentPreview } from "../accountingViews.ts";
import { centsOf, microCoinsPerCent } from "../bills/figures.ts";
import { issuedNumbering } from "../bills/numbering.ts";
import { firstDayOf, ratesFor, undatedSettings } from "../bills/runParts.ts";
import { EntryError } from "../entryError.ts";
import { adjustmentTaxPercent } from "./adjustmentTax.ts";
import { timeOf } from "./movement.ts";

export type AdjustmentRequest = {
  readonly account: string;
  /** In micro-coins including tax. It is positive for a charge. */
  readonly amount: bigint;
  readonly text: string;
  /** True if it changes what the recipient has sold, and not what it has bought. */
  readonly isSale: boolean;
  /** The bill that it corrects, whose period gives the tax rate. */
  readonly forBill?: number | undefined;
  /** The days that it corrects, which the bill shows and which give the tax rate. */
  readonly days?: Days | undefined;
};

export type AdjustmentPlan = LocalPlan<AdjustmentPreview> & {
  /** True if the account has an adjustment with the same amount and text for the same bill or days, or else for its next bill. */
  readonly isEnteredAgain: boolean;
};

/** @throws EntryError `ENTRY_INVALID` */
export async function planAdjustment(
  accounting: Accounting,
  request: AdjustmentRequest,
): Promise<AdjustmentPlan> {
  const { dataDirectory, issued, settings } = accounting;
  const date = todayOf(accounting);
  const { account, amount, isSale, forBill, days } = request;
  const kind = isSale ? "sold" : "adjustment";
  assertAmount(amount, settings);
  const text = checkedText(request.text);
  const entry = forBill === undefined ? undefined : await correctedEntry(accounting, account, forBill);
  const bill = entry ? await issued.read(entry) : null;
  if (days) await assertCorrectable(accounting, days, entry);
  const taxOf = async (day: string, known: Bill | null) => {
    const own = known ?? (days && (await billOn(accounting, account, day)));
    return { kind, day, rates: ratesFor(undatedSettings(settings, own ?? null)).taxPercent };
  };
  const adjustment = {
    account,
    date,
    afterBill: issued.entries.at(-1)?.number ?? 0,
    microCoins: `${amount}`,
    isSale,
    text,
    forBill,
    days,
    isAdditional: true as const,
    decidesNoDoubt: true as const,
    tax: await taxOf(days?.from ?? (bill ? firstSuppliedDay(bill) : date), bill),
  };
  const recipient = (await readBankDetails(dataDirectory))[account];
  const taxPercent = adjustmentTaxPercent(adjustment, settings, recipient);
  // One line has one rate, so its days must not include a change.
  const changes = [...settings.changes.map(({ from }) => from), ...taxChangeDays(recipient)];
  for (const day of changes.filter((one) => days && days.from < one && one < days.to).sort())
    if (adjustmentTaxPercent({ isSale, tax: await taxOf(day, bill) }, settings, recipient) !== taxPercent)
      throw invalid(
        "lastDay",
        msg`the tax rate changes on ${day}; enter one adjustment for the days before, and one for the rest`,
      );

  const { repeats, isEnteredAgain } = await repeatsOf(accounting, request, text);
  const preview = { account, cents: centsOf(amount, settings), taxPercent, repeats };
  return { preview, isEnteredAgain, commit: () => commitAdjustment(accounting, adjustment) };
}

/** Reads the printed or the stored number of the bill that an adjustment corrects. @throws EntryError `ENTRY_INVALID` */
export async function typedBillNumber(
  { issued }: Accounting,
  account: string,
  typed: string,
): Promise<number> {
  const number = storedNumber(await issuedNumbering(issued), typed);
  if (number === null) throw invalid("bill", msg`account ${account} has no bill ${typed}`);
  return number;
}

/** Stores an adjustment under the next number. */
export async function commitAdjustment(
  accounting: Accounting,
  added: Omit<Adjustment, "number">,
  undoes?: number,
): Promise<void> {
  const number = ((await readAdjustments(accounting.dataDirectory)).at(-1)?.number ?? 0) + 1;
  await accounting.change({ kind: "adjustment", number, undoes }, (change) =>
    addAdjustment(change, { ...added, number }),
  );
}

async function correctedEntry({ issued }: Accounting, account: string, number: number): Promise<BillEntry> {
  const entry = issued.entries.find((one) => one.number === number);
  if (entry?.account === account) return entry;
  throw invalid(
    "bill",
    msg`account ${account} has no bill ${printedNumber(await issuedNumbering(issued), number)}`,
  );
}

/** Compares an adjustment with the account's earlier ones. One that was undone has an opposite one. */
async function repeatsOf(
  { dataDirectory, issued }: Accounting,
  { account, amount, forBill, days }: AdjustmentRequest,
  text: string,
): Promise<{ readonly repeats: number; readonly isEnteredAgain: boolean }> {
  const own = (await readAdjustments(dataDirectory)).filter((one) => one.account === account);
  const waiting = await issued.unbilled(own);
  const countOf = (wanted: bigint) => waiting.filter(({ microCoins }) => microCoins === `${wanted}`).length;

  // The same charge may come with every bill, but a bill or a day is corrected only once.
  const last = (forBill === undefined && days === undefined ? waiting : own)
    .filter((one) => one.forBill === forBill && isDeepStrictEqual(one.days, days))
    .findLast((one) =>
      one.microCoins === `${amount}`
        ? one.text === text
        : one.microCoins === `${-amount}` && one.text.endsWith(`: ${text}`),
    );
  return {
    repeats: Math.max(0, countOf(amount) - countOf(-amount)),
    isEnteredAgain: last?.microCoins === `${amount}`,
  };
}

async function assertCorrectable(
  accounting: Accounting,
  days: Days,
  entry: BillEntry | undefined,
): Promise<void> {
  const today = todayOf(accounting);
  const { settled } = await accounting.overview();
  const last = laterDate(days.to, -1);
  if (last < days.from) throw invalid("lastDay", msg`the period must have at least one day`);
  if (last > today && last > settled.to) throw invalid("lastDay", msg`the period must not end in the future`);
  const { from, to } = accounting.periodOf(days);
  if (entry && (to <= entry.from || entry.to <= from))
    throw invalid(
      "bill",
      msg`bill ${printedNumber(await issuedNumbering(accounting.issued), entry.number)} is for other days`,
    );
}

/** Returns the account's bill for a day, which keeps the rates that it was issued with. */
async function billOn({ issued, periodOf }: Accounting, account: string, day: string): Promise<Bill | null> {
  const { from, to } = periodOf({ from: day, to: laterDate(day, 1) });
  const entry = issued.current(account).findLast((one) => one.from < to && from < one.to);
  return entry ? issued.load(entry) : null;
}

function firstSuppliedDay(bill: Bill): string {
  const first = firstDayOf(bill);
  const { stays, fromMs } = bill.figures;
  const movedIn = dateAt(timeOf(bill), stays[0]?.fromMs ?? fromMs);
  return first.localeCompare(movedIn) < 0 ? movedIn : first;
}

function invalid(field: string, why: string): EntryError {
  return new EntryError("ENTRY_INVALID", { field, why });
}

function assertAmount(amount: bigint, settings: Accounting["settings"]): void {
  if (amount === 0n || amount % microCoinsPerCent(settings) !== 0n)
    throw invalid("amount", msg`the amount must be above 0, with at most ${settings.digits} decimal places`);
}

function checkedText(typed: string): string {
  const text = typed.trim().normalize();
  if (text === "" || !TENANT_TEXT.test(text))
    throw invalid("text", msg`the text must be one line of at most 160 characters`);
  return text;
}
