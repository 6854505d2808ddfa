/** Failures of the regional service and its commands. */
import type { REGION } from "../codes/region.ts";
import { AgentError } from "../core/errors.ts";

export class RegionError extends AgentError<keyof typeof REGION> {}
