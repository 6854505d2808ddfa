/**
 * `npm run rig -- bench-estimate [HOMES] [DAYS]` measures the built `edso estimate` on made-up quarter hours. It
 * reads them once from one plain file, and once from two Netz NÖ downloads for each home.
 */
import { execFile } from "node:child_process";
import { stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { EstimateView } from "../../agent/api/printed/estimate.ts";
import { LocalTime } from "../../agent/input/localTime.ts";
import { optionsOrExit, positionalsOf, whole } from "../rigs/rig.ts";
import { buildProgram, PROGRAM } from "../support/demoProcess.ts";
import { withTemporaryDirectory } from "../support/temporaryDirectory.ts";

const QUARTER_MS = 900_000;
const QUARTERS_PER_DAY = 96;
const START_MS = Date.parse("2026-01-01T00:00+01:00");
const OPTIONS =
  "--trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08 --network-charge 0.04 --time-zone Europe/Vienna --json";
/** Makes the measured process print its own use of resources when it ends. */
const REPORT_USAGE =
  "data:text/javascript,process.on('exit',()=>console.error(JSON.stringify(process.resourceUsage())))";

const { homes, days } = optionsOrExit({
  name: "bench-estimate",
  usage: "npm run rig -- bench-estimate [HOMES] [DAYS]",
  read: (args) => {
    const [homes = "100", days = "365"] = positionalsOf(args, 2);
    return { homes: whole("HOMES", homes, 2, 200), days: whole("DAYS", days, 1, 1_000) };
  },
});
const names = Array.from({ length: homes }, (_, home) => `home-${home}`);
const quarters = Array.from({ length: days * QUARTERS_PER_DAY }, (_, quarter) => quarter);

await buildProgram();
const plain = await measure("one plain file", plainFile());
const downloads = await measure("two Netz NÖ files for each home", downloadedFiles());
if (plain.sharedWh === 0 || plain.sharedWh !== downloads.sharedWh || plain.cost !== downloads.cost)
  throw new Error(`the two formats gave different results: ${plain.cost} and ${downloads.cost}`);
console.log(`${homes} homes, ${plain.intervals} intervals, ${plain.sharedWh} Wh shared in both runs`);

/** Returns the Wh that a home used and made. Every second home has solar panels. */
function energyOf(home: number, quarter: number): readonly [number, number] {
  const noise = (Math.imul(quarter + 1, 2_654_435_761) + Math.imul(home + 1, 1_597_334_677)) >>> 24;
  const sun = Math.max(0, -Math.cos((2 * Math.PI * quarter) / QUARTERS_PER_DAY));
  return [30 + noise, home % 2 === 0 ? Math.round(sun * (600 + 2 * noise)) : 0];
}

function* plainFile(): Generator<readonly [string, string]> {
  const rows = quarters.map((quarter) => {
    const start = new Date(START_MS + quarter * QUARTER_MS).toISOString();
    return `${start},${names.map((_, home) => energyOf(home, quarter))}\n`;
  });
  yield ["homes.csv", `start,${names.map((name) => `${name}_used,${name}_made`)}\n${rows.join("")}`];
}

function* downloadedFiles(): Generator<readonly [string, string]> {
  const time = new LocalTime("Europe/Vienna");
  const ends = quarters.map((quarter) =>
    time.textOf(START_MS + (quarter + 1) * QUARTER_MS).replace(/^(\d+)-(\d+)-(\d+) (.{5}).*/, "$3.$2.$1 $4"),
  );
  for (const [home, name] of names.entries())
    for (const [flow, heading] of ["Verbrauch", "Einspeisung"].entries()) {
      const kwh = (quarter: number) => (energyOf(home, quarter)[flow]! / 1_000).toFixed(6).replace(".", ",");
      const rows = ends.map((end, quarter) => `${end};${kwh(quarter)};\n`);
      yield [`${name}-${heading}.csv`, `Messzeitpunkt;${heading} (kWh);\n${rows.join("")}`];
    }
}

function measure(what: string, files: Iterable<readonly [string, string]>): Promise<EstimateView> {
  return withTemporaryDirectory(async (cwd) => {
    const paths: string[] = [];
    let bytes = 0;
    for (const [path, text] of files) {
      await writeFile(join(cwd, path), text);
      bytes += (await stat(join(cwd, path))).size;
      paths.push(path);
    }
    const args = [
      "--import",
      REPORT_USAGE,
      PROGRAM,
      "estimate",
      ...paths,
      ...OPTIONS.split(" "),
      "--out",
      "report.html",
    ];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd, maxBuffer: 2 ** 26 });
    const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(stderr);
    const seconds = ((userCPUTime + systemCPUTime) / 1e6).toFixed(1);
    console.log(
      `${what}: ${(bytes / 1e6).toFixed(0)} MB, ${seconds} s of CPU, ${(maxRSS / 1_024).toFixed(0)} MiB resident`,
    );
    return JSON.parse(stdout);
  });
}
