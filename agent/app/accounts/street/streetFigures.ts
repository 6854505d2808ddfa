/**
 * Computes the figures of a household's bill. The opening and closing balances are rounded and the total is derived
 * from them, so that no fraction of a cent is lost between one bill and the next.
 *
 * @source docs/reference/bills.md, "Rounding"
 */

import type { Figures, PriceLine } from "../../../api/printed/bills.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { byDirection, taxedLines, taxesOf } from "../bills/figures.ts";
import { priceLinesOf } from "../bills/priceLines.ts";
import { taxDetailsOf } from "../bills/taxDetails.ts";
import { centsIn } from "../document/billDocument.ts";
import { sumOf } from "../site/tally.ts";
import type { PartSums } from "./periodCharges.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { billPaymentOf, owedCents, type StreetPayment } from "./streetPayments.ts";

/** The kinds of charge, in the order in which a bill lists them. */
const KINDS = [
  "local",
  "supplier",
  "imbalance",
  "late",
  "sold",
  "fed-in",
  "reward",
  "fee",
  "carbon",
] as const;

/**
 * Returns the figures and the lines by price. Amounts that the household owes are positive.
 *
 * @param posted at least the household's payments within the part
 * @param recipient the household's details; without them it is a private seller
 */
export function streetFigures(
  street: Pick<StreetAccounts, "genesis" | "settings">,
  { part, opening, closing, charges, months }: PartSums,
  posted: readonly StreetPayment[],
  recipient?: BankDetails,
): { readonly figures: Figures; readonly prices: PriceLine[] } {
  const { settings, genesis } = street;
  const { household } = part;
  const owed = (amount: bigint) => owedCents(amount, settings);
  const payments = posted
    .filter(
      ({ account, interval }) => account === household.account && interval >= part.from && interval < part.to,
    )
    .map((payment) => billPaymentOf(street, payment));
  const totalCents = owed(closing) - owed(opening) - centsIn(payments);
  const inMs = (from: number, to: number) => ({
    fromMs: from * genesis.intervalMs,
    toMs: to * genesis.intervalMs,
  });
  const stay = inMs(Math.max(part.from, household.from), Math.min(part.to, household.to ?? part.to));
  const supplied = {
    ...inMs(part.from, part.to),
    stays: stay.fromMs < stay.toMs ? [{ point: household.name, ...stay }] : [],
  };
  const supplies = KINDS.flatMap((kind) => {
    const own = [...charges.values()].filter((charge) => charge.kind === kind);
    return byDirection({ kind, ...sumOf(own) }, sumOf(own.filter(({ isSale }) => isSale)));
  });
  const lines = taxedLines(supplies, settings, taxDetailsOf(settings, recipient, supplied).status);
  const figures = {
    ...supplied,
    meters: [],
    meteredWh: lines.reduce((sum, { wh }) => sum + wh, 0),
    gapWh: 0,
    lines,
    roundingCents: totalCents - centsIn(lines),
    totalCents,
    taxes: taxesOf(lines, settings),
    openingCents: owed(opening),
    payments,
    dueCents: owed(closing),
    dueMicroCoins: `${-closing}`,
    months: months
      .map(({ from: _, to: __, ...month }) => month)
      .filter(({ localWh, supplierWh, lateWh }) => localWh + supplierWh + lateWh !== 0),
  };
  return { figures, prices: priceLinesOf([...charges.values()]) };
}
