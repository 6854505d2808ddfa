/**
 * Schemas for the output of `edso books`. "Cents" means the smallest unit of today's currency, and amounts that the
 * account owes are positive.
 */

import * as z from "zod";

const item = z.object({
  id: z.string().describe("Such as `bill-17` or `payment-42`."),
  kind: z.enum([
    "bill",
    "credit-note",
    "brought-forward",
    "payment",
    "bounced",
    "refund",
    "transfer",
    "credit",
  ]),
  bill: z.int().nullable().describe("The number of the bill or credit note."),
  date: z.string(),
  dueDate: z.string().nullable(),
  cents: z.int(),
  openCents: z.int(),
  isBilled: z.boolean().describe("False if no bill shows it yet, so that SEPA files leave it out."),
  isReversal: z
    .boolean()
    .optional()
    .describe("True if it takes back a payment that was recorded by mistake, or cancels a bill."),
  order: z.string().nullable().describe("The end-to-end id of the SEPA order that it executes or returns."),
  clearedBy: z
    .array(z.object({ id: z.string(), cents: z.int() }))
    .describe("The items that it is set off against."),
});

export type OpenItem = z.infer<typeof item>;

const accountItems = z.object({
  account: z.string(),
  name: z.string(),
  balanceCents: z.int().describe("The sum of the open amounts."),
  billedCents: z.int().describe("The part of the balance that bills show."),
  items: z.array(item),
  orders: z.array(
    z.object({
      endToEndId: z.string(),
      file: z.int(),
      kind: z.enum(["debit", "payout"]),
      bill: z.string(),
      date: z.string(),
      cents: z.int(),
      state: z.enum(["waiting", "booked", "returned", "cancelled"]),
    }),
  ),
  adjustments: z
    .array(z.object({ number: z.int(), date: z.string(), cents: z.int(), text: z.string() }))
    .describe("The adjustments that wait for the next bill."),
});

export type AccountItemsView = z.infer<typeof accountItems>;

export const openItemsView = z.object({
  schema: z.literal("edso.open-items/1"),
  currency: z.string().nullable(),
  accounts: z.array(accountItems),
});

export type OpenItemsView = z.infer<typeof openItemsView>;
