/** Measures the resources that a gateway of a running street uses, from the kernel's counters. */
import { readdirSync, readFileSync } from "node:fs";
import { memoryOf } from "../targets/smallMachine.ts";
import { median } from "../timing.ts";
import { blocksOf } from "./gatewayLog.ts";
import { type MeasuredStreet, untilQuiet, untilSteady } from "./measuredStreet.ts";

/**
 * The median gateway's CPU time in all threads, and the mean traffic that a gateway receives, including headers and
 * acknowledgements.
 */
export type Costs = { readonly cpuMs: number; readonly bytes: number; readonly packets: number };

/** The costs of the median interval, and the median gateway's memory after the last interval. */
export type IntervalCosts = Costs &
  Omit<ReturnType<typeof memoryOf>, "pssMiB"> & {
    /** The intervals that had their own block with every reading, in the first round. */
    readonly smooth: number;
  };

/** Waits until the street is steady, and then lets intervals pass so that the JIT compiler warms up. */
export async function warmUp(street: MeasuredStreet, intervals: number): Promise<void> {
  await untilSteady(street);
  for (let passed = 0; passed <= intervals; passed += 1) await untilQuiet(street);
}

/** Measures the given number of intervals. Call {@link warmUp} first. */
export async function intervalCosts(street: MeasuredStreet, intervals: number): Promise<IntervalCosts> {
  const fromMs = Date.now();
  const all: Costs[] = [];
  while (all.length < intervals) all.push(await costsDuring(street, untilQuiet(street)));
  const memory = pidsOf(street).map(memoryOf);
  const blocks = blocksOf(street.gateways[0]!).filter(({ atMs }) => atMs > fromMs);
  return {
    cpuMs: median(all.map(({ cpuMs }) => cpuMs)),
    bytes: median(all.map(({ bytes }) => bytes)),
    packets: median(all.map(({ packets }) => packets)),
    residentMiB: median(memory.map(({ residentMiB }) => residentMiB)),
    anonymousMiB: median(memory.map(({ anonymousMiB }) => anonymousMiB)),
    smooth: blocks.filter((block) => block.intervals === 1 && block.missing === 0 && block.round === 0)
      .length,
  };
}

/** Returns the gateways' process ids, and throws if a gateway has ended. */
export function pidsOf({ gateways }: MeasuredStreet): readonly number[] {
  return gateways.map(({ pid, name }) => {
    if (pid === null) throw new Error(`${name} has ended`);
    return pid;
  });
}

/**
 * Returns the CPU time of a process.
 * @source Linux, Documentation/scheduler/sched-stats.rst: the first field is time on the CPU in ns
 */
export function cpuMsOf(pid: number): number {
  const ofThread = (thread: string) =>
    Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "latin1"), 10);
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(thread) / 1e6, 0);
}

/** Measures the costs from now until `time` resolves. */
async function costsDuring(street: MeasuredStreet, time: Promise<void>): Promise<Costs> {
  const pids = pidsOf(street);
  const cpu = pids.map(cpuMsOf);
  const before = loopbackOf(pids[0]!);
  await time;
  const after = loopbackOf(pids[0]!);
  return {
    cpuMs: median(pidsOf(street).map((pid, index) => cpuMsOf(pid) - cpu[index]!)),
    bytes: (after.bytes - before.bytes) / pids.length,
    packets: (after.packets - before.packets) / pids.length,
  };
}

function loopbackOf(pid: number): Omit<Costs, "cpuMs"> {
  const [, bytes, packets] = /lo: *(\d+) +(\d+)/.exec(readFileSync(`/proc/${pid}/net/dev`, "latin1")) ?? [];
  return { bytes: Number(bytes), packets: Number(packets) };
}
