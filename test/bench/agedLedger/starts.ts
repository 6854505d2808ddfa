/** Measures a start of the agent, each time on a fresh copy of its data directory. */

import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import type { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { cpuMsOf } from "../street/costs.ts";
import { memoryOf } from "../targets/smallMachine.ts";
import { median } from "../timing.ts";
import { withAgent } from "./processes.ts";

const COUNT_READS = join(import.meta.dirname, "countReads.cjs");

/** Returns the median costs at the moment when the agent logs that it has started. It is metering by then. */
export async function startCosts(program: string, dataDirectory: string, rounds: number) {
  const all: { cpuMs: number; residentMiB: number }[] = [];
  while (all.length < rounds)
    all.push(
      await afterStart([program], dataDirectory, async (agent) => ({
        cpuMs: cpuMsOf(agent.pid),
        ...memoryOf(agent.pid),
      })),
    );
  return {
    cpuMs: median(all.map(({ cpuMs }) => cpuMs)),
    residentMiB: median(all.map(({ residentMiB }) => residentMiB)),
  };
}

/** Counts the blocks that a start reads, and those that it recomputes or leaves to its audit. */
export function startCounts(
  program: string,
  dataDirectory: string,
): Promise<{ read: number; recomputed: number }> {
  return afterStart(["--require", COUNT_READS, program], dataDirectory, async (agent) => {
    process.kill(agent.pid, "SIGWINCH");
    const { blocks } = await agent.logged("blocks.read");
    const { recomputed, unaudited } = await agent.logged("ledger.opened");
    return { read: Number(blocks), recomputed: Number(recomputed) + Number(unaudited) };
  });
}

async function afterStart<Result>(
  forNode: readonly string[],
  dataDirectory: string,
  measure: (agent: EdsoProcess) => Promise<Result>,
): Promise<Result> {
  const copy = `${dataDirectory}.copy`;
  await cp(dataDirectory, copy, { recursive: true });
  return withAgent(forNode, copy, async (agent) => {
    await agent.logged("agent.started");
    return measure(agent);
  }).finally(() => rm(copy, { recursive: true }));
}
