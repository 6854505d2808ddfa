/**
 * Converts a difference whose energy flowed before a change of currency, and which is booked after it. The final
 * settlement uses the prices of the energy's own time, and only the bills know the exchange rate.
 *
 * @source docs/reference/bills.md, "A change of currency"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { type Conversion, conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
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

/** Returns the accounts with the exchange rates that an untrusted bill records, so that any gateway can check it. */
export function withRatesOf<Accounts extends ReadAccounts>(street: Accounts, bill: Bill): Accounts {
  // A malformed rate converts nothing, so the check then finds that the bill differs.
  const recorded = [bill.finalSettlement?.conversions ?? []].flat().filter(isConversion);
  const changes = recorded.map(({ rate, ...change }) => ({ ...change, exchangeRate: rate }));
  return { ...street, settings: { ...street.settings, changes } };
}

function isConversion(value: Conversion | null): boolean {
  const { from, rate } = value ?? {};
  const isDay = typeof from === "string" && /^\d{4}-\d\d-\d\d$/.test(from) && !Number.isNaN(Date.parse(from));
  return isDay && typeof rate === "string" && /^\d{1,12}(\.\d{1,6})?$/.test(rate) && Number(rate) > 0;
}
