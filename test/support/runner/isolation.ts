/** Gives a test file its own network namespace. */
import { spawnSync } from "node:child_process";

/** The process that follows keeps the id of the one that was started, so the runner can still kill its group. */
export const IN_OWN_NETWORK = [
  "unshare",
  "--net",
  "sh",
  "-c",
  'ip link set lo up && exec "$@"',
  "sh",
] as const;

/** Returns true when this process may create network namespaces, which takes root and iproute2. */
export function canIsolate(): boolean {
  const [program, ...args] = IN_OWN_NETWORK;
  return spawnSync(program, [...args, "true"], { stdio: "ignore" }).status === 0;
}
