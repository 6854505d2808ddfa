/** Failures of the regional service and its commands. */
import type { Code } from "../codes/codes.ts";
import { AgentError } from "../core/errors.ts";

export class RegionError extends AgentError<Code> {}
