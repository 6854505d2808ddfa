/** Renders bills as printable HTML, with the amount due first and the details after it. */

import type { Bill } from "../../api/printed/bills.ts";
import { HOUSE } from "../../core/market/siteAccount.ts";
import { type Child, h, type MarkupElement, markupText } from "../../markup.ts";
import { billHash } from "./billFiles.ts";
import { type BillMessages, billMessages } from "./billMessages.ts";
import { costTable, dueTable, meterTable, paymentList, sourceChart, titledSection } from "./billParts.ts";
import { BILL_STYLE } from "./billStyle.ts";

/**
 * Returns one HTML document in which each bill starts on a new printed page.
 *
 * @param styleUrl the URL that serves {@link BILL_STYLE}; without it, the styles are inlined
 */
export function billHtml(bills: readonly Bill[], styleUrl?: string): string {
  const [first] = bills;
  const title = first && [
    billMessages(first.style).title,
    bills.length === 1 && first.number !== null && ` ${first.number}`,
    `, ${first.site}`,
  ];
  return [
    `<!doctype html><html lang="${markupText(first?.style.language ?? "en")}"><meta charset="utf-8">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">',
    markupText(h("title", {}, title ?? "")),
    styleUrl === undefined ? `<style>${BILL_STYLE}</style>` : `<link rel="stylesheet" href="${styleUrl}">`,
    markupText(h("main", {}, bills.map(articleOf))),
    "</html>\n",
  ].join("\n");
}

function articleOf(bill: Bill): MarkupElement {
  const { figures, letter, account } = bill;
  const w = billMessages(bill.style);
  const stays = figures.stays.map((stay) => `${stay.point}, ${w.span(stay)}`);
  const advice = figures.dueCents > 0 ? w.payWith(account) : figures.dueCents < 0 && w.creditStays;
  return h(
    "article",
    { lang: bill.style.language },
    letterhead(bill, w),
    h("h1", {}, account === HOUSE ? w.houseTitle : w.title),
    h("p", {}, stays.join("; ") || w.span(figures)),
    h(
      "section",
      { class: "box" },
      dueTable(figures, w),
      account !== HOUSE && [h("p", {}, advice), h("p", { class: "lines" }, letter.notes)],
    ),
    figures.meters.length > 0 && titledSection(w.used, meterTable(figures, w)),
    titledSection(w.costs, costTable(figures, w)),
    paymentList(figures, w),
    figures.months.length > 1 &&
      figures.lines[0]?.kind !== "energy" &&
      titledSection(w.months, sourceChart(figures.months, w)),
    titledSection(w.check, h("p", {}, w.checkHow, " ", w.keep), marks(bill, w)),
  );
}

function letterhead(
  { letter, site, number, corrects, issuedMs, account }: Bill,
  w: BillMessages,
): MarkupElement {
  return h(
    "div",
    { class: "letter" },
    h(
      "div",
      { class: "lines" },
      h("small", {}, letter.issuer || site),
      h("b", {}, letter.name),
      h("p", {}, letter.address.replaceAll(", ", "\n")),
    ),
    h(
      "dl",
      {},
      fact(w.number, h("b", {}, number ?? w.draft)),
      fact(w.replaces, corrects),
      fact(w.date, w.dateOf(issuedMs)),
      fact(w.account, account),
    ),
  );
}

function marks(bill: Bill, w: BillMessages): MarkupElement {
  const { chainId, height, blockHash } = bill.ledger;
  return h(
    "dl",
    { class: "marks" },
    fact(w.marks.chain, chainId),
    fact(`${w.marks.block} ${height}`, blockHash),
    fact(w.marks.bill, bill.number === null ? null : billHash(bill)),
  );
}

function fact(name: string, value: Child): Child {
  return value !== null && [h("dt", {}, name), h("dd", {}, value)];
}
