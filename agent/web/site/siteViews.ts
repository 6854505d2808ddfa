/** The data that the site's web UI receives. */

import type { DisconnectionView } from "../../api/disconnections.ts";
import type { ForecastView } from "../../api/household/forecast.ts";
import type { DayPricesView, NowView } from "../../api/household/now.ts";
import type { Bill, Figures } from "../../api/printed/bills.ts";
import type { CrossCheck } from "../../api/printed/crossCheck.ts";
import type { SiteAccountsView } from "../../api/printed/siteAccounts.ts";
import type { IntervalRow } from "../../app/statements/intervalRow.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";

/** Sent instead of a view while the blocks are still being added up. */
export type ReadProgress = { readonly readPercent: number };

/** The signed-in user. `account` is null for the manager. */
export type SiteVisitor = { readonly account: SiteAccount | null };

/** The data that all views of a year (`2027`) or a month (`2027-01`) share. */
export type PeriodFrame = {
  readonly site: string;
  readonly style: Bill["style"];
  readonly period: string;
  /** Every month that has data. */
  readonly months: readonly string[];
  /** The energy of each month of the year, or of each day of the month. */
  readonly parts: Figures["months"];
  readonly settledMs: number;
  /** The metering points that are currently low on credit, warned or disconnected. */
  readonly cuts: readonly DisconnectionView[];
};

/** The energy of the whole building. It names no flat and no account. */
export type TotalsView = Omit<PeriodFrame, "cuts"> & Pick<CrossCheck, "importedWh" | "exportedWh">;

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

/** The building's surplus and prices, and the curtailment order of a tenant's metering point. */
export type BestTimeView = {
  readonly street: NonNullable<NowView["street"]>;
  readonly nowMs: number;
  readonly forecast: ForecastView;
  readonly prices: Pick<DayPricesView, "steps" | "publishedUntil" | "credit">;
  readonly currency: string | null;
  readonly signalW: number | null;
  readonly isFeedInRequested: boolean;
  readonly order: { readonly kind: "consumption" | "generation"; readonly toMs: number } | null;
};

export type HousePageView = PeriodFrame & {
  readonly accounts: readonly (SiteAccountsView["accounts"][number] & {
    readonly wh: number;
    readonly totalCents: number;
  })[];
  readonly vacant: readonly string[];
  /** The metering points that had no reading in the latest interval. */
  readonly silent: readonly string[];
  readonly gapWh: number;
  readonly check: CrossCheck;
};

export type DayView = {
  readonly style: Bill["style"];
  readonly intervalMs: number;
  readonly quarters: readonly (IntervalRow & { readonly name: string; readonly isProvable: boolean })[];
};

/** A proof, the genesis, and the interval's totals with their Merkle path, all in hexadecimal. */
export type IntervalRowProof = {
  readonly proof: string;
  readonly genesis: string;
  readonly totals: {
    readonly encoded: string;
    readonly path: readonly (readonly [isLeft: boolean, hash: string])[];
  } | null;
};
