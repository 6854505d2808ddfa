/** Draws the payment part of a Swiss QR-bill. Load this module with `import()`, because few bills need its library. */

import * as pdfkit from "pdfkit";
// @ts-expect-error The types of PDFKit lack its fonts.
import helvetica from "pdfkit/standard-fonts/Helvetica";
// @ts-expect-error The types of PDFKit lack its fonts.
import helveticaBold from "pdfkit/standard-fonts/HelveticaBold";
import { SwissQRBill } from "swissqrbill/pdf";
import type { SwissQrBill } from "../swissQrBill.ts";
import type { PdfWriter } from "./pdfWriter.ts";

// The guidelines do not allow the bill's own font. PDFKit would load Helvetica from its package, which is not installed.
(pdfkit as unknown as { registerStdFonts(...fonts: unknown[]): void }).registerStdFonts(
  helvetica,
  helveticaBold,
);

/** Draws the receipt and the payment part on the lowest 105 mm of the current page. */
export function drawPaymentPart(pdf: PdfWriter, bill: SwissQrBill, language: "en" | "de"): void {
  const part = new SwissQRBill(bill, { language: language === "de" ? "DE" : "EN" });
  pdf.withDocument((document) => part.attachTo(document));
}
