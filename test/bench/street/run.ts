/** `npm run rig -- bench-street` measures and profiles what an interval costs one gateway as the street grows. */
import { resolve } from "node:path";
import { MAX_MEMBERS } from "../../../agent/core/membership/genesis.ts";
import { allowedIntervalSeconds } from "../../../agent/demo/street/street.ts";
import { buildProgram, PROGRAM, removeProgram } from "../../rigs/chaos/program.ts";
import { oneOf, parseFlags, runRig, whole } from "../../rigs/rig.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { tableOf } from "../report.ts";
import { growthExponent } from "../timing.ts";
import { PROFILED, type Row, rowOf } from "./row.ts";
import { slowedOf } from "./slowed.ts";

const USAGE =
  "npm run rig -- bench-street [--gateways 4,7,15,30] [--interval-seconds 30] [--warming 4] [--intervals 4] [--profile] [--program PATH]";
const COLUMNS = {
  cpuMs: "CPU, ms",
  kilobytes: "kB",
  packets: "packets",
  flushes: "flushes",
  residentMiB: "MiB",
  anonymousMiB: "anonymous",
} as const;

type Options = ReturnType<typeof read>;

process.exitCode = await runRig({ name: "bench-street", usage: USAGE, read, run });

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
    sizes: values.gateways
      .split(",")
      .map((size) => whole("gateways", size, values.profile ? PROFILED + 1 : 2, MAX_MEMBERS)),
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
  const isSlowed = options.sizes.some((size) => slowedOf(size) > 1);
  const needed = ["ip", "strace", ...(options.isProfiled ? ["perf"] : []), ...(isSlowed ? ["faketime"] : [])];
  if (!hasPrograms("bench-street", ...needed)) return 1;
  const rows: Row[] = [];
  try {
    if (options.program === PROGRAM) await buildProgram();
    for (const gateways of options.sizes) {
      const row = await rowOf({ ...options, gateways });
      for (const [cost, ms] of row.profile) console.log(`${ms.toFixed(0).padStart(6)} ms  ${cost}`);
      rows.push(row);
    }
  } finally {
    await removeProgram();
    console.log(curveOf(rows, options));
  }
  return 0;
}

function curveOf(rows: readonly Row[], { measured }: Options): string {
  const keys = Object.keys(COLUMNS) as (keyof typeof COLUMNS)[];
  const exponent = (key: keyof typeof COLUMNS) =>
    growthExponent(rows.map((row) => ({ size: row.size, cost: row[key] })));
  return tableOf([
    ["gateways", ...Object.values(COLUMNS), "whole, in round 0", "slowed", "load"],
    ...rows.map((row) => [
      `${row.size}`,
      ...keys.map((key) => row[key].toFixed(0)),
      `${row.smooth} of ${measured}`,
      `${slowedOf(row.size)} ×`,
      row.load.toFixed(0),
    ]),
    ...(rows.length > 1 ? [["exponent", ...keys.map((key) => exponent(key).toFixed(2)), "", "", ""]] : []),
  ]);
}
