/** Lets a restored gateway continue a street or site that has no other gateway. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { Audit } from "../access/audit.ts";

/** @throws ApiError `API_REFUSED` if the agent knows a neighbour, or is not looking for any */
export async function continueAlone(agent: Pick<LocalApi, "continueAlone">, audit: Audit): Promise<void> {
  await agent.continueAlone();
  await audit({ action: "continued-alone" });
}
