/** `edso street treasurer` shows which gateway writes the street's accounts, and hands them over to this one. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { Command, Option } from "commander";
import type { StreetAccounts } from "../../app/accounts/street/streetAccounts.ts";
import { gatewayText, standingOf, storedAccountsOf, UNGUARDED } from "../../app/accounts/street/treasurer.ts";
import { planDeletion } from "../../app/accounts/treasury/planDeletion.ts";
import { markReconciled, type TakeOverPlan, takeOver } from "../../app/accounts/treasury/takeOver.ts";
import { usageError } from "../../app/failures/appError.ts";
import { FORMER_SETTINGS_FILE, UNRECONCILED_FILE } from "../../config/stored/accountsFiles.ts";
import { deputyOf } from "../../core/ledger/chain/billingKeepers.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { type AccountsFlags, confirm, printLines, warn } from "../accounts/session.ts";
import { type StreetSession, withStreetSession } from "../accounts/streetSession.ts";
import { withGivenAdminKey } from "../admin/adminKey.ts";
import { type BaseDependencies, withVerify } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { commandAudit } from "../shared/options/ownerFilesOption.ts";

const UNKNOWN_COUNT = "an unknown number of";

type Flags = AccountsFlags & {
  readonly acceptLoss?: boolean;
  readonly keepOwn?: boolean;
  readonly acceptIban?: readonly string[];
};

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
      withTakeOverOptions(
        subcommand(
          "take-over",
          "confirm this gateway as the treasurer's, and fetch the accounts if needed",
          take,
        ),
      ),
    )
    .addCommand(
      subcommand("reconciled", "allow SEPA files again after some were lost", reconcile).option(
        "--yes",
        "confirm without asking",
      ),
    )
    .addCommand(
      subcommand("delete-accounts", "delete this gateway's accounts after a handover", deleteAccounts)
        .option("--accept-loss", "delete them although a part may exist nowhere else")
        .option("--yes", "delete without asking"),
    );
}

function withTakeOverOptions(command: Command): Command {
  const keepOwn = new Option("--keep-own", "use this gateway's accounts, because another claimed by mistake");
  return withGivenAdminKey(command)
    .option("--accept-loss", "if no current copy exists, use the newest accounts that do")
    .addOption(keepOwn.conflicts("acceptLoss"))
    .option("--accept-iban <ibans...>", "take these IBANs over from a treasurer who was not confirmed")
    .option("--yes", "sign without asking");
}

async function show(session: StreetSession, flags: Flags): Promise<void> {
  const { street, dependencies } = session;
  if (!hasTreasurer(street)) return warn(session, [UNGUARDED]);
  const { self, treasurer, isHandoverWaiting, isConfirmed, asksToDeleteAccounts } = await standingOf(street);
  if (treasurer === null)
    return printLines(session, [
      "No gateway has written the accounts yet. Run `edso street treasurer take-over` on the treasurer's gateway.",
    ]);

  const [newest] = treasurer.revisions;
  const asked = self === null ? null : await agentOf(flags, dependencies).copyHolders();
  const holders = asked?.names ?? null;
  const isCurrent = await storedAccountsOf(street).continues(newest);
  const isWaiting = newest.number !== street.state.treasurer?.revisions[0].number;
  const deputy = deputyOf(street.modules.context, street.state);
  printLines(session, [
    `treasurer       ${gatewayText(street, treasurer.gateway)}${isHandoverWaiting ? ", after the next block" : ""}`,
    `deputy          ${deputy === null ? "none" : gatewayText(street, deputy)}`,
    `revision        ${newest.number}${isWaiting ? ", waiting for a block" : ""}`,
    `last bill       ${newest.lastBill || "none"}`,
    `last SEPA file  ${newest.lastSepaFile || "none"}`,
    `copy held by    ${holders === null ? "unknown, because the agent is stopped" : holders.join(", ") || "nobody"}`,
    `this gateway    ${isCurrent ? "has" : "does not have"} the current accounts`,
  ]);

  warn(session, unprotectedLines(asked?.unprotected ?? []));
  if (isConfirmed === false && (self === treasurer.gateway || newest.lastBill > 0))
    warn(session, [
      "this gateway has no confirmation of that treasurer; update the gateway that should write the accounts, and run `edso street treasurer take-over` there",
    ]);
  if (holders?.length === 0) warn(session, [uncopiedText(newest.copy !== null)]);
  if (asksToDeleteAccounts)
    warn(session, [
      "this gateway still has the members' details; delete them with `edso street treasurer delete-accounts`",
    ]);
  if (isCurrent && existsSync(join(street.modules.dataDirectory, UNRECONCILED_FILE)))
    warn(session, [
      "SEPA files were lost, so edso creates none until you run `edso street treasurer reconciled`",
    ]);
}

/** Says why no neighbour holds the newest revision, and what to do. */
function uncopiedText(hasCopy: boolean): string {
  return hasCopy
    ? "no neighbour that is online holds this revision yet; if that lasts, make a backup"
    : "this revision has no copy; if that lasts, the accounts are too large or the treasurer's disk is full, so back them up after every change";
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
    acceptedIbans: flags.acceptIban,
    confirm: async (plan) => {
      printLines(session, planLines(street, plan));
      if (plan.unknownIbans.length === 0) await confirm(session, "Sign this?");
    },
  });
  if (submitted !== null)
    await commandAudit(street.modules.dataDirectory, dependencies)({ action: "accounts-taken-over" });
  if (submitted === "confirmed")
    return printLines(session, [
      "Confirmed. The households are asked to pay once their gateways have fetched the confirmation.",
    ]);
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

async function deleteAccounts(session: StreetSession, { acceptLoss = false }: Flags): Promise<void> {
  const { preview, commit } = await planDeletion(session.street, acceptLoss);
  printLines(session, preview.effects);
  warn(session, preview.doubts);
  // The commit refuses a doubt that is not accepted, so there is nothing to ask then.
  if (acceptLoss || preview.doubts.length === 0) await confirm(session, "Delete the accounts permanently?");

  await commit();
  printLines(session, ["The accounts are deleted from this gateway."]);
}

function planLines(street: StreetAccounts, plan: TakeOverPlan): readonly string[] {
  const { former, installs, movesTo, has, last } = plan;
  const own = `This gateway, ${gatewayText(street, plan.gateway)},`;
  return [
    plan.isConfirmation
      ? `${own} is confirmed as the treasurer's.`
      : `${own} takes over the accounts${former === null ? "" : ` from ${gatewayText(street, former)}`}.`,
    `It ${installs === null ? "keeps its own files" : `installs the copy of revision ${installs.number}`}, with ${has.lastBill} bills and ${has.lastSepaFile} SEPA files.`,
    movesTo && `Its present accounts are moved to ${movesTo} in the data directory.`,
    last.lastBill > has.lastBill &&
      `Bills ${has.lastBill + 1} to ${last.lastBill} are lost. Their numbers stay unused, and their periods are billed again.`,
    last.lastSepaFile > has.lastSepaFile &&
      `SEPA files ${has.lastSepaFile + 1} to ${last.lastSepaFile} are lost. edso creates no new one until you have imported the bank's statements and run \`edso street treasurer reconciled\`.`,
    plan.mayLackChanges &&
      "The former treasurer's last changes may be missing: bills, SEPA files, bank details and adjustments.",
    plan.discards &&
      `The former treasurer's ${plan.discards.lastBill} bills and ${plan.discards.lastSepaFile} SEPA files are disregarded, so their orders can be repeated.`,
    plan.isFromUnconfirmed &&
      `WARNING: The former treasurer was not confirmed. Households will be asked to pay its bills to the IBAN below. It has also entered ${plan.destinations.adjustments ?? UNKNOWN_COUNT} adjustments and the IBANs of ${plan.destinations.accountIbans ?? UNKNOWN_COUNT} accounts, which decide the payouts. If it claimed the accounts by mistake, use --keep-own instead.`,
    plan.keepsSettings &&
      `The former treasurer's bill.yaml is missing, invalid or has another IBAN, so it is not adopted. If it exists, it is kept as ${FORMER_SETTINGS_FILE}.`,
    ...destinationLines(plan),
    plan.destinations.lostBills > 0 &&
      `The newest bills of ${plan.destinations.lostBills} homes cannot be read, so their IBAN is unknown. Check it before you put their files back.`,
    ...unprotectedLines(plan.unprotected),
  ].flatMap((line) => line || []);
}

function destinationLines({ destinations, replaced }: TakeOverPlan): readonly string[] {
  const line = (label: string, key: "payee" | "iban" | "mailServer") => {
    const isChanged = replaced?.[key] && replaced[key] !== destinations[key];
    const change = isChanged ? `; CHANGED from ${replaced[key]}` : "";
    return `${label}: ${destinations[key] || "not set"}${change}`;
  };
  return [
    line("Payee", "payee"),
    line("IBAN", "iban"),
    line("Mail server", "mailServer"),
    ...destinations.billedIbans.map((iban) => `Issued bills ask for payment to another IBAN: ${iban}`),
  ];
}

function unprotectedLines(names: readonly string[]): readonly string[] {
  return names.length === 0
    ? []
    : [
        `Make sure that edso is up to date on ${names.join(", ")}. Each is offline, or its release does not check whether the treasurer is confirmed.`,
      ];
}

function hasTreasurer({ genesis, state }: StreetAccounts): boolean {
  return isInForce("treasurer", genesis, state);
}
