/** Measures `edso estimate` on made-up quarter hours, beside a plain calculation that reads the same file. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { EstimateView } from "../../../agent/api/printed/estimate.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { timedNode } from "../agedLedger/processes.ts";
import { type Figure, type Run, ratioFigure } from "./figure.ts";

const SIZES = {
  whole: { homes: 100, days: 365 },
  quick: { homes: 20, days: 365 },
  smoke: { homes: 3, days: 2 },
} as const;
const QUARTER_MS = 900_000;
const QUARTERS_PER_DAY = 96;
const START_MS = Date.parse("2025-01-01T00:00+01:00");
const OPTIONS =
  "--currency EUR --time-zone Europe/Vienna --trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08 --json";
const PLAIN_RUNS = 3;
/** Makes a process print its peak memory last. The figure of `getrusage` would include that of the parent. */
const PRINT_PEAK = String.raw`process.on("exit", () =>
  console.log(/VmHWM:\s+(\d+)/.exec(require("node:fs").readFileSync("/proc/self/status", "latin1"))[1]));`;
/** Shares each interval's surplus in proportion, adds up each home's cost by month, and prints the shared Wh. */
const PLAIN = String.raw`const rows = require("node:fs").readFileSync(process.argv[2], "utf8").trim().split("\n").slice(1);
const homes = Number(process.argv[3]), cost = new Float64Array(12 * homes), net = new Float64Array(homes);
let sharedWh = 0;
for (const row of rows) {
  const cells = row.split(","), month = new Date(cells[0]).getUTCMonth();
  let excess = 0, deficit = 0;
  for (let home = 0; home < homes; home++) {
    const wh = (net[home] = cells[2 + 2 * home] - cells[1 + 2 * home]);
    if (wh > 0) excess += wh;
    else deficit -= wh;
  }
  const traded = Math.min(excess, deficit);
  sharedWh += traded;
  for (let home = 0; home < homes; home++) {
    const wh = net[home];
    if (wh) cost[month * homes + home] -= wh * (wh > 0 ? 0.08 + (0.1 * traded) / excess : 0.3 - (0.12 * traded) / deficit);
  }
}
console.log(JSON.stringify({ sharedWh }));`;

export function measureEstimate({ size, program }: Run): Promise<readonly Figure[]> {
  const { homes, days } = SIZES[size];
  return withTemporaryDirectory(async (directory) => {
    const written = async (name: string, text: string) => {
      await writeFile(join(directory, name), text);
      return join(directory, name);
    };
    const data = await written("homes.csv", homesCsv(homes, days));
    const script = await written("plain.cjs", PLAIN);
    const printPeak = await written("printPeak.cjs", PRINT_PEAK);
    const costOf = async (...args: readonly string[]) => {
      const { cpuMs, output } = await timedNode("--require", printPeak, ...args);
      const [json = "", peakKiB] = output.split("\n");
      const { sharedWh }: Pick<EstimateView, "sharedWh"> = JSON.parse(json);
      return { cpuMs, peakMiB: Number(peakKiB) / 1_024, sharedWh };
    };
    const runs = [];
    while (runs.length < PLAIN_RUNS) runs.push(await costOf(script, data, String(homes)));
    const plain = runs.sort((one, other) => one.cpuMs - other.cpuMs)[PLAIN_RUNS >> 1]!;
    const edso = await costOf(program, "estimate", data, ...OPTIONS.split(" "));
    if (plain.sharedWh === 0 || edso.sharedWh !== plain.sharedWh)
      throw new Error(`edso shares ${edso.sharedWh} Wh, and the plain calculation ${plain.sharedWh} Wh`);
    const what = `an estimate of ${days} days for ${homes} homes`;
    return [
      ratioFigure("estimate", [
        `CPU time of ${what}, relative to a plain calculation`,
        edso.cpuMs,
        plain.cpuMs,
        15,
      ]),
      ratioFigure("estimate", [
        `peak memory of ${what}, relative to a plain calculation`,
        edso.peakMiB,
        plain.peakMiB,
        3,
        "MiB",
      ]),
    ];
  });
}

/** Returns a plain file in which every second home has solar panels. */
function homesCsv(homes: number, days: number): string {
  const all = Array.from({ length: homes }, (_, home) => home);
  const rows = Array.from({ length: days * QUARTERS_PER_DAY }, (_, quarter) => {
    const sun = Math.max(0, -Math.cos((2 * Math.PI * quarter) / QUARTERS_PER_DAY));
    const energies = all.map((home) => {
      const noise = (quarter * 7_919 + home * 104_729 + quarter * home) % 251;
      return `${30 + noise},${home % 2 === 0 ? Math.round(sun * (600 + 2 * noise)) : 0}`;
    });
    return `${new Date(START_MS + quarter * QUARTER_MS).toISOString()},${energies}\n`;
  });
  return `start,${all.map((home) => `h${home}_used,h${home}_made`)}\n${rows.join("")}`;
}
