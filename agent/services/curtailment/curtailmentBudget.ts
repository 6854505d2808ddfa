/**
 * Calculates the power limit that keeps a household within a curtailment order. It depends on the energy that
 * the order still allows in this interval, and on how much the household's own generation or consumption
 * offsets. These limits are estimates: nothing here is signed or settled.
 *
 * @source docs/reference/protocol/curtailment.md, "How a gateway obeys an order"
 */
import type { OrderKind } from "../../core/market/curtail.ts";
import type { MeterRole } from "../../core/membership/enrolment.ts";
import { energyOf, hasFallen, type MeterPeriod } from "../../core/metering/energy.ts";
import { HOUR_MS, wh } from "../../core/units.ts";
import type { MeterSample } from "../../ports/meter.ts";
import { registersOf } from "../metering/meterRegisters.ts";

/** The inputs from which a power limit is calculated. */
export type PowerBudget = {
  /** The deficit or excess that is still allowed. Negative if the order is already exceeded. */
  readonly leftWh: number;
  /** The real time for which that energy must last, > 0. */
  readonly leftMs: number;
  /** Metered seconds per real second. Real meters have 1. */
  readonly timeLapse: number;
  /**
   * The power of the side that is not limited, ≥ 0: generation under a consumption order, and consumption
   * under a generation order.
   */
  readonly otherSideW: number;
  /** The rated power of the equipment that the actuator limits, > 0. */
  readonly ratedW: number;
};

/** One of the household's meters with its latest sample. */
export type SampledMeter = { readonly role: MeterRole; readonly sample: MeterSample };

const UNLIMITED_PERMILLE = 1000;
/**
 * The fraction of the other side's power that is relied on. A cloud may take away the rest before the next
 * check.
 */
const TRUSTED_SHARE = 0.5;

/** Returns the limit in thousandths of the rated power, from 0 to 1000, rounded down. */
export function limitPermille({ leftWh, leftMs, timeLapse, otherSideW, ratedW }: PowerBudget): number {
  const allowedW = (leftWh * HOUR_MS) / (leftMs * timeLapse) + otherSideW * TRUSTED_SHARE;
  const permille = Math.floor((allowedW * UNLIMITED_PERMILLE) / ratedW);
  return Math.min(UNLIMITED_PERMILLE, Math.max(0, permille));
}

/**
 * Returns the deficit (for a consumption order) or excess (for a generation order) so far in this interval.
 * The result is negative for the opposite, and null if a register is missing or has decreased.
 *
 * @param start the samples at the start of the interval
 * @param now the current samples of the same meters, in the same order
 */
export function usedWh(
  kind: OrderKind,
  start: readonly SampledMeter[],
  now: readonly SampledMeter[],
): number | null {
  const spans: MeterPeriod[] = [];
  for (const [index, { role, sample }] of now.entries()) {
    const before = start[index];
    const from = before === undefined ? null : registersOf(role, before.sample);
    const to = registersOf(role, sample);
    if (from === null || to === null) return null;
    spans.push({ role, start: from, end: to });
  }
  if (spans.length === 0 || spans.some(hasFallen)) return null;
  const { generated, consumed, carry } = energyOf(spans, wh(0n));
  const deficit = Number(consumed + carry - generated);
  return kind === "consumption" ? deficit : -deficit;
}

/** Returns the power of the side that the order does not limit, ≥ 0. Returns 0 if no meter measures it. */
export function otherSideW(kind: OrderKind, now: readonly SampledMeter[]): number {
  const powerOf = (wanted: MeterRole) => {
    const powers = now.flatMap(({ role, sample }) => (role === wanted ? (sample.activePower ?? []) : []));
    return powers.length === 0 ? null : powers.reduce((sum: number, power) => sum + power, 0);
  };
  const generated = Math.max(0, -(powerOf("generation") ?? 0));
  if (kind === "consumption") return generated;
  const consumed = powerOf("consumption");
  if (consumed !== null) return Math.max(0, consumed);
  const grid = powerOf("grid");
  return grid === null ? 0 : Math.max(0, generated + grid);
}
