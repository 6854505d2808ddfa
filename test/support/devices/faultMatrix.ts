/**
 * Applies each fault to a single meter, and to one meter of three. It compares the accepted samples and intervals with
 * what the simulated registers held at that moment, and checks that the readings recover after the fault.
 */
import { type BoundarySample, intervalContent } from "../../../agent/core/metering/intervalContent.ts";
import { intervalIndex, unixMs, wh } from "../../../agent/core/units.ts";
import type { Meter, MeterSample } from "../../../agent/ports/meter.ts";
import type { MeterDefinition } from "../../../drivers/definition/definition.ts";
import { type Line, openLine } from "../../../drivers/line.ts";
import type { BusTuning } from "../../../drivers/modbus/bus.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { elapse, timersNowMs } from "../fakes/simulatedTimers.ts";
import type { FaultCase } from "./faultCases.ts";
import { SETTINGS } from "./simulatedLine.ts";

/** The options of a run of the matrix. */
export type MatrixOptions = {
  readonly definitions: readonly MeterDefinition[];
  readonly tuning: Partial<BusTuning>;
  /** Returns the definition with which the drivers read a meter. The default is the meter's own. */
  readonly readAs?: (definition: MeterDefinition) => MeterDefinition;
};

/** What one fault did to one arrangement. */
export type MatrixRow = {
  readonly fault: string;
  readonly meters: number;
  /**
   * Accepted samples that differ from the registers. For a fault of the registers, intervals with energy that never
   * flowed.
   */
  readonly wrong: number;
  /** Failed samples of the healthy meters beside a faulty one. */
  readonly othersFailed: number;
  /** Failed samples of any meter from the end of the fault on. */
  readonly lost: number;
};

type Taken = {
  readonly sample: MeterSample;
  /** What a healthy meter's counter held before and after the sample was taken. */
  readonly beforeMilliWh: bigint;
  readonly afterMilliWh: bigint;
};
type Outcome = Taken | null;
type Rig = {
  readonly device: SimulatedLine;
  readonly line: Line;
  readonly meters: readonly Meter[];
};

const SOUND_ROUNDS = 3;
const FAULTY_ROUNDS = 3;
/** This many rounds are enough to see a late consequence of the fault. */
const ROUNDS_AFTER = 6;
const PAUSE_MS = 20;
const RECOVERY_LIMIT_MS = 60_000;
/** At an hour per second, a counter moves by several steps between two samples. */
const TIME_LAPSE = 3600;
/**
 * After these faults, samples are lost for a short time. A port that was plugged in again is reopened a moment later,
 * and a late meter is still answering earlier requests.
 */
const COME_BACK_BY_THEMSELVES: readonly string[] = ["unplugged", "late"];
const FAULTY_UNIT_ID = 1;
const MILLI_PER_UNIT = 1000n;
const INTERVAL_MS = 1_000;
/** Ten times the energy that a connection can carry in one of these intervals. */
const BOUND_WH = wh(50_000n);

/** Applies a fault to the first of `meters` meters, and returns its effects. */
export async function runCase(fault: FaultCase, meters: number, options: MatrixOptions): Promise<MatrixRow> {
  const rig = await startRig(meters, options);
  try {
    return await effectsOf(fault, rig);
  } finally {
    await rig.line.close();
    await rig.device.stop();
  }
}

/** Returns true when no wrong value was accepted, and no sample was lost after the fault. */
export function isHarmless({ fault, wrong, lost, othersFailed }: MatrixRow): boolean {
  return wrong === 0 && othersFailed === 0 && (lost === 0 || COME_BACK_BY_THEMSELVES.includes(fault));
}

async function effectsOf(fault: FaultCase, rig: Rig): Promise<MatrixRow> {
  const sound = await rounds(rig, SOUND_ROUNDS);
  await fault.begin(rig.device, FAULTY_UNIT_ID);
  const faulty = await rounds(rig, FAULTY_ROUNDS);
  await fault.end(rig.device, FAULTY_UNIT_ID);
  const recovering = await untilRecovered(rig);
  const after = await rounds(rig, ROUNDS_AFTER);
  const [, ...ofOthers] = columns(faulty);
  const all = columns([...sound, ...faulty, ...recovering, ...after]);
  const others = fault.isOfLine ? [] : [...ofOthers, ...columns(recovering).slice(1)];
  const intervals = fault.isOfRegisters ? wrongIntervals(all[0] ?? []) : 0;
  const samples = fault.isOfRegisters ? all.slice(1) : all;
  return {
    fault: fault.name,
    meters: rig.meters.length,
    wrong: intervals + samples.flat().filter((outcome) => outcome !== null && !isTrue(outcome)).length,
    othersFailed: others.flat().filter((outcome) => outcome === null).length,
    lost: [...recovering, ...after].flat().filter((outcome) => outcome === null).length,
  };
}

/** Checks a sample against the counter. The tolerance is one step of the register plus one Wh for rounding. */
function isTrue({ sample, beforeMilliWh, afterMilliWh }: Taken): boolean {
  const importMilliWh = (sample.activeEnergyImport ?? -1n) * MILLI_PER_UNIT;
  const slackMilliWh = slackOf({ sample, beforeMilliWh, afterMilliWh });
  return importMilliWh >= beforeMilliWh - slackMilliWh && importMilliWh <= afterMilliWh + slackMilliWh;
}

/**
 * Computes the interval between each two consecutive samples, as the metering would. An interval is wrong if more
 * energy has been reported than has flowed by its end. A counter that stalls and then catches up is therefore not
 * wrong.
 */
function wrongIntervals(outcomes: readonly Outcome[]): number {
  let wrong = 0;
  let missing = 0;
  let statedWh = 0n;
  const taken = outcomes.filter((outcome) => outcome !== null);
  const [first] = taken;
  for (const [index, end] of taken.entries()) {
    const start = taken[index - 1];
    if (first === undefined || start === undefined) continue;
    const consumed = consumedBetween(start, end);
    if (consumed === null) missing++;
    else statedWh += consumed;
    const slackMilliWh = slackOf(first) + slackOf(end) + BigInt(missing) * slackOf(start);
    const flowedMilliWh = end.afterMilliWh - first.beforeMilliWh + slackMilliWh;
    if (consumed !== null && statedWh * MILLI_PER_UNIT > flowedMilliWh) wrong++;
  }
  return wrong;
}

/** Returns the interval's consumption, or null if it is missing or the other gateways would refuse it. */
function consumedBetween(start: Taken, end: Taken): bigint | null {
  const limits = { intervalMs: INTERVAL_MS, boundWh: BOUND_WH };
  const sampleAt = ({ sample }: Taken, atMs: number): BoundarySample => [
    {
      kind: "sampled",
      role: "consumption",
      takenAtMs: unixMs(atMs),
      activePowerW: null,
      registers: [sample.activeEnergyImport ?? wh(0n)],
      resolutionMilliWh: sample.resolutionMilliWh,
      frames: [],
    },
  ];
  const before = sampleAt(start, 0);
  const after = sampleAt(end, INTERVAL_MS);
  const { content } = intervalContent(intervalIndex(0), limits, before, after, wh(0n));
  return content.kind === "missing" || content.consumed > BOUND_WH ? null : content.consumed;
}

function slackOf({ sample }: Taken): bigint {
  return BigInt(sample.resolutionMilliWh) + MILLI_PER_UNIT;
}

async function untilRecovered(rig: Rig): Promise<readonly (readonly Outcome[])[]> {
  const done: (readonly Outcome[])[] = [];
  const deadlineMs = performance.now() + RECOVERY_LIMIT_MS;
  while (performance.now() < deadlineMs) {
    const [round = []] = await rounds(rig, 1);
    done.push(round);
    if (round.every((outcome) => outcome !== null)) return done;
  }
  throw new Error(`not recovered after ${RECOVERY_LIMIT_MS} ms`);
}

async function rounds(rig: Rig, count: number): Promise<readonly (readonly Outcome[])[]> {
  const done: (readonly Outcome[])[] = [];
  while (done.length < count) {
    done.push(await Promise.all(rig.meters.map((meter, index) => sampled(rig, meter, index + 1))));
    await elapse(PAUSE_MS);
  }
  return done;
}

async function sampled({ device }: Rig, meter: Meter, unitId: number): Promise<Outcome> {
  const beforeMilliWh = device.stateOf(unitId).importMilliWh;
  const sample = await meter.sample().catch(() => null);
  return sample && { sample, beforeMilliWh, afterMilliWh: device.stateOf(unitId).importMilliWh };
}

function columns(rows: readonly (readonly Outcome[])[]): readonly (readonly Outcome[])[] {
  return (rows[0] ?? []).map((_, index) => rows.map((row) => row[index] ?? null));
}

async function startRig(count: number, options: MatrixOptions): Promise<Rig> {
  const { tuning, readAs = (definition) => definition } = options;
  const definitions = options.definitions.slice(0, count);
  const device = await startSimulatedLine({
    settings: SETTINGS,
    nowMs: timersNowMs,
    startedAtMs: timersNowMs(),
    startMinute: 0,
    timeLapse: TIME_LAPSE,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: definitions.map((definition, index) => ({
      definition,
      unitId: index + 1,
      serial: 1000 + index,
      curve: constantCurve(3000 + 500 * index),
      initial: { importWh: 5_000_000n + 1_000_000n * BigInt(index), exportWh: 0n },
    })),
  });
  const { path } = device;
  const line = await openLine({ ...SETTINGS, path, nowMs: timersNowMs, tuning, onEvent: () => {} });
  const meters = definitions.map((definition, index) =>
    line.meter({ definition: readAs(definition), unitId: index + 1 }),
  );
  return { device, line, meters };
}
