/** The errors of fetching a neighbour's backup, and of a restore in the web UI. */
import { AgentError } from "../../core/errors.ts";

export class RecoveryError extends AgentError<"BACKUP_NO_COPY" | "RESTORE_NO_SPACE"> {}
