/** Groups and rounds a period's sums for display. */
import type { PeriodSums } from "../../api/household/accounts.ts";
import type { HomeView } from "../../api/household/now.ts";

/** The kinds of line that count as earned and as paid. Late energy is counted by the sign of its sum. */
const EARNED = ["sold", "supplier-fed-in", "call-reward"];
const PAID = ["bought", "supplier-bought", "imbalance", "fee", "carbon", "network-charge"];
/** The kinds of line that are compared with the supplier's prices. */
const COMPARED = ["sold", "bought", "supplier-fed-in", "supplier-bought", "fee", "carbon"];
/** The kind of line behind each amount that the household settles with its own supplier. */
const DIRECT_KINDS = {
  directFedIn: "supplier-fed-in",
  directBought: "supplier-bought",
  directLate: "correction",
  networkCharge: "network-charge",
};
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
/** A period's money in micro-coins. `earned` and `paid` cover both lists of rows. */
export type Money = {
  /** The changes of the household's balance. */
  readonly street: readonly Row[];
  /** The estimate of what the household settles with its own supplier. */
  readonly supplier: readonly Row[];
  readonly earned: number;
  readonly paid: number;
  /** Null if nothing was compared with the supplier's prices. */
  readonly saved: number | null;
  /** The saving that was missed while the street was not registered. Null if the period has no such time. */
  readonly wouldSave: number | null;
};

/** Returns the consumed or exported energy by source, leaving out sources with none. */
export function sharesOf({ energyWh }: PeriodSums, side: Side): readonly Share[] {
  return Object.entries<readonly string[]>(SIDES[side])
    .map(([source, fields]): Share => [source as Source, total(fields.map((field) => energyWh[field] ?? 0))])
    .filter(([, wh]) => wh > 0);
}

export function energyOf(sums: PeriodSums, side: Side): number {
  return total(sharesOf(sums, side).map(([, wh]) => wh));
}

/**
 * Returns a period's money. Rows are rounded before they are added, so that the figures on screen add up.
 * Payments and issued units are neither earned nor paid.
 *
 * @param step the amount to round to, in micro-coins
 */
export function moneyOf({ coins, offLedger = {} }: PeriodSums, step = 1): Money {
  const direct = Object.entries(DIRECT_KINDS).flatMap(([name, kind]): Row[] =>
    name in offLedger ? [[kind, Number(offLedger[name])]] : [],
  );
  const posted = Object.entries(coins)
    .map(([kind, micro]): Row => [kind, Number(micro)])
    .filter(([kind, micro]) => micro !== 0 || !direct.some(([other]) => other === kind));
  const street = roundedRows(posted, step);
  const supplier = roundedRows(direct, step);
  const sumOf = (kinds: readonly string[], lateSign: number) =>
    total(
      [...street, ...supplier]
        .filter(([kind, micro]) => kinds.includes(kind) || (kind === "correction" && micro * lateSign > 0))
        .map(([, micro]) => micro),
    );
  const [saved = null, wouldSave = null] = ["saved", "wouldSave"].map((name) =>
    name in offLedger ? roundPreservingTotal([Number(offLedger[name])], step)[0] : null,
  );
  return { street, supplier, earned: sumOf(EARNED, 1), paid: 0 - sumOf(PAID, -1), saved, wouldSave };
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
  return {
    intervals: count("intervals"),
    missing: count("missing"),
    energyWh,
    coins: amounts("coins"),
    offLedger: amounts("offLedger"),
  };
}

/**
 * Rounds micro-coin amounts to multiples of `step` by the largest remainder method, so that a column adds up
 * to its displayed total.
 */
export function roundPreservingTotal(micros: readonly number[], step: number): readonly number[] {
  const rests = micros.map((micro) => ((micro % step) + step) % step);
  const byRest = [...rests.keys()].sort((one, other) => (rests[other] ?? 0) - (rests[one] ?? 0));
  const raised = byRest.slice(0, Math.round(total(rests) / step));
  return micros.map((micro, at) => micro - (rests[at] ?? 0) + (raised.includes(at) ? step : 0));
}

export function total(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}

function roundedRows(rows: readonly Row[], step: number): readonly Row[] {
  const column = roundPreservingTotal(
    rows.map(([, micro]) => micro),
    step,
  );
  return rows.map(([kind], at) => [kind, column[at] ?? 0]);
}
