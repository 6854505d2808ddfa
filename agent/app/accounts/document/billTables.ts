/**
 * The tables of a bill as formatted text. The HTML page, the PDF and the web UI all draw these, so that they
 * show the same figures.
 */

import { type BillMessages, billMessages } from "../bills/billMessages.ts";
import { isReversal, reversalNote } from "../books/reservedTexts.ts";
import {
  type BillDocument,
  type BillLine,
  type BillPayment,
  centsIn,
  directionTotal,
  openCents,
  taxRoundingCents,
} from "./billDocument.ts";

/** A text, optionally with a note in small print below it. */
export type Cell = string | readonly [text: string, note: string];
/** A row with fewer cells than the table has columns stretches its first cell. */
export type Row = { readonly cells: readonly Cell[]; readonly isSum?: boolean };

export type BillTable = {
  readonly kind: "due" | "meters" | "costs" | "taxes" | "paid" | "changes";
  readonly headings: readonly string[];
  readonly rows: readonly Row[];
  /** Small print below the table. */
  readonly note: string;
};

/** Earlier payments are combined into one row, so that they take at most one page. */
const MAX_LISTED_PAYMENTS = 40;

/** Builds the summary: charges, previous balance, payments, and the amount that is due or in credit. */
export function dueRows(bill: BillDocument, w: BillMessages): BillTable {
  const { totalCents, openingCents, balanceRoundingCents, dueCents, paymentsSince } = bill;
  // These rows are derived from the stated totals, so that the table always adds up to the amount due.
  const open = openCents(bill);
  const since = centsIn(paymentsSince);
  const carried = open - dueCents - since;
  const paid = dueCents - totalCents - openingCents - balanceRoundingCents;

  const row = (label: Cell, cents: number): Row => ({ cells: [label, w.money(cents)] });
  const origin = openingNote(bill, w);
  const rounding = taxRoundingCents(bill);

  // Purchases and sales are stated apart, because their VAT must not be offset.
  const charges = hasBothDirections(bill)
    ? [
        row(w.purchases, directionTotal(bill, "purchase").grossCents),
        row(w.sales, directionTotal(bill, "sale").grossCents),
        rounding !== 0 && row(w.rounding, rounding),
      ]
    : [row(totalCents < 0 ? w.earned : w.cost, totalCents)];

  return tableOf(
    "due",
    [],
    [
      ...charges,
      (openingCents !== 0 || origin !== "") &&
        row([openingCents < 0 ? w.creditBefore : w.owedBefore, origin], openingCents),
      row(paid > 0 ? w.paidOut : w.paid, paid),
      balanceRoundingCents !== 0 && row(w.balanceRounding, balanceRoundingCents),
      paymentsSince.length > 0 && row((since > 0 ? w.bookedSince : w.paidSince)(w.instant(bill.toMs)), since),
      carried !== 0 && row(w.carried, carried),
      { ...row(open < 0 ? w.credit : w.due, Math.abs(open)), isSum: true },
    ],
  );
}

/**
 * Builds the table of opening and closing meter readings. It also shows the metering difference and any
 * energy that was not charged, so that the rows add up to the billed energy.
 */
export function meterReadingRows(
  { meters, gapWh, billedWh }: Pick<BillDocument, "meters" | "gapWh" | "billedWh">,
  w: BillMessages,
): BillTable {
  const counted = meters.map(({ isOut, startWh, endWh }) => (isOut ? startWh - endWh : endWh - startWh));
  const unpricedWh = counted.reduce((left, wh) => left - wh, billedWh - gapWh);
  const rows = meters.map(({ point, serial, isOut, ...row }, index): Row => {
    const isNew = meters.some(
      (old) => old.point === point && old.serial !== serial && old.toMs === row.fromMs,
    );
    return {
      cells: [
        [serial, [point, isOut && w.fedIn, isNew && w.swapped].filter(Boolean).join(", ")],
        [w.figure(row.startWh / 1_000, 3), w.instant(row.fromMs)],
        [w.figure(row.endWh / 1_000, 3), w.instant(row.toMs, true)],
        w.kwh(counted[index] ?? 0),
      ],
    };
  });
  return tableOf(
    "meters",
    [w.meter, w.start, w.end, w.quantity],
    [
      ...rows,
      gapWh !== 0 && { cells: [[w.gap, w.gapWhy], w.kwh(gapWh)] },
      unpricedWh !== 0 && { cells: [w.unpriced, w.kwh(unpricedWh)] },
      { cells: [w.billed, w.kwh(billedWh)], isSum: true },
    ],
  );
}

/** Returns true if a bill has both purchases and sales, which it then shows apart. */
export function hasBothDirections({ taxes }: Pick<BillDocument, "taxes">): boolean {
  return new Set(taxes.map(({ isSale }) => isSale)).size > 1;
}

/** Builds one table of all charges with their prices, with the tax as its note. */
export function costRows(
  bill: Pick<BillDocument, "lines" | "roundingCents" | "totalCents" | "taxes">,
  w: BillMessages,
): BillTable {
  const { lines, roundingCents, totalCents, taxes } = bill;
  const hasTax = taxes.some(({ percent }) => percent > 0);
  const rows = lines.map((line): Row => {
    const label = taxes.length > 1 && hasTax ? `${line.label} (${w.percent(line.taxPercent)})` : line.label;
    return { cells: [[label, line.note], ...quantityAndPrice(line, w), w.money(line.cents)] };
  });
  const left = taxRoundingCents(bill);
  const taxTexts = [
    ...taxes.map(
      ({ percent, netCents, taxCents, isSale }) =>
        `${isSale ? `${w.sales}: ` : ""}${w.tax(w.percent(percent), w.money(netCents), w.money(taxCents))}`,
    ),
    ...(left === 0 ? [] : [`${w.rounding} ${w.money(left)}`]),
  ];
  return tableOf(
    "costs",
    ["", w.quantity, w.unitPrice, w.amount],
    [
      ...rows,
      roundingCents !== 0 && { cells: [w.rounding, "", "", w.money(roundingCents)] },
      { cells: [totalCents < 0 ? w.earned : w.cost, "", "", w.money(totalCents)], isSum: true },
    ],
    hasTax ? `${w.included} ${taxTexts.join("; ")}` : "",
  );
}

/** Builds a list of payments. Money that was received is positive here. */
export function paymentRows(payments: readonly BillPayment[], w: BillMessages): BillTable {
  const early = payments.slice(0, -MAX_LISTED_PAYMENTS);
  return tableOf(
    "paid",
    [],
    [
      early.length > 0 && { cells: [`${early.length} × ${w.kinds.payment}`, "…", w.money(-centsIn(early))] },
      ...payments.slice(early.length).map(({ atMs, kind, cents, text }) => ({
        cells: [paymentName({ kind, text }, w), w.dateOf(atMs), w.money(-cents)],
      })),
    ],
  );
}

function paymentName(
  { kind, text }: Pick<BillPayment, "kind"> & { readonly text: string | undefined },
  w: BillMessages,
): string {
  const [name, note] =
    text && isReversal({ text }) ? [w.reversal, reversalNote(text)] : [w.kinds[kind], text];
  return note ? `${name}: ${note}` : name;
}

/** Builds the table of everything that differs between a replaced bill and its correction. */
export function changeRows(old: BillDocument, bill: BillDocument, w: BillMessages): BillTable {
  const valuesOf = (one: BillDocument) =>
    new Map([...comparedValues(one, w), ...(bill.taxDetails ? comparedTax(one, w) : [])]);
  const before = valuesOf(old);
  const after = valuesOf(bill);
  const rows = [...new Set([...after.keys(), ...before.keys()])]
    .filter((label) => before.get(label) !== after.get(label))
    .map((label) => ({ cells: [label, before.get(label) || "–", after.get(label) || "–"] }));
  const difference = w.money(bill.totalCents - old.totalCents);
  return tableOf(
    "changes",
    ["", `${w.bill} ${w.numbered(old.number ?? "")}`, w.thisBill],
    [...rows, { cells: [w.cost, w.money(old.totalCents), w.money(bill.totalCents)], isSum: true }],
    bill.totalCents === old.totalCents ? w.sameCharges : w.chargesDiffer(difference),
  );
}

/** Describes where and when the recipient was supplied. */
export function placesText(bill: BillDocument, w: BillMessages): string {
  return bill.places.map((place) => `${place.name}, ${w.span(place)}`).join("; ") || w.span(bill);
}

function comparedValues(bill: BillDocument, w: BillMessages): ReadonlyMap<string, string> {
  const labels = new Set(bill.lines.map(({ label }) => label));
  const centsOf = (label: string) => centsIn(bill.lines.filter((line) => line.label === label));
  return new Map([
    [w.recipient, bill.letter.name],
    [w.address, bill.letter.address],
    [w.period, placesText(bill, w)],
    [w.billed, w.kwh(bill.billedWh)],
    ...[...labels].map((label) => [label, w.money(centsOf(label))] as const),
    [w.taxRates, bill.taxes.map(({ percent }) => w.percent(percent)).join(", ")],
    [w.owedBefore, w.money(bill.openingCents)],
    [w.paid, w.money(centsIn(bill.payments))],
  ]);
}

function comparedTax(bill: BillDocument, w: BillMessages): readonly (readonly [string, string])[] {
  return [
    [w.vat, w.money(directionTotal(bill, "purchase").taxCents)],
    [w.salesVat, w.money(-directionTotal(bill, "sale").taxCents)],
    [w.recipientTaxNumber, bill.taxDetails?.recipientNumber ?? ""],
  ];
}

/** Says where the previous balance comes from. */
function openingNote({ follows, converted, style }: BillDocument, w: BillMessages): string {
  const notes = follows === null ? [] : [w.follows(w.numbered(follows))];
  if (converted !== null) {
    const { currency, digits, cents, rate } = converted;
    const units = w.figure(Number(rate), 0, { maximumFractionDigits: 6 });
    const amount = billMessages({ ...style, currency, digits }).money(cents);
    notes.push(w.converted(amount, `1\u00a0${style.currency ?? w.coins} = ${units}\u00a0${currency}`));
  }
  return notes.join(": ");
}

/** Returns a line's cells for the quantity and the unit price. */
export function quantityAndPrice({ quantity, price }: BillLine, w: BillMessages): readonly [Cell, Cell] {
  if (quantity === null) return ["", ""];
  const isEnergy = "wh" in quantity;
  const count = isEnergy
    ? w.kwh(quantity.wh)
    : `${w.figure(quantity.days, 2, { minimumFractionDigits: 0 })}\u00a0${quantity.days === 1 ? w.day : w.days}`;
  if (price === null) return [count, ""];
  const each = `${(price.isAverage ? w.fine : w.exact)(price.microCoins)} / ${isEnergy ? "kWh" : w.day}`;
  return [count, price.isAverage ? [each, w.average] : each];
}

/** Builds a table from the rows that are not false. */
export function tableOf(
  kind: BillTable["kind"],
  headings: readonly string[],
  rows: readonly (Row | false)[],
  note = "",
): BillTable {
  return { kind, headings, rows: rows.filter((row) => row !== false), note };
}
