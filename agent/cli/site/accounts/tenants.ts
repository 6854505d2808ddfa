/** `edso site accounts` and `tenant`: who is there, and what this gateway alone knows of them. */

import { randomBytes } from "node:crypto";
import { Command, Option } from "commander";
import { overviewOf } from "../../../billing/bills/overview.ts";
import { changeTenants } from "../../../config/tenantsFile.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { CLAIM_CODE_BYTES, claimCodeOf, showClaimCode } from "../../../core/membership/claimCode.ts";
import type { CliDependencies } from "../../dependencies.ts";
import { usageError } from "../../failures/cliError.ts";
import { inert } from "../../failures/inert.ts";
import { type GatewayFlags, withGateway } from "../../options/gatewayOption.ts";
import { print } from "../../terminal/answer.ts";
import { figureTable } from "../../terminal/text.ts";
import { atDesk, centsText, type Desk, type DeskFlags, show } from "./desk.ts";
import { knownAccount, optionOf, tenantWords } from "./typedValues.ts";

type Flags = GatewayFlags & {
  readonly name?: string;
  readonly address?: string;
  readonly newCode?: boolean;
  readonly forget?: boolean;
};

export function siteAccountsCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("accounts"))
    .description("print every account with its flat and what it owes")
    .option("--json", "print it as JSON")
    .action((flags: DeskFlags) =>
      atDesk(flags, dependencies, async ({ books, tenants, settings }) =>
        print(flags, dependencies, overviewOf(books, tenants, settings), ({ accounts, vacant }) => {
          const rows = accounts.map(({ account, name, stays, billedTo, dueCents }) => [
            account,
            inert(name),
            stays.map(({ point, from, to }) => `${point} ${from} to ${to ?? "…"}`).join(", "),
            billedTo ?? "",
            ...[dueCents, -dueCents].map((cents) => (cents > 0 ? centsText(settings, cents) : "")),
          ]);
          return [
            ...figureTable(["account", "name", "flat", "billed to", "owes", "has"], rows, 4),
            `vacant: ${vacant.join(", ") || "none"}`,
            "",
          ].join("\n");
        }),
      ),
    );
}

export function tenantCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("tenant"))
    .description("print a tenant's code for the page; change name, address or code")
    .argument("<account>", "its number")
    .option("--name <name>", "for bills from now on")
    .option("--address <address>", "the same; commas end its lines")
    .option("--new-code", "the old one and its sessions end")
    .addOption(
      new Option("--forget", "delete name, address and code; issued bills keep theirs").conflicts([
        "name",
        "address",
        "newCode",
      ]),
    )
    .action((number: string, flags: Flags) =>
      atDesk(flags, dependencies, (desk) => change(desk, knownAccount(desk, number), flags)),
    );
}

async function change(
  desk: Desk,
  account: SiteAccount,
  { name, address, newCode, forget }: Flags,
): Promise<void> {
  if (account === HOUSE)
    throw usageError(
      "the house is no tenant",
      "its name is `issuer` in bill.yaml; the owner's password opens its account",
    );
  const wanted = {
    ...(name !== undefined && { name: optionOf("--name", tenantWords(name)) }),
    ...(address !== undefined && { address: optionOf("--address", tenantWords(address)) }),
    ...(newCode && { code: claimCodeOf(randomBytes(CLAIM_CODE_BYTES)) }),
  };
  const { [account]: tenant } = await changeTenants(
    desk.keeper.place.dataDirectory,
    new Map([[account, forget ? null : wanted]]),
    randomBytes,
  );
  show(
    desk,
    tenant === undefined
      ? [`account ${account} has no name and no code any more`]
      : [
          `account  ${account}`,
          `name     ${tenant.name}`,
          `address  ${tenant.address}`,
          `code     ${showClaimCode(tenant.code)}, for /site on this gateway's page`,
        ],
  );
}
