/**
 * Makes the totals of a period's bills add up to what the ledger has charged. Only totals change. Each closing
 * balance stays the ledger's rounded balance, so the amounts to pay do not depend on other accounts.
 *
 * @source docs/reference/bills.md, "Rounding"
 */

import type { Figures } from "../../../api/printed/bills.ts";

/** One account's charges for the whole period. */
export type RoundedTotal = {
  readonly cents: number;
  /** The exact charges minus `cents`, in micro-coins. */
  readonly remainder: bigint;
  /** False if the total cannot change, for example because its bill is issued. */
  readonly isOpen: boolean;
};

/**
 * Returns what to add to each total, by the largest remainder method: the totals that were rounded furthest in the
 * wrong direction get one cent each. Of equal remainders, the first is chosen.
 */
export function roundingShares(totals: readonly RoundedTotal[], ledgerCents: number): readonly number[] {
  const missing = totals.reduce((left, { cents }) => left - cents, ledgerCents);
  const sign = Math.sign(missing);
  const chosen = totals
    .map(({ remainder, isOpen }, at) => ({ at, isOpen, lost: remainder * BigInt(sign) }))
    .filter(({ isOpen, lost }) => isOpen && lost > 0n)
    .sort((one, other) => Number(other.lost - one.lost))
    .slice(0, Math.abs(missing));
  return totals.map((_, at) => (chosen.some((one) => one.at === at) ? sign : 0));
}

/**
 * Adds cents to a bill's total, and records the opposite amount as the rounding of its balance.
 *
 * @source EN 16931, BT-114 (rounding amount)
 */
export function withRoundingShare(figures: Figures, cents: number): Figures {
  return {
    ...figures,
    roundingCents: figures.roundingCents + cents,
    totalCents: figures.totalCents + cents,
    // A negation would give -0, which differs from the 0 of a stored bill.
    balanceRoundingCents: 0 - cents,
  };
}

/** Returns the cents that {@link withRoundingShare} has added to a total. */
export function roundingShareOf({ balanceRoundingCents = 0 }: Figures): number {
  return 0 - balanceRoundingCents;
}
