/** Groups and rounds a period's sums for display. */
import type { PeriodSums } from "../../api/household/accounts.ts";
import type { HomeView } from "../../api/household/now.ts";
import { addTo } from "../../core/integers.ts";
import { type KindSum, periodMoney, sumOfKinds } from "../../core/ledger/reports/periodMoney.ts";
import { roundedCoins } from "../../core/market/coins.ts";

/** The kinds of line that are compared with the supplier's prices. */
const COMPARED = ["sold", "bought", "supplier-fed-in", "supplier-bought", "fee", "carbon"];
/**
 * A statement's energy fields, grouped by counterparty. Each group's name is also the CSS class of its
 * colour.
 */
const SIDES = {
  used: {
    own: ["ownUse"],
    neighbours: ["fromNeighbours"],
    grid: ["fromSupplier"],
    street: ["fromImbalance", "uncovered"],
    late: ["lateConsumed"],
  },
  given: { neighbours: ["toNeighbours"], grid: ["toSupplier"], street: ["unsold"], late: ["lateGenerated"] },
} as const;

export type Side = keyof typeof SIDES;
export type Source = keyof typeof SIDES.used;
export type Share = readonly [Source, number];
/** A kind of statement line and its sum in micro-coins, which is negative for a cost. */
export type Row = readonly [kind: string, micro: number];
/** A period's rounded money in micro-coins. `earned` and `paid` cover both lists of rows. */
export type Money = {
  /** The changes of the household's balance. */
  readonly street: readonly Row[];
  /** The estimate of what the household settles with its own supplier. */
  readonly supplier: readonly Row[];
  readonly earned: number;
  readonly paid: number;
  /** The earnings minus the costs. */
  readonly net: number;
  /** Null if nothing was compared with the supplier's prices. */
  readonly saved: number | null;
  /** The saving that was missed while the street was not registered. Null if the period has no such time. */
  readonly wouldSave: number | null;
};

/** Returns the consumed or exported energy by source, leaving out sources with none. */
export function sharesOf({ energyWh }: PeriodSums, side: Side): readonly Share[] {
  const shares = Object.entries<readonly string[]>(SIDES[side]).map(
    ([source, fields]): Share => [source as Source, total(fields.map((field) => energyWh[field] ?? 0))],
  );

  // A late reading moves earlier energy from one source to another. What a source cannot give in this period is taken
  // back from the others, so that the shares add up to the energy that was measured.
  let movedWh = total(shares.map(([, wh]) => Math.max(0, -wh)));
  return shares.flatMap(([source, wh]): Share[] => {
    const takenWh = source === "own" ? 0 : Math.min(movedWh, Math.max(0, wh));
    movedWh -= takenWh;
    return wh > takenWh ? [[source, wh - takenWh]] : [];
  });
}

export function energyOf(sums: PeriodSums, side: Side): number {
  return total(sharesOf(sums, side).map(([, wh]) => wh));
}

/**
 * Returns a period's money. Each figure is its exact amount, rounded once, so it is the same wherever it appears. As on a
 * bill, a row `rounding` makes a list add up to its rounded total.
 */
export function moneyOf(
  { coins, offLedger = {}, posted, lateSold = "0" }: PeriodSums,
  digits: number,
): Money {
  const exact = (amounts: Readonly<Record<string, string>>) =>
    new Map(Object.entries(amounts).map(([name, micro]) => [name, BigInt(micro)]));
  const round = (micro: bigint | string) => Number(roundedCoins(BigInt(micro), digits));
  const rowsOf = (sums: readonly KindSum[]): readonly Row[] => {
    const rows = sums.map(([kind, micro]): Row => [kind, round(micro)]);
    const rest = round(sumOfKinds(sums)) - total(rows.map(([, micro]) => micro));
    return rest === 0 ? rows : [...rows, ["rounding", rest]];
  };

  // Nobody has paid a posting, and the bills list what it is for.
  const money = exact(coins);
  if (posted !== undefined) addTo(money, "payment", -BigInt(posted));

  const { street, supplier, earned, paid } = periodMoney(money, exact(offLedger), BigInt(lateSold));
  const { saved, wouldSave } = offLedger;
  return {
    street: rowsOf(street),
    supplier: rowsOf(supplier),
    earned: round(earned),
    paid: round(paid),
    net: round(earned - paid),
    saved: saved === undefined ? null : round(saved),
    wouldSave: wouldSave === undefined ? null : round(wouldSave),
  };
}

/** Returns true if a period's only saving is one that the street would have made as a registered community. */
export function isOnlyPossible({ saved, wouldSave }: Money): boolean {
  return wouldSave !== null && !saved;
}

/** Returns true if some energy of a period was priced but not compared, because the street had no currency yet. */
export function isPartlyCompared({ coins, offLedger = {} }: PeriodSums): boolean {
  const sumOf = (amounts: Readonly<Record<string, string>>, names: readonly string[]) =>
    total(names.map((name) => Number(amounts[name] ?? 0)));
  const settled = sumOf(coins, COMPARED) + sumOf(offLedger, ["directBought", "directFedIn", "networkCharge"]);
  return settled !== sumOf(offLedger, ["alone", "saved", "wouldSave"]);
}

/**
 * Returns the shares of consumption that came from own generation and from neighbours, or null if nothing was
 * consumed. Late energy is left out, because the ledger does not record its source.
 */
export function supplyShares({ energyWh }: PeriodSums): { own: number; neighbours: number } | null {
  const { consumed = 0, ownUse = 0, fromNeighbours = 0 } = energyWh;
  const share = (wh: number) => Math.min(1, Math.max(0, wh / consumed));
  return consumed > 0 ? { own: share(ownUse), neighbours: share(fromNeighbours) } : null;
}

/** Returns false if nothing was measured in the period. Its energy is then unknown rather than zero. */
export function isKnown({ intervals, missing, energyWh }: PeriodSums): boolean {
  return intervals > missing || Object.keys(energyWh).length > 0;
}

/** Returns true if a period's amounts are zero only because the street has no prices. */
export function isUnpriced({ prices }: Pick<HomeView, "prices">, { coins, offLedger }: PeriodSums): boolean {
  return prices === null && Object.values({ ...coins, ...offLedger }).every((micro) => micro === "0");
}

/** Adds up the sums of several periods. */
export function mergeSums(periods: readonly PeriodSums[]): PeriodSums {
  const energyWh: Record<string, number> = {};
  for (const period of periods)
    for (const [name, wh] of Object.entries(period.energyWh)) energyWh[name] = (energyWh[name] ?? 0) + wh;
  const amounts = (field: "coins" | "offLedger") => {
    const sums: Record<string, string> = {};
    for (const [name, micro] of periods.flatMap((period) => Object.entries(period[field] ?? {})))
      sums[name] = String(BigInt(sums[name] ?? 0) + BigInt(micro));
    return sums;
  };
  const count = (field: "intervals" | "missing") => total(periods.map((period) => period[field]));
  const part = (field: "posted" | "differences" | "lateSold") =>
    periods.some((period) => field in period) && {
      [field]: `${periods.reduce((sum, period) => sum + BigInt(period[field] ?? 0), 0n)}`,
    };
  return {
    intervals: count("intervals"),
    missing: count("missing"),
    energyWh,
    coins: amounts("coins"),
    offLedger: amounts("offLedger"),
    ...part("posted"),
    ...part("differences"),
    ...part("lateSold"),
    ...(periods.some(({ isProvisional }) => isProvisional) && { isProvisional: true }),
  };
}

export function total(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}
