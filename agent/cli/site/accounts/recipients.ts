/** Opens the recipients of bills for the commands that handle their bank details and SEPA files. */

import { accountsOf } from "../../../app/billing/accounts/siteAccounts.ts";
import { BillingError } from "../../../app/billing/billingError.ts";
import { siteClaims } from "../../../app/billing/bills/siteDocuments.ts";
import type { SepaClaim } from "../../../app/billing/sepa/planSepa.ts";
import { streetClaims } from "../../../app/billing/street/issuedBills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { GatewayFlags } from "../../../config/settings/configPath.ts";
import type { Tenants } from "../../../config/stored/tenantsFile.ts";
import { isTenant, readSiteAccount, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { CliDependencies } from "../../shared/dependencies.ts";
import { type StreetSession, withStreetSession } from "../../street/streetSession.ts";
import { withAccountsSession } from "./accountsSession.ts";

export type Recipients = {
  readonly dataDirectory: string;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
  readonly accounts: readonly SiteAccount[];
  claims(): Promise<readonly SepaClaim[]>;
};

/** Opens the ledger and runs `work` on the recipients. */
export function withRecipients(
  flags: GatewayFlags,
  dependencies: CliDependencies,
  work: (recipients: Recipients) => Promise<void>,
): Promise<void> {
  const onStreet = ({ street }: StreetSession) =>
    work({
      dataDirectory: street.modules.dataDirectory,
      settings: street.settings,
      tenants: street.tenants,
      accounts: street.households.map(({ account }) => account),
      claims: () => streetClaims(street),
    });
  return withStreetSession(flags, dependencies, onStreet, () =>
    withSiteRecipients(flags, dependencies, work),
  );
}

function withSiteRecipients(
  flags: GatewayFlags,
  dependencies: CliDependencies,
  work: (recipients: Recipients) => Promise<void>,
): Promise<void> {
  return withAccountsSession(flags, dependencies, ({ keeper, siteAccounts, settings, tenants }) =>
    work({
      dataDirectory: keeper.place.dataDirectory,
      settings,
      tenants,
      accounts: accountsOf(siteAccounts).filter(isTenant),
      claims: () => siteClaims(keeper, siteAccounts, settings),
    }),
  );
}

/**
 * Parses a recipient's account number.
 *
 * @throws BillingError `ACCOUNT_UNKNOWN`
 */
export function recipientAccount({ accounts }: Recipients, text: string): SiteAccount {
  const account = accounts.find((one) => one === readSiteAccount(text));
  if (account === undefined)
    throw new BillingError("ACCOUNT_UNKNOWN", { why: `no recipient has the account ${text}` });
  return account;
}
