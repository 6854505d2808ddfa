/** Runs a built program on a small machine, and measures the CPU time and the memory of its processes. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { OwnNetwork } from "../../support/ownNetwork.ts";
import { cpuMsOf } from "../street/costs.ts";
import { onSmallMachine, SMALL_MACHINE_ENV } from "../targets/smallMachine.ts";

/** In this zone days begin at other times than in UTC, and two days a year have 23 and 25 hours. */
export const TIME_ZONE = "Europe/Vienna";
/** This omits the caller's environment, in which a list of certificates may double the time of bare Node. */
const ENV = { PATH: process.env.PATH, TZ: TIME_ZONE };
/** The shell reports the CPU time of all threads to a millisecond. */
const TIMED = 'TIMEFORMAT="%3U %3S"; time "$@"';
const MEMORY_EVERY_MS = 5;

export type LogLine = { readonly event: string } & Readonly<Record<string, unknown>>;

/** A running `edso start` or `edso page`. */
export type Service = {
  readonly pid: number;
  readonly cpuMs: () => number;
  /** Returns the first log line with that event, and throws if the process ends without one. */
  readonly logged: (event: string) => Promise<LogLine>;
  readonly stop: () => Promise<void>;
};

/** Runs Node with the arguments, and returns its CPU time and output. Throws if it fails. */
export async function timedNode(...args: readonly string[]): Promise<{ cpuMs: number; output: string }> {
  const command = ["--norc", "-c", TIMED, "bash", process.execPath, ...args];
  const { stdout, stderr } = await promisify(execFile)("bash", command, { env: ENV, maxBuffer: 2 ** 30 });
  const [user, system] = stderr.trimEnd().split("\n").at(-1)!.split(" ");
  return { cpuMs: 1000 * (Number(user) + Number(system)), output: stdout };
}

/** Runs Node with the arguments, and returns the peak of its anonymous memory in MiB. Throws if it fails. */
export async function peakMemoryOf(...args: readonly string[]): Promise<number> {
  const [program, ...rest] = onSmallMachine([process.execPath, ...args]);
  const child = spawn(program, rest, { env: ENV, stdio: ["ignore", "ignore", "inherit"] });
  let peakKiB = 0;
  for (; child.exitCode === null && child.signalCode === null; await sleep(MEMORY_EVERY_MS)) {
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
  use: (agent: Service) => Promise<Result>,
): Promise<Result> {
  const network = await OwnNetwork.open();
  const command = onSmallMachine([
    process.execPath,
    ...forNode,
    "start",
    "--no-page",
    "--data",
    dataDirectory,
  ]);
  const agent = startService(network.inside(command));
  try {
    return await use(agent);
  } finally {
    await agent.stop();
    await network.close();
  }
}

export function startService([program, ...args]: readonly [string, ...string[]]): Service {
  const env = { ...ENV, ...SMALL_MACHINE_ENV };
  const child = spawn(program, args, { env, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "close");
  const log: LogLine[] = [];
  const lines = createInterface({ input: child.stdout }).on("line", (line) => log.push(JSON.parse(line)));
  const logged = async (event: string): Promise<LogLine> => {
    for (;;) {
      const found = log.find((line) => line.event === event);
      if (found !== undefined) return found;
      if (await Promise.race([once(lines, "line").then(() => false), ended.then(() => true)]))
        throw new Error(`${args.join(" ")} ended before ${event}: ${JSON.stringify(log.slice(-3))}`);
    }
  };
  const stop = async () => {
    child.kill();
    await ended;
  };
  return { pid: child.pid!, cpuMs: () => cpuMsOf(child.pid!), logged, stop };
}
