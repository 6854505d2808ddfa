/** Stores the credits and charges that the issuer has entered for the next bill of an account. */

import { join } from "node:path";
import * as z from "zod";
import { type AccountsChange, type Redact, readAccountsJson, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/adjustments.json`;

const adjustment = z.object({
  number: z.int(),
  account: z.string(),
  /** The day on which it was entered. Its amount is in the currency of that day. */
  date: z.iso.date(),
  /** The highest bill number at that time. Only a later bill can show the adjustment. */
  afterBill: z.int(),
  /** Including tax, and positive for a charge. */
  microCoins: z.string().regex(/^-?\d+$/),
  /** The kind of line whose tax rate applies, the day whose rates and tax status count, and the undated rates of that day. */
  tax: z.object({ kind: z.string(), day: z.iso.date(), rates: z.record(z.string(), z.number()) }),
  isSale: z.boolean(),
  text: z.string(),
  /** The bill whose period it belongs to. */
  forBill: z.int().optional(),
  /** The days that it corrects. `to` is the day after the last one. */
  days: z.object({ from: z.iso.date(), to: z.iso.date() }).optional(),
  /** Up to release 0.5.0, it identifies the outages whose excess the adjustment credits. */
  outages: z.array(z.string()).optional(),
  /** Absent up to release 0.4.0, where an adjustment was the only way to apply a change within a bill's period. */
  isAdditional: z.literal(true).optional(),
  /** Absent up to release 0.5.0, where an adjustment was the only way to correct a reported meter. */
  decidesNoDoubt: z.literal(true).optional(),
});

export type Adjustment = Readonly<z.infer<typeof adjustment>>;

const schema = z.object({ adjustments: z.array(adjustment).default([]) });

/**
 * Reads all adjustments, oldest first.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged
 */
export async function readAdjustments(dataDirectory: string): Promise<readonly Adjustment[]> {
  const without = "and enter the adjustments that no bill shows again";
  return (await readAccountsJson(join(dataDirectory, FILE), schema, without)).adjustments;
}

/** Adds an adjustment, whose number must be higher than all others. */
export async function addAdjustment(change: AccountsChange, added: Adjustment): Promise<void> {
  const adjustments = [...(await readAdjustments(change.dataDirectory)), added];
  stageJson(change, FILE, schema, { adjustments }, "delete the oldest entries");
}

export async function redactAdjustments(change: AccountsChange, redact: Redact): Promise<void> {
  const before = await readAdjustments(change.dataDirectory);
  const adjustments = before.map((one) => ({ ...one, text: redact(one.text, [one.account]) }));
  if (adjustments.some(({ text }, at) => text !== before[at]?.text))
    stageJson(change, FILE, schema, { adjustments }, "");
}
