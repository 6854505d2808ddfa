/**
 * Builds the tables of a bill's purchases, its sales and its VAT. Each direction is a supply of its own, so no
 * figure here combines the two. The sales are shown as their seller would invoice them, with positive amounts.
 *
 * @source docs/reference/tax.md, "Contents of a bill"
 */

import type { TaxDetails } from "../../../api/printed/bills.ts";
import type { BillMessages } from "../bills/billMessages.ts";
import {
  type BillDocument,
  type BillLine,
  centsIn,
  directionTotal,
  taxRoundingCents,
} from "./billDocument.ts";
import {
  type BillTable,
  type Cell,
  costRows,
  hasBothDirections,
  quantityAndPrice,
  tableOf,
} from "./billTables.ts";

export type TitledTable = { readonly title: string; readonly table: BillTable };

export function chargeTables(bill: BillDocument, w: BillMessages): readonly TitledTable[] {
  const { taxDetails, lines, totalCents } = bill;
  if (taxDetails === null)
    return [{ title: totalCents < 0 ? w.earnings : w.costs, table: costRows(bill, w) }];
  const bought = lines.filter(({ isSale }) => !isSale);
  const sold = lines.filter(({ isSale }) => isSale).map(asSeller);
  const totalOf = (direction: "purchase" | "sale") =>
    hasBothDirections(bill) ? directionTotal(bill, direction).grossCents : totalCents;
  const reason =
    taxDetails.exemption !== "" && bought.some(({ taxPercent }) => taxPercent === 0)
      ? w.noVat(taxDetails.exemption)
      : "";
  const parties = [
    w.selfBilled(bill.letter.issuer.split("\n")[0] || bill.origin),
    w.statuses[taxDetails.status],
  ];
  const hasPurchases = bought.length > 0 || sold.length === 0;
  return [
    hasPurchases && {
      title: sold.length > 0 ? w.purchases : w.costs,
      table: lineRows(bought, totalOf("purchase"), [reason], w),
    },
    sold.length > 0 && { title: w.sales, table: lineRows(sold, -totalOf("sale"), parties, w) },
    bill.taxes.some(({ percent }) => percent > 0) && { title: w.vat, table: vatRows(bill, taxDetails, w) },
  ].filter((section) => section !== false);
}

function lineRows(
  lines: readonly BillLine[],
  totalCents: number,
  notes: readonly string[],
  w: BillMessages,
): BillTable {
  const rates = new Set(lines.map(({ taxPercent }) => taxPercent));
  const rounding = totalCents - centsIn(lines);
  return tableOf(
    "costs",
    ["", w.quantity, w.unitPrice, w.amount],
    [
      ...lines.map((line) => {
        const label = rates.size > 1 ? `${line.label} (${w.percent(line.taxPercent)})` : line.label;
        const [quantity, price] = quantityAndPrice(line, w);
        return {
          cells: [[label, line.note] as const, quantity, withNetPrice(price, line, w), w.money(line.cents)],
        };
      }),
      rounding !== 0 && { cells: [w.rounding, "", "", w.money(rounding)] },
      { cells: [w.total, "", "", w.money(totalCents)], isSum: true },
    ],
    [Math.max(...rates) > 0 && w.withVat, ...notes].filter(Boolean).join(" "),
  );
}

/** Adds the price without VAT. A line that has no unit price counts as one item. */
function withNetPrice(cell: Cell, { price, cents, taxPercent }: BillLine, w: BillMessages): Cell {
  if (taxPercent === 0) return cell;
  const [text, note] = typeof cell === "string" ? [cell, ""] : cell;
  const share = 100 / (100 + taxPercent);
  const net =
    price === null ? w.money(cents * share) : (price.isAverage ? w.fine : w.exact)(price.microCoins * share);
  return [text, [note, w.net(net)].filter(Boolean).join(", ")];
}

function vatRows(bill: BillDocument, { status }: TaxDetails, w: BillMessages): BillTable {
  const rows = bill.taxes
    .filter(({ isSale, percent }) => !isSale || percent > 0 || status === "taxable")
    .map(({ isSale, percent, netCents, taxCents }) => {
      const amounts = [netCents, taxCents, netCents + taxCents].map((cents) =>
        w.money(isSale ? -cents : cents),
      );
      return { cells: [isSale ? w.sales : w.purchases, w.percent(percent), ...amounts] };
    });
  // With both directions, the summary shows the rounding.
  const rounding = hasBothDirections(bill) ? 0 : taxRoundingCents(bill) * (bill.taxes[0]?.isSale ? -1 : 1);
  const headings = ["", w.rate, w.netAmount, w.vat, w.total];
  return tableOf("taxes", headings, [...rows, rounding !== 0 && { cells: [w.rounding, w.money(rounding)] }]);
}

function asSeller({ quantity, cents, ...line }: BillLine): BillLine {
  return { ...line, cents: -cents, quantity: quantity && "wh" in quantity ? { wh: -quantity.wh } : quantity };
}
