/** Lists the background jobs of the service. */
import type { Job } from "./job.ts";

// biome-ignore format: a line a job
export const JOBS: readonly Job[] = [
];
