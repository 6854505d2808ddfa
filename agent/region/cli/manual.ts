/** `edso region manual`: prints the reference of all commands, which `npm run docs` stores in the manual. */
import { Command } from "commander";
import { commandSection, commandsByHeading } from "../../cli/shared/manual/commandReference.ts";
import { commandTree } from "../../cli/shared/manual/commandTree.ts";
import { type Example, examplesOf } from "../../cli/shared/manual/examples.ts";
import type { RegionDependencies } from "./dependencies.ts";

const PAGE_HEAD = `# Commands of the regional service

This page lists every command of \`edso region\` with its options. \`edso region COMMAND --help\` gives the same information, and \`npm run docs\` generates this page.

The commands for the server work on its data directory. The others call the service's API with a [login](service.md#logins), from any computer on which the service's program is [installed](../../guides/region/set-up.md). With \`--json\`, they print the API's response. A command that fails prints an [error code](../error-codes.md) and exits with a status from 64 to 78.
`;

export function manualCommand({ terminal }: RegionDependencies, examples: readonly Example[]): Command {
  return new Command().action((_, command: Command) => {
    const [, region, ...tree] = commandTree(command);
    const sections = tree.map((one) => commandSection(one, 1, examplesOf(one.path, examples)));
    terminal.out(
      [PAGE_HEAD, commandsByHeading(region?.commands ?? [], "edso region"), ...sections].join("\n"),
    );
  });
}
