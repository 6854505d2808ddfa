/** Measures CPU time, which other work on the machine affects only a little. */
import { readFileSync } from "node:fs";

/** Returns the CPU time of all threads. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

export async function timeOf(work: () => unknown) {
  const mainMs = () => Number.parseInt(readFileSync("/proc/thread-self/schedstat", "latin1"), 10) / 1e6;
  const cpu = cpuMs();
  const main = mainMs();
  const wall = performance.now();
  await work();
  return { cpuMs: cpuMs() - cpu, mainMs: mainMs() - main, wallMs: performance.now() - wall };
}
