/** Measures one size of street, which is one row in the table of `npm run rig -- bench-street`. */
import { spawn } from "node:child_process";
import { loadavg } from "node:os";
import { text } from "node:stream/consumers";
import { intervalCosts, pidsOf, warmUp } from "./costs.ts";
import { type MeasuredStreet, withStreet } from "./measuredStreet.ts";
import { PROFILE_FLAGS, profileOf } from "./profile.ts";
import { slowable, slowedOf } from "./slowed.ts";

/** Only this many gateways are profiled, so that the median gateway is not one of them. */
export const PROFILED = 3;

export type Job = {
  readonly program: string;
  readonly gateways: number;
  readonly intervalSeconds: number;
  readonly warming: number;
  readonly measured: number;
  readonly isProfiled: boolean;
};

export type Row = Awaited<ReturnType<typeof measure>>;

/** Runs the street, and measures it. */
export const rowOf = await slowable(import.meta.url, rowHere);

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
