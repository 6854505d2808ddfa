/** `edso street treasurer` shows which gateway writes the street's accounts, and hands them over to this one. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { Command, Option } from "commander";
import type { StreetAccounts } from "../../app/accounts/street/streetAccounts.ts";
import { gatewayText, standingOf, storedAccountsOf, UNGUARDED } from "../../app/accounts/street/treasurer.ts";
import { markReconciled, type TakeOverPlan, takeOver } from "../../app/accounts/treasury/takeOver.ts";
import { usageError } from "../../app/failures/appError.ts";
import { UNRECONCILED_FILE } from "../../config/stored/accountsFiles.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { type AccountsFlags, confirm, printLines, warn } from "../accounts/session.ts";
import { type StreetSession, withStreetSession } from "../accounts/streetSession.ts";
import { withGivenAdminKey } from "../admin/adminKey.ts";
import { type BaseDependencies, withVerify } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { commandAudit } from "../shared/options/ownerFilesOption.ts";

type Flags = AccountsFlags & { readonly acceptLoss?: boolean; readonly keepOwn?: boolean };

export function treasurerCommand(dependencies: BaseDependencies): Command {
  const subcommand = (
    name: string,
    description: string,
    work: (session: StreetSession, flags: Flags) => Promise<void>,
  ) =>
    withGateway(new Command(name))
      .description(description)
      .action(async (flags: Flags) =>
        withStreetSession(flags, await withVerify(dependencies), (session) => work(session, flags)),
      );
  return new Command("treasurer")
    .description("show or change which gateway writes the street's accounts")
    .addCommand(subcommand("show", "show the treasurer's gateway and who holds the copy", show), {
      isDefault: true,
    })
    .addCommand(
      withGivenAdminKey(subcommand("take-over", "fetch the accounts and write them here from now on", take))
        .option("--accept-loss", "if no current copy exists, use the newest accounts that do")
        .addOption(
          new Option(
            "--keep-own",
            "use this gateway's accounts, because another claimed by mistake",
          ).conflicts("acceptLoss"),
        )
        .option("--yes", "sign without asking"),
    )
    .addCommand(
      subcommand("reconciled", "allow SEPA files again after some were lost", reconcile).option(
        "--yes",
        "confirm without asking",
      ),
    );
}

async function show(session: StreetSession, flags: Flags): Promise<void> {
  const { street, dependencies } = session;
  if (!hasTreasurer(street)) return warn(session, [UNGUARDED]);
  const { self, treasurer, isHandoverWaiting } = await standingOf(street);
  if (treasurer === null)
    return printLines(session, [
      "No gateway has written the accounts yet. The first one that does becomes the treasurer's.",
    ]);
  const [newest] = treasurer.revisions;
  const holders = self === null ? null : (await agentOf(flags, dependencies).copyHolders()).names;
  const isCurrent = await storedAccountsOf(street).continues(newest);
  const isWaiting = newest.number !== street.state.treasurer?.revisions[0].number;
  printLines(session, [
    `treasurer       ${gatewayText(street, treasurer.gateway)}${isHandoverWaiting ? ", after the next block" : ""}`,
    `revision        ${newest.number}${isWaiting ? ", waiting for a block" : ""}`,
    `last bill       ${newest.lastBill || "none"}`,
    `last SEPA file  ${newest.lastSepaFile || "none"}`,
    `copy held by    ${holders === null ? "unknown, because the agent is stopped" : holders.join(", ") || "nobody"}`,
    `this gateway    ${isCurrent ? "has" : "does not have"} the current accounts`,
  ]);
  if (holders?.length === 0)
    warn(session, [
      newest.copy === null
        ? "this revision has no copy; if that lasts, the accounts are too large or the treasurer's disk is full, so back them up after every change"
        : "no neighbour that is online holds this revision yet; if that lasts, make a backup",
    ]);
  if (isCurrent && existsSync(join(street.modules.dataDirectory, UNRECONCILED_FILE)))
    warn(session, [
      "SEPA files were lost, so edso creates none until you run `edso street treasurer reconciled`",
    ]);
}

async function take(session: StreetSession, flags: Flags): Promise<void> {
  const { street, dependencies } = session;
  if (!hasTreasurer(street))
    throw usageError("a handover needs protocol version 6", "upgrade the street with `edso admin upgrade`");
  const { admin } = await (await import("../admin/signing.ts")).adminOf(flags, dependencies);
  const submitted = await takeOver(street, {
    admin,
    agent: agentOf(flags, dependencies),
    packing: (await dependencies.readerTools()).packing,
    accounts: flags.keepOwn ? "own" : flags.acceptLoss ? "newest" : "current",
    confirm: (plan) => {
      printLines(session, planLines(street, plan));
      return confirm(session, "Sign this?");
    },
  });
  if (submitted !== null)
    await commandAudit(street.modules.dataDirectory, dependencies)({ action: "accounts-taken-over" });
  printLines(
    session,
    submitted === null
      ? ["This gateway is already the treasurer's, and has the current accounts."]
      : [
          `signed; waiting for a block (transaction ${submitted.sequence})`,
          "next: after that block, `edso street treasurer` names this gateway, and you can write the accounts here",
        ],
  );
}

async function reconcile(session: StreetSession): Promise<void> {
  await confirm(
    session,
    "Has the bank executed or deleted every lost SEPA file, and have you imported its statements since?",
  );
  await markReconciled(session.street);
  printLines(session, ["SEPA files can be created again."]);
}

function planLines(
  street: StreetAccounts,
  { former, installs, movesTo, has, last }: TakeOverPlan,
): readonly string[] {
  return [
    `This gateway takes over the accounts${former === null ? "" : ` from ${gatewayText(street, former)}`}.`,
    `It ${installs === null ? "keeps its own files" : `installs the copy of revision ${installs.number}`}, with ${has.lastBill} bills and ${has.lastSepaFile} SEPA files.`,
    movesTo && `Its present accounts are moved to ${movesTo} in the data directory.`,
    last.lastBill > has.lastBill &&
      `Bills ${has.lastBill + 1} to ${last.lastBill} are lost. Their numbers stay unused, and their periods are billed again.`,
    last.lastSepaFile > has.lastSepaFile &&
      `SEPA files ${has.lastSepaFile + 1} to ${last.lastSepaFile} are lost. edso creates no new one until you have imported the bank's statements and run \`edso street treasurer reconciled\`.`,
  ].flatMap((line) => line || []);
}

function hasTreasurer({ genesis, state }: StreetAccounts): boolean {
  return isInForce("treasurer", genesis, state);
}
