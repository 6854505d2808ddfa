/**
 * Recognises meters without serial numbers that have changed adapters: each continues from the other's counters.
 *
 * @source docs/reference/meter-faults.md, "Serial numbers"
 */
import type { CounterEvidence } from "./counterEvidence.ts";
import { flowsOf, type PowerSample, totalWh } from "./counterSpan.ts";

/** A place at which a meter is configured. */
export type MeterPlace = {
  readonly evidence: Pick<CounterEvidence, "last">;
  /** The last values of the meter that belongs here, while the place shows those of another. */
  readonly own?: PowerSample | undefined;
};

/** Counters that move by less than this between two samples belong to the same meter. */
const SAME_METER_WH = 100_000;
/** The values of another meter must fit this many times better than the place's own. */
const BETTER = 10;

/** Returns a place's own values if its new sample belongs to another place, or else undefined. */
export function ownValuesAfter(
  place: MeterPlace,
  sample: PowerSample,
  all: Iterable<MeterPlace>,
): PowerSample | undefined {
  const distanceWh = (from: PowerSample) =>
    totalWh(flowsOf((one) => Math.abs((sample[one] ?? 0) - (from[one] ?? 0))));
  const { last } = place.evidence;
  if (last === null) return place.own;
  const own = place.own ?? last;
  if (distanceWh(own) < SAME_METER_WH) return undefined;
  if (distanceWh(last) < SAME_METER_WH) return place.own;

  const known = [...all].flatMap((other) => other.own ?? other.evidence.last ?? []);
  return known.some((values) => BETTER * distanceWh(values) < distanceWh(own)) ? own : undefined;
}

/**
 * Returns the places that show each other's meters. A meter that was reset can seem to continue a small counter, but it
 * has not reached the own values of another place that has moved.
 */
export function misplacedAmong<Place extends MeterPlace>(all: readonly Place[]): readonly Place[] {
  const sumWh = (values: PowerSample | null | undefined) => totalWh(flowsOf((one) => values?.[one] ?? 0));
  const moved = all.filter(({ own }) => own !== undefined);
  const continuing = moved.filter((place) => {
    // A place keeps its own values as the last ones for as long as the readings doubt the new ones.
    const lastWh = sumWh(place.evidence.last);
    const isDoubted = Math.abs(lastWh - sumWh(place.own)) < SAME_METER_WH;
    return isDoubted || moved.some((other) => other !== place && lastWh >= sumWh(other.own));
  });
  return continuing.length > 1 ? continuing : [];
}
