/**
 * `edso street households` lists the accounts, `edso street recipient` sets whom their bills are addressed to, and
 * `edso street move` sets the day from which a household pays for its home.
 */

import { Command, Option } from "commander";
import { EntryError } from "../../app/accounts/entryError.ts";
import { planStreetMove } from "../../app/accounts/moves/planStreetMove.ts";
import { planRecipients } from "../../app/accounts/recipients.ts";
import { householdOf } from "../../app/accounts/street/streetAccounts.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readTenants, type Tenants } from "../../config/stored/tenantsFile.ts";
import { tenantOptions } from "../accounts/optionValues.ts";
import { type AccountsFlags, centsText, confirm, printLines } from "../accounts/session.ts";
import { type StreetSession, withStreetSession } from "../accounts/streetSession.ts";
import { warnOfDifferences } from "../accounts/warnOfDifferences.ts";
import { type BaseDependencies, withVerify } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { figureTable } from "../shared/terminal/text.ts";

type RecipientFlags = GatewayFlags & {
  readonly name?: string;
  readonly address?: string;
  readonly forget?: boolean;
};

type MoveFlags = AccountsFlags & { readonly on: string; readonly after?: string };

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

export function moveCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("move"))
    .description("enter the day on which a household took over its home")
    .argument("<household>", "account number or home of the household that moved in")
    .requiredOption("--on <day>", "first day for which it pays")
    .option("--after <household>", "account that paid until then (default: the home's previous household)")
    .option("--yes", "do not ask for confirmation")
    .action(async (typed: string, flags: MoveFlags) =>
      withStreetSession(flags, await withVerify(dependencies), (session) => move(session, typed, flags)),
    );
}

async function move(session: StreetSession, account: string, flags: MoveFlags): Promise<void> {
  const typed = { account, day: flags.on, former: flags.after };
  const { preview, commit } = await planStreetMove(session.street, typed).catch((error: unknown) => {
    if (!(error instanceof EntryError)) throw error;
    throw usageError(`${error.detail.why}`, "check --on and --after against `edso street households`");
  });
  printLines(session, preview);
  await confirm(session, "Record this day?");
  await commit();
  printLines(session, ["stored; `edso books undo` takes it back"]);
  await warnOfDifferences(session, flags);
}

async function list(session: StreetSession): Promise<void> {
  const { street, accounting } = session;
  const rows = (await accounting.overview()).accounts.map(({ account, stays, billedTo, dueCents }) => [
    account,
    stays.map(({ point }) => point).join(),
    street.tenants[account as keyof Tenants]?.name ?? "",
    stays.map(({ from, to }) => `${from} to ${to ?? "…"}`).join(),
    billedTo ?? "",
    ...[dueCents, -dueCents].map((cents) => (cents > 0 ? centsText(street.settings, cents) : "")),
  ]);
  printLines(
    session,
    figureTable(["account", "home", "recipient", "member", "billed until", "owes", "credit"], rows, 5),
  );
}

async function changeRecipient(session: StreetSession, typed: string, flags: RecipientFlags): Promise<void> {
  const { street, accounting } = session;
  const { account, name: home } = householdOf(street, typed);
  const tenant = flags.forget ? null : tenantOptions(flags);
  if (tenant === null || Object.keys(tenant).length > 0)
    await (await planRecipients(accounting, [[account, { tenant }]])).commit();
  const { [account]: recipient } = await readTenants(accounting.dataDirectory);
  printLines(session, [
    `account  ${account}`,
    `home     ${home}`,
    `name     ${recipient?.name ?? ""}`,
    `address  ${recipient?.address ?? ""}`,
  ]);
}
