/** The errors of a restore in the web UI. */
import { AgentError } from "../../core/errors.ts";

export class RecoveryError extends AgentError<"RESTORE_NO_SPACE"> {}
