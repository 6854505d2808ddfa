/** Describes the meters of a gateway and of its metering points, each with its newest result. */
import type { MeterView, StatusView } from "../../api/status.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { UnixMs } from "../../core/units.ts";
import type { ShownMeter } from "../health/meterFaults.ts";
import type { MeteringService } from "../metering/metering.ts";
import type { MeteringPoints } from "../metering/meteringPoints.ts";
import type { MeteredMeter } from "../metering/meterReader.ts";
import { liveSample } from "../metering/meterWatch.ts";

/** The inputs of {@link shownMeters}. */
export type ShownMeterFacts = {
  readonly enrolled: RosterMember;
  readonly ledger: { readonly state: LedgerState };
  readonly meters: readonly MeteredMeter[];
  readonly metering: Pick<MeteringService, "lastSamples">;
  readonly points: Pick<MeteringPoints, "metered">;
};

/** Returns the gateway's own meters, followed by those of its metering points. */
export function shownMeters(facts: ShownMeterFacts): readonly ShownMeter[] {
  const own = { member: facts.enrolled, meters: facts.meters, metering: facts.metering };
  return [own, ...facts.points.metered.values()].flatMap(({ member, meters, metering }) => {
    const last = metering.lastSamples();
    const totals = facts.ledger.state.members.get(member.id)?.totals;
    return meters.map((meter, place) => {
      const settledWh = (meter.role === "generation" ? totals?.generated : totals?.consumed) ?? 0n;
      const hasWorked = settledWh > 0n || meter.responses?.().sample != null;
      return { meter, live: liveSample(meter, last[place]), hasWorked };
    });
  });
}

/** Returns the meters' part of the status. `points` is absent if there are none. */
export function meterViews(
  shown: readonly ShownMeter[],
  nowMs: UnixMs,
): Pick<StatusView, "meters" | "points"> {
  const meters = shown.flatMap((one) => (one.meter.point === undefined ? meterView(one, nowMs) : []));
  const points = shown.flatMap((one) => {
    const { point } = one.meter;
    return point === undefined ? [] : { point, ...meterView(one, nowMs) };
  });
  const keyOf = (name: string) => name.replace(/\d+/g, (digits) => digits.padStart(8, "0"));
  points.sort((one, other) => (keyOf(one.point) < keyOf(other.point) ? -1 : 1));
  return points.length === 0 ? { meters } : { meters, points };
}

function meterView({ meter, live, hasWorked }: ShownMeter, nowMs: UnixMs): MeterView {
  const { role, definition, unitId, serial } = meter;
  const unread = {
    ...{ role, definition, unitId, ...(serial === undefined ? {} : { serial }) },
    ...{ state: live.kind, reason: null, answeredBy: null, activePowerW: null, sampleAgeSeconds: null },
  };
  const ageOf = (atMs: UnixMs | null) => (atMs === null ? null : Math.round((nowMs - atMs) / 1000));
  switch (live.kind) {
    case "measured": {
      const { activePower, activeEnergyImport, activeEnergyExport, takenAtMs } = live.sample;
      return {
        ...unread,
        activePowerW: activePower === null ? null : Math.round(activePower),
        importWh: activeEnergyImport === null ? null : Number(activeEnergyImport),
        exportWh: activeEnergyExport === null ? null : Number(activeEnergyExport),
        sampleAgeSeconds: ageOf(takenAtMs),
      };
    }
    case "missing": {
      const { reason, answeredBy, lastTakenAtMs } = live;
      return { ...unread, reason, answeredBy, sampleAgeSeconds: ageOf(lastTakenAtMs), hasWorked };
    }
    case "never-read":
      return unread;
    default:
      return live satisfies never;
  }
}
