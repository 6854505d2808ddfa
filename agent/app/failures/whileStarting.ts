/**
 * An agent that is starting holds its ledger but does not respond yet. The correct advice then is to wait.
 */
import { AgentError, isAgentError } from "../../core/errors.ts";

const CAUSED_BY_A_START: readonly string[] = ["API_UNREACHABLE", "STORE_LOCKED"];

/**
 * Returns an error with the same code that says what the starting agent is doing, or null if no agent is
 * starting. A command that has already submitted its change must not be repeated, and keeps its own advice.
 *
 * @param socket the agent's socket; defaults to the one that the error names
 */
export async function whileStarting(
  error: unknown,
  nowMs: number,
  socket?: string,
): Promise<AgentError | null> {
  if (!isAgentError(error) || !CAUSED_BY_A_START.includes(error.code)) return null;
  if (error.detail.isSubmitted === true) return null;
  const socketPath = socket ?? error.detail.socketPath;
  if (typeof socketPath !== "string") return null;
  const { readStartNote } = await import("../../files/startNote.ts");
  const starting = await readStartNote(socketPath, nowMs);
  if (starting === null) return null;
  const advice = { why: `the agent is starting: ${starting}`, fix: "wait, then run this command again" };
  return new AgentError(error.code, { ...error.detail, starting, ...advice });
}
