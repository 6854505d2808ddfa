/** Sends a command from the owner of the records to the owner's gateway. */

import type { RecordsOrder } from "../../api/records.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import type { AgentFlags } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";

/**
 * Sends the command and prints the result.
 *
 * @param message the message that tells the owner what the command does
 * @throws ApiError `API_REFUSED` with the agent's error code
 */
export async function sendOrder(
  flags: AgentFlags,
  dependencies: CliDependencies,
  order: RecordsOrder,
  message: string,
): Promise<void> {
  const view = await agentOf(flags, dependencies).orderRecords(order);
  const waits = view.sequence === null ? "" : `transaction ${view.sequence} is waiting for the next block\n`;
  print(flags, dependencies, view, () => `${message}\n${waits}`);
}
