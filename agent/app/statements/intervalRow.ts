/** Computes a metering point's figures for one interval. The browser runs the same code to verify them. */

import type { Period } from "../../core/ledger/reports/statement.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { LatePeriod } from "../../core/site/tenancy.ts";
import { addToTallies, sumOf, type Tallies, type TallyKind } from "../accounts/site/tally.ts";

/** One interval of one metering point, or a period that was settled late. */
export type IntervalRow = Period & {
  readonly point: MemberId;
  readonly height: number;
  readonly isLate: boolean;
  readonly meteredWh: number;
  readonly gapWh: number;
  readonly localWh: number;
  readonly supplierWh: number;
  /** The cost of the energy. */
  readonly microCoins: number;
};

/** Computes a metering point's figures for one interval. Returns null if the point had no reading. */
export function intervalRowOf(settled: SettledInterval, height: number, point: MemberId): IntervalRow | null {
  const tallies: Tallies = {};
  addToTallies(tallies, { ...settled, charges: [] });
  const { sums = {}, runs: [run] = [] } = tallies[point] ?? {};
  const whOf = (kind: TallyKind) => Number(sums[kind]?.wh ?? 0n);
  const energy = {
    meteredWh: whOf("metered"),
    gapWh: whOf("gap"),
    localWh: whOf("local"),
    supplierWh: whOf("supplier"),
  };
  const microCoins = Number(-sumOf(Object.values(sums)).amount);
  return run === undefined
    ? null
    : { from: run.from, to: run.to, point, height, isLate: false, ...energy, microCoins };
}

export function lateRowOf(
  { from, to, wh, amount }: LatePeriod,
  height: number,
  point: MemberId,
): IntervalRow {
  return {
    from,
    to,
    point,
    height,
    isLate: true,
    meteredWh: Number(wh),
    gapWh: 0,
    localWh: 0,
    supplierWh: 0,
    microCoins: Number(-amount),
  };
}
