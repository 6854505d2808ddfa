/** Builds as much of `edso region` as a command line needs, and runs it. */
import { Command } from "commander";
import { programOf, runProgram } from "../../cli/commandLine.ts";
import { type Example, examplesOf } from "../../cli/manual/examples.ts";
import { REGION_COMMANDS } from "./commands.ts";
import type { RegionDependencies } from "./dependencies.ts";

const ROWS = Object.entries(REGION_COMMANDS).flatMap(([heading, rows]) =>
  Object.entries(rows).map(([name, row]) => ({ ...row, name, heading })),
);

export const REGION_EXAMPLES = ROWS.flatMap(({ examples }) => examples);

/** Returns the examples of a command. `edso region` itself has none, because it would show all of them. */
export function regionExamples(path: string): readonly Example[] {
  return path === "edso region" ? [] : examplesOf(path, REGION_EXAMPLES);
}

/** Returns the program `edso`, with `region` as its only command. Only the commands that `isNeeded` accepts are loaded. */
export async function regionProgram(
  dependencies: RegionDependencies,
  isNeeded: (name: string) => boolean = () => true,
): Promise<Command> {
  const region = new Command("region").description("run and use a regional service for many streets");
  const commands = ROWS.map(async ({ name, heading, summary, load }) =>
    (isNeeded(name) ? await load(dependencies) : new Command())
      .name(name)
      .description(summary)
      .helpGroup(`${heading}:`),
  );
  for (const command of await Promise.all(commands)) region.addCommand(command);
  return programOf([region], dependencies, regionExamples);
}

/**
 * Runs one command line, and returns its exit code.
 *
 * @param words the words after `edso region`
 */
export async function runRegionCommand(
  words: readonly string[],
  dependencies: RegionDependencies,
): Promise<number> {
  const program = await regionProgram(dependencies, (name) => words.slice(0, 2).includes(name));
  const line = words.length === 1 && words[0] === "--version" ? words : ["region", ...words];
  return runProgram(program, ["", "", ...line], dependencies.terminal);
}
