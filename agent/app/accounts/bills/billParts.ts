/** The tables and the chart of a bill, shared by the printed bill and the web UI. */
import type { Figures } from "../../../api/printed/bills.ts";
import { type Child, h, type MarkupElement } from "../../../base/markup.ts";
import {
  type BillTable,
  type Cell,
  costRows,
  meterReadingRows,
  paymentRows,
} from "../document/billTables.ts";
import { billLinesOf } from "./billLines.ts";
import type { BillMessages } from "./billMessages.ts";

export const SOURCES = ["local", "supplier", "late"] as const;

/** Builds a table with optional column headings. `kind` is its CSS class. */
export function tableOf(kind: string, headings: readonly string[], ...rows: readonly Child[]): MarkupElement {
  const head = headings.map((text) => (text === "" ? h("td") : h("th", { scope: "col" }, text)));
  return h(
    "table",
    { class: kind },
    head.length > 0 && h("thead", {}, h("tr", {}, head)),
    h("tbody", {}, rows),
  );
}

/** Builds a section with a heading. */
export function titledSection(title: string, ...content: readonly Child[]): MarkupElement {
  return h("section", {}, h("h2", {}, title), content);
}

/** Returns a text followed by an optional note in small print. */
export function withNote(text: Child, note: Child | undefined): Child {
  return [text, note ? h("small", {}, note) : null];
}

/** Draws one of a bill's tables, followed by its note. */
export function billTable({ kind, headings, rows, note }: BillTable): Child {
  const content = (cell: Cell) => (typeof cell === "string" ? cell : withNote(...cell));
  const body = rows.map(({ cells: [first = "", ...cells], isSum }) =>
    h(
      "tr",
      { class: isSum ? "sum" : undefined },
      h("th", { scope: "row", colspan: Math.max(1, headings.length - cells.length) }, content(first)),
      cells.map((cell) => h("td", {}, content(cell))),
    ),
  );
  return [tableOf(kind, headings, body), note !== "" && h("small", {}, note)];
}

/** Builds the table of opening and closing meter readings. */
export function meterTable(figures: Figures, w: BillMessages): Child {
  const billedWh = figures.lines.reduce((sum, { wh }) => sum + wh, 0);
  return billTable(meterReadingRows({ ...figures, billedWh }, w));
}

/** Builds the table of charges with their average prices, followed by the tax breakdown. */
export function costTable(figures: Figures, w: BillMessages): Child {
  return billTable(costRows({ ...figures, lines: billLinesOf(figures, w) }, w));
}

/** Builds the list of the period's payments, or nothing if there were none. */
export function paymentList({ payments }: Figures, w: BillMessages): Child {
  return payments.length > 0 && titledSection(w.paid, billTable(paymentRows(payments, w)));
}

/**
 * Scales the energy of each day or month for a stacked bar chart. A bar's `shares` are the heights from 0 to 1
 * at which each of {@link SOURCES} begins, followed by its top. `shown` are the sources that occur.
 */
export function sourceStacks(parts: Figures["months"]) {
  const stacks = parts.map((part) => {
    const edges = [0];
    for (const source of SOURCES) edges.push((edges.at(-1) ?? 0) + Math.max(0, part[`${source}Wh`]));
    return { date: part.date, wh: edges.at(-1) ?? 0, edges };
  });
  const most = Math.max(1, ...stacks.map(({ wh }) => wh));
  return {
    bars: stacks.map(({ edges, ...bar }) => ({ ...bar, shares: edges.map((edge) => edge / most) })),
    shown: SOURCES.filter((source) => parts.some((part) => part[`${source}Wh`] > 0)),
  };
}

/**
 * Builds a stacked bar chart of the energy used in each day or month, by source.
 *
 * @param linkOf returns the link target of a bar; omitted on printed bills
 */
export function sourceChart(
  parts: Figures["months"],
  w: BillMessages,
  linkOf?: (date: string) => string,
): Child {
  const { bars, shown } = sourceStacks(parts);
  const isDays = parts[0]?.date.length === "2027-01-01".length;
  const drawn = bars.map(({ date, wh, shares }) => {
    const rects = SOURCES.map((source, place) => {
      const [from = 0, to = 0] = shares.slice(place);
      return h("rect", { class: source, width: 1, y: 1 - to, height: to - from });
    });
    return h(
      linkOf ? "a" : "div",
      { href: linkOf?.(date) },
      h("svg", { viewBox: "0 0 1 1", preserveAspectRatio: "none", "aria-hidden": "true" }, rects),
      h("b", {}, w.calendar(date, isDays ? { day: "numeric" } : { month: "short" })),
      h("small", {}, w.figure(wh / 1_000, 0)),
    );
  });
  return [
    h("div", { class: "chart" }, drawn),
    h(
      "p",
      { class: "legend" },
      shown.map((source) => h("span", { class: source }, w.kinds[source])),
      "kWh",
    ),
  ];
}
