/**
 * `edso site disconnections`, `disconnect` and `protect`: list the flats that are warned or disconnected, and
 * sign the manager's decisions about them.
 */

import { Command } from "commander";
import type { DisconnectionView } from "../../api/disconnections.ts";
import type { SiteStepsView } from "../../api/printed/siteAccounts.ts";
import { flatsOf } from "../../app/accounts/bills/overview.ts";
import { submitContents } from "../../app/accounts/site/openAccounts.ts";
import { pointName } from "../../app/accounts/site/siteAccounts.ts";
import { usageError } from "../../app/failures/appError.ts";
import { stageText } from "../../app/ledger/disconnectionEventView.ts";
import { balanceOf } from "../../core/market/accounts.ts";
import type { Currency } from "../../core/market/coins.ts";
import { isMemberId, shortName } from "../../core/membership/address.ts";
import { labelOf } from "../../core/membership/label.ts";
import { disconnectionActText } from "../../core/site/disconnectionRecord.ts";
import { holderAt } from "../../core/site/tenancy.ts";
import { LocalTime, machineTimeZone } from "../../input/localTime.ts";
import {
  type AccountsSession,
  accountsSubcommand,
  amountText,
  withAccountsSession,
} from "../accounts/accountsSession.ts";
import { type AccountsFlags, partyText, printLines } from "../accounts/session.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { agentCurrency } from "../shared/options/agentCurrency.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { sumText } from "../shared/terminal/money.ts";
import { textTable } from "../shared/terminal/text.ts";

export function disconnectionsCommand(dependencies: CliDependencies): Command {
  return withAgentOptions(
    new Command("disconnections"),
    "list low-credit, warned, disconnected and protected flats",
  ).action(async (flags: AgentFlags) => {
    const agent = agentOf(flags, dependencies);
    const { cuts = [] } = await agent.status();
    const currency = await agentCurrency(agent);
    const time = new LocalTime(machineTimeZone(dependencies.env));
    const lines =
      cuts.length === 0
        ? ["no flat is low on credit, warned, disconnected or protected"]
        : disconnectionTable(cuts, time, currency);
    dependencies.terminal.out(
      `${flags.json === true ? JSON.stringify({ schema: "edso.cuts/1", cuts }) : lines.join("\n")}\n`,
    );
  });
}

export function disconnectCommand(dependencies: CliDependencies): Command {
  return accountsSubcommand("disconnect", "approve disconnecting a flat after its notice period")
    .argument("<flat>", "name of the flat")
    .option("--lift", "reconnect the flat immediately and restart its notice period")
    .action((flat: string, flags: AccountsFlags & { readonly lift?: boolean }) =>
      withAccountsSession(flags, dependencies, (session) =>
        signAct(session, "cut", flat, flags.lift !== true),
      ),
    );
}

export function protectCommand(dependencies: CliDependencies): Command {
  return accountsSubcommand("protect", "protect a flat from disconnection, whatever it owes")
    .argument("<flat>", "name of the flat")
    .option("--end", "end the protection")
    .action((flat: string, flags: AccountsFlags & { readonly end?: boolean }) =>
      withAccountsSession(flags, dependencies, (session) =>
        signAct(session, "protect", flat, flags.end !== true),
      ),
    );
}

async function signAct(
  session: AccountsSession,
  kind: "cut" | "protect",
  flat: string,
  isWanted: boolean,
): Promise<void> {
  const { siteAccounts, nextSequence: sequence } = session;
  const named = shortName(flat, siteAccounts.genesis);
  const point = isMemberId(named) ? named : flatsOf(siteAccounts).get(labelOf(named));
  if (point === undefined)
    throw usageError(`the site has no flat ${flat}`, "`edso site accounts` lists the flats");
  const act = { kind, point, isWanted };
  const account = holderAt(siteAccounts.tenancies, point, siteAccounts.state.nextInterval);
  const description = disconnectionActText(act, (id) => pointName(siteAccounts, id));
  printLines(session, [
    description,
    `account ${partyText(session, account)}, balance ${amountText(session, balanceOf(siteAccounts.state.money, account))}`,
  ]);
  await submitContents(session, [{ kind: "cut", act }], await session.signer());
  const view: SiteStepsView = { schema: "edso.site-steps/1", steps: [description], sequences: [sequence] };
  session.dependencies.terminal.out(
    session.flags.json === true ? `${JSON.stringify(view)}\n` : `signed (transaction ${sequence})\n`,
  );
}

function disconnectionTable(
  cuts: readonly DisconnectionView[],
  time: LocalTime,
  currency: Currency,
): readonly string[] {
  const rows = cuts.map(({ point, account, creditMicroCoins: credit, stage, ...cut }) => {
    const remarks = [
      cut.isProtected && "protected",
      cut.isOff && "off now",
      cut.earliest !== null && `not before ${time.textOf(Date.parse(cut.earliest))} ${time.zone}`,
      cut.awaitsManager && "needs approval",
    ];
    return [
      point,
      account ?? "–",
      credit === null ? "–" : `${sumText(credit, currency)} ${currency ?? ""}`.trim(),
      stageText(stage),
      remarks.filter(Boolean).join(", "),
    ];
  });
  return textTable(["point", "account", "credit left", "stage", ""], rows, ["left", "left", "right"]);
}
