/** The schemas of the numbered records in a community's directory. */

import * as z from "zod";

const payment = z.object({
  kind: z.enum(["payment", "bounced", "refund"]),
  account: z.string(),
  /** Positive if the member paid. */
  microCoins: z.string().regex(/^-?\d+$/),
  /** The day on which the bank booked it. */
  date: z.iso.date(),
  /** The time that decides which bill lists it. It is later than `date` if that day was already billed. */
  atMs: z.int(),
  /** Marks a payment that takes back a mistake. */
  isReversal: z.literal(true).optional(),
});
export type CommunityPayment = Readonly<z.infer<typeof payment>>;

export const paymentList = z.array(payment);

const hash = z.string().regex(/^[0-9a-f]{64}$/);
export const importRecord = z.object({
  number: z.int(),
  name: z.string(),
  /** The hashes of the original file and of the changes. Each is also the name of a file. */
  hash,
  changesHash: hash,
  createdMs: z.number().nullable(),
  importedMs: z.int(),
  /** The days that the file touches, counted from 1970. */
  from: z.int(),
  to: z.int(),
  /** The imports that no longer count. This record then has no file, and its changes restore the earlier values. */
  withdraws: z.array(z.int()).optional(),
});
export type OperatorImport = Readonly<z.infer<typeof importRecord>>;
