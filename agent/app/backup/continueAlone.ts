/** Lets a restored gateway continue a street or site in which no other gateway votes. */

import type { LocalApi } from "../../api/endpoints.ts";
import { noteLastBillUnknown } from "../../config/stored/billNumberFiles.ts";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import type { Audit } from "../access/audit.ts";

type Restored = {
  readonly dataDirectory: string;
  /** True if the user has named the last bill that was issued. Otherwise a site's next bills wait for that. */
  readonly hasLastBill: boolean;
};

/** @throws ApiError `API_REFUSED` if another gateway votes or may have a later block, or the agent is not waiting */
export async function continueAlone(
  agent: Pick<LocalApi, "continueAlone">,
  { dataDirectory, hasLastBill }: Restored,
  audit: Audit,
): Promise<void> {
  await agent.continueAlone();

  // This follows the agent's consent, so that the command has no effect on a site that was not restored.
  if (!hasLastBill && keepsSiteAccounts(dataDirectory)) await noteLastBillUnknown(dataDirectory);
  await audit({ action: "continued-alone" });
}
