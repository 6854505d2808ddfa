/**
 * Renders bills as a PDF on A4 paper. Load this module with `import()`, because it contains the PDF library and
 * the fonts.
 */

import { pause } from "../../../base/pausable.ts";
import type { Progress } from "../../ledger/source.ts";
import { type BillContent, contentOf, type PaymentAdvice } from "./billContent.ts";
import type { BillDocument } from "./billDocument.ts";
import { AREA, COLOURS, type Column, PdfWriter, type TextStyle } from "./pdf/pdfWriter.ts";
import {
  type Block,
  BODY,
  drawChart,
  drawHeading,
  drawTable,
  FULL,
  factsBlock,
  place,
  rowBlock,
  SMALL,
  stack,
  textBlock,
} from "./pdf/tables.ts";
import { swissQrBillOf } from "./swissQrBill.ts";

export type BillPdf = {
  readonly bytes: Uint8Array;
  /** The characters that the font lacks. The PDF shows a box for each. */
  readonly unprintable: readonly string[];
};

/**
 * The address field for a window envelope is 85 by 45 mm, 20 mm from the left edge and 45 mm from the top. Its
 * last 27.3 mm hold the recipient, and the sender stands above them.
 *
 * @source DIN 5008, form B
 */
const WINDOW = { x: AREA.left, width: 78, top: 62.7, height: 27.3 } as const;
const FOLD_MARKS = [105, 210];
const LETTERHEAD: Column = { x: 120, width: AREA.right - 120 };
/** The font sizes that are tried until a text fits its space. */
const SIZES = [10.5, 9.5, 8.5, 7.5, 6.5];
const INSET = 5;
const CODE_WIDTH = 33;
/** The end of the content on a page with a Swiss payment part, which begins at 192 mm, below the page's footer. */
const ABOVE_PAYMENT_PART = 177;

/**
 * Returns one PDF in which each bill starts on a new page. The same bills always give the same bytes.
 *
 * @param onProgress receives the number of bills that are drawn
 */
export async function billPdf(bills: readonly BillDocument[], onProgress?: Progress): Promise<BillPdf> {
  const [first] = bills;
  const content = first && contentOf(first);
  const pdf = await PdfWriter.open({
    title: content ? `${bills.length === 1 ? content.name : content.w.title}, ${first?.origin}` : "",
    author: content?.issuer[0] ?? "",
    language: first?.style.language ?? "en",
    createdMs: first?.issuedMs ?? 0,
  });
  for (const [index, bill] of bills.entries()) {
    await drawBill(pdf, bill, contentOf(bill));
    onProgress?.(index + 1, bills.length);
  }
  if (pdf.pageCount === 0) pdf.addPage();
  return { bytes: await pdf.finish(), unprintable: [...pdf.unprintable] };
}

async function drawBill(pdf: PdfWriter, bill: BillDocument, content: BillContent): Promise<void> {
  const { w, payment, months } = content;
  const firstPage = pdf.pageCount;
  pdf.addPage();
  await pause();
  drawLetterhead(pdf, content);
  await pause();
  pdf.paragraph(content.title, FULL, { size: 20, isBold: true });
  pdf.paragraph(content.subject, FULL, { size: 10.5, colour: COLOURS.quiet });
  pdf.y += 4;
  drawSummary(pdf, content);
  if (payment?.notes) {
    pdf.y += 2;
    pdf.paragraph(payment.notes, FULL, BODY);
  }
  for (const { title, table } of content.tables) {
    await pause();
    drawTable(pdf, title, table);
  }
  await pause();
  if (months.length > 0) drawChart(pdf, months, w);
  const check = stack([
    textBlock(pdf, bill.checkText, FULL, { size: 8.5 }),
    1.5,
    factsBlock(pdf, bill.marks, FULL, SMALL),
  ]);
  drawHeading(pdf, w.check, check.height + 1);
  place(pdf, check);
  pdf.y += 5;
  pdf.paragraph(content.footer, FULL, SMALL);
  const qrBill = swissQrBillOf(bill);
  if (qrBill !== null) {
    // The first page has a fold mark where the receipt would be.
    if (pdf.y > ABOVE_PAYMENT_PART || pdf.pageCount === firstPage + 1) pdf.addPage();
    await pause();
    (await import("./pdf/paymentPart.ts")).drawPaymentPart(pdf, qrBill, bill.style.language);
  }
  const pages = pdf.pageCount - firstPage;
  for (let page = 0; page < pages; page += 1) {
    const bottom = qrBill !== null && page === pages - 1 ? ABOVE_PAYMENT_PART : AREA.bottom;
    pdf.turnTo(firstPage + page);
    pdf.fill({ ...FULL, y: bottom + 5, height: 0.15 }, COLOURS.line);
    textBlock(pdf, `${content.name} · ${w.account} ${bill.account}`, FULL, SMALL).draw(bottom + 6.5);
    textBlock(pdf, w.page(page + 1, pages), FULL, { ...SMALL, align: "right" }).draw(bottom + 6.5);
  }
}

/** Draws the issuer, the address and the bill's number and dates, and moves below the envelope's window. */
function drawLetterhead(pdf: PdfWriter, { issuer, address, facts }: BillContent): void {
  const [name = "", ...details] = issuer;
  for (const y of FOLD_MARKS) pdf.fill({ x: 5, y, width: 4, height: 0.15 }, COLOURS.quiet);
  pdf.fill({ x: AREA.left, y: 17, width: 14, height: 1.2 }, COLOURS.accent);
  const heading = { size: 16, isBold: true, colour: COLOURS.accent };
  fitted(pdf, [name], { x: AREA.left, width: 90 }, 24, heading).draw(20);
  const beside = fitted(pdf, details, LETTERHEAD, 36, { ...SMALL, size: 8.5 });
  beside.draw(21);
  const sender = senderLine(pdf, issuer);
  sender.draw(WINDOW.top - 1.5 - sender.height);
  pdf.fill({ ...WINDOW, y: WINDOW.top - 1, height: 0.15 }, COLOURS.line);
  const recipient = fitted(pdf, address, WINDOW, WINDOW.height, { size: 10.5 });
  recipient.draw(WINDOW.top);
  pdf.y = Math.max(WINDOW.top, 25 + beside.height);
  place(pdf, factsBlock(pdf, facts, LETTERHEAD, BODY));
  pdf.y = Math.max(pdf.y + 4, WINDOW.top + recipient.height + 4, 96);
}

/** Lays out the return address: the issuer's first lines, as many as fit on one line. The letterhead has all. */
function senderLine(pdf: PdfWriter, issuer: readonly string[]): Block {
  const style = { ...SMALL, size: 7 };
  // The address follows the name, either on one line with commas or on two lines.
  const lines = issuer.slice(0, issuer[1]?.includes(",") ? 2 : 3);
  const texts = lines.map((_, dropped) => lines.slice(0, lines.length - dropped).join(" · "));
  const text = texts.find((one) => pdf.wrap(one, WINDOW.width, style).length === 1);
  return textBlock(pdf, text ?? "", WINDOW, style);
}

/** Lays out lines in the largest size at which they fit a height. If none does, it runs the lines together. */
function fitted(
  pdf: PdfWriter,
  lines: readonly string[],
  column: Column,
  height: number,
  style: TextStyle,
): Block {
  for (const size of [style.size, ...SIZES.filter((one) => one < style.size)]) {
    const block = textBlock(pdf, lines.join("\n"), column, { ...style, size });
    if (block.height <= height) return block;
  }
  return textBlock(pdf, lines.join(", "), column, { ...style, size: Math.min(...SIZES) });
}

/** Draws the tinted box with the amount due and the way to pay it. */
function drawSummary(pdf: PdfWriter, { due, remarks, payment, w }: BillContent): void {
  const inner = { x: FULL.x + INSET, width: FULL.width - 2 * INSET };
  const rule: Block = { height: 1, draw: (y) => pdf.fill({ ...inner, y, height: 0.35 }, COLOURS.ink) };
  const rows = due.rows.flatMap((row) =>
    row.isSum
      ? [1, rule, rowBlock(pdf, row, "due", inner, { size: 15, isBold: true })]
      : [rowBlock(pdf, row, "due", inner, BODY)],
  );
  const remarked = remarks === "" ? [] : [1.5, textBlock(pdf, remarks, inner, BODY)];
  const box = stack([
    3,
    ...rows,
    ...remarked,
    ...(payment ? [1.5, adviceBlock(pdf, payment, inner, w.scan)] : []),
    3.5,
  ]);
  pdf.makeRoom(box.height);
  pdf.fill({ ...FULL, y: pdf.y, height: box.height }, COLOURS.tint, 2.5);
  place(pdf, box);
}

function adviceBlock(
  pdf: PdfWriter,
  { text, facts, code }: PaymentAdvice,
  within: Column,
  scan: string,
): Block {
  const column = { ...within, width: within.width - (code ? CODE_WIDTH + INSET : 0) };
  const words = stack([
    textBlock(pdf, text, column, { ...BODY, isBold: facts.length > 0 }),
    ...(facts.length > 0 ? [2, factsBlock(pdf, facts, column, BODY)] : []),
  ]);
  if (code === null) return words;
  const square = { x: within.x + within.width - CODE_WIDTH, width: CODE_WIDTH, height: CODE_WIDTH };
  const hint = textBlock(pdf, scan, column, { ...SMALL, align: "right" });
  return {
    height: Math.max(words.height + hint.height, CODE_WIDTH),
    draw: (y) => {
      words.draw(y);
      hint.draw(y + Math.max(words.height, CODE_WIDTH - hint.height));
      pdf.fill({ ...square, y }, "#fff", 1);
      pdf.path(code.path, code.size, { ...square, y });
    },
  };
}
