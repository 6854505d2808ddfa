/**
 * Compares what a household paid and earned with what it would have paid and earned with the supplier alone.
 *
 * @source docs/reference/protocol/tariffs.md, "Savings"
 */
import type { StatementLine } from "./statementLine.ts";

/**
 * Returns what a line saved in micro-units, which is negative if the supplier alone would have been better.
 * It is 0 for a line without a comparison, such as a payment or a line from before the street had a currency.
 */
export function savedBy({ amount, fee, carbon, direct, alone }: StatementLine): bigint {
  return alone === undefined ? 0n : amount + (direct ?? 0n) - fee - carbon - alone;
}
