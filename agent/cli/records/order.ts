/** An owner's order to its gateway. */

import type { RecordsOrder } from "../../api/records.ts";
import type { CliDependencies } from "../dependencies.ts";
import { type AskFlags, agentOf } from "../options/gatewayOption.ts";
import { print } from "../terminal/answer.ts";

/** @param follows what the owner is to know @throws ApiError `API_REFUSED` with the agent's code */
export async function giveOrder(
  flags: AskFlags,
  dependencies: CliDependencies,
  order: RecordsOrder,
  follows: string,
): Promise<void> {
  const view = await agentOf(flags, dependencies).orderRecords(order);
  const waits = view.sequence === null ? "" : `transaction ${view.sequence} waits for a block\n`;
  print(flags, dependencies, view, () => `${follows}\n${waits}`);
}
