/** `edso books erase` and `edso community erase`: erase the personal data of a former member. */

import { Command } from "commander";
import { planErasure } from "../../app/accounts/erasure/planErasure.ts";
import { readSiteAccount, type SiteAccount } from "../../core/market/siteAccount.ts";
import { namedAccount } from "./optionValues.ts";
import { type AccountsFlags, confirm, printLines, type Session } from "./session.ts";

/** @param withAccounts opens the accounts that the options name */
export function eraseCommand<Flags extends AccountsFlags>(
  withAccounts: (flags: Flags, work: (session: Session) => Promise<void>) => Promise<void>,
): Command {
  return new Command("erase")
    .description("erase a former member's personal data; issued bills and SEPA files stay")
    .argument("<account>", "account number")
    .option("--yes", "do not ask for confirmation")
    .action((typed: string, flags: Flags) =>
      withAccounts(flags, async (session) => {
        const account = erasedAccount(session, typed);
        const { preview, commit } = await planErasure(session.accounting, account);
        printLines(session, preview);
        await confirm(session, "Erase this permanently?");

        await commit();
        printLines(session, [`erased the personal data of account ${account}`]);
      }),
    );
}

/** The account of a withdrawn move is no longer on a site's ledger, but its tenant must stay erasable. */
function erasedAccount(session: Session, typed: string): SiteAccount {
  const { kind, tenants } = session.accounting;
  const account = readSiteAccount(typed);
  if (kind === "site" && account !== null && account in tenants) return account;
  return namedAccount(session, typed) as SiteAccount;
}
