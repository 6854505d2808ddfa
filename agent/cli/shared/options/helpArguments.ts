/** Accepts other ways to ask for help or the version, and suggests commands for an unknown one. */
import type { Command } from "commander";

/** Other ways to write `--version`. */
export const VERSION_ARGUMENTS: readonly string[] = ["-v", "-V", "version"];

/**
 * Normalises a command line: `help ledger show` becomes `ledger show --help`, and `-v` becomes `--version`.
 */
export function normaliseArguments(program: Command, words: readonly string[]): readonly string[] {
  if (words.length === 1 && VERSION_ARGUMENTS.includes(words[0] ?? "")) return ["--version"];
  const { command, rest } = commandOf(program, words);
  if (rest[0] !== "help" || command.commands.length === 0) return words;
  const asked = words.toSpliced(words.length - rest.length, 1);
  const found = commandOf(program, asked);
  const isUnknown = found.rest.length > 0 && found.command.commands.length > 0;
  return isUnknown ? asked : [...asked.slice(0, asked.length - found.rest.length), "--help"];
}

/** Suggests commands for an unknown one: those that start with it, and subcommands with that name. */
export function suggestedCommands(program: Command, words: readonly string[]): readonly string[] {
  const { command, rest } = commandOf(program, words);
  const word = rest[0]?.toLowerCase() ?? "";
  if (word === "") return [];
  return command.commands.flatMap((inner) => {
    if (inner.name().startsWith(word)) return [inner.name()];
    return inner.commands.some((one) => one.name() === word) ? [`${inner.name()} ${word}`] : [];
  });
}

/** Returns the innermost command that the words name, and the words after it. */
export function commandOf(
  command: Command,
  words: readonly string[],
): { readonly command: Command; readonly rest: readonly string[] } {
  const inner = command.commands.find((one) => one.name() === words[0]);
  return inner === undefined ? { command, rest: words } : commandOf(inner, words.slice(1));
}
