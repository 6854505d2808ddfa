/**
 * `npm run rig -- bench-operator-files [POINTS] [DAYS]` measures the built `edso community import` on an invented
 * EDA workbook in the layout of 2024, and on one with a tenth of its metering points.
 */
import { execFile } from "node:child_process";
import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { OperatorImportView } from "../../agent/api/printed/community.ts";
import { allocateProportionally, total } from "../../agent/app/operator/schemes/proportional.ts";
import { optionsOrExit, positionalsOf, whole } from "../rigs/rig.ts";
import { edaWorkbook, type InventedSeries } from "../support/accounts/operatorFiles.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";

const QUARTERS_PER_DAY = 96;
const START_MS = Date.parse("2026-07-01T00:00+02:00");
/** Ten times the points may take `ratio` times as long. */
const TARGETS = { ratio: 12, residentMiB: 250 } as const;
/** The peak comes from /proc, because `maxRSS` starts at the size of the parent process. */
const REPORT_USAGE = `data:text/javascript,import { readFileSync } from "node:fs";
process.on("exit", () => {
  const { user, system } = process.cpuUsage();
  const peakKiB = /VmHWM:\\s*(\\d+)/.exec(readFileSync("/proc/self/status", "utf8"))[1];
  console.error(JSON.stringify({ seconds: (user + system) / 1e6, residentMiB: peakKiB / 1024 }));
});`;

const { points, days } = optionsOrExit({
  name: "bench-operator-files",
  usage: "npm run rig -- bench-operator-files [POINTS] [DAYS]",
  read: (args) => {
    const [points = "500", days = "31"] = positionalsOf(args, 2);
    return { points: whole("POINTS", points, 20, 600), days: whole("DAYS", days, 1, 31) };
  },
});

await buildProgram();
const few = await withTemporaryDirectory((cwd) => measure(Math.round(points / 10), cwd));
const many = await withTemporaryDirectory((cwd) => measure(points, cwd));
const ratio = many.seconds / few.seconds;
console.log(`ten times the points take ${ratio.toFixed(1)} times as long (target: at most ${TARGETS.ratio})`);
console.log(`the peak is ${many.residentMiB.toFixed(0)} MiB (target: at most ${TARGETS.residentMiB})`);
if (ratio > TARGETS.ratio || many.residentMiB > TARGETS.residentMiB) process.exitCode = 1;

/** Every fifth point generates by day. Readings have whole Wh, and shared energy follows the proportional rule. */
function seriesOf(count: number): readonly InventedSeries[] {
  const series = Array.from({ length: count }, (_, point) => {
    const isSeller = point % 5 === 0;
    const metered = Float64Array.from({ length: days * QUARTERS_PER_DAY }, (_, at) => {
      const noise = Math.imul(Math.imul(at + 1, 2_654_435_761) ^ (point * 40_503), 1_597_334_677) >>> 23;
      const sun = Math.max(0, -Math.cos((2 * Math.PI * at) / QUARTERS_PER_DAY));
      return 1_000 * Math.round(isSeller ? 4 * sun * noise : noise);
    });
    const direction = isSeller ? ("generation" as const) : ("consumption" as const);
    return { point: `AT${String(point).padStart(31, "0")}`, direction, metered, shared: metered.slice() };
  });
  for (let at = 0; at < days * QUARTERS_PER_DAY; at += 1) {
    const flows = (side: string) => series.map((one) => (one.direction === side ? one.metered[at]! : 0));
    const { bought, sold } = allocateProportionally({
      imports: flows("consumption"),
      exports: flows("generation"),
    });
    for (const [point, { shared }] of series.entries()) shared[at] = bought[point]! + sold[point]!;
  }
  return series;
}

/** Creates a community with one member for each point, and imports its workbook. */
async function measure(count: number, cwd: string) {
  const community = (words: string) =>
    promisify(execFile)(
      process.execPath,
      ["--import", REPORT_USAGE, PROGRAM, "community", ...words.split(" "), "--data", "oak"],
      { cwd },
    );
  const series = seriesOf(count);
  const bytes = edaWorkbook({ startMs: START_MS, series });
  await writeFile(join(cwd, "month.xlsx"), bytes);
  const rows = series.map(({ point }, at) => `Member ${at},${point}\n`);
  await writeFile(join(cwd, "members.csv"), `name,metering point\n${rows.join("")}`);
  await community("init --scheme at");
  await appendFile(join(cwd, "oak/bill.yaml"), "buyerPrice: 0.14\nsellerPrice: 0.11\n");
  await community("members members.csv --yes");
  const { stdout, stderr } = await community("import month.xlsx --yes --json");
  const { files, changes, faults, check }: OperatorImportView = JSON.parse(stdout);
  const sold = series.map(({ direction, shared }) =>
    direction === "generation" ? total(Array.from(shared)) : 0,
  );
  const isRight = files[0]?.soldWh === Math.round(total(sold) / 1_000) && check?.findings.length === 0;
  if (!isRight || !changes || faults.length > 0)
    throw new Error(`the import differs from the workbook: ${stdout}`);
  const usage: Record<"seconds" | "residentMiB", number> = JSON.parse(stderr.slice(stderr.lastIndexOf("{")));
  const size = (bytes.length / 1_048_576).toFixed(0);
  console.log(
    `${count} points: ${size} MiB, ${usage.seconds.toFixed(1)} s of CPU, ${usage.residentMiB.toFixed(0)} MiB resident`,
  );
  return usage;
}
