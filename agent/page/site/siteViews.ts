/** What the site's page is told; a browser computes a quarter-hour again with {@link quarterOf}. */

import type { CutView } from "../../api/cuts.ts";
import type { Bill, CrossCheck, Figures, SiteAccountsView } from "../../api/printed/bills.ts";
import { addToTallies, sumOf, type Tallies, type TallyKind } from "../../billing/books/tally.ts";
import type { LateSpan } from "../../core/ledger/accounts/tenancy.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";

/** Instead of any view, while blocks are still being summed. */
export type StillReading = { readonly readPercent: number };

/** Whose page this is; the account is null for the manager. */
export type SiteVisitor = { readonly account: SiteAccount | null };

/** Of a year, `2027`, or a month, `2027-01`. */
export type PeriodFrame = {
  readonly site: string;
  readonly style: Bill["style"];
  readonly period: string;
  /** Every month that there is something of. */
  readonly months: readonly string[];
  /** The months of a year, the days of a month. */
  readonly parts: Figures["months"];
  readonly settledMs: number;
  /** Points that are low on credit, warned or cut now. */
  readonly cuts: readonly CutView[];
};

export type AccountPageView = PeriodFrame & {
  readonly own: SiteAccountsView["accounts"][number];
  readonly figures: Figures;
  readonly bills: readonly {
    readonly number: number;
    readonly fromMs: number;
    readonly toMs: number;
    readonly isReplaced: boolean;
  }[];
};

export type HousePageView = PeriodFrame & {
  readonly accounts: readonly (SiteAccountsView["accounts"][number] & {
    readonly wh: number;
    readonly totalCents: number;
  })[];
  readonly vacant: readonly string[];
  /** Points whose meters were not read in the newest interval. */
  readonly silent: readonly string[];
  readonly gapWh: number;
  readonly check: CrossCheck;
};

/** One interval of one point, or a span of it that was stated late. */
export type Quarter = Period & {
  readonly point: MemberId;
  readonly height: number;
  readonly isLate: boolean;
  readonly meteredWh: number;
  readonly gapWh: number;
  readonly localWh: number;
  readonly supplierWh: number;
  /** What the energy cost. */
  readonly microCoins: number;
};

export type DayView = {
  readonly style: Bill["style"];
  readonly intervalMs: number;
  readonly quarters: readonly (Quarter & { readonly name: string; readonly isProvable: boolean })[];
};

/** Hexadecimal: a proof, the genesis, and the interval's totals with their path. */
export type QuarterProof = {
  readonly proof: string;
  readonly genesis: string;
  readonly totals: {
    readonly encoded: string;
    readonly path: readonly (readonly [isLeft: boolean, hash: string])[];
  } | null;
};

/** @returns null when the point was not read in it */
export function quarterOf(settled: SettledInterval, height: number, point: MemberId): Quarter | null {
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

export function lateQuarterOf({ from, to, wh, amount }: LateSpan, height: number, point: MemberId): Quarter {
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
