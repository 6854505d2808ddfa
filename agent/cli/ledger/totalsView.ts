/** The street's totals of one interval, as `edso ledger show` tells them. */
import type { StreetTotals } from "../../core/ledger/settlement/streetTotals.ts";

type Energy =
  | "generated"
  | "consumed"
  | "traded"
  | "baseLoad"
  | "fedIn"
  | "uncovered"
  | "unsold"
  | "curtailed";

/** The leaf, with units in its names. */
export type TotalsView = Omit<StreetTotals, Energy | "price" | "fuels"> &
  Readonly<Record<`${Energy}Wh`, number>> & {
    /** Whole micro-coins per kWh as text. */
    readonly price: string | null;
    readonly fuels: readonly { readonly fuel: string; readonly wh: number }[];
  };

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
  return `street   ${measured} measured: E_G ${generatedWh}, E_C ${consumedWh}, traded ${tradedWh} Wh`;
}
