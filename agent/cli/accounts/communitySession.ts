/** Opens the accounts of a registered community for the treasurer's commands. */

import type { CommunityAccounting } from "../../app/accounts/accounting.ts";
import { type Community, openCommunity } from "../../app/community/community.ts";
import { communityAccounting } from "../../app/community/communityAccounting.ts";
import { usageError } from "../../app/failures/appError.ts";
import { gatewayOf } from "../../config/stored/communityFile.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { assertOwnDirectory } from "../shared/options/ownerFilesOption.ts";
import type { AccountsFlags, Session } from "./session.ts";

export type CommunitySession = Session & { readonly accounting: CommunityAccounting };

/** @throws CommunityError `COMMUNITY_MISSING`; AppError `CLI_USAGE` if an option names a key */
export async function communitySession(
  dataDirectory: string,
  flags: AccountsFlags,
  dependencies: CliDependencies,
): Promise<CommunitySession> {
  const unsigned = () =>
    usageError("a community signs nothing, so it has no keys", "leave out the options for keys");
  if (
    [flags.adminKey, flags.adminKeys, flags.passphraseFile, flags.cashierKeys].some(
      (one) => one !== undefined,
    )
  )
    throw unsigned();
  const accounting = communityAccounting(await openOwnCommunity(dataDirectory, dependencies.nowMs));
  return { flags, dependencies, accounting, signer: () => Promise.reject(unsigned()) };
}

/** On a gateway, only its user may work on the community, because the web UI and backups must read what is written. */
export function openOwnCommunity(dataDirectory: string, nowMs: () => number): Promise<Community> {
  const gateway = gatewayOf(dataDirectory);
  if (gateway !== null) assertOwnDirectory(gateway, "COMMAND");
  return openCommunity(dataDirectory, nowMs);
}
