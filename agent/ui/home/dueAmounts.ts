/** Computes what a household owes for past months, with the same rounding as its bill. */
import type { PeriodSums } from "../../api/household/accounts.ts";
import { mergeSums, total } from "./sums.ts";

/** Amounts in micro-coins. An amount that is owed is positive, and a credit is negative. */
export type DueAmounts = {
  /** The amount at the end of the last month. */
  readonly owed: number;
  /** What the household has paid since, less what it has received. */
  readonly paid: number;
  readonly open: number;
};

/** Returns the payments and credits of a period, less the payouts. */
export function paidIn({ coins }: PeriodSums): number {
  return Number(coins.payment ?? 0) + Number(coins.issued ?? 0);
}

/**
 * Removes the treasurer's postings from a period's payments. Nobody has paid them, and they belong to issued bills,
 * so they then count towards the amount that was owed.
 */
export function withoutPostings(sums: PeriodSums, posted: string): PeriodSums {
  const payment = `${BigInt(sums.coins.payment ?? 0) - BigInt(posted)}`;
  return { ...sums, coins: { ...sums.coins, payment } };
}

/**
 * Returns the amounts that are due.
 *
 * @param since the sums from the end of the last month up to the block that has this balance
 * @param step the currency's smallest unit
 */
export function dueAmounts(balance: string, since: readonly PeriodSums[], step: number): DueAmounts {
  const sums = mergeSums(since);
  const owing = (micro: number) => Math.floor(0.5 - micro / step) * step + 0;
  const owed = owing(Number(balance) - total(Object.values(sums.coins).map(Number)));
  const paid = 0 - owing(paidIn(sums));
  // Money beyond the amount owed is an advance on the next bill, so it is not paid out.
  return { owed, paid, open: Math.max(owed - paid, Math.min(owed, 0)) };
}
