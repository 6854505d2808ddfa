/**
 * Determines the tax rate of an adjustment. Like a bill's, it follows a dated change or a tax status that is entered later.
 *
 * @source docs/reference/bills.md, "Fees and adjustments"
 */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { settingsOn } from "../../../config/policy/datedSettings.ts";
import { type Adjustment, readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { type BankDetails, readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { taxStatusOn } from "../../../config/stored/taxStatus.ts";
import { saleTaxPercentOf, taxPercentOf } from "../bills/figures.ts";

export type TaxedAdjustment = Adjustment & { readonly taxPercent: number };

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function taxedAdjustments(
  dataDirectory: string,
  settings: BillSettings,
): Promise<readonly TaxedAdjustment[]> {
  const details = await readBankDetails(dataDirectory);
  return (await readAdjustments(dataDirectory)).map((one) => ({
    ...one,
    taxPercent: adjustmentTaxPercent(one, settings, details[one.account]),
  }));
}

export function adjustmentTaxPercent(
  { tax: { kind, day, rates }, isSale }: Pick<Adjustment, "tax" | "isSale">,
  settings: BillSettings,
  recipient: BankDetails | undefined,
): number {
  const own = settingsOn({ ...settings, taxPercent: { usual: 0, ...rates } }, day);
  return isSale ? saleTaxPercentOf(own, kind, taxStatusOn(recipient, day).status) : taxPercentOf(own, kind);
}
