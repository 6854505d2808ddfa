/** Presents a stored bill as a {@link BillDocument}. */

import type { Bill } from "../../../api/printed/bills.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import { type BillDocument, centsIn } from "../document/billDocument.ts";
import { decisionRemarks, largeDifferenceNote } from "../doubts/decisionMessages.ts";
import { paymentReference } from "../paymentReference.ts";
import { billHash } from "./billFiles.ts";
import { billLinesOf } from "./billLines.ts";
import { type BillMessages, billMessages } from "./billMessages.ts";
import { communityMessages, operatorMarks } from "./communityMessages.ts";
import { centsOf } from "./figures.ts";
import { isLedgerLine } from "./lineOrigin.ts";
import { settlementMarks, settlementRemarks, streetMessages } from "./streetMessages.ts";

/**
 * Returns the document of a bill. It depends on nothing but the bill, so an issued bill always reads the same.
 *
 * @param corrected the bill that it corrects; only needed if the bill has no copy of it in `replaced`
 */
export function documentOf(bill: Bill, corrected: Bill | null = null): BillDocument {
  const { figures, style, account, labels = {} } = bill;
  const w = messagesOf(bill);
  const lines = billLinesOf(figures, w, bill.prices, (amount) => centsOf(amount, style));
  const nameOf = (point: string) => (Object.hasOwn(labels, point) && labels[point]) || point;

  // A bill of an earlier release lacks the newer fields, so each of them has a default here.
  const old = replacedOf(bill) ?? corrected;
  return {
    ...copiedFigures(figures),
    style,
    account,
    lines,
    number: bill.number === null ? null : `${bill.number}`,
    replaces:
      bill.corrects === null ? null : { number: `${bill.corrects}`, document: old && documentOf(old) },
    issuedMs: bill.issuedMs,
    isInternal: account === HOUSE,
    origin: bill.site,
    reference: bill.terms?.reference ?? paymentReference(bill.ledger?.chainId ?? "", account),
    letter: bill.letter,
    taxDetails: bill.taxDetails ?? null,
    follows: bill.follows === undefined ? null : `${bill.follows}`,
    isCarriedForward: bill.isCarriedForward ?? false,
    converted: bill.converted ?? null,
    places: figures.stays.map(({ point, ...span }) => ({ name: nameOf(point), ...span })),
    meters: figures.meters.map((meter) => ({ ...meter, point: nameOf(meter.point) })),
    gapWhy: largeDifferenceNote(bill),
    billedWh: figures.lines.filter(isLedgerLine).reduce((sum, { wh }) => sum + wh, 0),
    comparison: comparisonOf(bill),
    savedCents: bill.cancels === undefined ? bill.savedCents : undefined,
    remarks: [...settlementRemarks(w, bill), ...decisionRemarks(w, bill)],
    months: figures.lines[0]?.kind === "energy" ? [] : figures.months,
    roundingCents: figures.totalCents - centsIn(lines),
    balanceRoundingCents: figures.balanceRoundingCents ?? 0,
    paymentsSince: bill.paymentsSince ?? [],
    terms: bill.terms ?? null,
    checkText: `${figures.meters.length > 0 ? `${w.checkHow} ` : ""}${w.keep}`,
    marks: marksOf(bill, w.marks),
  };
}

function messagesOf(bill: Bill): BillMessages {
  const { isStreet, operator, style } = bill;
  const w = billMessages(style);
  return operator
    ? communityMessages(w, style, bill.doubts ? [] : operator.doubts)
    : isStreet
      ? streetMessages(w, bill)
      : w;
}

/** A negative figure is net generation, which must not be presented as use. */
function comparisonOf({ figures: { meteredWh: wh }, lastYearWh }: Bill): BillDocument["comparison"] {
  return lastYearWh === undefined || Math.min(wh, lastYearWh) < 0 ? null : { wh, lastYearWh };
}

/** Rebuilds enough of the replaced bill from a correction to compare the two and to reverse it. */
function replacedOf({ replaced, prices: _, paymentsSince: __, savedCents: ___, ...bill }: Bill): Bill | null {
  if (replaced === undefined) return null;
  const { issuedMs, name, address, figures, taxDetails } = replaced;
  return {
    ...bill,
    number: bill.corrects,
    corrects: null,
    issuedMs,
    letter: { ...bill.letter, name, address },
    figures,
    taxDetails,
  };
}

function marksOf(
  bill: Bill,
  labels: Readonly<Record<"chain" | "block" | "bill", string>>,
): BillDocument["marks"] {
  const { ledger, operator, style } = bill;
  return [
    ...(ledger
      ? ([
          [labels.chain, ledger.chainId],
          [`${labels.block} ${ledger.height}`, ledger.blockHash],
        ] as const)
      : []),
    ...settlementMarks(bill),
    ...(operator ? operatorMarks(operator, style) : []),
    ...(bill.number === null ? [] : [[labels.bill, billHash(bill)] as const]),
  ];
}

/** Returns the figures that a document shows as they are stored. */
function copiedFigures(figures: Bill["figures"]) {
  const { fromMs, toMs, gapWh, totalCents, taxes, openingCents, payments, dueCents } = figures;
  return { fromMs, toMs, gapWh, totalCents, taxes, openingCents, payments, dueCents };
}
