/**
 * Runs a street that is too large for this machine's cores with slowed clocks. Its meters and its rig must be slowed
 * too, so the measurement runs in a separate process.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

/**
 * A street's work grows with the square of its size. One core serves this many pairs within the grace period and a
 * round.
 */
const PAIRS_A_CORE = 250;

/**
 * Returns the factor by which the street's clocks are slowed, so that the cores can do all gateways' work in time.
 * @source Gupta et al., "To Infinity and Beyond: Time-Warped Network Emulation", NSDI 2006
 */
export function slowedOf(gateways: number): number {
  return Math.max(1, Math.floor(gateways ** 2 / (PAIRS_A_CORE * availableParallelism())));
}

/**
 * Wraps a measurement so that it runs slowed when the street's size requires it.
 * @param url The caller's own module, which is run again under faketime. The job and the result are passed as JSON.
 */
export async function slowable<Job extends { readonly gateways: number }, Result>(
  url: string,
  measure: (job: Job) => Promise<Result>,
): Promise<(job: Job) => Promise<Result>> {
  const file = fileURLToPath(url);
  if (process.argv[1] === file) console.log(JSON.stringify(await measure(JSON.parse(process.argv[2]!))));
  return async (job) => {
    const slowed = slowedOf(job.gateways);
    if (slowed === 1) return measure(job);
    const node = [process.execPath, "--import", "tsx", file, JSON.stringify(job)];
    const child = spawn("faketime", ["-m", "-f", `+0 x${1 / slowed}`, ...node], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const [printed, [code]] = await Promise.all([text(child.stdout), once(child, "exit")]);
    if (code !== 0) throw new Error(`the street of ${job.gateways} could not be measured`);
    return JSON.parse(printed);
  };
}
