/** `npm run soak`: what grows in seven gateways that settle every five seconds. An hour has the blocks of a week. */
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
import { endOfRun, parseFlags, readResults, runRig, type Totals, whole } from "../rig.ts";
import { type Estimate, meanOf, slopeOf } from "./slope.ts";

const FLAGS = ["--expose-gc", "--require", join(import.meta.dirname, "probe.cjs")];
const PLAN = { gateways: 7, intervalSeconds: 5, nodeFlags: () => FLAGS };
const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const MIB = 1_048_576;

type Sample = { readonly event: string } & Readonly<
  Record<"atMs" | `${"heap" | "code" | "external" | "resident"}Bytes` | "descriptors" | "delayP99Ms", number>
>;

process.exitCode = await runRig({
  name: "soak",
  usage: "npm run soak -- [--minutes 60]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { minutes: { type: "string", default: "60" } },
    });
    return whole("minutes", values.minutes, 3);
  },
  run: async (minutes) => {
    await buildProgram();
    return withStreet({ program: PROGRAM, tell: console.error }, PLAN, (street) =>
      soak(street, minutes),
    ).finally(removeProgram);
  },
});

/** The first gateway is asked for its status every minute, as by a Prometheus. */
async function soak({ gateways }: MeasuredStreet, minutes: number): Promise<Totals> {
  const [signal, fromMs, first] = [endOfRun(), Date.now(), gateways[0]!.place.directory];
  const disk: [hours: number, mebibytes: number][] = [];
  const loads: number[] = [];
  for (let minute = 1; minute <= minutes; minute += 1) {
    await sleep(Math.max(0, fromMs + minute * MINUTE_MS - Date.now()), null, { signal });
    await agentClient(join(first, "agent.sock")).status().catch(console.error);
    disk.push([minute / 60, diskBytes(first) / MIB]);
    loads.push(loadavg()[0]!);
  }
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

function rowOf(gateway: GatewayProcess) {
  const all = readResults<Sample>(join(gateway.place.directory, LOG_FILE)).filter(
    ({ event }) => event === "soak.sample",
  );
  const [late, last] = [all.slice(all.length >> 1), all.at(-1)!];
  const slope = (bytesOf: (sample: Sample) => number) =>
    slopeOf(late.map((one) => [one.atMs / HOUR_MS, bytesOf(one) / MIB]));
  const [heap, data] = [slope((one) => one.heapBytes), slope((one) => one.heapBytes - one.codeBytes)];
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
  // A file that goes while it is counted makes du fail, after it has told the sum.
  return Number.parseInt(
    spawnSync("du", ["-sb", `--exclude=${LOG_FILE}`, directory], { encoding: "utf8" }).stdout,
    10,
  );
}

function shown({ value, error }: Estimate): string {
  return `${value.toFixed(2)} ± ${error.toFixed(2)}`;
}
