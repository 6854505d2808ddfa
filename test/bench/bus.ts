/**
 * `npm run rig -- bench-bus [--minutes 1 --only default]` polls three meters of three makes on one bus at 9600 baud,
 * without a pause between cycles. It compares the measured time of a cycle with the planned time.
 *
 * The planned time is the driver's own calculation: transmission, silent intervals, the meters' response time and the
 * configured pauses. Efficiency is planned time divided by measured time, so any shortfall is software overhead.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Meter } from "../../agent/ports/meter.ts";
import { openLine } from "../../drivers/line.ts";
import { answerMs, type LineSettings, requestMs, silentIntervalMs } from "../../drivers/modbus/timing.ts";
import { constantCurve } from "../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../drivers/simulator/simulatedLine.ts";
import { IGNORE_TIMING, optionsOrExit, parseFlags, positive, valueFlag } from "../rigs/rig.ts";
import { systemNowMs } from "../support/devices/simulatedLine.ts";
import { closingLine } from "../support/runner/runTests.ts";
import { THREE_MAKES } from "./threeMakes.ts";

const SETTINGS: LineSettings = { baudRate: 9600, parity: "none", dataBits: 8, stopBits: 1 };
const THINK_TIME_MS = 20;
const LEAST_EFFICIENCY = 0.85;
const MS_PER_MINUTE = 60_000;
/** This is more than the requests of one cycle. */
const MOST_REQUESTS = 64;
/** A frame is reported only after the bus has been quiet. */
const FRAMES_SEEN_MS = 100;
/** The pauses range from the defaults to only those that the standard requires. */
const ARRANGEMENTS = [
  { name: "default pauses", unitChangeGapMs: 200, hasOwnGap: true },
  { name: "unit change 50 ms", unitChangeGapMs: 50, hasOwnGap: true },
  { name: "silent intervals only", unitChangeGapMs: 0, hasOwnGap: false },
] as const;

type Arrangement = (typeof ARRANGEMENTS)[number];
type Result = {
  readonly name: string;
  readonly cycles: number;
  readonly minutes: number;
  readonly cycleMs: number;
  readonly plannedMs: number;
  readonly wireMs: number;
  readonly failures: number;
  readonly notOk: number;
};

const options = optionsOrExit({
  name: "bench-bus",
  usage: "npm run rig -- bench-bus [--minutes 1] [--only default] [--ignore-timing]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { minutes: valueFlag(1), only: valueFlag(""), ...IGNORE_TIMING },
    });
    return {
      minutes: positive("minutes", values.minutes),
      only: values.only,
      isTimed: !values["ignore-timing"],
    };
  },
});
process.exitCode = (await main(options)) ? 0 : 1;

async function main({ minutes, only, isTimed }: typeof options): Promise<boolean> {
  const arrangements = ARRANGEMENTS.filter(({ name }) => name.includes(only));
  console.log(THREE_MAKES.map(({ name }, index) => `unit ${index + 1}: ${name}`).join(", "));
  console.log("| pauses | minutes | cycles/min | cycle ms | planned ms | efficiency | wire ms | failures |");
  console.log("|---|---|---|---|---|---|---|---|");
  let failed = 0;
  for (const arrangement of arrangements) {
    const result = await measured(arrangement, minutes);
    const efficiency = result.plannedMs / result.cycleMs;
    // A starved process also misses answer timeouts, so failures count as timing.
    const isFine =
      !isTimed || (efficiency >= LEAST_EFFICIENCY && result.failures === 0 && result.notOk === 0);
    if (!isFine) failed++;
    console.log(rowText(result, efficiency));
  }
  console.log(closingLine({ passed: arrangements.length - failed, failed }));
  return failed === 0;
}

function rowText(
  { name, cycles, minutes, cycleMs, plannedMs, wireMs, failures }: Result,
  efficiency: number,
) {
  const cells = [
    name,
    minutes,
    (cycles / minutes).toFixed(1),
    cycleMs.toFixed(1),
    plannedMs.toFixed(1),
    efficiency.toFixed(3),
    wireMs.toFixed(1),
    failures,
  ];
  return `| ${cells.join(" | ")} |`;
}

async function measured(arrangement: Arrangement, minutes: number): Promise<Result> {
  const { name, unitChangeGapMs } = arrangement;
  const definitions = definitionsOf(arrangement);
  const device = await startDevice(definitions);
  const sent: Uint8Array[] = [];
  const line = await openLine({
    ...SETTINGS,
    path: device.path,
    nowMs: systemNowMs,
    tuning: { unitChangeGapMs },
    onEvent: () => {},
    onFrame: ({ direction, bytes }) => {
      if (direction === "sent" && sent.length < MOST_REQUESTS) sent.push(bytes);
    },
  });
  try {
    const meters = definitions.map((definition, index) => line.meter({ definition, unitId: index + 1 }));
    // Run one cycle first, to find out which requests it consists of.
    for (const meter of meters) await meter.sample();
    await sleep(FRAMES_SEEN_MS);
    const { plannedMs, wireMs } = computed(sent.splice(0), definitions, unitChangeGapMs);
    return { name, minutes, plannedMs, wireMs, ...(await poll(meters, minutes)) };
  } finally {
    await line.close();
    await device.stop();
  }
}

type Definitions = typeof THREE_MAKES;

function definitionsOf({ hasOwnGap }: Arrangement): Definitions {
  if (hasOwnGap) return THREE_MAKES;
  return THREE_MAKES.map((definition) => ({ ...definition, timing: { ...definition.timing, gapMs: 0 } }));
}

async function poll(meters: readonly Meter[], minutes: number) {
  let cycles = 0;
  let failures = 0;
  const startMs = performance.now();
  while (performance.now() - startMs < minutes * MS_PER_MINUTE) {
    const outcomes = await Promise.allSettled(meters.map((meter) => meter.sample()));
    failures += outcomes.filter(({ status }) => status === "rejected").length;
    cycles++;
  }
  const cycleMs = (performance.now() - startMs) / cycles;
  const notOk = meters
    .map((meter) => meter.counters())
    .reduce((sum, { ok: _, ...others }) => sum + Object.values(others).reduce((a, b) => a + b, 0), 0);
  return { cycles, failures, notOk, cycleMs };
}

/** Computes the time that a cycle's requests need: transmission, the meter's response time and the preceding pause. */
function computed(requests: readonly Uint8Array[], definitions: Definitions, unitChangeGapMs: number) {
  const silentMs = silentIntervalMs(SETTINGS);
  let plannedMs = 0;
  let wireMs = 0;
  let lastUnitId = 0;
  for (const request of requests) {
    const [unitId = 0, , , , high = 0, low = 0] = request;
    const onWireMs = requestMs(SETTINGS) + answerMs(SETTINGS, (high << 8) | low) + silentMs;
    const gapMs = definitions[unitId - 1]?.timing.gapMs ?? 0;
    const pauseMs = unitId === lastUnitId ? gapMs : unitChangeGapMs;
    wireMs += onWireMs + silentMs;
    plannedMs += onWireMs + THINK_TIME_MS + Math.max(pauseMs, silentMs);
    lastUnitId = unitId;
  }
  return { plannedMs, wireMs };
}

function startDevice(definitions: Definitions) {
  return startSimulatedLine({
    settings: SETTINGS,
    nowMs: systemNowMs,
    startedAtMs: systemNowMs(),
    startMinute: 0,
    timeLapse: 1,
    thinkTimeMs: THINK_TIME_MS,
    hasWireTime: true,
    meters: definitions.map((definition, index) => ({
      definition,
      unitId: index + 1,
      serial: 1000 + index,
      curve: constantCurve(1000),
      initial: { importWh: 5_000_000n, exportWh: 0n },
    })),
  });
}
