/**
 * `edso admin majority|stop`: enables member voting, and blocks a stolen key in a street that has member
 * voting.
 */
import { Command } from "commander";
import { constitutionText } from "../../core/ledger/reports/transactionText.ts";
import { SINCE } from "../../core/membership/contracts.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  type CouncilFlags,
  constitutionOption,
  MAJORITY_HELP,
  OPEN_FOR_OPTION,
} from "../shared/options/councilOptions.ts";
import { type AdminFlags, adminOf, memberOf, signDecision, withSigning } from "./signing.ts";

export function majorityCommand(dependencies: CliDependencies): Command {
  const command = new Command("majority")
    .description("enable member voting; this cannot be undone")
    .argument("<fraction>", MAJORITY_HELP)
    .option(...OPEN_FOR_OPTION);
  return withSigning(command).action(async (majority: string, flags: AdminFlags & CouncilFlags) => {
    const signing = await adminOf(flags, dependencies);
    const constitution = constitutionOption(majority, flags.openFor, signing.context.genesis.intervalMs);
    await signDecision(signing, {
      content: { kind: "council", act: { kind: "constitute", constitution } },
      what: "enable member voting",
      shown: [
        `voting     ${constitutionText(constitution)}`,
        "voters     every gateway in `edso street-info` has one vote, including guests",
        "permanent  admit, revoke, rekey and reinstate will only create proposals",
      ],
      outcome: `it needs protocol version ${SINCE.council} and takes effect with the block that includes it`,
    });
  });
}

export function stopCommand(dependencies: CliDependencies): Command {
  return withSigning(new Command("stop"))
    .description("block a stolen key now; a member vote must confirm it")
    .argument("<member>", "name or address")
    .action(async (name: string, flags: AdminFlags) => {
      const signing = await adminOf(flags, dependencies);
      const { id, shown } = memberOf(signing.charter, name);
      await signDecision(signing, {
        content: { kind: "council", act: { kind: "propose", motion: { kind: "stop", member: id } } },
        what: "stop",
        shown: [`stop       ${shown}`, "note       you cannot stop this key a second time"],
        outcome: "then ask the households to vote, because the stop is undone unless they confirm it",
      });
    });
}
