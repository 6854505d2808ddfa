/** Runs a built program on a small machine, and measures the CPU time and the memory of its processes. */

import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { isRunning } from "../../support/processes/isRunning.ts";
import { OwnNetwork } from "../../support/processes/ownNetwork.ts";
import { onSmallMachine, SMALL_MACHINE_ENV } from "../targets/smallMachine.ts";

/** In this zone days begin at other times than in UTC, and two days a year have 23 and 25 hours. */
export const TIME_ZONE = "Europe/Vienna";
/** This omits the caller's environment, in which a list of certificates may double the time of bare Node. */
const ENV = { PATH: process.env.PATH, TZ: TIME_ZONE };
/** The environment of `edso start` and `edso page`. */
export const SERVICE_ENV = { ...ENV, ...SMALL_MACHINE_ENV };
/** The shell reports the CPU time of all threads to a millisecond. */
const TIMED = 'TIMEFORMAT="%3U %3S"; time "$@"';
const MEMORY_EVERY_MS = 5;

/** Runs Node with the arguments, and returns its CPU time and output. Throws if it fails. */
export async function timedNode(...args: readonly string[]): Promise<{ cpuMs: number; output: string }> {
  const command = ["--norc", "-c", TIMED, "bash", process.execPath, ...args];
  const { stdout, stderr } = await promisify(execFile)("bash", command, { env: ENV, maxBuffer: 2 ** 30 });
  return { cpuMs: cpuMsIn(stderr), output: stdout };
}

/** Returns the CPU time from the standard error of {@link timedNode}, which a failure has as `stderr`. */
export function cpuMsIn(stderr: string): number {
  const [user, system] = stderr.trimEnd().split("\n").at(-1)!.split(" ");
  return 1000 * (Number(user) + Number(system));
}

/** Runs Node with the arguments, and returns the peak of its anonymous memory in MiB. Throws if it fails. */
export async function peakMemoryOf(...args: readonly string[]): Promise<number> {
  const [program, ...rest] = onSmallMachine([process.execPath, ...args]);
  const child = spawn(program, rest, { env: ENV, stdio: ["ignore", "ignore", "inherit"] });
  let peakKiB = 0;
  for (; isRunning(child); await sleep(MEMORY_EVERY_MS)) {
    const status = readFileSync(`/proc/${child.pid}/status`, "latin1");
    peakKiB = Math.max(peakKiB, Number(/^RssAnon:\s+(\d+)/m.exec(status)?.[1] ?? 0));
  }
  if (child.exitCode !== 0) throw new Error(`node ${args.join(" ")} has failed`);
  return peakKiB / 1024;
}

/**
 * Runs an agent in its own network, where it finds no neighbour. Commands reach it through its socket.
 * @param forNode The program, preceded by any flags for Node.
 */
export async function withAgent<Result>(
  forNode: readonly string[],
  dataDirectory: string,
  use: (agent: EdsoProcess) => Promise<Result>,
): Promise<Result> {
  const network = await OwnNetwork.open();
  const command = network.inside(onSmallMachine([process.execPath, ...forNode]));
  const agent = new EdsoProcess(["start", "--no-page", "--data", dataDirectory], {
    command,
    env: SERVICE_ENV,
  });
  try {
    return await use(agent);
  } finally {
    await agent.stop();
    await network.close();
  }
}
