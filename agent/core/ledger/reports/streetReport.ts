/**
 * The Regulator's report, which has the street's totals for each interval and no household's own figures. The
 * settled intervals are enough both to build it and to verify it.
 *
 * @source docs/reference/protocol/settlement.md, "Regulator's report"
 */

import { type ReportedFeedInResponse, reportedFeedInResponse } from "../../grid/feedInResponse.ts";
import { addTo } from "../../integers.ts";
import { PROVENANCES, type Provenance } from "../../market/provenance.ts";
import { mixTargetAt } from "../../market/tariffSteps.ts";
import type { Policy } from "../../membership/policy.ts";
import { type IntervalIndex, type Wh, wh } from "../../units.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { fuelMix, type IntervalSums, intervalSums } from "../settlement/streetTotals.ts";
import type { StreetHistory } from "./streetHistory.ts";

/** The totals of one interval, in Wh ≥ 0. */
export type ReportedInterval = IntervalSums & {
  readonly interval: IntervalIndex;
  readonly answer?: ReportedFeedInResponse;
};

/** One fuel's share of the energy that members sold or fed in and that the supplier delivered. */
export type MixShare = {
  readonly fuel: Provenance;
  readonly wh: Wh;
  /** The share in thousandths, rounded down. */
  readonly permille: number;
  /** The target for this fuel, or null if it has none. A mix by time gives the mean of its targets. */
  readonly targetPermille: number | null;
};

/** The report of a period. */
export type StreetReport = {
  readonly intervals: readonly ReportedInterval[];
  /** Listed in the standard order of fuels. Fuels with neither energy nor a target are left out. */
  readonly mix: readonly MixShare[];
};

/** A report that is still being built. It keeps only the totals of its intervals. */
export type OpenReport = {
  readonly intervalMs: number;
  readonly intervals: ReportedInterval[];
  /** Wh by fuel. */
  readonly fuels: Map<Provenance, bigint>;
  /** By fuel, the sum of each interval's Wh multiplied by the fuel's target in that interval. */
  readonly targets: Map<Provenance, bigint>;
  /** The newest policy under which any of the intervals was settled. */
  newest: { readonly version: number; readonly policy: Policy | null };
};

const PERMILLE = 1_000n;

/**
 * Builds the report for the settled intervals of a period. `history` provides the members' meters and the
 * policies.
 */
export function streetReport(
  intervals: readonly SettledInterval[],
  history: StreetHistory,
  intervalMs: number,
): StreetReport {
  const report = openReport(intervalMs);
  for (const settled of intervals) addToReport(report, settled, history);
  return closeReport(report);
}

/** Creates an empty report. */
export function openReport(intervalMs: number): OpenReport {
  return {
    intervalMs,
    intervals: [],
    fuels: new Map(),
    targets: new Map(),
    newest: { version: 0, policy: null },
  };
}

/**
 * Adds the next interval to a report. The last argument must include the members' meters and the interval's
 * policy.
 */
export function addToReport(
  report: OpenReport,
  settled: SettledInterval,
  { households, policies }: Pick<StreetHistory, "households" | "policies">,
): void {
  const version = settled.settlement?.policyVersion ?? 0;
  const policy = policies.get(version) ?? null;
  report.intervals.push(reported(settled));
  const fuels = fuelMix(settled, households, policy);
  for (const [fuel, amount] of fuels) addTo(report.fuels, fuel, amount);
  const all = fuels.reduce((sum, [, amount]) => sum + amount, 0n);
  if (policy !== null)
    for (const [fuel, share] of mixTargetAt(policy, settled.interval, report.intervalMs))
      addTo(report.targets, fuel, BigInt(share) * all);
  if (version > report.newest.version) report.newest = { version, policy };
}

/**
 * Finishes a report. The mix targets are those of the newest policy under which any of its intervals was
 * settled. If that policy has a mix by time, they are the mean of the intervals' targets, weighted by energy.
 */
export function closeReport(report: OpenReport): StreetReport {
  const { intervals, fuels } = report;
  const all = [...fuels.values()].reduce((sum, amount) => sum + amount, 0n);
  const targets = targetsOf(report, all);
  const mix = PROVENANCES.flatMap((fuel): MixShare[] => {
    const amount = fuels.get(fuel) ?? 0n;
    const targetPermille = targets.get(fuel) ?? null;
    if (amount === 0n && targetPermille === null) return [];
    const permille = all === 0n ? 0 : Number((amount * PERMILLE) / all);
    return [{ fuel, wh: wh(amount), permille, targetPermille }];
  });
  return { intervals, mix };
}

function targetsOf(
  { newest: { policy }, targets }: OpenReport,
  all: bigint,
): ReadonlyMap<Provenance, number> {
  if ((policy?.tariff?.mix ?? []).length === 0) return new Map(policy?.mixTarget);
  return new Map(all === 0n ? [] : [...targets].map(([fuel, sum]) => [fuel, Number(sum / all)]));
}

function reported(settled: SettledInterval): ReportedInterval {
  const answer = settled.grid?.answer && reportedFeedInResponse(settled.grid.answer, settled.grid.rewards);
  return { interval: settled.interval, ...intervalSums(settled), ...(answer && { answer }) };
}
