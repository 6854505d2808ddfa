/**
 * `edso street`: gateways on one network form a street with their setup codes, and gateways on other networks
 * join by invitation.
 */

import { Command } from "commander";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import type { Neighbour } from "../../ports/founding.ts";
import { type BaseDependencies, withVerify } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { textTable } from "../shared/terminal/text.ts";
import { admitCommand } from "./admit.ts";
import { checkBillCommand } from "./checkBill.ts";
import { codeCommand } from "./code.ts";
import { createStreetCommand } from "./create.ts";
import { householdsCommand, moveCommand, recipientCommand } from "./households.ts";
import { inviteCommand } from "./invite.ts";
import { joinCommand } from "./join.ts";
import { joiningCommand } from "./joining.ts";
import { regionCommand } from "./region.ts";
import { termsCommand } from "./terms.ts";
import { treasurerCommand } from "./treasurer.ts";
import { type StreetFlags, withFounding, withStreetCommandOptions } from "./withFounding.ts";

export function streetCommand(dependencies: BaseDependencies): Command {
  const street = new Command();
  for (const command of [
    codeCommand(dependencies),
    findCommand(dependencies),
    confirmCommand(dependencies),
    createStreetCommand(dependencies),
    admitCommand(dependencies),
    inviteCommand(dependencies),
    joinCommand(dependencies),
    joiningCommand(dependencies),
    termsCommand(dependencies),
    forgetCommand(dependencies),
    householdsCommand(dependencies),
    recipientCommand(dependencies),
    moveCommand(dependencies),
    treasurerCommand(dependencies),
    checkBillCommand(dependencies),
    regionCommand(dependencies),
    checkExchangeCommand(dependencies),
  ])
    street.addCommand(command);
  return street;
}

function findCommand(dependencies: BaseDependencies): Command {
  return withStreetCommandOptions(
    new Command("find"),
    "list gateways on this network that are waiting to join",
  ).action(async (flags: StreetFlags) => {
    const neighbours = await withFounding(flags, dependencies, (founding) => founding.neighbours());
    print(flags, dependencies, { schema: "edso.street-neighbours/1", neighbours }, () =>
      foundText(neighbours),
    );
  });
}

function confirmCommand(dependencies: BaseDependencies): Command {
  return withStreetCommandOptions(
    new Command("confirm"),
    "add a neighbour to the street that will be created here",
  )
    .argument("<name>", "name from `edso street find`, or the gateway's ledger address")
    .argument("<code>", "setup code of the neighbour's gateway")
    .requiredOption("--street <id>", "name of the new street; the same for every neighbour")
    .action(async (name: string, code: string, flags: StreetFlags & { readonly street: string }) => {
      const neighbour = await withFounding(flags, dependencies, (founding) =>
        founding.confirm(name, code, flags.street),
      );
      print(flags, dependencies, { schema: "edso.street-neighbour/1", ...neighbour }, () =>
        confirmedText(neighbour, flags.street),
      );
    });
}

function forgetCommand(dependencies: BaseDependencies): Command {
  return withStreetCommandOptions(
    new Command("forget"),
    "clear all confirmations before the street is created",
  ).action(async (flags: StreetFlags) => {
    await withFounding(flags, dependencies, (founding) => founding.forget());
    print(flags, dependencies, { schema: "edso.street-forgotten/1" }, () =>
      [
        "cleared all confirmations",
        "next: confirm this gateway with its setup code, or confirm others from here",
        "",
      ].join("\n"),
    );
  });
}

function checkExchangeCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("check-exchange"))
    .description("recompute a region's exchange statement from this ledger")
    .argument("<file>", "the street's file from `edso region exchange file`")
    .option("--json", "print the result as JSON")
    .action(async (path: string, flags: GatewayFlags & { readonly json?: boolean }) =>
      (await import("./checkExchange.ts")).checkExchange(path, flags, await withVerify(dependencies)),
    );
}

function foundText(neighbours: readonly Neighbour[]): string {
  if (neighbours.length === 0)
    return [
      "no gateway is waiting on this network",
      "next: check that the others are switched on, use the same router, and already show their setup code",
      "",
    ].join("\n");
  const rows = neighbours.map((neighbour) => [neighbour.name, stateOf(neighbour), neighbour.member]);
  return [...textTable(["gateway", "state", "address"], rows), `next: ${nextStep(neighbours)}`, ""].join(
    "\n",
  );
}

function nextStep(neighbours: readonly Neighbour[]): string {
  const hasStreet = neighbours.some(({ hasGenesis }) => hasGenesis !== null);
  const isWaiting = neighbours.some(({ isConfirmed }) => !isConfirmed);
  if (hasStreet && isWaiting) return "`edso street admit NAME CODE --admin-key FILE` for each new gateway";
  if (isWaiting) return "`edso street confirm NAME CODE --street ID` for each waiting gateway";
  if (!hasStreet)
    return "`edso street create --street ID --admin-key FILE` once all neighbours are confirmed";
  const isDone = neighbours.every(({ hasGenesis }) => hasGenesis === true);
  return isDone
    ? "setup is complete; check the street with `edso status`"
    : "switch on the gateways that have no genesis yet";
}

function stateOf({ isConfirmed, hasGenesis }: Neighbour): string {
  if (!isConfirmed) return "waiting";
  if (hasGenesis === null) return "confirmed";
  return hasGenesis ? "in the street" : "no genesis yet";
}

function confirmedText({ name, member }: Neighbour, street: string): string {
  return [
    `confirmed ${name} for the street ${street}`,
    `  address  ${member}`,
    `next: confirm the other neighbours, then run \`edso street create --street ${street}\``,
    "",
  ].join("\n");
}
