/** Keeps an unconfirmed treasurer's IBAN from taking effect, unless this gateway has it too or the user accepts it. */

import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import { FORMER_SETTINGS_FILE } from "../../../config/stored/accountsFiles.ts";
import { removeDurably, replaceDurably } from "../../../files/durableFile.ts";
import { compactIdentifier } from "../../../input/bankIdentifiers.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { type Destinations, destinationsOf } from "./destinations.ts";
import type { StoredAccounts } from "./storedAccounts.ts";

export type PayeeCheck = {
  readonly destinations: Destinations;
  /** The IBANs in the copy that are neither this gateway's nor accepted. Any of them prevents the handover. */
  readonly unknownIbans: readonly string[];
  /** True if the copy is installed without its `bill.yaml`. */
  readonly keepsSettings: boolean;
};

/**
 * Checks an unpacked copy from an unconfirmed treasurer. Its `bill.yaml` gives way to this gateway's if it is missing
 * or invalid, or if its IBAN is all that could misdirect money.
 *
 * @param ownIban empty if this gateway has none
 */
export async function checkPayee(
  street: StreetAccounts,
  copy: StoredAccounts,
  ownIban: string,
  acceptedIbans: readonly string[],
): Promise<PayeeCheck> {
  const known = ["", ownIban, ...acceptedIbans.map(compactIdentifier)];
  const found = await destinationsOf(copy, street);
  const hasOnlySettings = [(await copy.numbers()).lastBill, found.accountIbans, found.adjustments].every(
    (count) => count === 0,
  );
  const isMissing = !existsSync(join(copy.directory, BILL_FILE_NAME));
  const isOnlyRisk = hasOnlySettings && !known.includes(found.iban);
  const keepsSettings = found.areSettingsInvalid || (ownIban !== "" && (isMissing || isOnlyRisk));
  if (keepsSettings) await replaceSettings(street.modules.dataDirectory, copy.directory);
  const destinations = keepsSettings ? await destinationsOf(copy, street) : found;
  const ibans = [destinations.iban, ...destinations.billedIbans];
  return { destinations, unknownIbans: ibans.filter((iban) => !known.includes(iban)), keepsSettings };
}

/** The former settings may be an honest treasurer's with one mistake, so they stay under another name. */
async function replaceSettings(ownDirectory: string, copyDirectory: string): Promise<void> {
  const own = join(ownDirectory, BILL_FILE_NAME);
  const target = join(copyDirectory, BILL_FILE_NAME);
  if (existsSync(target))
    await replaceDurably(join(copyDirectory, FORMER_SETTINGS_FILE), await readFile(target));
  await (existsSync(own) ? replaceDurably(target, await readFile(own)) : removeDurably(target));
}
