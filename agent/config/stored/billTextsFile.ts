/**
 * Stores the texts on a site's bills that the ledger does not have: the names of the flats as they were listed,
 * and the texts of postings that were made by hand.
 */

import { join } from "node:path";
import * as z from "zod";
import {
  type AccountsChange,
  type Redact,
  readAccountsJson,
  settingsFileLimit,
  stageJson,
} from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

export const BILL_TEXTS_FILE = `${ACCOUNTS_DIRECTORY}/bill-texts.json`;

const texts = z.record(z.string(), z.string()).default({});
const schema = z.object({ points: texts, bookings: texts });

/** The listed names by the name of the metering point, and the texts by the result of `bookingKeys`. */
export type BillTexts = Readonly<Record<keyof z.infer<typeof schema>, Readonly<Record<string, string>>>>;

/**
 * Reads all texts. A missing file means that there are none.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged, so that it is never overwritten as empty
 */
export function readBillTexts(dataDirectory: string): Promise<BillTexts> {
  return readAccountsJson(join(dataDirectory, BILL_TEXTS_FILE), schema, "to issue bills without these texts");
}

/**
 * Adds or replaces texts. An empty text removes the entry.
 *
 * @throws FileError `CLI_FILE_UNWRITABLE` if the file would become too large to read back
 */
export async function changeBillTexts(change: AccountsChange, changes: Partial<BillTexts>): Promise<void> {
  const before = await readBillTexts(change.dataDirectory);
  const merged = (part: keyof BillTexts) =>
    Object.fromEntries(
      Object.entries({ ...before[part], ...changes[part] }).filter(([, text]) => text !== ""),
    );
  const after = { points: merged("points"), bookings: merged("bookings") };
  if (JSON.stringify(after) === JSON.stringify(before)) return;
  const fix = "delete the oldest lines under `bookings`; issued bills keep their texts";
  stageJson(change, BILL_TEXTS_FILE, schema, after, fix, settingsFileLimit(change));
}

export async function redactBillTexts(change: AccountsChange, redact: Redact): Promise<void> {
  const before = await readBillTexts(change.dataDirectory);
  const bookings = Object.entries(before.bookings).map(([key, text]) => {
    const [, , from = "", to = ""] = key.split(" ");
    return [key, redact(text, [from, to])];
  });
  await changeBillTexts(change, { bookings: Object.fromEntries(bookings) });
}
