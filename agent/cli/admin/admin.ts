/** `edso admin`: the GridAdmin's commands. Most of them sign and submit a transaction. */

import { Command } from "commander";
import type { CliDependencies } from "../shared/dependencies.ts";
import { sealCommand } from "../shared/keys/seal.ts";
import { unsealCommand } from "../shared/keys/unseal.ts";
import { closeGapCommand } from "./closeGap.ts";
import { majorityCommand, stopCommand } from "./council.ts";
import { criticalCommands } from "./critical.ts";
import { genesisCommand } from "./genesis.ts";
import { instructionCommand } from "./instruction.ts";
import { deployCommand, issueCommand } from "./money.ts";
import { paymentCommand } from "./payment.ts";
import { protocolVersionCommand } from "./protocolVersion.ts";
import { recordTermsCommand } from "./recordTerms.ts";
import { recoverCommand } from "./recover.ts";
import { admitCommand, reinstateCommand, rekeyCommand, revokeCommand } from "./roster.ts";
import { spareKeyCommands } from "./spareKey.ts";
import { successionCommands } from "./succession.ts";
import { upgradeCommand } from "./upgrade.ts";

export function adminCommand(dependencies: CliDependencies): Command {
  const admin = new Command();
  const byTask = {
    Homes: [admitCommand, rekeyCommand, revokeCommand, closeGapCommand, reinstateCommand, criticalCommands],
    "Prices and money": [deployCommand, instructionCommand, issueCommand, paymentCommand],
    "The street": [
      genesisCommand,
      upgradeCommand,
      protocolVersionCommand,
      majorityCommand,
      recordTermsCommand,
      recoverCommand,
    ],
    Keys: [spareKeyCommands, stopCommand, successionCommands, sealCommand, unsealCommand],
  };
  for (const [task, builders] of Object.entries(byTask))
    for (const command of builders.flatMap((build) => build(dependencies)))
      admin.addCommand(command.helpGroup(`${task}:`));
  return admin;
}
