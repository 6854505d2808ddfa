/**
 * Recognises a denied permission on a file or socket, so that the message does not blame the file's content
 * or the agent.
 */
import { isAgentError } from "../../core/errors.ts";

/** How many nested causes are inspected. */
const MAX_CAUSES = 8;
/** The error codes that this applies to. Serial ports, network ports and keys have their own advice. */
const OF_FILES = /_UNREADABLE$|^API_UNREACHABLE$|^CLI_FILE_/;

/** Returns a clearer explanation if the operating system denied a permission, and null otherwise. */
export function deniedPermission(error: unknown): { readonly what: string; readonly next: string } | null {
  if (!isAgentError(error) || error.code.startsWith("METER") || !OF_FILES.test(error.code)) return null;
  let { cause } = error;
  for (let depth = 0; depth < MAX_CAUSES && cause instanceof Error; depth++, cause = cause.cause) {
    if ("code" in cause && (cause.code === "EACCES" || cause.code === "EPERM"))
      return {
        what: "permission denied",
        next: "run the command as the user who owns that path; for a gateway's service, use `sudo -u edso edso …`",
      };
  }
  return null;
}
