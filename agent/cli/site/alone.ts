/** `edso recover alone`: lets a restored gateway continue a street or site in which no other gateway votes. */

import { Command } from "commander";
import { continueAlone } from "../../app/backup/continueAlone.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { isLastBillUnknown } from "../../config/stored/billNumberFiles.ts";
import { keepsSiteAccounts } from "../../config/stored/siteFiles.ts";
import { renounceCommand } from "../admin/renounce.ts";
import type { CliDependencies, MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { commandAudit } from "../shared/options/ownerFilesOption.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";

const LAST_BILL = "What is the number of the last bill that you issued (0 for none)? ";

type Flags = GatewayFlags & { readonly yes?: boolean; readonly lastBill?: string };

/** Returns `edso recover` with both of its subcommands. */
export function recoverCommand(dependencies: MeterDependencies): Command {
  return renounceCommand(dependencies).addCommand(aloneCommand(dependencies));
}

function aloneCommand(dependencies: CliDependencies): Command {
  return withGateway(new Command("alone"))
    .description("after a restore, confirm that no other gateway votes or has later blocks")
    .option("--last-bill <number>", "number of a site's last issued bill, if the backup lacks it")
    .option("--yes", "confirm without asking")
    .action((flags: Flags) => confirmAlone(flags, dependencies));
}

async function confirmAlone(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const { dataDirectory } = placesOf(flags, dependencies);
  const agent = agentOf(flags, dependencies);
  const { height } = (await agent.status()).ledger;
  terminal.out(
    `This gateway would continue after block ${height}, and later blocks stay lost. Discard any newer backup, because it would no longer fit.\nIf a home or a witness has joined that it does not know, or a successor has taken over, that splits the ledger for good.\n`,
  );
  if (!(await isConfirmed(terminal, "Is this still the only gateway that votes?", flags)))
    throw usageError("the answer was not yes", "leave the gateway running, so that its neighbours find it");

  const isAsked = flags.yes !== true && terminal.isAttended === true && keepsSiteAccounts(dataDirectory);
  const lastBill = flags.lastBill ?? (isAsked ? (await terminal.ask(LAST_BILL, "shown")).text : null);
  if (lastBill !== null)
    await (await import("../accounts/lastBill.ts")).continueAfterBill(lastBill, flags, dependencies);

  const restored = { dataDirectory, hasLastBill: lastBill !== null };
  await continueAlone(agent, restored, commandAudit(dataDirectory, dependencies));
  terminal.out("The gateway votes again.\n");
  if (isLastBillUnknown(dataDirectory))
    terminal.out("next: add `--last-bill NUMBER` to the next `edso bill`, which issues nothing without it\n");
}
