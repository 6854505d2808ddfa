/**
 * Measures the resident memory of a real gateway with the sender off, while it uploads a backlog over HTTPS, and while
 * it uploads each new block. The gateway is that of the demo's building, and it runs with the service's allocator
 * settings. Nothing calls its local API, because that would load more code.
 */

import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { intervalAt, laterInterval } from "../../../agent/core/metering/interval.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { createHouse, startHouseLines } from "../../../agent/demo/site/createHouse.ts";
import { until } from "../../support/base/until.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { command, withRegionalService } from "../../support/region/withRegionalService.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";
import { cheapDirectory, parseFlags, runRig, UNTIMED_LIMIT_MS, valueFlag, whole } from "../rig.ts";

type Options = { readonly blocks: number; readonly flats: number; readonly seconds: number };
/** In MiB. `steady` is the median of the last third of the run. `own` leaves out the pages of mapped files. */
type Memory = {
  readonly peak: number;
  readonly steady: number;
  readonly own: number;
  readonly uploaded: number;
};

const INTERVAL_MS = 5_000;
const TARGET_MIB = 10;
const SAMPLE_MS = 25;
/** The settings of systemd/edso.service. */
const ALLOCATOR = {
  MALLOC_ARENA_MAX: "1",
  MALLOC_TRIM_THRESHOLD_: "131072",
  MALLOC_MMAP_THRESHOLD_: "65536",
};

async function createSite(dataDirectory: string, { blocks, flats }: Options) {
  const begin = laterInterval(intervalAt(unixMs(Date.now()), INTERVAL_MS), -blocks);
  const plan = { dataDirectory, flats, timeZone: "UTC", intervalMs: INTERVAL_MS };
  const past = await createHouse(plan, begin, REAL_DISK);
  while (past.state.height < blocks) await past.settle(1);
  await past.modules.store.markVerified();
  await past.modules.store.close();
  return startHouseLines(dataDirectory, past, begin, Date.now);
}

/** Runs the gateway for the given time, and until it has uploaded `backlog` blocks. */
async function measure(data: string, settings: object, seconds: number, backlog = 0): Promise<Memory> {
  const gateway = new EdsoProcess(["start", "--no-page", "--data", data], {
    settings: { ...ALLOCATOR, ...settings },
  });
  const samples: { readonly all: number; readonly own: number }[] = [];
  const uploads = () => gateway.named("region.uploaded");
  const uploaded = () =>
    uploads().reduce((sum, { first, last }) => sum + Number(last) - Number(first) + 1, 0);
  let timer: NodeJS.Timeout | undefined;
  try {
    await gateway.logged("agent.started", 1, UNTIMED_LIMIT_MS);
    timer = setInterval(() => samples.push(residentMiB(gateway.pid)), SAMPLE_MS);
    await Promise.all([sleep(seconds * 1_000), until("the uploads", () => uploaded() >= backlog, 600_000)]);
  } finally {
    clearInterval(timer);
    await gateway.stop();
  }
  const last = samples.slice(-Math.ceil(samples.length / 3));
  const median = (key: "all" | "own") =>
    last.map((one) => one[key]).sort((a, b) => a - b)[last.length >> 1] ?? 0;
  const peak = Math.max(...samples.map(({ all }) => all));
  return { peak, steady: median("all"), own: median("own"), uploaded: uploaded() };
}

/** @source proc_pid_status(5) */
function residentMiB(pid: number) {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  const field = (name: string) => Number(new RegExp(`^${name}:\\s+(\\d+) kB`, "m").exec(status)?.[1]) / 1024;
  return { all: field("VmRSS"), own: field("RssAnon") };
}

function report(runs: Readonly<Record<"off" | "backlog" | "on", Memory>>) {
  const { off, backlog, on } = runs;
  console.log("sender    blocks sent   peak MiB  steady MiB  of that not files");
  for (const [name, { uploaded, peak, steady, own }] of Object.entries(runs))
    console.log(
      name.padEnd(9) +
        [uploaded, ...[peak, steady, own].map((mib) => mib.toFixed(1))]
          .map((cell) => `${cell}`.padStart(12))
          .join(""),
    );
  const added = {
    "in steady state": on.steady - off.steady,
    "at the backlog's peak": backlog.peak - off.peak,
  };
  for (const [when, mib] of Object.entries(added))
    console.log(`the sender adds ${mib.toFixed(1)} MiB ${when} (target: ${TARGET_MIB})`);
  const passed = Object.values(added).filter((mib) => mib <= TARGET_MIB).length;
  return { passed, failed: 2 - passed, what: "targets" };
}

async function runAll(options: Options) {
  await buildProgram();
  const root = await cheapDirectory("sender-memory");
  const data = join(root, "site");
  const lines = await createSite(data, options);
  return withRegionalService(root, async ({ settings, as }) => {
    await command(
      "region",
      "street",
      "add",
      join(data, "genesis.cbor"),
      "--area",
      "north",
      ...as("grid-admin"),
    );
    const off = await measure(data, {}, options.seconds);
    const backlog = await measure(data, settings, options.seconds, options.blocks);
    return report({ off, backlog, on: await measure(data, settings, options.seconds, 1) });
  }).finally(async () => {
    await Promise.all(lines.map((line) => line.stop()));
    await rm(root, { recursive: true, force: true });
  });
}

process.exitCode = await runRig<Options>({
  name: "sender-memory",
  usage: "usage: npm run rig -- sender-memory [--blocks N] [--flats N] [--seconds S]",
  read: (args) => {
    const options = { blocks: valueFlag(1_000), flats: valueFlag(24), seconds: valueFlag(30) };
    const { values } = parseFlags({ args: [...args], options });
    const blocks = whole("blocks", values.blocks, 3, 100_000);
    const flats = whole("flats", values.flats, 5, 60);
    return { blocks, flats, seconds: whole("seconds", values.seconds, 1, 3_600) };
  },
  run: runAll,
});
