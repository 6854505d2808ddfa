/** Combines commands into one program, and turns every failure into a message and an exit code. */
import { Command, CommanderError } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { explain, explanationJson, explanationText } from "../../app/failures/failures.ts";
import { whileStarting } from "../../app/failures/whileStarting.ts";
import type { BaseDependencies } from "./dependencies.ts";
import { type HelpTexts, helpLayout, usageLine } from "./help.ts";
import { ambiguousAmounts } from "./options/ambiguousAmounts.ts";
import { commandOf, normaliseArguments, suggestedCommands } from "./options/helpArguments.ts";
import { warnOfIgnoredOptions } from "./options/ignoredOptions.ts";
import type { Terminal } from "./terminal/terminal.ts";

/** Commander throws these after it has printed the help or the version on request. They are not failures. */
const PRINTED_ON_REQUEST = ["commander.helpDisplayed", "commander.version"];
/** Commander throws this after it has printed the help of a command group that was given no subcommand. */
const HELP_INSTEAD = "commander.help";
const EXIT_USAGE = 64;
/** People expect these to be commands, but systemd runs the agent. */
const SERVICE_WORDS = ["restart", "stop"];

export function programOf(
  commands: readonly Command[],
  { terminal, version }: Pick<BaseDependencies, "terminal" | "version">,
  help: HelpTexts,
): Command {
  const program = new Command("edso")
    .description("peer-to-peer energy sharing for neighbourhoods")
    .version(version, "--version", "print the version (also -v)")
    .helpOption("-h, --help", "show this help")
    .helpCommand(false)
    .configureHelp(helpLayout(help, terminal.columns))
    .exitOverride()
    .configureOutput({
      writeOut: (text) => terminal.out(text),
      writeErr: (text) => terminal.error(text),
      // `runProgram` prints usage errors, in the same form as every other failure.
      outputError: () => {},
    });
  for (const command of commands) program.addCommand(inherit(command, program));
  const warn = (text: string) => terminal.error(`edso: warning: ${text}\n`);
  warnOfIgnoredOptions(program, warn);
  program.hook("preAction", (_, command) => ambiguousAmounts(command).forEach(warn));
  return program;
}

/**
 * Runs one command line and returns its exit code. Any failure has been printed on stderr by then.
 *
 * @param argv as in `process.argv`, with the executable and the script first
 */
export async function runProgram(
  program: Command,
  argv: readonly string[],
  terminal: Terminal,
  nowMs: () => number,
): Promise<number> {
  const words = normaliseArguments(program, argv.slice(2));
  try {
    await program.parseAsync(words, { from: "user" });
    return 0;
  } catch (error) {
    if (error instanceof CommanderError && PRINTED_ON_REQUEST.includes(error.code)) return 0;
    if (error instanceof CommanderError && error.code === HELP_INSTEAD) return EXIT_USAGE;
    const better =
      error instanceof CommanderError
        ? usageErrorOf(error, program, words)
        : await whileStarting(error, nowMs());
    const explanation = explain(better ?? error);
    terminal.error(argv.includes("--json") ? explanationJson(explanation) : explanationText(explanation));
    return explanation.exit;
  }
}

function usageErrorOf({ code, message }: CommanderError, program: Command, words: readonly string[]): Error {
  const [what = "", ...suggested] = message.replace(/^error: /, "").split("\n");
  const pasted = words.find((word) => /^[\u2010-\u2015\u2212]+-?[a-z]/.test(word));
  if (pasted !== undefined)
    return usageError(`${pasted} begins with a typographic dash`, "type two plain hyphens: --");

  const { command, rest } = commandOf(program, words);
  const [typed = ""] = rest;
  if (
    command === program &&
    SERVICE_WORDS.includes(typed) &&
    program.commands.some((one) => one.name() === "start")
  )
    return usageError(what, `run \`sudo systemctl ${typed} edso\``);

  const meant = code === "commander.unknownCommand" ? suggestedCommands(program, words) : [];
  return usageError(
    [what, ...(meant.length === 0 ? suggested : [`(Did you mean ${meant.join(" or ")}?)`])].join(" "),
    command === program
      ? "run `edso --help` to list the commands"
      : `use \`${usageLine(command)}\`; --help explains it`,
  );
}

/** Applies the program's settings for output and exit to a command that was created separately. */
function inherit(command: Command, parent: Command): Command {
  command.copyInheritedSettings(parent);
  for (const inner of command.commands) inherit(inner, parent);
  return command;
}
