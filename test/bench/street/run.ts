/** `npm run bench:street`: what an interval costs one gateway as the street grows, and where its CPU goes. */
import { spawn } from "node:child_process";
import { loadavg } from "node:os";
import { resolve } from "node:path";
import { text } from "node:stream/consumers";
import { allowedIntervalSeconds } from "../../../agent/cli/demo/street.ts";
import { MAX_MEMBERS } from "../../../agent/core/membership/genesis.ts";
import { buildProgram, PROGRAM, removeProgram } from "../../rigs/chaos/program.ts";
import { oneOf, parseFlags, runRig, whole } from "../../rigs/rig.ts";
import { hasPrograms } from "../../support/hasPrograms.ts";
import { tableOf } from "../report.ts";
import { growthExponent } from "../timing.ts";
import { intervalCosts, pidsOf } from "./costs.ts";
import { type MeasuredStreet, withStreet } from "./measuredStreet.ts";
import { PROFILE_FLAGS, profileOf } from "./profile.ts";

const USAGE =
  "npm run bench:street -- [--gateways 4,7,15,30] [--interval-seconds 30] [--warming 4] [--intervals 4] [--profile] [--program PATH]";
/** So few that the median gateway is none of them. */
const PROFILED = 3;
const COLUMNS = {
  cpuMs: "CPU, ms",
  kilobytes: "kB",
  packets: "packets",
  flushes: "flushes",
  residentMiB: "MiB",
  anonymousMiB: "anonymous",
} as const;

type Options = ReturnType<typeof read>;
type Row = Awaited<ReturnType<typeof measure>>;

process.exitCode = await runRig({ name: "bench:street", usage: USAGE, read, run });

function read(args: readonly string[]) {
  const { values } = parseFlags({
    args: [...args],
    options: {
      gateways: { type: "string", default: "4,7,15,30" },
      "interval-seconds": { type: "string", default: "30" },
      warming: { type: "string", default: "4" },
      intervals: { type: "string", default: "4" },
      profile: { type: "boolean", default: false },
      program: { type: "string", default: PROGRAM },
    },
  });
  return {
    sizes: values.gateways.split(",").map((size) => whole("gateways", size, PROFILED + 1, MAX_MEMBERS)),
    intervalSeconds: Number(
      oneOf("interval-seconds", values["interval-seconds"], allowedIntervalSeconds().map(String)),
    ),
    warming: whole("warming", values.warming),
    measured: whole("intervals", values.intervals, 1),
    isProfiled: values.profile,
    program: resolve(values.program),
  };
}

async function run(options: Options): Promise<number> {
  const needed = ["ip", "strace", ...(options.isProfiled ? ["perf"] : [])];
  if (!hasPrograms("bench:street", ...needed)) return 1;
  const { program, intervalSeconds, isProfiled } = options;
  const nodeFlags = (index: number) => (isProfiled && index < PROFILED ? PROFILE_FLAGS : []);
  const rows: Row[] = [];
  try {
    if (program === PROGRAM) await buildProgram();
    for (const gateways of options.sizes) {
      const plan = { gateways, intervalSeconds, nodeFlags };
      rows.push(
        await withStreet({ program, tell: console.error }, plan, (street) => measure(street, options)),
      );
    }
  } finally {
    await removeProgram();
    console.log(curveOf(rows, options));
  }
  return 0;
}

/** Tracing costs CPU, so it has an interval of its own. */
async function measure(street: MeasuredStreet, options: Options) {
  const costs = await intervalCosts(street, options);
  const pids = pidsOf(street);
  const [flushes, profile] = await Promise.all([
    flushesOf(pids.at(-1)!, street.intervalMs),
    options.isProfiled ? profileOf(pids.slice(0, PROFILED), street.intervalMs) : [],
  ]);
  for (const [cost, ms] of profile) console.log(`${ms.toFixed(0).padStart(6)} ms  ${cost}`);
  return { ...costs, size: pids.length, kilobytes: costs.bytes / 1000, flushes, load: loadavg()[0] ?? 0 };
}

async function flushesOf(pid: number, forMs: number): Promise<number> {
  const tracer = spawn("strace", ["-f", "-e", "trace=fsync,fdatasync", "-p", `${pid}`], { timeout: forMs });
  const said = await text(tracer.stderr);
  if (!said.includes("attached")) throw new Error(said);
  return said.match(/sync\(/g)?.length ?? 0;
}

function curveOf(rows: readonly Row[], { measured }: Options): string {
  const keys = Object.keys(COLUMNS) as (keyof typeof COLUMNS)[];
  const exponent = (key: keyof Row) =>
    growthExponent(rows.map((row) => ({ size: row.size, cost: row[key] })));
  return tableOf([
    ["gateways", ...Object.values(COLUMNS), "whole, in round 0", "load"],
    ...rows.map((row) => [
      `${row.size}`,
      ...keys.map((key) => row[key].toFixed(0)),
      `${row.smooth} of ${measured}`,
      row.load.toFixed(0),
    ]),
    ...(rows.length > 1 ? [["exponent", ...keys.map((key) => exponent(key).toFixed(2)), "", ""]] : []),
  ]);
}
