/**
 * Reads the energy that gateways signed from a street's ledger, by hour.
 *
 * @source docs/reference/schemes.md, "Signed readings"
 */
import {
  keysOf,
  openStreetHistory,
  withRosterHistoryEntry,
} from "../../../core/ledger/reports/streetHistory.ts";
import { EXPORT, NOT_READ, registerCount } from "../../../core/metering/energy.ts";
import type { MeterRegisters, Reading } from "../../../core/metering/reading.ts";
import { DAY_MS, HOUR_MS, height } from "../../../core/units.ts";
import { heightReaching, readBlocks } from "../../ledger/reader/blocks.ts";
import { rosterHistoryOf } from "../../ledger/reader/history.ts";
import { headAndBase } from "../../ledger/reader/states.ts";
import type { OpenLedger, StateSource } from "../../ledger/source.ts";
import { total } from "../schemes/proportional.ts";
import { SHIFTS_HOURS } from "./hourlyDifference.ts";
import { type Steps, stepsOf, type TimeSpan } from "./steps.ts";

/** Blocks are searched for late readings for this long after the period. */
const LATE_MS = 7 * DAY_MS;
/** The hours next to the period show whether the operator's times are shifted. */
const MARGIN_MS = Math.max(...SHIFTS_HOURS) * HOUR_MS;

/** One gateway's energy in each hour from `fromMs`. An hour that its readings do not cover exactly is NaN. */
export type SignedReadings = {
  /** Without a grid meter, the lists hold consumption and generation, and only their difference is compared. */
  readonly basis: "registers" | "net";
  readonly fromMs: number;
  readonly importWh: Float64Array;
  readonly exportWh: Float64Array;
  /** The sum of the coarsest steps of the meters' registers. */
  readonly resolutionMilliWh: number;
};

export type StreetReadings = {
  /** By the name of the gateway. A name that the street does not know has no entry. */
  readonly readings: ReadonlyMap<string, SignedReadings>;
  /** The time at which the ledger's blocks begin, if earlier blocks of the period have been pruned. */
  readonly prunedUntilMs: number | null;
};

type Sums = { -readonly [Key in keyof SignedReadings]: SignedReadings[Key] } & {
  readonly coveredMs: Float64Array;
};

/**
 * Returns the readings of some gateways in a period, including those that they signed with earlier keys.
 *
 * @param gateways their names or member ids
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function readSignedReadings(
  ledger: OpenLedger<StateSource>,
  gateways: readonly string[],
  period: TimeSpan,
): Promise<StreetReadings> {
  const { source, context } = ledger;
  const { intervalMs } = context.genesis;
  const { head, base } = await headAndBase(ledger);
  let history = openStreetHistory(context.genesis, head, context.epochs);
  for await (const { entry } of rosterHistoryOf(source, height(0), head.height))
    history = withRosterHistoryEntry(history, entry);
  const steps = stepsOf({ fromMs: period.fromMs - MARGIN_MS, toMs: period.toMs + MARGIN_MS }, HOUR_MS);
  const known = gateways
    .map((name) => ({ name, keys: keysOf(history, name), sums: emptySums(steps) }))
    .filter(({ keys }) => keys.size > 0);
  const reaching = (atMs: number) =>
    heightReaching(source, { height: head.height, base: base.height }, Math.floor(atMs / intervalMs));
  const first = await reaching(steps.fromMs);
  const last = await reaching(period.toMs + LATE_MS);
  for await (const { block } of readBlocks(source, first, Math.min(last, head.height))) {
    const { intervals, late } = block.body;
    for (const { reading } of [
      ...intervals.flatMap(({ readings }) => readings),
      ...late.map(({ signed }) => signed),
    ])
      for (const { keys, sums } of known) if (keys.has(reading.member)) addReading(sums, reading, intervalMs);
  }
  const keptFromMs = base.nextInterval * intervalMs;
  return {
    readings: new Map(known.map(({ name, sums }) => [name, wholeHours(sums)])),
    prunedUntilMs: base.height > 0 && keptFromMs > period.fromMs ? keptFromMs : null,
  };
}

function emptySums({ fromMs, count }: Steps): Sums {
  const zeros = () => new Float64Array(count);
  return {
    basis: "registers",
    fromMs,
    importWh: zeros(),
    exportWh: zeros(),
    coveredMs: zeros(),
    resolutionMilliWh: 0,
  };
}

/** Adds a measured interval. A catch-up reading is left out, because nobody knows when its energy flowed. */
function addReading(sums: Sums, { interval, time, content }: Reading, intervalMs: number): void {
  if (content.kind !== "measured" || time === "relative") return;
  const offsetMs = interval * intervalMs - sums.fromMs;
  const hour = Math.floor(offsetMs / HOUR_MS);
  if (sums.coveredMs[hour] === undefined || offsetMs + intervalMs > (hour + 1) * HOUR_MS) return;
  const grid = content.meters.filter(({ start }) => start.length === registerCount("grid"));
  const isNet = grid.length === 0;
  const resolutions = (isNet ? content.meters : grid).map(({ resolutionMilliWh }) => resolutionMilliWh);
  if (resolutions.includes(NOT_READ)) return;
  sums.importWh[hour] = (sums.importWh[hour] ?? 0) + (isNet ? Number(content.consumed) : advanceOf(grid, 0));
  sums.exportWh[hour] =
    (sums.exportWh[hour] ?? 0) + (isNet ? Number(content.generated) : advanceOf(grid, EXPORT));
  sums.coveredMs[hour] += intervalMs;
  sums.resolutionMilliWh = Math.max(sums.resolutionMilliWh, total(resolutions));
  if (isNet) sums.basis = "net";
}

function advanceOf(meters: readonly MeterRegisters[], register: number): number {
  return total(meters.map(({ start, end }) => Number((end[register] ?? 0n) - (start[register] ?? 0n))));
}

function wholeHours({ coveredMs, ...sums }: Sums): SignedReadings {
  const covered = (values: Float64Array) =>
    values.map((wh, hour) => (coveredMs[hour] === HOUR_MS ? wh : Number.NaN));
  return { ...sums, importWh: covered(sums.importWh), exportWh: covered(sums.exportWh) };
}
