/** Lets a restored gateway continue a street or site in which no other gateway votes. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { Audit } from "../access/audit.ts";

/** @throws ApiError `API_REFUSED` if another gateway votes or may have a later block, or the agent is not waiting */
export async function continueAlone(agent: Pick<LocalApi, "continueAlone">, audit: Audit): Promise<void> {
  await agent.continueAlone();
  await audit({ action: "continued-alone" });
}
