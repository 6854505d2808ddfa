/** Checks a failure by its error code. */
import * as assert from "uvu/assert";
import { type AgentError, isAgentError } from "../../../agent/core/errors.ts";

/** Asserts that `attempt` fails with the code, and returns the error so that a test can check its details. */
export async function failsWith(attempt: () => unknown, code: string): Promise<AgentError> {
  try {
    await attempt();
  } catch (error) {
    if (!isAgentError(error)) throw error;
    assert.is(error.code, code, error.message);
    return error;
  }
  return assert.unreachable(`expected ${code}, got no failure`) as never;
}
