/**
 * Converts a difference whose energy flowed before a change of currency, and which is booked after it. The final
 * settlement uses the prices of the energy's own time, and only the bills know the exchange rate.
 *
 * @source docs/reference/bills.md, "A change of currency"
 */

import { conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
import type { Difference } from "../../../core/ledger/reports/difference.ts";
import { firstOfDate } from "../../../input/calendar.ts";
import { currenciesOf } from "../bills/currencies.ts";
import { currencyEnd } from "../bills/runParts.ts";
import type { ReadAccounts } from "./streetAccounts.ts";

const AMOUNTS = [
  "price",
  "amount",
  "fee",
  "carbon",
  "direct",
  "alone",
  "networkCharge",
  "soldAmount",
] as const;

/** Returns a function that gives a difference in the currency of the time in which it is booked. */
export async function differenceConverter({
  settings,
  ledger,
  time,
  genesis,
}: ReadAccounts): Promise<(difference: Difference) => Difference> {
  const conversions = conversionsOf(settings);
  const currencies = conversions.length === 0 ? [] : await currenciesOf(ledger);
  const starts = conversions.map(({ from, formerCurrency }) => {
    const midnight = firstOfDate(time, from, genesis.intervalMs);
    return { from, at: currencyEnd({ currencies, genesis }, formerCurrency, midnight) ?? midnight };
  });
  const dayOf = (interval: number) => starts.findLast(({ at }) => at <= interval)?.from ?? "";

  return (difference) => {
    // A reversal cancels the ledger's correction, which the same bill has at its face value.
    const then = dayOf(difference.interval);
    const now = dayOf(difference.booked);
    if (then === now || difference.cause === "reversal") return difference;

    const amounts = AMOUNTS.flatMap((name) => {
      const amount = difference[name];
      return typeof amount === "bigint" ? [[name, converted(settings, amount, then, now)]] : [];
    });
    return { ...difference, ...Object.fromEntries(amounts) };
  };
}
