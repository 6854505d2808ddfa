/**
 * Collects what a bill states about the tax of both parties, and finds what is missing or has no effect.
 *
 * @source docs/reference/tax.md
 */

import type { Bill, Figures, TaxDetails } from "../../../api/printed/bills.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BankDetails, BankDetailsByAccount } from "../../../config/stored/bankDetailsFile.ts";
import { taxChangeDays, taxStatusOn } from "../../../config/stored/taxStatus.ts";
import { DAY_MS } from "../../../core/units.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { timeInZone } from "../timeInZone.ts";
import { suppliedSpan } from "./suppliedSpan.ts";

type Supplied = Pick<Figures, "fromMs" | "toMs" | "stays">;
type StatedBill = Bill & { readonly taxDetails: TaxDetails };

/** A warning names at most this many accounts. */
const MAX_NAMED_ACCOUNTS = 8;

/** Returns the details for a bill. The recipient's status is that of its first day of supply. */
export function taxDetailsOf(
  settings: BillSettings,
  recipient: BankDetails | undefined,
  supplied: Supplied,
): TaxDetails {
  const { issuer, address, taxNumber = "", taxExemption, timeZone } = settings;
  const { status, number } = taxStatusOn(recipient, recipient?.taxFrom ? daysOf(supplied, timeZone)[0] : "");
  const isOwnLine = address !== undefined && !issuer.includes(address.postcode);
  return {
    status,
    recipientNumber: number,
    issuerNumber: taxNumber,
    issuerAddress: isOwnLine ? `${address.street}\n${address.postcode} ${address.town}` : "",
    exemption: taxExemption,
  };
}

/**
 * Returns warnings about the bills that are to be issued: details that Article 226 of Directive 2006/112/EC requires
 * and that they lack, and settings that have no effect on them.
 */
export function taxWarnings(drafts: readonly Bill[], settings: BillSettings): string[] {
  const bills = drafts.filter((bill): bill is StatedBill => bill.taxDetails !== undefined);
  const about = (isMeant: (bill: StatedBill) => boolean, text: (accounts: string) => string) => {
    const accounts = [...new Set(bills.filter(isMeant).map(({ account }) => account))];
    const more =
      accounts.length > MAX_NAMED_ACCOUNTS ? msg` and ${accounts.length - MAX_NAMED_ACCOUNTS} more` : "";
    const named = msg`account${accounts.length > 1 ? "s" : ""} ${accounts.slice(0, MAX_NAMED_ACCOUNTS).join(", ")}${more}`;
    return accounts.length === 0 ? [] : [text(named)];
  };
  const isBusiness = (bill: StatedBill) => sells(bill) && bill.taxDetails.status !== "private";
  return [
    ...issuerWarnings(bills, settings),
    ...about(
      (bill) => (hasTax(bill) || isBusiness(bill)) && !(bill.letter.name && bill.letter.address),
      (accounts) =>
        msg`a VAT invoice must state the recipient's name and address; enter them for ${accounts}`,
    ),
    ...about(
      (bill) => isBusiness(bill) && bill.taxDetails.recipientNumber === "",
      (accounts) =>
        msg`a self-billed invoice must state the seller's tax number; enter it for ${accounts} with \`edso sepa details ACCOUNT --tax-number\``,
    ),
    ...about(
      (bill) => bill.taxDetails.status === "flat-rate" && sellsWithoutTax(bill),
      (accounts) =>
        msg`the flat rate for farmers is not set, so the sales of ${accounts} carry no VAT; enter it under Details, or set \`flat-rate\` in \`taxPercent\` of ${BILL_FILE_NAME}`,
    ),
    ...about(
      (bill) => bill.taxDetails.status === "taxable" && sellsWithoutTax(bill),
      (accounts) =>
        msg`sales of the taxable ${accounts} have a rate of 0; check \`taxPercent\` in ${BILL_FILE_NAME}`,
    ),
  ];
}

/** Returns the days after the first of a bill with sales on which the seller's tax status changes. */
export function statusChangeDays(bill: Bill, recipients: BankDetailsByAccount = {}): readonly string[] {
  const days = taxChangeDays(recipients[bill.account]);
  if (days.length === 0 || !sells(bill)) return [];

  const [first, last] = daysOf(bill.figures, bill.style.timeZone);
  return days.filter((day) => first < day && day <= last);
}

function issuerWarnings(bills: readonly StatedBill[], { taxPercent }: BillSettings): string[] {
  const taxed = bills.filter(
    (bill) => hasTax(bill) || (sells(bill) && bill.taxDetails.status === "reverse-charge"),
  );
  const isFree = ({ figures }: Bill) => figures.lines.some((line) => !line.isSale && isUntaxed(line));
  const isCharged = ({ figures }: Bill) =>
    figures.taxes.some(({ isSale, percent }) => !isSale && percent > 0);
  const sellers = bills.filter(sells);

  // These are only warnings, because the issuer knows its tax duties better than edso does.
  const warnings = [
    taxed.some(({ taxDetails }) => taxDetails.issuerNumber === "") &&
      msg`a VAT invoice must state the issuer's tax number; enter it under Details, or set \`taxNumber\` in ${BILL_FILE_NAME}`,
    taxed.some(({ letter, taxDetails }) => !/[\n,]/.test(letter.issuer) && taxDetails.issuerAddress === "") &&
      msg`a VAT invoice must state the issuer's address; enter it under Details, or set \`address\` in ${BILL_FILE_NAME}`,
    taxed.some((bill) => isFree(bill) && bill.taxDetails.exemption === "") &&
      msg`some charges carry no VAT, and a VAT invoice must state why; enter it under Details, or set \`taxExemption\` in ${BILL_FILE_NAME}`,
    bills.some((bill) => isCharged(bill) && bill.taxDetails.exemption !== "") &&
      !bills.some(isFree) &&
      msg`\`taxExemption\` in ${BILL_FILE_NAME} appears on no bill, because all charges carry VAT`,
    (taxPercent.sold || taxPercent["fed-in"]) &&
      sellers.length > 0 &&
      sellers.every(({ taxDetails }) => taxDetails.status !== "taxable") &&
      msg`${BILL_FILE_NAME} has a tax rate for sales, but none of these sellers is taxable, so their sales carry no VAT; see \`edso sepa details --help\``,
  ];

  return warnings.filter((warning) => typeof warning === "string");
}

function hasTax({ figures }: Bill): boolean {
  return figures.taxes.some(({ percent }) => percent > 0);
}

function sells({ figures }: Bill): boolean {
  return figures.lines.some(({ isSale }) => isSale);
}

function sellsWithoutTax({ figures }: Bill): boolean {
  return figures.lines.some((line) => line.isSale && isUntaxed(line));
}

/** A line that settles an earlier bill can take back an amount that wrongly had no VAT. */
function isUntaxed({ taxPercent, forBill, adjustment }: Figures["lines"][number]): boolean {
  return taxPercent === 0 && (forBill === undefined || adjustment !== undefined);
}

/** Returns the first and the last day at whose noon the recipient was supplied, which a change of time zone does not move. */
function daysOf(supplied: Supplied, timeZone: string): readonly [string, string] {
  const time = timeInZone(timeZone);
  const { fromMs: from, toMs: to } = suppliedSpan(supplied);
  const margin = Math.min(DAY_MS, to - from) / 2;
  return [dateAt(time, from + margin - 1), dateAt(time, to - margin)];
}
