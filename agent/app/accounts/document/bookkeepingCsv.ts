/**
 * Exports issued bills as rows that can be booked one by one.
 *
 * @source docs/reference/bills.md, "Bookkeeping export"
 */

import { type CsvCell, type CsvSeparator, csvText } from "../../../core/ledger/reports/csv.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt } from "../../../input/calendar.ts";
import type { Accounting } from "../accounting.ts";
import { nullIfLost } from "../bills/billFiles.ts";
import { listedRecipient } from "../erasure/listedRecipient.ts";
import { timeInZone } from "../timeInZone.ts";
import { type BillDocument, isCreditNote, taxEntries, taxRoundingCents } from "./billDocument.ts";

const HEADINGS = [
  ...["date", "from", "until", "number", "type", "replaces", "account", "name"],
  ...["net", "tax rate", "tax", "gross", "currency", "due date", "reference"],
  ...["direction", "tax status", "tax number"],
];

type Amounts = {
  readonly netCents: number;
  readonly percent: number | null;
  readonly taxCents: number;
  readonly isSale?: true | undefined;
};

/**
 * Returns one row for each direction and tax rate of each bill, in the order of the numbers. A correction first reverses the
 * rows of the bill that it replaces. Drafts are left out. The byte order mark makes Excel read UTF-8.
 */
export function bookkeepingCsv(
  bills: readonly BillDocument[],
  tenants: Accounting["tenants"],
  separator: CsvSeparator,
): string {
  const rows = bills
    .filter(({ number }) => number !== null)
    .toSorted((one, other) => `${one.number}`.localeCompare(`${other.number}`, "en", { numeric: true }))
    .flatMap((bill) => rowsOf(bill, tenants));
  return `\ufeff${csvText([HEADINGS, ...rows], separator)}`;
}

/**
 * Returns the bills that corrections have replaced, back to the first of each. An export of a whole period needs
 * them, because it would otherwise reverse amounts that it never books.
 * A bill whose file is lost is left out.
 */
export async function replacedBills(
  bills: readonly BillDocument[],
  accounting: Pick<Accounting, "bill">,
): Promise<readonly BillDocument[]> {
  const replaced: BillDocument[] = [];
  for (const newest of bills.filter(({ number }) => number !== null)) {
    let bill: BillDocument | null = newest;
    while (bill?.replaces) {
      bill = await accounting.bill(Number(bill.replaces.number), { mayBeWaiting: true }).catch(nullIfLost);
      if (bill !== null) replaced.push(bill);
    }
  }
  return replaced;
}

/** Returns a bill's date and the first and last day of its period, in its own time zone. */
export function datesOf({ issuedMs, fromMs, toMs, style }: BillDocument): readonly string[] {
  const time = timeInZone(style.timeZone);
  return [issuedMs, fromMs, toMs - 1].map((atMs) => dateAt(time, atMs));
}

/** Returns a CSV cell that shows an amount with all the decimal places of its currency. */
export function centsCell(cents: number, { digits }: BillDocument["style"]): CsvCell {
  return { figure: (cents / 10 ** digits || 0).toFixed(digits) };
}

/** Returns the number that the documents show, or an empty cell for a draft. */
export function numberCell(number: number | string | null, { style }: Pick<BillDocument, "style">): string {
  return number === null ? "" : printedNumber(style, number);
}

function rowsOf(bill: BillDocument, tenants: Accounting["tenants"]): readonly (readonly CsvCell[])[] {
  const { replaces, terms } = bill;
  const row = (type: string, of: BillDocument, amounts: readonly CsvCell[], direction = "") => [
    ...datesOf(bill),
    ...[
      numberCell(bill.number, bill),
      type,
      numberCell(replaces?.number ?? null, bill),
      bill.account,
      listedRecipient(of, tenants).name,
    ],
    ...amounts,
    of.style.currency ?? "",
    type === "bill" ? (terms?.dueDate ?? "") : "",
    bill.isInternal ? "" : bill.reference,
    ...(of.taxDetails ? [direction, of.taxDetails.status, of.taxDetails.recipientNumber] : ["", "", ""]),
  ];
  const rows = (type: string, of: BillDocument, sign: number) => {
    const cell = (cents: number) => centsCell(sign * cents, of.style);
    const rounding = cell(of.balanceRoundingCents);
    return [
      ...amountsOf(of).map(({ netCents, percent, taxCents, isSale }) =>
        row(
          type,
          of,
          [cell(netCents), percent ?? "", cell(taxCents), cell(netCents + taxCents)],
          percent === null ? "" : isSale ? "sale" : "purchase",
        ),
      ),
      ...(of.balanceRoundingCents === 0 ? [] : [row("rounding", of, [rounding, "", cell(0), rounding])]),
    ];
  };
  const unknown = ["", "", "", ""];
  // The row shows an auditor that the series of numbers has no gap.
  if (bill.isInternal) return [row("internal", bill, unknown)];
  const reversal = replaces?.document
    ? rows("reversal", replaces.document, -1)
    : [row("reversal", bill, unknown)];
  return [...(replaces ? reversal : []), ...rows(isCreditNote(bill) ? "credit note" : "bill", bill, 1)];
}

/** Splits a bill's total by direction and rate. What rounding leaves over has no rate, so that the rows add up. */
function amountsOf(bill: BillDocument): readonly Amounts[] {
  const left = taxRoundingCents(bill);
  return [...taxEntries(bill), ...(left === 0 ? [] : [{ netCents: left, percent: null, taxCents: 0 }])];
}
