/** Draws a bill's tables, lists of facts and chart in a PDF. */

import type { BillMessages } from "../../bills/billMessages.ts";
import { SOURCES, sourceStacks } from "../../bills/billParts.ts";
import type { Fact } from "../billContent.ts";
import type { BillDocument } from "../billDocument.ts";
import type { BillTable, Row } from "../billTables.ts";
import { AREA, COLOURS, type Column, lineHeight, type PdfWriter, type TextStyle } from "./pdfWriter.ts";

export const BODY: TextStyle = { size: 9.5 };
export const SMALL: TextStyle = { size: 7.5, colour: COLOURS.quiet };
export const FULL: Column = { x: AREA.left, width: AREA.right - AREA.left };

/** The widths of all columns but the first, which takes the rest. */
const WIDTHS: Readonly<Record<BillTable["kind"], readonly number[]>> = {
  due: [48],
  meters: [34, 34, 32],
  costs: [29, 36, 27],
  taxes: [22, 30, 30, 27],
  paid: [36, 27],
  changes: [55, 55],
};
const PADDING = 1.1;
const GUTTER = 3;
const CHART = { height: 26, barsPerRow: 18, widestBar: 14 } as const;
const SOURCE_COLOURS = { local: "#f3b41b", supplier: "#6068b4", late: "#9aaba3" } as const;

/** Something that is measured first, and then drawn from a given top edge. */
export type Block = { readonly height: number; draw(top: number): void };

/** Draws a section's heading. It moves to the next page unless `following` millimetres fit below it. */
export function drawHeading(pdf: PdfWriter, title: string, following: number): void {
  const style = { size: 11.5, isBold: true, colour: COLOURS.accent };
  pdf.y += 6;
  pdf.makeRoom(lineHeight(style) + following);
  pdf.paragraph(title, FULL, style);
  pdf.y += 0.5;
}

/** Draws a table under its title. A short table stays on one page, and a long one repeats its headings. */
export function drawTable(pdf: PdfWriter, title: string, table: BillTable): void {
  const head = rowBlock(pdf, { cells: table.headings }, table.kind, FULL, SMALL);
  const rows = table.rows.map((row) =>
    rowBlock(pdf, row, table.kind, FULL, { ...BODY, isBold: !!row.isSum }),
  );
  const note = pdf.wrap(table.note, FULL.width, SMALL).length * lineHeight(SMALL);
  const kept = rows.length > 8 ? rows.slice(0, 3) : rows;
  drawHeading(pdf, title, head.height + heightOf(kept) + note + 1);
  place(pdf, head);
  for (const [index, row] of rows.entries()) {
    if (pdf.makeRoom(row.height)) place(pdf, head);
    const isSum = table.rows[index]?.isSum;
    pdf.fill({ ...FULL, y: pdf.y, height: isSum ? 0.35 : 0.15 }, isSum ? COLOURS.ink : COLOURS.line);
    place(pdf, row);
  }
  pdf.paragraph(table.note, FULL, SMALL);
}

/** Lays out one row of a table within a column of the page. */
export function rowBlock(
  pdf: PdfWriter,
  { cells }: Row,
  kind: BillTable["kind"],
  within: Column,
  style: TextStyle,
): Block {
  const rest = cells.length > 1 ? WIDTHS[kind].slice(1 - cells.length) : [];
  const widths = [rest.reduce((left, width) => left - width, within.width), ...rest];
  const laidOut = cells.map((cell, index) => {
    const [text, note] = typeof cell === "string" ? [cell, ""] : cell;
    const gutter = index === 0 ? 0 : GUTTER;
    const x = widths.slice(0, index).reduce((sum, width) => sum + width, within.x + gutter);
    const column = { x, width: (widths[index] ?? 0) - gutter };
    const align = index === 0 ? {} : ({ align: "right" } as const);
    return stack([
      textBlock(pdf, text, column, { ...style, ...align }),
      textBlock(pdf, note, column, { ...SMALL, ...align }),
    ]);
  });
  const padding = kind === "due" ? PADDING / 2 : PADDING;
  return {
    height: cells.length === 0 ? 0 : Math.max(...laidOut.map(({ height }) => height)) + 2 * padding,
    draw: (top) => {
      for (const cell of laidOut) cell.draw(top + padding);
    },
  };
}

/** Lays out labels with their values beside them. */
export function factsBlock(pdf: PdfWriter, facts: readonly Fact[], within: Column, style: TextStyle): Block {
  const indent = Math.max(0, ...facts.map(([label]) => pdf.widthOf(label, style))) + GUTTER;
  return stack(
    facts.map(([label, value]) => {
      const name = textBlock(pdf, label, within, { ...style, colour: COLOURS.quiet });
      const text = textBlock(pdf, value, { x: within.x + indent, width: within.width - indent }, style);
      return {
        height: text.height + 0.3,
        draw: (top) => {
          name.draw(top);
          text.draw(top);
        },
      };
    }),
  );
}

export function textBlock(pdf: PdfWriter, text: string, column: Column, style: TextStyle): Block {
  const lines = pdf.wrap(text, column.width, style);
  return {
    height: lines.length * lineHeight(style),
    draw: (top) => void pdf.lines(lines, column, top, style),
  };
}

/** Joins blocks from top to bottom. A number stands for that much empty space. */
export function stack(parts: readonly (Block | number)[]): Block {
  const blocks = parts.map((part) => (typeof part === "number" ? { height: part, draw: () => {} } : part));
  return {
    height: heightOf(blocks),
    draw: (top) => {
      for (const [index, block] of blocks.entries()) block.draw(top + heightOf(blocks.slice(0, index)));
    },
  };
}

/** Draws a block at the current position, and moves below it. */
export function place(pdf: PdfWriter, block: Block): void {
  block.draw(pdf.y);
  pdf.y += block.height;
}

/** Draws the energy of each month as a bar that is stacked by source. */
export function drawChart(pdf: PdfWriter, months: BillDocument["months"], w: BillMessages): void {
  const { bars, shown } = sourceStacks(months);
  const width = FULL.width / Math.min(bars.length, CHART.barsPerRow);
  drawHeading(pdf, w.months, CHART.height + 16);
  for (let first = 0; first < bars.length; first += CHART.barsPerRow) {
    pdf.makeRoom(CHART.height + 16);
    const base = pdf.y + CHART.height + 2;
    for (const [index, { date, wh, shares }] of bars.slice(first, first + CHART.barsPerRow).entries()) {
      const column = { x: FULL.x + index * width, width };
      const thick = Math.min(CHART.widestBar, width * 0.7);
      for (const [at, source] of SOURCES.entries()) {
        const [from = 0, to = 0] = shares.slice(at);
        const bar = { y: base - to * CHART.height, height: (to - from) * CHART.height };
        if (to > from)
          pdf.fill({ x: column.x + (width - thick) / 2, width: thick, ...bar }, SOURCE_COLOURS[source]);
      }
      pdf.lines([w.calendar(date, { month: "short" }), w.figure(wh / 1_000, 0)], column, base + 1, {
        ...SMALL,
        align: "centre",
      });
    }
    pdf.y = base + 9;
  }
  let { x } = FULL;
  for (const source of shown) {
    const label = `${w.kinds[source]} (kWh)`;
    pdf.fill({ x, y: pdf.y + 0.7, width: 2.4, height: 2.4 }, SOURCE_COLOURS[source]);
    pdf.lines([label], { x: x + 3.5, width: 0 }, pdf.y, SMALL);
    x += pdf.widthOf(label, SMALL) + 9;
  }
  pdf.y += lineHeight(SMALL);
}

function heightOf(blocks: readonly Block[]): number {
  return blocks.reduce((sum, { height }) => sum + height, 0);
}
