/**
 * Gives the terms of every issued bill one form.
 *
 * A *legacy bill* is one of release 0.2.0 or earlier. It records neither its settings nor which of its lines are sales.
 * Its file cannot be migrated, because its hash is on the ledger or in the list of issued bills. Its prices and tax rates
 * are therefore inferred from its lines when it is loaded for a run. The other files of this folder find the wrong
 * amounts that those releases have left in the accounts.
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { coinsText } from "../../../core/market/coins.ts";

type TaxRates = Partial<BillSettings["taxPercent"]>;

export type BillTerms = {
  /** The prices and tax rates with which the bill was issued, before the dated changes. */
  readonly rates: Omit<NonNullable<Bill["rates"]>, "taxPercent"> & { readonly taxPercent: TaxRates };
  readonly areInferred: boolean;
};

export function isLegacyBill({ rates }: Bill): boolean {
  return rates === undefined;
}

/** @param settings supplies what the lines of a legacy bill do not show */
export function billTerms(bill: Bill, settings: BillSettings): BillTerms {
  const rates = bill.undatedRates ?? bill.rates;
  if (rates !== undefined) return { rates, areInferred: false };

  const inferred = { taxPercent: inferredTaxPercent(bill, settings), price: inferredPrice(bill, settings) };
  return { rates: inferred, areInferred: true };
}

function inferredTaxPercent({ figures: { lines } }: Bill, settings: BillSettings): TaxRates {
  const usual = lines.find(
    ({ kind }) => !(kind in settings.taxPercent) && kind !== "sold" && kind !== "fed-in",
  );
  const own = lines.filter(
    ({ kind, taxPercent }) => kind in settings.taxPercent || taxPercent !== usual?.taxPercent,
  );
  return {
    ...settings.taxPercent,
    ...(usual && { usual: usual.taxPercent }),
    ...Object.fromEntries(own.map(({ kind, taxPercent }) => [kind, taxPercent])),
  };
}

/** Returns undefined for a bill that takes its prices from the ledger's intervals. */
function inferredPrice({ prices, figures: { lines } }: Bill, settings: BillSettings): string | undefined {
  const energy = lines.find(({ kind }) => kind === "energy");
  if (lines.length === 0 || energy?.wh === 0) return settings.price;
  if (energy === undefined) return undefined;

  const stated = prices?.find(({ kind }) => kind === "energy")?.priceMicroCoins;
  return coinsText(BigInt(stated ?? Math.round((Number(energy.microCoins) * 1_000) / energy.wh)));
}
