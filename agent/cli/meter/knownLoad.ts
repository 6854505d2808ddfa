/**
 * The load check of `edso meter test`. It uses a load of known size to find a wrong CT ratio or unit, which
 * no register reveals.
 */

import { AppError, usageError } from "../../app/failures/appError.ts";
import { meterFailure } from "../../app/meters/failure.ts";
import { openLines, sampleOf } from "../../app/meters/lines.ts";
import { canCompare, type TestSample } from "../../core/metering/counterTest.ts";
import {
  compareUnderLoad,
  LOAD_TOLERANCE,
  type LoadComparison,
  netWh,
} from "../../core/metering/loadCounters.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { pause } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";
import type { SelectedMeter } from "./target.ts";

const SAMPLE_EVERY_MS = 1_000;
/** A counter that advances once a minute changes twice within this time, and a full kettle has not boiled yet. */
const EXTENDED_MS = 130_000;
const VERDICTS: Readonly<Record<LoadComparison["kind"], Finding>> = {
  agrees: { kind: "right", says: ", as expected" },
  disagrees: { kind: "wrong", says: "" },
  late: {
    kind: "unknown",
    says: ": its counters are late, count too little or stand still; test again with a heater and --sign-seconds 660",
  },
  "too-little": { kind: "unknown", says: ": too little energy to be sure; watch longer with --sign-seconds" },
};

/** The load's power, how long it stays on, and the output format. */
export type KnownLoad = { readonly loadW: number; readonly watchMs: number; readonly isJson: boolean };

type Finding = { readonly kind: "right" | "wrong" | "unknown"; readonly says: string };

/**
 * Asks the user to switch the load on, and compares it with the power and counters of each meter except
 * generation meters.
 *
 * @throws AppError `METER_SCALE`, `METER_UNREADABLE`, `CLI_USAGE`
 */
export async function testKnownLoad(
  wanted: readonly SelectedMeter[],
  load: KnownLoad,
  signal: AbortSignal,
  dependencies: MeterDependencies,
): Promise<void> {
  const passed = wanted.filter(({ role }) => role !== "generation");
  if (passed.length === 0)
    throw usageError("a generation meter cannot be checked with a load", "omit --load-watts");
  for (const meter of passed) {
    const findings = await watchLoad(meter, load, signal, dependencies);
    if (signal.aborted) return;
    const { port, unitId, definition } = meter.target;
    const output = { schema: "edso.meter-load/1", port, unitId, definition, loadW: load.loadW, ...findings };
    const text = `${definition}, unit ${unitId}: ${findings.power.says}; ${findings.counters.says}`;
    dependencies.terminal.out(
      `${load.isJson ? JSON.stringify(output) : wrapped(text, dependencies.terminal.columns)}\n`,
    );
    const wrong = Object.values(findings).find(({ kind }) => kind === "wrong");
    if (wrong !== undefined) throw new AppError("METER_SCALE", { port, unitId, definition, why: wrong.says });
  }
}

async function watchLoad(
  { target }: SelectedMeter,
  { loadW, watchMs }: KnownLoad,
  signal: AbortSignal,
  dependencies: MeterDependencies,
) {
  const { terminal } = dependencies;
  const lines = openLines(dependencies);
  const look = async () => sampleOf(await lines.readOut(target));
  try {
    await terminal.ask(
      `Connect the load behind ${target.definition}, unit ${target.unitId}, leave it switched off, and press Enter. `,
      "shown",
    );
    const off = await look();
    await terminal.ask(
      `Switch the ${loadW} W load on, wait ten seconds and press Enter. Then leave it on until the result appears. `,
      "shown",
    );
    const on = await look();
    const samples = await watchCounters(on, look, watchMs, signal);
    return { power: evaluatePower(off, on, loadW), counters: evaluateCounters(off, samples) };
  } catch (error) {
    throw meterFailure(error, target, dependencies.meterDefinitions());
  } finally {
    await lines.close();
  }
}

/** Samples for `watchMs`, and longer if that may still decide the comparison. */
async function watchCounters(
  first: TestSample,
  look: () => Promise<TestSample>,
  watchMs: number,
  signal: AbortSignal,
): Promise<readonly TestSample[]> {
  const samples = [first];
  const beganMs = performance.now();
  const mayExtend = watchMs > 0 && !first.hasRareCounters && canCompare(first, EXTENDED_MS);
  while (!signal.aborted) {
    await pause(Math.min(watchMs, SAMPLE_EVERY_MS), signal);
    // One failure among a hundred reads must not end the test.
    samples.push(await look().catch(look));
    const watchedMs = performance.now() - beganMs;
    if (watchedMs < watchMs) continue;
    if (!mayExtend || watchedMs >= EXTENDED_MS) break;
    const { kind, isCurrent } = compareUnderLoad(samples.filter(isComplete));
    if (isCurrent && kind !== "too-little") break;
  }
  return samples;
}

function evaluatePower(off: TestSample, on: TestSample, loadW: number): Finding {
  if (off.activePowerW === null || on.activePowerW === null)
    return { kind: "unknown", says: "it does not report power" };
  const roseW = Math.round(on.activePowerW - off.activePowerW);
  const says = `its power rose by ${roseW} W for a load of ${loadW} W`;
  if (Math.abs(roseW - loadW) <= LOAD_TOLERANCE * loadW)
    return { kind: "right", says: `${says}, as expected` };
  if (roseW <= 0)
    return {
      kind: "wrong",
      says: `${says}: the load is not behind this meter, or its phase is wired in reverse`,
    };
  const factor = Number((Math.max(roseW, loadW) / Math.min(roseW, loadW)).toPrecision(2));
  return {
    kind: "wrong",
    says: `${says}, which is too ${roseW < loadW ? "low" : "high"} by a factor of ${factor}`,
  };
}

function evaluateCounters(off: TestSample, samples: readonly TestSample[]): Finding {
  const [first, ...later] = samples.filter(hasCounter);
  const last = later.at(-1);
  if (first === undefined || last === undefined)
    return { kind: "unknown", says: "it sent no counters during the test" };
  const complete = samples.filter(isComplete);
  if (complete.length < 2) return { kind: "unknown", says: `it counted ${netWh(last) - netWh(first)} Wh` };
  const compared = compareUnderLoad(complete, off.activePowerW ?? 0);
  const { kind, says } = VERDICTS[compared.kind];
  return {
    kind,
    says: `it counted ${compared.countedWh} Wh, and its power corresponds to ${compared.impliedWh} Wh${says}`,
  };
}

function hasCounter({ importWh, exportWh }: TestSample): boolean {
  return importWh !== null || exportWh !== null;
}

function isComplete(sample: TestSample): boolean {
  return hasCounter(sample) && sample.activePowerW !== null;
}
