/**
 * What a gateway tells its street about counters that disagreed with their power. It names no energy, no power and
 * no serial number, and its times are whole intervals, as on the ledger.
 *
 * @source docs/reference/protocol/mismatch-reports.md
 */
import type { MeterRole } from "../membership/meterRoles.ts";
import { DAY_MS, HOUR_MS } from "../units.ts";
import { excessWh } from "./balance.ts";
import { type CounterMismatch, isAmount } from "./counterMismatch.ts";
import { totalWh } from "./counterSpan.ts";

/** The intervals from `from` up to, but not including, `to`, which is null while the mismatch lasts. */
export type MismatchPeriod = Pick<CounterMismatch, "point" | "meter"> & {
  /** A grid meter has `consumption` if only its import counter is wrong, and `generation` for its export counter. */
  readonly role: MeterRole;
  readonly cause: "scale" | "direction" | "exchanged";
  /** The counted energy in millionths of the true one, to two digits. It is 0 unless the cause is the scale. */
  readonly factorPpm: number;
  readonly from: number;
  readonly to: number | null;
};

/** Fits two periods for each metering point of a gateway. */
export const MAX_MISMATCH_PERIODS = 128;
export const MAX_FACTOR_PPM = 10 ** 15;
export const PPM = 1_000_000;

/** The estimate of an open mismatch's factor drifts. A smaller change than this is not worth a new report. */
const FACTOR_TOLERANCE = 0.25;
/** A reported period stays, so a counter first gets time to catch up, and an installer to report a swap. */
const UNCOUNTED = { afterStartMs: DAY_MS, afterEndMs: HOUR_MS, leastWh: 1_000 } as const;
/** A fault names the sum of a meter's excesses for this long. */
const EXCESSES_TOGETHER_MS = 7 * DAY_MS;

/**
 * Returns the periods to report, oldest first. A reported period stays when the gateway no longer lists it, as after
 * the loss of its disk, and then ends with the current interval at the latest.
 */
export function periodsToReport(
  mismatches: readonly CounterMismatch[],
  reported: readonly MismatchPeriod[],
  { nowMs, intervalMs }: Readonly<Record<"nowMs" | "intervalMs", number>>,
): readonly MismatchPeriod[] {
  const before = new Map(reported.map((one) => [periodKey(one), one]));
  const periods = new Map(
    reported.map((one) => [periodKey(one), endedBy(one, Math.ceil(nowMs / intervalMs))]),
  );
  for (const mismatch of mismatches.filter((one) => concernsBills(one, mismatches, nowMs))) {
    // A period that release 0.5.0 has reported for the whole meter must not be reported a second time.
    const whole = periodOf(mismatch, intervalMs);
    const period = before.has(periodKey(whole)) ? whole : { ...whole, role: concernedRole(mismatch) };
    periods.set(periodKey(period), withSteadyFactor(period, before.get(periodKey(period))));
  }
  const sorted = [...periods.values()].sort(
    (one, other) => one.from - other.from || (periodKey(one) < periodKey(other) ? -1 : 1),
  );
  while (sorted.length > MAX_MISMATCH_PERIODS) sorted.splice(oldestOfCommonestMeter(sorted), 1);
  return sorted;
}

/** Gives an open period an end. */
export function endedBy(period: MismatchPeriod, interval: number): MismatchPeriod {
  return period.to === null ? { ...period, to: Math.max(interval, period.from + 1) } : period;
}

/** Identifies a period among those of one gateway. */
export function periodKey(period: MismatchPeriod): string {
  return `${meterKey(period)} ${period.from} ${period.role}`;
}

function concernsBills(mismatch: CounterMismatch, all: readonly CounterMismatch[], nowMs: number): boolean {
  const { cause, sinceMs, untilMs } = mismatch;
  if (!isAmount(cause)) return true;

  const isDue =
    nowMs - sinceMs >= UNCOUNTED.afterStartMs || nowMs - (untilMs ?? nowMs) >= UNCOUNTED.afterEndMs;
  const amounts = cause.kind === "overcounted" ? excessesAround(mismatch, all) : [mismatch];
  return isDue && amounts.reduce((sum, one) => sum + Math.abs(excessWh(one)), 0) >= UNCOUNTED.leastWh;
}

/** Each excess is a period of its own, but a meter's small ones count together, as its losses do. */
function excessesAround(
  excess: CounterMismatch,
  all: readonly CounterMismatch[],
): readonly CounterMismatch[] {
  return all.filter(
    (one) =>
      one.cause.kind === "overcounted" &&
      meterKey(one) === meterKey(excess) &&
      Math.abs(one.sinceMs - excess.sinceMs) < EXCESSES_TOGETHER_MS,
  );
}

function concernedRole({ role, cause, counted, implied }: CounterMismatch): MeterRole {
  if (role !== "grid" || cause.kind === "direction" || cause.kind === "exchanged") return role;
  const hasImport = counted.importWh + implied.importWh > 0;
  const hasExport = counted.exportWh + implied.exportWh > 0;
  if (hasImport === hasExport) return role;
  return hasImport ? "consumption" : "generation";
}

function meterKey({ point, meter }: Pick<MismatchPeriod, "point" | "meter">): string {
  return `${point ?? ""} ${meter}`;
}

function periodOf(mismatch: CounterMismatch, intervalMs: number): MismatchPeriod {
  const { point, meter, role, cause, sinceMs, untilMs } = mismatch;
  const from = Math.floor(sinceMs / intervalMs);
  const excess =
    cause.kind === "overcounted" ? totalWh(mismatch.counted) / Math.max(1, totalWh(mismatch.implied)) : 0;
  const factorPpm = Math.round(
    Number(((cause.kind === "scale" ? cause.factor : excess) * PPM).toPrecision(2)),
  );

  return {
    point,
    meter,
    role,
    // The format of a report has only these three causes.
    cause: cause.kind === "direction" || cause.kind === "exchanged" ? cause.kind : "scale",
    factorPpm: factorPpm > 0 ? Math.min(factorPpm, MAX_FACTOR_PPM) : 0,
    from,
    to: untilMs === null ? null : Math.max(Math.ceil(untilMs / intervalMs), from + 1),
  };
}

function withSteadyFactor(period: MismatchPeriod, before: MismatchPeriod | undefined): MismatchPeriod {
  if (period.to !== null || before?.cause !== period.cause) return period;
  const isClose = Math.abs(period.factorPpm - before.factorPpm) <= FACTOR_TOLERANCE * before.factorPpm;
  return isClose ? { ...period, factorPpm: before.factorPpm } : period;
}

/**
 * A meter that fails again and again must not displace the only period of another one. Its periods leave in the order
 * of their ends, so that the neighbours have time to learn the end of a long one.
 */
function oldestOfCommonestMeter(sorted: readonly MismatchPeriod[]): number {
  const counts = new Map<string, number>();
  for (const period of sorted) counts.set(meterKey(period), (counts.get(meterKey(period)) ?? 0) + 1);
  const most = Math.max(...counts.values());
  const ends = sorted.map((one) =>
    counts.get(meterKey(one)) === most ? (one.to ?? Number.MAX_VALUE) : Infinity,
  );
  return ends.indexOf(Math.min(...ends));
}
