/** Lists the background jobs of the service. */

import { EXCHANGE_JOB } from "../exchange/settleExchange.ts";
import { maintainPartitions } from "../ingest/partitions.ts";
import { SUMS_JOB } from "../reports/sums/recompute.ts";
import { EMBEDDED_MAINTENANCE } from "./embeddedMaintenance.ts";
import type { Job } from "./job.ts";

// biome-ignore format: a line a job
export const JOBS: readonly Job[] = [
  EMBEDDED_MAINTENANCE,
  { name: "partitions", everyMs: 3_600_000, run: maintainPartitions },
  SUMS_JOB,
  EXCHANGE_JOB,
];
