/** One size of street in the table of `npm run bench:street`. Run by itself it takes a job as JSON, and prints the row. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { availableParallelism, loadavg } from "node:os";
import { text } from "node:stream/consumers";
import { intervalCosts, pidsOf, warmUp } from "./costs.ts";
import { type MeasuredStreet, withStreet } from "./measuredStreet.ts";
import { PROFILE_FLAGS, profileOf } from "./profile.ts";

/** So few that the median gateway is none of them. */
export const PROFILED = 3;
/** A street's work grows with the square of its size; one core does that of so many pairs within the grace and a round. */
const PAIRS_A_CORE = 250;

export type Job = {
  readonly program: string;
  readonly gateways: number;
  readonly intervalSeconds: number;
  readonly warming: number;
  readonly measured: number;
  readonly isProfiled: boolean;
};

export type Row = Awaited<ReturnType<typeof measure>>;

if (process.argv[1] === import.meta.filename)
  console.log(JSON.stringify(await rowHere(JSON.parse(process.argv[2]!))));

/**
 * @returns how many times slower the street's clocks go, so that these cores can do the work of all its gateways in time
 * @source Gupta et al., "To Infinity and Beyond: Time-Warped Network Emulation", NSDI 2006
 */
export function slowedOf(gateways: number): number {
  return Math.max(1, Math.floor(gateways ** 2 / (PAIRS_A_CORE * availableParallelism())));
}

/** Meters and this rig are slowed with the gateways, so a slowed street has a process of its own. */
export async function rowOf(job: Job): Promise<Row> {
  const slowed = slowedOf(job.gateways);
  if (slowed === 1) return rowHere(job);
  const node = [process.execPath, "--import", "tsx", import.meta.filename, JSON.stringify(job)];
  const child = spawn("faketime", ["-m", "-f", `+0 x${1 / slowed}`, ...node], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [printed, [code]] = await Promise.all([text(child.stdout), once(child, "exit")]);
  if (code !== 0) throw new Error(`the street of ${job.gateways} could not be measured`);
  return JSON.parse(printed);
}

function rowHere(job: Job): Promise<Row> {
  const { program, gateways, intervalSeconds, isProfiled } = job;
  const nodeFlags = (index: number) => (isProfiled && index < PROFILED ? PROFILE_FLAGS : []);
  const plan = { gateways, intervalSeconds, nodeFlags, slowed: slowedOf(gateways) };
  return withStreet({ program, tell: console.error }, plan, (street) => measure(street, job));
}

async function measure(street: MeasuredStreet, { gateways, warming, measured, isProfiled }: Job) {
  await warmUp(street, warming);
  const pids = pidsOf(street);
  const [costs, flushes, profile] = await Promise.all([
    intervalCosts(street, measured),
    flushesOf(pids.at(-1)!, street.intervalMs),
    isProfiled ? profileOf(pids.slice(0, PROFILED), street.intervalMs) : [],
  ]);
  return {
    ...costs,
    size: gateways,
    kilobytes: costs.bytes / 1000,
    flushes,
    load: loadavg()[0] ?? 0,
    profile,
  };
}

async function flushesOf(pid: number, forMs: number): Promise<number> {
  const tracer = spawn("strace", ["-f", "-e", "trace=fsync,fdatasync", "-p", `${pid}`], { timeout: forMs });
  const said = await text(tracer.stderr);
  if (!said.includes("attached")) throw new Error(said);
  return said.match(/sync\(/g)?.length ?? 0;
}
