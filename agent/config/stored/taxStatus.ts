/**
 * The tax status of a recipient over time. It is stored with the bank details.
 *
 * @source docs/reference/tax.md, "Tax status"
 */

import * as z from "zod";
import { msg } from "../../input/message.ts";

export const TAX_STATUSES = ["private", "exempt", "taxable", "flat-rate", "reverse-charge"] as const;
/** A VAT identification number or a national tax number. Their forms differ by country. */
export const TAX_NUMBER = /^[\p{L}\d][\p{L}\d /.-]{0,29}$/u;
/** Enough for a change in every year for which bills are kept, and as many mistakes. */
const MAX_EARLIER_STATUSES = 20;

export type TaxStatus = (typeof TAX_STATUSES)[number];

const optional = z.string().default("");
const entry = z.object({ taxStatus: optional, taxNumber: optional, taxFrom: optional });

/** The newest status, and those before it in the order of their days. An empty `taxStatus` means private. */
export const taxFields = entry.extend({ earlierTax: z.array(entry).optional() });
export type TaxFields = Readonly<z.infer<typeof taxFields>>;

/** Returns the status and the tax number that apply on a day. */
export function taxStatusOn(
  fields: TaxFields | undefined,
  day: string,
): { status: TaxStatus; number: string } {
  const { taxStatus, taxNumber = "" } = entriesOf(fields).findLast(({ taxFrom }) => taxFrom <= day) ?? {};
  return { status: TAX_STATUSES.find((one) => one === taxStatus) ?? "private", number: taxNumber };
}

/** Returns the days on which the status differs from that of the day before, in order. */
export function taxChangeDays(fields: TaxFields | undefined): readonly string[] {
  return entriesOf(fields).flatMap(({ taxStatus, taxFrom }, at, all) =>
    (taxStatus || "private") === (all[at - 1]?.taxStatus || "private") ? [] : taxFrom,
  );
}

/** Applies typed changes. The new entry replaces those from its day on, and keeps the earlier ones. */
export function changedTaxFields(before: TaxFields | undefined, change: Partial<TaxFields>): TaxFields {
  const typed = { ...entry.parse({}), ...before, ...change };
  const taxStatus = typed.taxStatus.trim().toLowerCase();
  // The day of the previous status would apply the new one to periods that are already billed.
  const isUndated = change.taxFrom === undefined && taxStatus !== before?.taxStatus;
  const taxFrom = isUndated ? "" : typed.taxFrom.trim();
  const earlierTax = entriesOf(before).filter(
    (one) => one.taxFrom < taxFrom && Object.values(one).some(Boolean),
  );
  return {
    taxStatus,
    taxNumber: typed.taxNumber.trim(),
    taxFrom,
    ...(earlierTax.length > 0 && { earlierTax }),
  };
}

/** Lists the conditions for a result of {@link changedTaxFields}, each with its field and its message. */
export function taxChecks(
  before: TaxFields | undefined,
  { taxStatus, taxNumber, taxFrom, earlierTax = [] }: TaxFields,
) {
  const isAlwaysPrivate = ["", "private"].includes(taxStatus) && taxChangeDays(before).length === 0;
  return [
    [
      "taxStatus",
      ["", ...TAX_STATUSES].includes(taxStatus),
      msg`the tax status must be private, exempt, taxable, flat-rate or reverse-charge`,
    ],
    [
      "taxNumber",
      taxNumber === "" || TAX_NUMBER.test(taxNumber),
      msg`a tax number has at most 30 letters, digits, spaces and the characters / . -`,
    ],
    ["taxFrom", taxFrom !== "" || isAlwaysPrivate, msg`a tax status needs the day from which it applies`],
    [
      "taxFrom",
      taxFrom === "" || z.iso.date().safeParse(taxFrom).success,
      msg`the first day of the tax status is not a date such as 2027-01-01`,
    ],
    [
      "taxFrom",
      earlierTax.length <= MAX_EARLIER_STATUSES,
      msg`an account can have at most ${MAX_EARLIER_STATUSES} earlier tax statuses`,
    ],
  ] as const;
}

/** Removes the tax numbers. The statuses stay, because the tax of earlier periods depends on them. */
export function withoutTaxNumbers(fields: TaxFields): TaxFields {
  const earlierTax = entriesOf(fields).map((one) => ({ ...one, taxNumber: "" }));
  return { ...entry.parse(earlierTax.pop()), ...(earlierTax.length > 0 && { earlierTax }) };
}

function entriesOf(fields: TaxFields | undefined): readonly z.infer<typeof entry>[] {
  return fields === undefined ? [] : [...(fields.earlierTax ?? []), entry.parse(fields)];
}
