/**
 * Notices about meter problems that prevent correct settlement: an unsuitable arrangement, or implausible
 * counters.
 */

import type { NoticeView } from "../../api/status.ts";
import { CODES, type Code } from "../../codes/codes.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import { arrangementFaults } from "../../core/membership/meterArrangement.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { gapsBeforeResets, resetAfter } from "../../core/metering/lateSwap.ts";
import { skipsBoundaries } from "../../core/metering/periodicCounters.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { MeteringService } from "../metering/metering.ts";
import type { LastSample, MeteredMeter } from "../metering/meterReader.ts";

/** The inputs of the meter notices. */
export type MeterFacts = {
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "state">;
  readonly meters: readonly Omit<MeteredMeter, "meter">[];
  readonly metering: Pick<MeteringService, "lastSamples" | "counterHistory">;
};

const MILLI_WH_PER_KWH = 1_000_000;

/** Returns the current meter notices. There are none if the meters allow correct settlement. */
export function meterNotices(facts: MeterFacts): readonly NoticeView[] {
  const { enrolled, meters, metering } = facts;
  const last = metering.lastSamples();
  const { intervalMs } = metering.counterHistory();
  const arranged = meters.map((meter, place) => {
    const sample = shownBy(last[place]);
    const countsExport = sample && !lacksExport(sample);
    return { ...meter, fuel: enrolled.meters[place]?.fuel ?? null, countsExport };
  });
  return [
    ...arrangementFaults(arranged).map((code) => notice(code)),
    ...meters.flatMap((meter, place) =>
      counterFaults(meter, last[place], intervalMs).map((code) => ({
        ...notice(code, `The ${meter.role} meter at unit ${meter.unitId} `),
        subject: `${meter.role}, unit ${meter.unitId}`,
      })),
    ),
    ...(awaitsSwap(facts) ? [notice("METER_RESET")] : []),
  ];
}

function counterFaults(
  { role, isUtility }: Omit<MeteredMeter, "meter">,
  last: LastSample | undefined,
  intervalMs: number,
): readonly Code[] {
  const sample = shownBy(last);
  if (sample === undefined) return [];
  if (last?.kind === "missing")
    return [role === "grid" && lacksExport(sample) ? "METER_EXPORT_GONE" : "METER_DOUBTED"];
  if (skipsBoundaries(sample.counterPeriodMs, intervalMs)) return ["METER_HOURLY_COUNTERS"];
  return isUtility && sample.resolutionMilliWh >= MILLI_WH_PER_KWH ? ["METER_WHOLE_KWH"] : [];
}

/** A sample between two lists of counters says nothing about the meter's registers. */
function lacksExport({ activeEnergyExport, counterPeriodMs }: MeterSample): boolean {
  return activeEnergyExport === null && counterPeriodMs === undefined;
}

/** Returns true while reporting a swap would still settle the gap before a reset. */
function awaitsSwap({ enrolled, ledger: { state }, metering }: MeterFacts): boolean {
  const { resets } = metering.counterHistory();
  const { coverage } = state.members.get(enrolled.id) ?? NEW_MEMBER;
  return gapsBeforeResets(coverage, state.nextInterval).some(
    (gap) => gap.swaps.length === 0 && resetAfter(gap, resets) !== undefined,
  );
}

function shownBy(last: LastSample | undefined): MeterSample | undefined {
  if (last?.kind === "measured") return last.sample;
  return last?.kind === "missing" ? last.doubted : undefined;
}

/** Builds a notice from the text of a code. `meter` replaces the "A meter " with which that text begins. */
function notice(code: Code, meter = "A meter "): NoticeView {
  return { code, says: CODES[code].what.replace(/^A meter /, meter), next: CODES[code].next };
}
