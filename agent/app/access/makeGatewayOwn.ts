/**
 * Makes a gateway a household's own. Every way into a street or a site calls this operation, including a restore.
 *
 * Root does the other half. The agent that starts next pulls in systemd/edso-access.service, which erases the
 * installer's password hash and the Wi-Fi key from a prepared card's boot partition.
 *
 * @source docs/reference/access.md, "The installer's access"
 */

import { randomBytes } from "node:crypto";
import { renewClaimCode, storedClaimCode } from "../../config/stored/claimCodeFile.ts";
import { SHORT_CODE_BYTES } from "../../core/membership/shortCode.ts";

/**
 * Ends the setup code, which is on the label, and which a founding neighbour has learnt. Open setup sessions continue,
 * so that the installer can finish the wizard and print the sheet with the new code.
 */
export async function makeGatewayOwn(dataDirectory: string): Promise<void> {
  if ((await storedClaimCode(dataDirectory)) === null) return;

  await renewClaimCode(dataDirectory, randomBytes(SHORT_CODE_BYTES));
}
