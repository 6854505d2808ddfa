/**
 * Divides a period's rounding among a street's households. It always looks at all of them, so a household gets the
 * same bill alone as in a run of all.
 *
 * @source docs/reference/bills.md, "Rounding"
 */

import type { Period } from "../../../core/ledger/reports/statement.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { isLedgerLine } from "../bills/lineOrigin.ts";
import { amountOf } from "../bills/ownLines.ts";
import { type RoundedTotal, roundingShareOf, roundingShares } from "../bills/runRounding.ts";
import type { PartSums } from "./periodCharges.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { streetFigures } from "./streetFigures.ts";
import type { StreetPayment } from "./streetPayments.ts";

/** What the ledger has posted in a period. `sums` has one entry for each household, which covers all of it. */
export type StreetPeriod = Period & {
  readonly sums: readonly PartSums[];
  readonly posted: readonly StreetPayment[];
  readonly ledgerCents: number;
};

/** Returns the cents that each account's next bill for the period adds to its total. */
export async function streetRoundingShares(
  street: StreetAccounts,
  issued: IssuedSeries,
  period: StreetPeriod,
): Promise<ReadonlyMap<string, number>> {
  const totals: RoundedTotal[] = [];
  for (const sums of period.sums) totals.push(await roundedTotalOf(street, issued, period, sums));
  const shares = roundingShares(totals, period.ledgerCents);
  return new Map(period.sums.map(({ part }, at) => [part.household.account, shares[at] ?? 0]));
}

/** Issued bills keep their shares, and the total is open only if some of the household's charges are on no bill. */
async function roundedTotalOf(
  street: StreetAccounts,
  issued: IssuedSeries,
  { from, to, posted }: StreetPeriod,
  sums: PartSums,
): Promise<RoundedTotal> {
  const { household } = sums.part;
  const { totalCents, lines } = streetFigures(street, sums, posted).figures;
  const exact = amountOf(lines);
  let cents = totalCents;
  let billed = 0n;
  for (const entry of issued.current(household.account)) {
    const isWithin = entry.from >= from && entry.to <= to;
    const bill = isWithin ? await issued.load(entry) : null;
    if (bill === null) continue;
    cents += roundingShareOf(bill.figures);
    billed += amountOf(bill.figures.lines.filter(isLedgerLine));
  }
  const remainder = exact - BigInt(cents) * microCoinsPerCent(street.settings);
  return { cents, remainder, isOpen: billed !== exact };
}
