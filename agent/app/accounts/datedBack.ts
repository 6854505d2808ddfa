/**
 * Gives a setting a first day, so that it reaches issued bills. Without one, a bill keeps what it was issued with.
 *
 * @source docs/reference/bills.md, "Settings with dates"
 */

import type { Bill } from "../../api/printed/bills.ts";
import { groupsOf } from "../../base/groupsOf.ts";
import {
  changeInForce,
  otherValues,
  withDatedValues,
  withUndatedValues,
} from "../../config/policy/billingDetails.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import { settingsOn } from "../../config/policy/datedSettings.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { type Accounting, firstUnbilledDay, todayOf } from "./accounting.ts";
import { firstDayOf, periodSettings, undatedSettings } from "./bills/runParts.ts";

/** Returns the newest of today's values that an issued bill from a day on does not have. */
export async function valuesToDateBack(
  accounting: Accounting,
  day: string,
): Promise<ReturnType<typeof otherValues>> {
  const { settings, issued, recipients } = accounting;
  const today = todayOf(accounting);
  const current = recipients.flatMap((account) => issued.current(account));
  if (current.length === 0 || day > today) return [];

  const { from } = accounting.periodOf({ from: day, to: today });
  const bills = await oneBillOfEachRun(
    accounting,
    current.filter(({ to }) => to > from),
  );
  const values = bills.flatMap((bill) =>
    otherValues(settingsOn(settings, today), settingsOn(periodSettings(settings, bill), day)),
  );

  // An older change, such as last year's tax rate, was meant to begin on its own day.
  const firstUnbilled = await firstUnbilledDay(accounting);
  const sinceOf = ([path]: (typeof values)[number]) =>
    changeInForce(settings, path, today)?.from ?? firstUnbilled;
  const newest = values.map(sinceOf).sort().at(-1);
  return values.filter((value) => sinceOf(value) === newest);
}

/**
 * Gives values a first day, and returns the new text of the settings. A value that was saved without a day has replaced
 * the earlier one, so the time before the day gets back the value that the issued bills have for it.
 *
 * @param values the result of {@link valuesToDateBack}
 */
export async function withValuesDatedBack(
  accounting: Accounting,
  text: string,
  day: string,
  values: ReturnType<typeof otherValues>,
): Promise<string> {
  const { settings, issued, recipients } = accounting;
  const { from } = accounting.periodOf({ from: day, to: day });
  const bills = recipients.flatMap((account) => issued.current(account));
  const starts = bills.map((bill) => bill.from).sort((one, other) => one - other);
  const start = starts.findLast((one) => one < from) ?? starts[0];
  const [earlier = null] = await oneBillOfEachRun(
    accounting,
    bills.filter((bill) => bill.from === start),
  );

  const undated = values.flatMap(([path]) =>
    changeInForce(settings, path, todayOf(accounting)) ? [] : [path],
  );
  return withDatedValues(withUndatedValues(text, undatedSettings(settings, earlier), undated), day, values);
}

/**
 * Adds the dated changes with which the settings of an earlier text reach the bills that were issued without them.
 *
 * @param firstBill the number of the first bill that was issued after that text was replaced
 */
export async function withValuesForBills(
  accounting: Accounting,
  text: string,
  firstBill: number,
  parse: (text: string) => BillSettings,
): Promise<string> {
  const since = accounting.issued.entries.filter((one) => one.number >= firstBill && one.corrects === null);
  const wanted = parse(text);

  let dated = text;
  for (const bill of await oneBillOfEachRun(accounting, since)) {
    const day = firstDayOf(bill);
    const values = otherValues(settingsOn(wanted, day), periodSettings(parse(dated), bill));
    if (values.length > 0) dated = withDatedValues(dated, day, values);
  }
  return dated;
}

/** The bills of one period usually have the same settings, so the newest stands for all. The oldest period comes first. */
async function oneBillOfEachRun({ issued }: Accounting, entries: readonly BillEntry[]): Promise<Bill[]> {
  const inOrder = entries.toSorted((one, other) => one.from - other.from || other.number - one.number);
  const bills = await Promise.all(
    groupsOf(inOrder, ({ from }) => `${from}`).map(([one]) => issued.load(one)),
  );
  return bills.filter((bill) => bill !== null);
}
