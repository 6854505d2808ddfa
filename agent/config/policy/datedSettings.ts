/**
 * Applies the dated changes of `bill.yaml`.
 *
 * @source docs/reference/bills.md, "Settings with dates"
 */

import { microCoinsOf } from "../../core/market/coins.ts";
import type { BillSettings } from "./billSettings.ts";
import type { Tariff } from "./communitySettings.ts";

/** A change of currency. `rate` is the number of former units in one new unit. */
export type Conversion = { readonly from: string; readonly formerCurrency: string; readonly rate: string };

const MILLION = 1_000_000n;

/** Returns the tax rates, the prices and the fee that apply on a day. */
export function settingsOn(settings: BillSettings, date: string): BillSettings {
  let { taxPercent, basis, price, memberFee, buyerPrice, sellerPrice, netPrices, tariffs } = settings;
  for (const change of settings.changes.filter(({ from }) => from <= date)) {
    taxPercent = { ...taxPercent, ...change.taxPercent, usual: change.taxPercent?.usual ?? taxPercent.usual };
    basis = change.basis ?? basis;
    price = basis === "registers" ? (change.price ?? price) : undefined;
    memberFee = change.memberFee ?? memberFee;
    buyerPrice = change.buyerPrice ?? buyerPrice;
    sellerPrice = change.sellerPrice ?? sellerPrice;
    netPrices = change.netPrices ?? netPrices;
    for (const [name, prices] of Object.entries(change.tariffs ?? {}))
      tariffs = { ...tariffs, [name]: { ...tariffNamed({ tariffs }, name), ...prices } };
  }
  return { ...settings, taxPercent, basis, price, memberFee, buyerPrice, sellerPrice, netPrices, tariffs };
}

export function tariffNamed(
  { tariffs = {} }: Pick<BillSettings, "tariffs">,
  name: string,
): Tariff | undefined {
  return Object.hasOwn(tariffs, name) ? tariffs[name] : undefined;
}

/** Lists the tariffs that have prices at any time. */
export function tariffNames(settings: Pick<BillSettings, "tariffs" | "changes">): readonly string[] {
  return [...new Set([settings, ...settings.changes].flatMap(({ tariffs = {} }) => Object.keys(tariffs)))];
}

/** Returns the changes of currency, oldest first. */
export function conversionsOf({ changes }: Pick<BillSettings, "changes">): readonly Conversion[] {
  return changes.flatMap(({ from, formerCurrency, exchangeRate: rate }) =>
    formerCurrency === undefined || rate === undefined ? [] : { from, formerCurrency, rate },
  );
}

/** Returns the currency of a day if a later change has replaced it, and otherwise null. */
export function formerCurrencyOn(settings: Pick<BillSettings, "changes">, date: string): string | null {
  return conversionsOf(settings).find(({ from }) => from > date)?.formerCurrency ?? null;
}

/** Converts micro-coins from the currency of one day to that of another, which may be earlier. */
export function converted(
  settings: Pick<BillSettings, "changes">,
  amount: bigint,
  fromDate: string,
  toDate: string,
): bigint {
  return conversionsOf(settings).reduce((value, { from, rate }) => {
    if (fromDate < from && from <= toDate) return (value * MILLION) / microCoinsOf(rate);
    return toDate < from && from <= fromDate ? (value * microCoinsOf(rate)) / MILLION : value;
  }, amount);
}
