/** `edso street households` lists the accounts, and `edso street recipient` sets whom their bills are addressed to. */

import { randomBytes } from "node:crypto";
import { Command, Option } from "commander";
import { parseTenantText } from "../../app/billing/accounts/typedValues.ts";
import { streetOverview } from "../../app/billing/street/streetAccounting.ts";
import { householdOf } from "../../app/billing/street/streetAccounts.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { changeTenants, type Tenants } from "../../config/stored/tenantsFile.ts";
import { type BaseDependencies, withVerify } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { centsText, type StreetSession, withStreetSession } from "./streetSession.ts";

type RecipientFlags = GatewayFlags & {
  readonly name?: string;
  readonly address?: string;
  readonly forget?: boolean;
};

export function householdsCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("households"))
    .description("list present and former households with their accounts")
    .action(async (flags: GatewayFlags) =>
      withStreetSession(flags, await withVerify(dependencies), async (session) => list(session)),
    );
}

export function recipientCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("recipient"))
    .description("show or change the name and address on a household's bills")
    .argument("<household>", "account number, or name of the home")
    .option("--name <name>", "name for future bills")
    .option("--address <address>", "address for future bills; commas separate its lines")
    .addOption(
      new Option("--forget", "delete the name and address; issued bills are not changed").conflicts([
        "name",
        "address",
      ]),
    )
    .action(async (typed: string, flags: RecipientFlags) =>
      withStreetSession(flags, await withVerify(dependencies), (session) =>
        changeRecipient(session, typed, flags),
      ),
    );
}

function list({ street, show }: StreetSession): void {
  const rows = streetOverview(street).accounts.map(({ account, stays, billedTo, dueCents }) => [
    account,
    stays.map(({ point }) => point).join(),
    street.tenants[account as keyof Tenants]?.name ?? "",
    stays.map(({ from, to }) => `${from} to ${to ?? "…"}`).join(),
    billedTo ?? "",
    ...[dueCents, -dueCents].map((cents) => (cents > 0 ? centsText(street, cents) : "")),
  ]);
  show(figureTable(["account", "home", "recipient", "member", "billed until", "owes", "credit"], rows, 5));
}

async function changeRecipient(
  { street, show }: StreetSession,
  typed: string,
  { name, address, forget }: RecipientFlags,
): Promise<void> {
  const { account, name: home } = householdOf(street, typed);
  const wanted = {
    ...(name !== undefined && { name: textOption("--name", name) }),
    ...(address !== undefined && { address: textOption("--address", address) }),
  };
  const { [account]: recipient } =
    forget || Object.keys(wanted).length > 0
      ? await changeTenants(
          street.modules.dataDirectory,
          new Map([[account, forget ? null : wanted]]),
          randomBytes,
        )
      : street.tenants;
  show([
    `account  ${account}`,
    `home     ${home}`,
    `name     ${recipient?.name ?? ""}`,
    `address  ${recipient?.address ?? ""}`,
  ]);
}

function textOption(option: string, text: string): string {
  const read = parseTenantText(text);
  if ("value" in read) return read.value;
  throw usageError(`${option}: ${read.message}`, read.fix);
}
