/** Schema for what a street's bill records about the final settlement. Amounts that are owed are positive. */

import * as z from "zod";

export const finalSettlement = z.object({
  revision: z.int().describe("The revision of the rules."),
  sinceMs: z.int().describe("The street's bills include the differences that were booked from this time on."),
  ownMicroCoins: z
    .string()
    .optional()
    .describe(
      "By how much the household's own late energy changed the total, against the ledger's correction.",
    ),
  neighbourMicroCoins: z
    .string()
    .optional()
    .describe("By how much the neighbours' late readings changed it."),
  estimatedWh: z.int().optional().describe("The energy that an estimate has divided over a gap."),
  openingMicroCoins: z
    .string()
    .optional()
    .describe("The differences of the time before the period that has no bill."),
  hasDifferences: z
    .literal(true)
    .optional()
    .describe("Present if this bill or an earlier one has a difference, or if it has a move."),
  conversions: z
    .array(
      z.object({
        from: z.iso.date(),
        formerCurrency: z.string(),
        rate: z.string(),
      }),
    )
    .optional()
    .describe("The changes of currency, at whose rates differences from before them were converted."),
  isIncomplete: z
    .literal(true)
    .optional()
    .describe(
      "Present if some late energy keeps the ledger's prices, because the treasurer lacked its blocks. A later bill settles it once they have arrived.",
    ),
  isProvisional: z
    .literal(true)
    .optional()
    .describe(
      "Present if readings were missing at the end of the period. A later bill has their differences.",
    ),
});
