/** The schema of what an import of a bank file shows. */
import * as z from "zod";

const microCoins = z.string().describe("Millionths of the currency unit. Money going out is negative.");

const row = z.object({
  id: z.string().describe("The id for --answer. It depends only on the row's content."),
  line: z.int(),
  date: z.string().nullable(),
  microCoins: microCoins.nullable(),
  payer: z.string(),
  reference: z.string(),
  outcome: z.enum(["book", "question", "already-booked", "skipped"]),
  reason: z
    .string()
    .nullable()
    .describe("A fixed word for the reason. Null for a row that is already booked."),
  why: z.string(),
  accounts: z.array(z.string()).describe("The row's account, or the candidates of a question."),
  booking: z
    .object({ kind: z.enum(["payment", "bounced", "refund"]), microCoins, feeMicroCoins: z.string() })
    .nullable(),
});

export const bankImportView = z.object({
  format: z.enum(["csv", "xlsx", "camt.052", "camt.053", "camt.054", "mt940"]),
  ownAccounts: z.array(z.string()),
  currency: z.string().nullable(),
  isBalanceChecked: z.boolean(),
  columns: z.array(
    z.object({
      key: z.string().describe("The name for --column."),
      field: z.string().nullable().describe("What the column was read as, or null if it was ignored."),
    }),
  ),
  rows: z.array(row),
  digest: z.string().describe("The value for --expect."),
});
export type BankImportView = z.infer<typeof bankImportView>;
