/**
 * Stores the GridAdmin's signature for the treasurer's gateway. Households are asked to pay only with it.
 *
 * @source docs/reference/protocol/bill-delivery.md, "The status"
 */

import { join } from "node:path";
import { CONFIRMATION_FILE } from "../../../config/stored/accountsFiles.ts";
import { confirmationSignBytes, confirms } from "../../../core/ledger/state/treasurerConfirmation.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { SIGNATURE_BYTES } from "../../../core/signature.ts";
import { replaceDurably } from "../../../files/durableFile.ts";
import { readSmallFile } from "../../../files/smallFile.ts";
import type { Signer } from "../../../ports/signer.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { StoredAccounts } from "./storedAccounts.ts";

/** The agent then claims the accounts if nobody has them, and otherwise signs a revision, which the households notice. */
export async function confirmTreasurer(
  { directory, chainId }: Pick<StoredAccounts, "directory" | "chainId">,
  gateway: MemberId,
  admin: Pick<Signer, "sign">,
): Promise<void> {
  const signature = await admin.sign(confirmationSignBytes(chainId, gateway));
  await new StoredAccounts(directory, chainId).remember();
  await replaceDurably(join(directory, CONFIRMATION_FILE), signature);
}

export function hasConfirmation(
  { directory }: StoredAccounts,
  gateway: MemberId,
  { modules, state }: StreetAccounts,
): boolean {
  return confirms(
    { next: modules.context, state },
    gateway,
    readSmallFile(join(directory, CONFIRMATION_FILE), SIGNATURE_BYTES),
  );
}
