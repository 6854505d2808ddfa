/** The settings of `bill.yaml` that the web UI edits, as the texts of its form. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { replaceDurably } from "../../files/durableFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { BILL_FILE_NAME, type BillSettings, parseBillSettings } from "./billSettings.ts";

const TEXTS = [
  "issuer",
  "notes",
  "footer",
  "language",
  "currency",
  "iban",
  "bic",
  "accountHolder",
  "creditorId",
] as const;

export type BillingDetails = Readonly<Record<(typeof TEXTS)[number] | "taxPercent" | "dueDays", string>>;

export function billingDetailsOf(settings: BillSettings): BillingDetails {
  const texts = Object.fromEntries(TEXTS.map((name) => [name, settings[name] ?? ""]));
  return {
    ...texts,
    taxPercent: `${settings.taxPercent.usual}`,
    dueDays: `${settings.dueDays}`,
  } as BillingDetails;
}

/**
 * Checks the details that differ from `before`, and returns the function that writes them. It keeps the file's
 * other settings and its comments.
 *
 * @throws ConfigError `CONFIG_INVALID`
 */
export function planBillingDetails(
  dataDirectory: string,
  before: BillSettings,
  details: BillingDetails,
  tariff: Parameters<typeof parseBillSettings>[2],
): () => Promise<void> {
  const path = join(dataDirectory, BILL_FILE_NAME);
  const document = parseDocument(existsSync(path) ? readBounded(path, "CONFIG") : "");
  for (const [name, old] of Object.entries(billingDetailsOf(before))) {
    const text = details[name as keyof BillingDetails].trim();
    if (text === old) continue;
    const keys = name === "taxPercent" ? [name, "usual"] : [name];
    const isNumber = (name === "taxPercent" || name === "dueDays") && /^\d+([.,]\d+)?$/.test(text);
    if (text !== "")
      document.setIn(keys, document.createNode(isNumber ? Number(text.replace(",", ".")) : text));
    else if (document.hasIn(keys)) document.deleteIn(keys);
  }
  if (document.contents === null) return async () => {};
  const text = document.toString();
  parseBillSettings(text, path, tariff);
  return () => replaceDurably(path, text);
}
