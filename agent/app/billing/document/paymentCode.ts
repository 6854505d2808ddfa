/**
 * The QR code with which a banking app fills in a SEPA credit transfer.
 *
 * @source EPC069-12, version 002
 */

import { encode } from "uqr";
import { sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { type BillDocument, openCents } from "./billDocument.ts";

/** The largest amount and the longest content that the guideline allows. */
const MAX_CENTS = 99_999_999_999;
const MAX_BYTES = 331;
/** The light margin that a scanner needs, in modules. @source ISO/IEC 18004 */
const QUIET_ZONE = 4;

/** A QR code as an SVG path of its dark modules, in a square of `size` modules that includes the margin. */
export type PaymentCode = { readonly size: number; readonly path: string };

/**
 * Returns the content of a bill's QR code. It is null unless the bill is issued and asks for a transfer of euros
 * to a bank account in SEPA.
 */
export function paymentCodeText(bill: BillDocument): string | null {
  const { terms, style, number } = bill;
  const cents = openCents(bill);
  if (number === null || bill.isInternal || style.currency !== "EUR" || cents <= 0 || cents > MAX_CENTS)
    return null;
  if (!terms?.iban || terms.directDebit !== null) return null;
  const area = sepaAreaOf(terms.iban);
  if (area === null || (area === "sepa" && terms.bic === null)) return null;
  const header = ["BCD", "002", "1", "SCT"];
  const payee = [terms.bic ?? "", terms.holder.replace(/\p{Cc}/gu, " "), terms.iban];
  const text = [...header, ...payee, `EUR${(cents / 100).toFixed(2)}`, "", terms.reference].join("\n");
  return new TextEncoder().encode(text).length <= MAX_BYTES ? text : null;
}

/** Returns a bill's QR code, or null if it has none. */
export function paymentCodeOf(bill: BillDocument): PaymentCode | null {
  const text = paymentCodeText(bill);
  if (text === null) return null;
  const { size, data } = encode(text, { ecc: "M", border: QUIET_ZONE });
  const runs = data.flatMap((row, y) => {
    const darkRuns = row.map(Number).join("").matchAll(/1+/g);
    return [...darkRuns].map(({ 0: { length }, index: x }) => `M${x} ${y}h${length}v1h-${length}z`);
  });
  return { size, path: runs.join("") };
}
