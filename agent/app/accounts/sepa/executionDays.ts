/**
 * The days on which banks execute SEPA orders, and the periods of the direct debit scheme.
 *
 * @source docs/reference/bank-files.md, "SEPA files"
 */

import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";

/** The notice that a debtor gets unless agreed otherwise, and also how early a debit may reach the debtor's bank. */
const SCHEME_DAYS = 14;
const CLOSED_EACH_YEAR = ["01-01", "05-01", "12-25", "12-26"];
/** Good Friday and Easter Monday, in days from Easter Sunday. */
const CLOSED_AT_EASTER = [-2, 1];
const WEEKEND = [0, 6];

/** Returns the first business day of the euro's settlement system (TARGET) from a day on. */
export function businessDayFrom(date: string): string {
  const easter = easterSunday(Number(date.slice(0, 4)));
  const isClosed =
    WEEKEND.includes(new Date(date).getUTCDay()) ||
    CLOSED_EACH_YEAR.includes(date.slice(5)) ||
    CLOSED_AT_EASTER.some((days) => laterDate(easter, days) === date);
  return isClosed ? businessDayFrom(laterDate(date, 1)) : date;
}

/** Returns the day on which a debit is collected. The bank needs it one business day ahead. */
export function collectionDay(today: string, notBefore: string): string {
  const earliest = laterDate(businessDayFrom(today), 1);
  return businessDayFrom(notBefore > earliest ? notBefore : earliest);
}

/** Warns of a collection that follows its bill too closely, or that is too far ahead to be uploaded today. */
export function periodWarnings(today: string, billedOn: string, collectedOn: string): readonly string[] {
  return [
    collectedOn < laterDate(billedOn, SCHEME_DAYS) &&
      msg`the debits of ${collectedOn} give less than ${SCHEME_DAYS} days' notice, which the debtors must have agreed to`,
    collectedOn > businessDayFrom(laterDate(today, SCHEME_DAYS)) &&
      msg`your bank may refuse the debits of ${collectedOn} if you upload them before ${laterDate(collectedOn, -SCHEME_DAYS)}`,
  ].filter((text) => text !== false);
}

/** @source Gauss's Easter formula in Lichtenberg's form */
function easterSunday(year: number): string {
  const century = Math.floor(year / 100);
  const cycle = year % 19;
  const skippedLeapDays = Math.floor((3 * century + 3) / 4);
  const moonAge = (19 * cycle + 15 + skippedLeapDays - Math.floor((8 * century + 13) / 25)) % 30;
  const fullMoon = laterDate(`${year}-03-21`, moonAge - Math.floor((moonAge + Math.floor(cycle / 11)) / 29));
  return laterDate(fullMoon, 7 - new Date(fullMoon).getUTCDay());
}
