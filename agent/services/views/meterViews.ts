/** Describes the meters of a gateway and of its metering points, each with its newest result. */
import type { MeterView, StatusView } from "../../api/status.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Fuel } from "../../core/membership/meterRoles.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { UnixMs } from "../../core/units.ts";
import type { ShownMeter } from "../health/meterFaults.ts";
import type { CounterSeries } from "../metering/counterSeries.ts";
import type { MeteringService } from "../metering/metering.ts";
import type { MeteringPoints } from "../metering/meteringPoints.ts";
import type { MeteredMeter } from "../metering/meterReader.ts";
import { liveSample } from "../metering/meterWatch.ts";

/** The inputs of {@link shownMeters}. */
export type ShownMeterFacts = {
  readonly enrolled: RosterMember;
  readonly ledger: { readonly state: LedgerState };
  readonly meters: readonly MeteredMeter[];
  readonly metering: Pick<MeteringService, "lastSamples" | "lastCounted" | "believes" | "serialOf">;
  readonly points: Pick<MeteringPoints, "metered">;
};

/** A meter, with the service that reads it and its index there. */
type PlacedMeter = ShownMeter &
  Pick<ShownMeterFacts, "metering"> & { readonly place: number; readonly fuel: Fuel | null };

/** Returns the gateway's own meters, followed by those of its metering points. */
export function shownMeters(facts: ShownMeterFacts): readonly PlacedMeter[] {
  const own = { member: facts.enrolled, meters: facts.meters, metering: facts.metering };
  return [own, ...facts.points.metered.values()].flatMap(({ member, meters, metering }) => {
    const last = metering.lastSamples();
    const totals = facts.ledger.state.members.get(member.id)?.totals;
    return meters.map((meter, place) => {
      const settledWh = (meter.role === "generation" ? totals?.generated : totals?.consumed) ?? 0n;
      const hasWorked = settledWh > 0n || meter.responses?.().sample != null;
      const fuel = member.meters[place]?.fuel ?? null;
      return { meter, live: liveSample(meter, last[place]), hasWorked, metering, place, fuel };
    });
  });
}

/** Returns the meters' part of the status. `points` is absent if there are none. */
export function meterViews(
  shown: readonly PlacedMeter[],
  series: CounterSeries,
  nowMs: UnixMs,
  isLedgerCurrent: boolean,
): Pick<StatusView, "meters" | "points"> {
  const viewOf = (one: PlacedMeter) => ({
    ...meterView(one, series, nowMs, isLedgerCurrent),
    ...(one.fuel && { fuel: one.fuel }),
  });
  const meters = shown.flatMap((one) => (one.meter.point === undefined ? viewOf(one) : []));
  const points = shown.flatMap((one) => {
    const { point } = one.meter;
    return point === undefined ? [] : { point, ...viewOf(one) };
  });
  const keyOf = (name: string) => name.replace(/\d+/g, (digits) => digits.padStart(8, "0"));
  points.sort((one, other) => (keyOf(one.point) < keyOf(other.point) ? -1 : 1));
  return points.length === 0 ? { meters } : { meters, points };
}

function meterView(
  shown: PlacedMeter,
  counterSeries: CounterSeries,
  nowMs: UnixMs,
  isLedgerCurrent: boolean,
): MeterView {
  const { meter, live, hasWorked, metering, place } = shown;
  const { role, definition, unitId, point } = meter;
  const serial = metering.serialOf(place);
  const { series, resets, serial: counting } = counterSeries.of({ point, place }, serial, isLedgerCurrent);
  const unread = {
    role,
    definition,
    unitId,
    ...(serial === "" ? {} : { serial }),
    series,
    resets,
    state: live.kind,
    reason: null,
    answeredBy: null,
    activePowerW: null,
    sampleAgeSeconds: null,
  };
  const ageOf = (atMs: UnixMs | null) => (atMs === null ? null : Math.round((nowMs - atMs) / 1000));
  switch (live.kind) {
    case "measured": {
      const { activePower, takenAtMs, counterPeriodMs } = live.sample;
      const counted = (counterPeriodMs === undefined ? null : metering.lastCounted(place)) ?? live.sample;
      const { activeEnergyImport, activeEnergyExport } = counted;
      const isBelieved = isSameSerial(counting, serial) && metering.believes(place, counted);
      const published = (register: bigint | null) =>
        register === null || !isBelieved ? null : Number(register);
      const registers = { importWh: published(activeEnergyImport), exportWh: published(activeEnergyExport) };
      return {
        ...unread,
        activePowerW: activePower === null ? null : Math.round(activePower),
        ...counterSeries.withoutFalls({ point, place }, registers),
        sampleAgeSeconds: ageOf(takenAtMs),
      };
    }
    case "missing": {
      const { reason, answeredBy, lastTakenAtMs } = live;
      const failure = meter.responses?.().failure;
      const sampleAgeSeconds = ageOf(lastTakenAtMs);
      return { ...unread, reason, answeredBy, ...(failure && { failure }), sampleAgeSeconds, hasWorked };
    }
    case "never-read":
      return unread;
    default:
      return live satisfies never;
  }
}
