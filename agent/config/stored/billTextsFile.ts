/**
 * Stores the texts on a site's bills that the ledger does not have: the names of the flats as they were listed,
 * and the texts of postings that were made by hand.
 */

import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as z from "zod";
import { replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { ACCOUNTS_DIRECTORY, MAX_TENANTS_BYTES } from "./tenantsFile.ts";

export const BILL_TEXTS_FILE = `${ACCOUNTS_DIRECTORY}/bill-texts.json`;

const texts = z.record(z.string(), z.string()).default({});
const schema = z.object({ points: texts, bookings: texts });

/** The listed names by the name of the metering point, and the texts by the result of `bookingKey`. */
export type BillTexts = Readonly<Record<keyof z.infer<typeof schema>, Readonly<Record<string, string>>>>;

/**
 * Reads all texts. A missing file means that there are none.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged, so that it is never overwritten as empty
 */
export async function readBillTexts(dataDirectory: string): Promise<BillTexts> {
  const path = join(dataDirectory, BILL_TEXTS_FILE);
  const saved = existsSync(path) ? decodeText(await readInputFile(path, MAX_TENANTS_BYTES)) : "{}";
  try {
    return schema.parse(JSON.parse(saved));
  } catch {
    throw new FileError("CLI_FILE_UNREADABLE", {
      path,
      why: `${path} is damaged`,
      fix: "restore it from a backup, or move it aside to issue bills without these texts",
    });
  }
}

/**
 * Adds or replaces texts. An empty text removes the entry.
 *
 * @throws FileError `CLI_FILE_UNWRITABLE` if the file would become too large to read back
 */
export async function changeBillTexts(dataDirectory: string, changes: Partial<BillTexts>): Promise<void> {
  const [path, before] = [join(dataDirectory, BILL_TEXTS_FILE), await readBillTexts(dataDirectory)];
  const merged = (part: keyof BillTexts) =>
    Object.fromEntries(
      Object.entries({ ...before[part], ...changes[part] }).filter(([, text]) => text !== ""),
    );
  const after = { points: merged("points"), bookings: merged("bookings") };
  if (JSON.stringify(after) === JSON.stringify(before)) return;
  const saved = new TextEncoder().encode(`${JSON.stringify(after, null, 1)}\n`);
  if (saved.length > MAX_TENANTS_BYTES)
    throw new FileError("CLI_FILE_UNWRITABLE", {
      path,
      why: `${path} has reached its maximum size`,
      fix: "delete the oldest lines under `bookings`; issued bills keep their texts",
    });
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await replaceDurably(path, saved);
}
