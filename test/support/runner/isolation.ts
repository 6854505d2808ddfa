/** Gives a test file its own network namespace, and a higher CPU priority than the files that only compute. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { setPriority } from "node:os";
import { firstLines } from "./timeLimit.ts";

/** The process that follows keeps the id of the one that was started, so the runner can still kill its group. */
export const IN_OWN_NETWORK = [
  "unshare",
  "--net",
  "sh",
  "-c",
  'ip link set lo up && exec "$@"',
  "sh",
] as const;

/** This gives a process about nine times the CPU share of one with the default niceness. */
const NICENESS = -10;
/** This gives about three times the share, so that the long package tests stay well within their time limit. */
export const PACKAGE_NICENESS = -5;

/** Returns true when a test file declares that it installs packages. Such a file keeps the machine's network. */
export function needsRegistry(source: string): boolean {
  return firstLines(source).includes("// needs the package registry");
}

/**
 * Returns the environment of a test file. Only a file that installs packages keeps the machine's extra certificates,
 * because reading them adds about 60 ms to the start of every Node process.
 */
export function environmentOf(source: string): NodeJS.ProcessEnv {
  const { NODE_EXTRA_CA_CERTS: _, ...others } = process.env;
  return needsRegistry(source) ? process.env : others;
}

/** Returns true when this process may create network namespaces, which takes root and iproute2. */
export function canIsolate(): boolean {
  const [program, ...args] = IN_OWN_NETWORK;
  return spawnSync(program, [...args, "true"], { stdio: "ignore" }).status === 0;
}

/**
 * Raises the priority of a process that has just started a session, so that its gateways and meters answer in time
 * while other tests keep the cores busy. Without the right to do so, the priority stays as it is.
 *
 * @source sched(7), "The autogroup feature": where it is on, only the niceness of the session's group counts
 */
export function raisePriority(pid: number, niceness = NICENESS): void {
  try {
    setPriority(pid, niceness);
    writeFileSync(`/proc/${pid}/autogroup`, `${niceness}`);
  } catch {
    // The priority only makes a busy run steadier, and no test depends on it.
  }
}
