/** Lets a restored gateway continue a street or site in which no other gateway votes. */

import type { LocalApi } from "../../api/endpoints.ts";
import {
  isLastBillUnknown,
  noteLastBillKnown,
  noteLastBillUnknown,
} from "../../config/stored/billNumberFiles.ts";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { isAgentError } from "../../core/errors.ts";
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
  // The note is stored before the site can issue a bill, and taken back if the agent refuses.
  const isNoted = !hasLastBill && keepsSiteAccounts(dataDirectory) && !isLastBillUnknown(dataDirectory);
  if (isNoted) await noteLastBillUnknown(dataDirectory);
  try {
    await agent.continueAlone();
  } catch (error) {
    if (isNoted && isAgentError(error) && error.code === "API_REFUSED")
      await noteLastBillKnown(dataDirectory);
    throw error;
  }

  await audit({ action: "continued-alone" });
}
