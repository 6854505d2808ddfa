/** Makes processes see the memory size of a Raspberry Pi Zero 2 W, from which V8 sizes its heap. */
import { readFileSync } from "node:fs";

export { SMALL_MACHINE_ENV } from "../../../agent/demo/street/gateways.ts";

/** The memory that the Pi's kernel leaves of 512 MB. */
const TOTAL_KIB = 436_224;
const SHOW = [
  "shown=$(mktemp)",
  `sed -E 's/^(MemTotal|MemFree|MemAvailable):.*/\\1: ${TOTAL_KIB} kB/' /proc/meminfo >"$shown"`,
  'mount --bind "$shown" /proc/meminfo',
  'rm "$shown"',
  'exec "$@"',
].join(" && ");

/** Wraps a command so that it runs in its own mount namespace. The process keeps its id. */
export function onSmallMachine(command: readonly string[]): [string, ...string[]] {
  const asRoot = process.getuid?.() === 0 ? [] : ["--map-root-user"];
  return ["unshare", ...asRoot, "--mount", "sh", "-c", SHOW, "sh", ...command];
}

/** `pssMiB` divides each resident page by the number of processes that share it. */
export type Memory = { readonly residentMiB: number; readonly pssMiB: number; readonly anonymousMiB: number };

export function memoryOf(pid: number): Memory {
  const sums = readFileSync(`/proc/${pid}/smaps_rollup`, "latin1");
  const mebibytes = (name: string) => Number(new RegExp(`^${name}: +(\\d+)`, "m").exec(sums)?.[1]) / 1024;
  return { residentMiB: mebibytes("Rss"), pssMiB: mebibytes("Pss"), anonymousMiB: mebibytes("Anonymous") };
}
