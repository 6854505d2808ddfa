/** `edso recover alone`: lets a restored gateway continue a street or site that has no other gateway. */

import { Command } from "commander";
import { continueAlone } from "../../app/backup/continueAlone.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";
import { commandAudit } from "../shared/options/ownerFilesOption.ts";
import { type ConfirmFlags, isConfirmed } from "../shared/terminal/confirm.ts";

export function aloneCommand(dependencies: BaseDependencies): Command {
  return withGateway(new Command("alone"))
    .description("after a restore, confirm that no other home or witness has joined")
    .option("--yes", "confirm without asking")
    .action(async (flags: GatewayFlags & Pick<ConfirmFlags, "yes">) => {
      const { terminal } = dependencies;
      const agent = agentOf(flags, dependencies);
      const { height } = (await agent.status()).ledger;
      terminal.out(
        `This gateway would continue after block ${height}, and later blocks stay lost. Discard any newer backup, because it would no longer fit.\nIf another home or a witness has joined, or a successor has taken over, that splits the ledger for good.\n`,
      );
      if (!(await isConfirmed(terminal, "Is this still the only gateway?", flags)))
        throw usageError(
          "the answer was not yes",
          "leave the gateway running, so that its neighbours find it",
        );
      await continueAlone(agent, commandAudit(placesOf(flags, dependencies).dataDirectory, dependencies));
      terminal.out("The gateway votes again.\n");
    });
}
