/** Renders bills as printable HTML, with the amount due first and the details after it. */

import { type Child, h, type MarkupElement, markupText } from "../../../base/markup.ts";
import { billTable, sourceChart, titledSection } from "../bills/billParts.ts";
import { BILL_STYLE } from "../bills/billStyle.ts";
import { type BillContent, contentOf, type Fact, type PaymentAdvice } from "./billContent.ts";
import type { BillDocument } from "./billDocument.ts";
import { type PaymentCode, swissCodeOf } from "./paymentCode.ts";

/**
 * Returns one HTML document in which each bill starts on a new printed page.
 *
 * @param styleUrl the URL that serves {@link BILL_STYLE}; without it, the styles are inlined
 */
export function billHtml(bills: readonly BillDocument[], styleUrl?: string): string {
  return billsPage(bills, bills.map(billArticle), styleUrl);
}

/** Returns the HTML of one bill, without the page around it. */
export function billArticle(bill: BillDocument): string {
  return markupText(articleOf(bill, contentOf(bill)));
}

/** Like {@link billHtml}, for bills whose articles are already rendered. */
export function billsPage(
  bills: readonly BillDocument[],
  articles: readonly string[],
  styleUrl?: string,
): string {
  const [first] = bills;
  const content = first && contentOf(first);
  const title = content && `${bills.length === 1 ? content.name : content.w.title}, ${first?.origin}`;
  return [
    `<!doctype html><html lang="${markupText(first?.style.language ?? "en")}"><meta charset="utf-8">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">',
    markupText(h("title", {}, title ?? "")),
    styleUrl === undefined ? `<style>${BILL_STYLE}</style>` : `<link rel="stylesheet" href="${styleUrl}">`,
    `<main>${articles.join("")}</main>`,
    "</html>\n",
  ].join("\n");
}

function articleOf(bill: BillDocument, content: BillContent): MarkupElement {
  const { w, address, payment, months, footer } = content;
  return h(
    "article",
    { lang: bill.style.language },
    h(
      "div",
      { class: "letter" },
      h(
        "div",
        { class: "lines" },
        h("small", {}, content.issuer.join("\n")),
        h("b", {}, address[0] ?? ""),
        h("p", {}, address.slice(1).join("\n")),
      ),
      factList(content.facts),
    ),
    h("h1", {}, content.title),
    h("p", {}, content.subject),
    h(
      "section",
      { class: "box" },
      billTable(content.due),
      content.remarks !== "" && h("p", {}, content.remarks),
      payment && adviceOf(bill, payment, w.scan),
    ),
    content.tables.map(({ title, table }) => titledSection(title, billTable(table))),
    months.length > 0 && titledSection(w.months, sourceChart(months, w)),
    titledSection(w.check, h("p", {}, bill.checkText), factList(bill.marks, "marks")),
    footer !== "" && h("section", { class: "lines" }, h("small", {}, footer)),
  );
}

function adviceOf(
  bill: BillDocument,
  { text, facts, code, notes }: PaymentAdvice,
  scan: string,
): MarkupElement {
  const swiss = swissCodeOf(bill);
  return h(
    "div",
    { class: "advice" },
    h("div", {}, h("p", {}, text), facts.length > 0 && factList(facts), h("p", { class: "lines" }, notes)),
    code && h("div", { class: "scan" }, codeImage(code), h("small", {}, scan)),
    swiss && h("div", {}, codeImage(swiss, `${swiss.widthMm.toFixed(1)}mm`)),
  );
}

function codeImage({ size, path }: PaymentCode, width?: string): MarkupElement {
  const props = {
    viewBox: `0 0 ${size} ${size}`,
    width,
    "aria-hidden": "true",
    "shape-rendering": "crispEdges",
  };
  return h("svg", props, h("path", { d: `M0 0h${size}v${size}H0z`, fill: "#fff" }), h("path", { d: path }));
}

function factList(facts: readonly Fact[], kind?: string): Child {
  return h(
    "dl",
    { class: kind },
    facts.map(([label, value]) => [h("dt", {}, label), h("dd", {}, value)]),
  );
}
