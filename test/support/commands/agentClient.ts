/** The agent's client for tests, whose requests a slow machine cannot end. */

import { agentClient as productClient } from "../../../agent/adapters/http/client.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";

/** The test runner ends a file that makes no progress before this time is over. */
const ANSWER_LIMIT_MS = 600_000;

export function agentClient(socketPath: string): LocalApi {
  return productClient(socketPath, { timeoutMs: ANSWER_LIMIT_MS });
}
