/** `edso admin critical|ordinary`: names and removes critical members in a street without member voting. */
import { Command } from "commander";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type AdminFlags, adminOf, memberOf, signDecision, withSigning } from "./signing.ts";

const COMMANDS = [
  {
    name: "critical",
    description: "serve a household first and curtail it last",
    effect: "it is served first, curtailed last, and may buy beyond its credit limit",
  },
  {
    name: "ordinary",
    description: "end a household's critical status",
    effect: "it is served like the others",
  },
] as const;

export function criticalCommands(dependencies: CliDependencies): readonly Command[] {
  return COMMANDS.map(({ name, description, effect }) =>
    withSigning(new Command(name))
      .description(description)
      .argument("<member>", "name or address; a street with member voting uses `edso vote propose` instead")
      .action(async (typed: string, flags: AdminFlags) => {
        const signing = await adminOf(flags, dependencies);
        const { id, shown } = memberOf(signing.charter, typed);
        await signDecision(signing, {
          content: { kind: "critical", member: id, isCritical: name === "critical" },
          what: `${name} member`,
          shown: [`${name}   ${shown}`, `effect     ${effect}`],
          outcome: "`edso street-info` on any gateway lists the critical households",
        });
      }),
  );
}
