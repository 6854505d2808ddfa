/** Builds as much of `edso region` as a command line needs, and runs it. */
import { Command } from "commander";
import { programOf, runProgram } from "../../cli/shared/commandLine.ts";
import { examplesOf } from "../../cli/shared/manual/examples.ts";
import { REGION_COMMANDS, regionExamples } from "./commands.ts";
import type { RegionDependencies } from "./dependencies.ts";

const ROWS = Object.entries(REGION_COMMANDS).flatMap(([heading, rows]) =>
  Object.entries(rows).map(([name, row]) => ({ ...row, name, heading })),
);

/** Returns the program `edso`, with the commands `region` and `admin`. Only those that `isNeeded` accepts are loaded. */
export async function regionProgram(
  dependencies: RegionDependencies,
  isNeeded: (name: string) => boolean = () => true,
): Promise<Command> {
  const region = new Command("region")
    .helpCommand(false)
    .description("run and use a regional service for many streets")
    .addHelpText("after", "\n`edso-region admin --help` lists the commands that create and encrypt keys.");
  const commands = ROWS.map(async ({ name, heading, summary, load }) =>
    (isNeeded(name) ? await load(dependencies) : new Command())
      .name(name)
      .description(summary)
      .helpGroup(`${heading}:`),
  );
  for (const command of await Promise.all(commands)) region.addCommand(command);
  const admin = isNeeded("admin") ? [(await import("./adminCommand.ts")).adminCommand(dependencies)] : [];
  return programOf([region, ...admin], dependencies, {
    overview: () => region.helpInformation(),
    // The help of `edso region` itself would otherwise show the examples of all its commands.
    examples: (path) => (path === "edso region" ? [] : examplesOf(path, regionExamples())),
    isFull: true,
  });
}

/**
 * Runs one command line, and returns its exit code.
 *
 * @param words the words after `edso region`, or those after `edso` if they begin with `admin`
 */
export async function runRegionCommand(
  words: readonly string[],
  dependencies: RegionDependencies,
): Promise<number> {
  const program = await regionProgram(
    dependencies,
    (name) => words[0] === "manual" || words.slice(0, 2).includes(name),
  );
  const isOutside = words[words[0] === "help" ? 1 : 0] === "admin" || words.join() === "--version";
  const line = isOutside ? words : ["region", ...words];
  return runProgram(program, ["", "", ...line], dependencies.terminal, dependencies.now);
}
