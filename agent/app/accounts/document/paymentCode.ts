/**
 * The QR codes with which a banking app fills in a SEPA credit transfer or a Swiss payment.
 *
 * @source EPC069-12, version 002; Swiss Implementation Guidelines for the QR-bill, SIX, version 2.3
 */

import { encode } from "uqr";
import { sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { type BillDocument, openCents } from "./billDocument.ts";
import { swissCodeText, swissQrBillOf } from "./swissQrBill.ts";

/** The largest amount and the longest content that the guideline allows. */
const MAX_CENTS = 99_999_999_999;
const MAX_BYTES = 331;
/** The light margin that a scanner needs, in modules. @source ISO/IEC 18004 */
const QUIET_ZONE = 4;
/** The sizes in mm of the Swiss QR Code without its margin, and of the cross in its centre. */
const SWISS = { code: 46, logo: 7, square: 6, crossLength: 3.89, crossWidth: 1.17 } as const;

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

  // A household that scans the code would pay twice if the amount is also debited.
  if (!terms?.iban || terms.directDebit !== null) return null;

  // A bank in SEPA outside the EEA needs its BIC.
  const area = sepaAreaOf(terms.iban);
  if (area === null || (area === "sepa" && terms.bic === null)) return null;

  // Each field is one line, so a control character in the name would shift the IBAN. A longer text is not valid.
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
  return { size, path: pathOf(data) };
}

/** Returns a bill's Swiss QR Code with the width at which it must be printed, or null if it has none. */
export function swissCodeOf(bill: BillDocument): (PaymentCode & { readonly widthMm: number }) | null {
  const qrBill = swissQrBillOf(bill);
  if (qrBill === null) return null;
  const { size, data } = encode(swissCodeText(qrBill), { ecc: "M", border: QUIET_ZONE });
  const centre = size / 2;
  const modulesPerMm = (size - 2 * QUIET_ZONE) / SWISS.code;
  const half = (mm: number) => Number(((mm * modulesPerMm) / 2).toFixed(2));
  const isCovered = (at: number) => Math.abs(at + 0.5 - centre) < half(SWISS.logo);
  const modules = data.map((row, y) => row.map((isDark, x) => isDark && !(isCovered(x) && isCovered(y))));
  const edge = half(SWISS.square);
  const reach = half(SWISS.crossLength);
  const width = 2 * half(SWISS.crossWidth);
  const arm = (reach - width / 2).toFixed(2);
  // The cross runs against the direction of the square, which leaves it unfilled.
  const square = `M${centre} ${centre}m-${edge} -${edge}h${2 * edge}v${2 * edge}h-${2 * edge}z`;
  const cross = `M${centre} ${centre}m-${width / 2} -${reach}v${arm}h-${arm}v${width}h${arm}v${arm}h${width}v-${arm}h${arm}v-${width}h-${arm}v-${arm}z`;
  return { size, path: pathOf(modules) + square + cross, widthMm: size / modulesPerMm };
}

function pathOf(modules: readonly (readonly boolean[])[]): string {
  const runs = modules.flatMap((row, y) => {
    const darkRuns = row.map(Number).join("").matchAll(/1+/g);
    return [...darkRuns].map(({ 0: { length }, index: x }) => `M${x} ${y}h${length}v1h-${length}z`);
  });
  return runs.join("");
}
