/** Turns the figures of a bill into its lines, with one line for each price. */

import type { Figures, PriceLine } from "../../../api/printed/bills.ts";
import { DAY_MS } from "../../../core/units.ts";
import { laterDate } from "../../../input/calendar.ts";
import type { BillLine } from "../document/billDocument.ts";
import type { BillMessages } from "./billMessages.ts";
import { isLedgerLine } from "./lineOrigin.ts";

type Charge = Figures["lines"][number];

/**
 * Returns the lines of a bill. A kind of charge for which no prices are known becomes one line with its average
 * price.
 *
 * @param centsOf rounds micro-coins to the currency's smallest unit
 */
export function billLinesOf(
  figures: Figures,
  w: BillMessages,
  prices: readonly PriceLine[] = [],
  centsOf: (microCoins: bigint) => number = Number,
): readonly BillLine[] {
  const heldDays = figures.stays.reduce((sum, { fromMs, toMs }) => sum + (toMs - fromMs) / DAY_MS, 0);
  return figures.lines.flatMap((charge) => {
    const { kind, wh, microCoins, cents, taxPercent, isSale } = charge;
    if (!isLedgerLine(charge)) return cents === 0 && wh === 0 ? [] : addedLine(charge, w);

    const own = prices.filter((price) => price.kind === kind && price.isSale === isSale);
    const whole: PriceLine = {
      kind,
      wh,
      microCoins,
      priceMicroCoins: null,
      days: kind === "standing" ? heldDays : 0,
    };

    // Dates are shown only if they tell the lines apart, and a single line keeps the charge's own rounding.
    const hasDates = new Set(own.flatMap(({ part, dates }) => (part || !dates ? [] : `${dates}`))).size > 1;
    return (own.length === 0 ? [whole] : own).map((line, index) => ({
      label: line.part ? w.kinds[line.part] : labelOf(charge, w),
      note: [
        line.tariff && w.tariff(line.tariff),
        hasDates && line.dates && w.dateRange(line.dates),
        index === 0 && w.why[kind],
      ]
        .filter(Boolean)
        .join(". "),
      ...quantityAndPrice(line),
      cents: own.length > 1 ? centsOf(BigInt(line.microCoins)) : cents,
      taxPercent,
      isSale,
    }));
  });
}

function addedLine(charge: Charge, w: BillMessages): BillLine {
  const { kind, wh, microCoins, cents, taxPercent, isSale, forBill, adjustment } = charge;
  const days = adjustment?.days;
  return {
    label:
      adjustment && kind !== "adjustment"
        ? `${w.kinds.adjustment}: ${labelOf(charge, w)}`
        : labelOf(charge, w),
    note: [
      adjustment?.text,
      days && w.dateRange([days.from, laterDate(days.to, -1)]),
      forBill !== undefined && w.forBill(w.numbered(forBill)),
    ]
      .filter(Boolean)
      .join(" · "),
    ...quantityAndPrice({ kind, wh, microCoins, priceMicroCoins: null }),
    cents,
    taxPercent,
    isSale,
  };
}

function labelOf({ kind, isSale }: Charge, w: BillMessages): string {
  return kind === "late" && isSale ? w.lateSale : w.kinds[kind];
}

function quantityAndPrice({
  wh,
  days = 0,
  microCoins,
  priceMicroCoins,
}: PriceLine): Pick<BillLine, "quantity" | "price"> {
  const count = wh === 0 ? days : wh / 1_000;
  if (count === 0) return { quantity: null, price: null };
  return {
    quantity: wh === 0 ? { days } : { wh },
    price: { microCoins: priceMicroCoins ?? Number(microCoins) / count, isAverage: priceMicroCoins === null },
  };
}
