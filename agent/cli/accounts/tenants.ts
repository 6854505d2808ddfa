/**
 * `edso site accounts` lists the accounts, and `edso site tenant` manages the tenant details that only this
 * gateway stores.
 */

import { Command, Option } from "commander";
import { overviewOf } from "../../app/accounts/bills/overview.ts";
import { planRecipients, replaceTenantCode } from "../../app/accounts/recipients.ts";
import { knownAccount } from "../../app/accounts/site/typedValues.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readTenants } from "../../config/stored/tenantsFile.ts";
import { HOUSE, readSiteAccount, type SiteAccount } from "../../core/market/siteAccount.ts";
import { showShortCode } from "../../core/membership/shortCode.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { commandAudit } from "../shared/options/ownerFilesOption.ts";
import { print } from "../shared/terminal/print.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { type AccountsSession, withAccountsSession } from "./accountsSession.ts";
import { tenantOptions } from "./optionValues.ts";
import { type AccountsFlags, centsText, printLines } from "./session.ts";
import { runSummaryJob } from "./summaryJob.ts";

type Flags = GatewayFlags & {
  readonly name?: string;
  readonly address?: string;
  readonly newCode?: boolean;
  readonly forget?: boolean;
};

export function siteAccountsCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("accounts"))
    .description("list all accounts with their flats and balances")
    .option("--json", "print as JSON")
    .option("--summary-job", "only write the missing daily summaries; the agent uses this itself")
    .action((flags: AccountsFlags & { readonly summaryJob?: boolean }) =>
      flags.summaryJob
        ? runSummaryJob(flags, dependencies)
        : withAccountsSession(flags, dependencies, async ({ siteAccounts, tenants, settings }) =>
            print(
              flags,
              dependencies,
              overviewOf(siteAccounts, tenants, settings),
              ({ accounts, vacant }) => {
                const rows = accounts.map(({ account, name, stays, billedTo, dueCents }) => [
                  account,
                  escapeControls(name),
                  stays.map(({ point, from, to }) => `${point} ${from} to ${to ?? "…"}`).join(", "),
                  billedTo ?? "",
                  ...[dueCents, -dueCents].map((cents) => (cents > 0 ? centsText(settings, cents) : "")),
                ]);
                return [
                  ...figureTable(["account", "name", "flat", "billed until", "owes", "credit"], rows, 4),
                  `vacant: ${vacant.join(", ") || "none"}`,
                  "",
                ].join("\n");
              },
            ),
          ),
    );
}

export function tenantCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("tenant"))
    .description("show or change a tenant's name, address and tenant code")
    .argument("<account>", "account number")
    .option("--name <name>", "name for future bills")
    .option("--address <address>", "address for future bills; commas separate its lines")
    .option("--new-code", "replace the tenant code and end its sessions")
    .addOption(
      new Option(
        "--forget",
        "delete the name, address, bank details and tenant code; issued bills and SEPA files keep theirs",
      ).conflicts(["name", "address", "newCode"]),
    )
    .action((number: string, flags: Flags) =>
      withAccountsSession(flags, dependencies, (session) =>
        change(session, tenantAccount(session, number), flags),
      ),
    );
}

/** The account of a withdrawn move is no longer on the ledger, but its tenant must stay erasable. */
function tenantAccount(session: AccountsSession, text: string): SiteAccount {
  const account = readSiteAccount(text);
  return account !== null && account in session.tenants ? account : knownAccount(session, text);
}

async function change(session: AccountsSession, account: SiteAccount, flags: Flags): Promise<void> {
  if (account === HOUSE)
    throw usageError(
      "the house account has no tenant",
      "set its name with `issuer` in bill.yaml; sign in with the owner's password to see its account",
    );
  const wanted = flags.forget ? { tenant: null, bank: null } : { tenant: tenantOptions(flags) };
  const { dataDirectory } = session.accounting;
  if (flags.newCode && wanted.tenant !== null)
    await replaceTenantCode(
      session.accounting,
      account,
      commandAudit(dataDirectory, session.dependencies),
      wanted.tenant,
    );
  else await (await planRecipients(session.accounting, [[account, wanted]])).commit();
  const { [account]: tenant } = await readTenants(dataDirectory);
  printLines(
    session,
    tenant === undefined
      ? [
          `deleted the name, address, bank details and tenant code of account ${account}`,
          "kept as records: its issued bills with the name and address, the SEPA files with its IBAN and mandate, its payments and tax status, and the addresses of e-mails that were sent",
          "earlier backups still have everything",
          `next: \`edso books erase ${account}\` also erases those addresses and the texts of the account's entries`,
        ]
      : [
          `account  ${account}`,
          `name     ${tenant.name}`,
          `address  ${tenant.address}`,
          `code     ${showShortCode(tenant.code)} (tenant code for /site in this gateway's web UI)`,
        ],
  );
}
