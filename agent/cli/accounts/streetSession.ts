/** Opens a street's accounts for the treasurer's commands. */

import { streetAccounting } from "../../app/accounts/street/streetAccounting.ts";
import {
  isStreet,
  readStreetAccounts,
  type StreetAccounts,
} from "../../app/accounts/street/streetAccounts.ts";
import { TreasuryError } from "../../app/accounts/street/treasuryError.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { type AccountsFlags, confirmSigning, type Session, warn } from "./session.ts";

export type StreetSession = Session & { readonly street: StreetAccounts };

/**
 * Runs `work` on the accounts of the gateway's street. On a site, it runs `onSite` instead.
 *
 * @throws TreasuryError `BOOKS_NO_STREET` on a site if `onSite` is not given
 */
export async function withStreetSession(
  flags: AccountsFlags,
  dependencies: CliDependencies,
  work: (session: StreetSession) => Promise<void>,
  onSite: () => Promise<void> = () => Promise.reject(new TreasuryError("BOOKS_NO_STREET")),
): Promise<void> {
  const { env, nowMs } = dependencies;
  const signer: Session["signer"] = async (upgrade) => {
    const { admin } = await (await import("../admin/signing.ts")).adminOf(flags, dependencies);
    await confirmSigning({ flags, dependencies }, upgrade);
    return admin;
  };
  let isSite = false;
  await withLedger(flags, "agent-first", dependencies, async (ledger, context) => {
    isSite = !(await isStreet(ledger, context));
    if (isSite) return;
    const agent = agentOf(flags, dependencies);
    const { dataDirectory } = placesOf(flags, dependencies);
    const modules = { ledger, agent, context, dataDirectory, env, nowMs };
    const street = await readStreetAccounts({
      ...modules,
      warn: (text) => warn({ flags, dependencies }, [text]),
    });
    await work({ street, flags, dependencies, accounting: streetAccounting(street), signer });
  });
  if (isSite) await onSite();
}
