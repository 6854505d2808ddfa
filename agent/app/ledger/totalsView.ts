/** Converts the street's totals for one interval to the JSON view and the text of `edso ledger show`. */
import type { TotalsView } from "../../api/printed/ledger.ts";
import type { StreetTotals } from "../../core/ledger/settlement/streetTotals.ts";

export function totalsView(totals: StreetTotals): TotalsView {
  const {
    generated,
    consumed,
    traded,
    baseLoad,
    fedIn,
    uncovered,
    unsold,
    curtailed,
    price,
    fuels,
    ...counts
  } = totals;
  return {
    ...counts,
    generatedWh: Number(generated),
    consumedWh: Number(consumed),
    tradedWh: Number(traded),
    baseLoadWh: Number(baseLoad),
    fedInWh: Number(fedIn),
    uncoveredWh: Number(uncovered),
    unsoldWh: Number(unsold),
    curtailedWh: Number(curtailed),
    price: price === null ? null : `${price}`,
    fuels: fuels.map(([fuel, wh]) => ({ fuel, wh: Number(wh) })),
  };
}

export function totalsLine({ measured, generatedWh, consumedWh, tradedWh }: TotalsView): string {
  return `street   ${measured} measured: generated ${generatedWh}, consumed ${consumedWh}, traded ${tradedWh} Wh`;
}
