/**
 * `npm run rig -- soak` measures resource growth in seven gateways that settle every five seconds. An hour has as many
 * blocks as a real week.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { blocksOf } from "../../bench/street/gatewayLog.ts";
import { type MeasuredStreet, withStreet } from "../../bench/street/measuredStreet.ts";
import { type GatewayProcess, LOG_FILE } from "../chaos/gatewayProcess.ts";
import { buildProgram, PROGRAM, removeProgram } from "../chaos/program.ts";
import {
  endOfRun,
  parseFlags,
  positive,
  readResults,
  runRig,
  type Totals,
  valueFlag,
  whole,
} from "../rig.ts";
import { type Estimate, meanOf, slopeOf } from "./slope.ts";

const FLAGS = ["--expose-gc", "--require", join(import.meta.dirname, "probe.cjs")];
/** A slope with a standard error needs three points. */
const LEAST_POINTS = 3;
const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const MIB = 1_048_576;

type Sample = { readonly event: string } & Readonly<
  Record<"atMs" | `${"heap" | "code" | "external" | "resident"}Bytes` | "descriptors" | "delayP99Ms", number>
>;

process.exitCode = await runRig({
  name: "soak",
  usage: "npm run rig -- soak [--minutes 60] [--gateways 7] [--interval-seconds 5]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { minutes: valueFlag(60), gateways: valueFlag(7), "interval-seconds": valueFlag(5) },
    });
    return {
      durationMs: positive("minutes", values.minutes) * MINUTE_MS,
      gateways: whole("gateways", values.gateways, 2, 40),
      intervalSeconds: whole("interval-seconds", values["interval-seconds"], 2, 30),
    };
  },
  run: async ({ durationMs, ...size }) => {
    // A run of less than three minutes takes its samples more often.
    const stepMs = Math.min(MINUTE_MS, durationMs / LEAST_POINTS);
    await buildProgram();
    return withStreet(
      { program: PROGRAM, tell: console.error },
      { ...size, nodeFlags: () => FLAGS },
      (street) => soak(street, Math.round(durationMs / stepMs), stepMs),
    ).finally(removeProgram);
  },
});

/** Each step takes two samples of every gateway, and requests the status of the first as Prometheus would. */
async function soak({ gateways, until }: MeasuredStreet, steps: number, stepMs: number): Promise<Totals> {
  await until("each has a block", () => gateways.every((one) => blocksOf(one).length > 0));
  const signal = endOfRun();
  const fromMs = Date.now();
  const first = gateways[0]!.place.directory;
  const disk: [hours: number, mebibytes: number][] = [];
  const loads: number[] = [];
  for (let step = 1; step <= steps; step += 1) {
    for (const part of [0.5, 1]) {
      await sleep(Math.max(0, fromMs + (step - 1 + part) * stepMs - Date.now()), null, { signal });
      for (const { pid } of gateways) if (pid !== null) process.kill(pid, "SIGUSR2");
    }
    await agentClient(join(first, "agent.sock")).status().catch(console.error);
    disk.push([(step * stepMs) / HOUR_MS, diskBytes(first) / MIB]);
    loads.push(loadavg()[0]!);
  }
  await until("each has a sample", () => gateways.every((one) => samplesOf(one).length > 0));
  console.log("Slopes in MiB an hour over the second half, with their standard errors.");
  const rows = gateways.map(rowOf);
  console.table(rows.map(({ shown }) => shown));
  console.log(
    `heap: ${shown(meanOf(rows.map(({ heap }) => heap.value)))}; without code: ${shown(meanOf(rows.map(({ data }) => data.value)))}`,
  );
  console.log(
    `disk of the first, whole run: ${shown(slopeOf(disk))}; load ${meanOf(loads).value.toFixed(0)}`,
  );
  const passed = gateways.filter((one) => (blocksOf(one).at(-1)?.atMs ?? 0) > Date.now() - MINUTE_MS).length;
  if (passed < gateways.length) console.log(`logs are kept in ${keepLogs(gateways)}`);
  return { passed, failed: gateways.length - passed, what: "gateways" };
}

function keepLogs(gateways: readonly GatewayProcess[]): string {
  const kept = mkdtempSync(join(tmpdir(), "edso-soak-"));
  for (const { name, place } of gateways)
    cpSync(join(place.directory, LOG_FILE), join(kept, `${name}.jsonl`));
  return kept;
}

function samplesOf({ place }: GatewayProcess): readonly Sample[] {
  return readResults<Sample>(join(place.directory, LOG_FILE)).filter(({ event }) => event === "soak.sample");
}

function rowOf(gateway: GatewayProcess) {
  const all = samplesOf(gateway);
  const late = all.slice(all.length >> 1);
  const last = all.at(-1)!;
  const slope = (bytesOf: (sample: Sample) => number) =>
    slopeOf(late.map((one) => [one.atMs / HOUR_MS, bytesOf(one) / MIB]));
  const heap = slope((one) => one.heapBytes);
  const data = slope((one) => one.heapBytes - one.codeBytes);
  const descriptors = late.map((one) => one.descriptors);
  return {
    heap,
    data,
    shown: {
      blocks: blocksOf(gateway).length,
      "heap MiB": (last.heapBytes / MIB).toFixed(1),
      heap: shown(heap),
      "without code": shown(data),
      buffers: shown(slope((one) => one.externalBytes)),
      "resident MiB": (last.residentBytes / MIB).toFixed(0),
      resident: shown(slope((one) => one.residentBytes)),
      descriptors: `${Math.min(...descriptors)}–${Math.max(...descriptors)}`,
      "loop p99 ms": last.delayP99Ms.toFixed(0),
    },
  };
}

function diskBytes(directory: string): number {
  // If a file is deleted while du counts it, du prints the sum and then fails.
  return Number.parseInt(
    spawnSync("du", ["-sb", `--exclude=${LOG_FILE}`, directory], { encoding: "utf8" }).stdout,
    10,
  );
}

function shown({ value, error }: Estimate): string {
  return `${value.toFixed(2)} ± ${error.toFixed(2)}`;
}
