/** Builds as much of the command tree as a command line needs, and runs it. */
import { Command } from "commander";
import type { CommandEntry } from "./commandEntry.ts";
import { COMMANDS } from "./commands.ts";
import { fullOverviewText, overviewText } from "./overview.ts";
import { programOf, runProgram } from "./shared/commandLine.ts";
import type { BaseDependencies } from "./shared/dependencies.ts";
import type { HelpTexts } from "./shared/help.ts";
import { examplesOf } from "./shared/manual/examples.ts";
import { assertRunsHere } from "./shared/needsLinux.ts";
import { VERSION_ARGUMENTS } from "./shared/options/helpArguments.ts";

const HELP: HelpTexts = { overview: overviewText, examples: examplesOf, isFull: false };
const HELP_WORDS = ["--help", "-h", "help"];
/** Each of these, as the only argument, prints the list of commands or the version. */
const OVERVIEW_WORDS = [...HELP_WORDS, "--version", ...VERSION_ARGUMENTS];

/** Loads the given commands, by default all of them. */
export async function createProgram(
  dependencies: BaseDependencies,
  entries: readonly CommandEntry[] = COMMANDS,
  help = HELP,
): Promise<Command> {
  const commands = entries.map(async ({ name, summary, group, load }) =>
    (await load(dependencies))
      .name(name)
      .description(summary)
      .helpGroup(group)
      .hook("preAction", () => assertRunsHere(name)),
  );
  return programOf(await Promise.all(commands), dependencies, help).hook("preAction", async (_, command) => {
    const { warnOfHiddenConfig } = await import("./shared/options/hiddenConfig.ts");
    warnOfHiddenConfig(command, dependencies);
  });
}

/** Runs one command line, as {@link runProgram} does. */
export async function run(argv: readonly string[], dependencies: BaseDependencies): Promise<number> {
  const words = argv.slice(2);
  if (words.length === 2 && words.includes("--all") && words.some((word) => HELP_WORDS.includes(word))) {
    dependencies.terminal.out(fullOverviewText(dependencies.terminal.columns));
    return 0;
  }
  return runProgram(await programFor(words, dependencies), argv, dependencies.terminal, dependencies.nowMs);
}

/**
 * Loads only the named command. An unknown name loads all of them, because any subcommand may be the
 * suggestion.
 */
async function programFor(words: readonly string[], dependencies: BaseDependencies): Promise<Command> {
  if (words.length <= 1 && words.every((word) => OVERVIEW_WORDS.includes(word)))
    return overview(dependencies);
  const typed = (words[0] === "help" ? words[1] : words[0]) ?? "";
  const named = COMMANDS.find(({ name }) => name === typed);
  const entries = named === undefined || named.readsAllCommands ? COMMANDS : [named];
  return createProgram(dependencies, entries, { ...HELP, isFull: words.includes("--all") });
}

/** Returns a program that can only print the list of commands and the version. It loads no command. */
function overview(dependencies: BaseDependencies): Command {
  return programOf(
    COMMANDS.map(({ name }) => new Command(name)),
    dependencies,
    HELP,
  );
}
