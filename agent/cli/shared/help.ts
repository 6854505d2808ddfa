/** Lays out the help of a command, with its examples. */
import { type Command, Help, type HelpConfiguration } from "commander";
import type { Example } from "./manual/examples.ts";
import { isShared } from "./options/sharedOptions.ts";
import { NARROW_COLUMNS, wrapped } from "./terminal/text.ts";

/** A longer option gets a line of its own, so that the descriptions keep a readable width. */
const MAX_TERM_COLUMNS = 26;

/** The parts of the help that a program supplies. */
export type HelpTexts = {
  /** The help of the program itself. */
  readonly overview: (columns: number) => string;
  /** The examples of a command, given by its full name. */
  readonly examples: (path: string) => readonly Example[];
  /** Whether the help of a command also explains the shared options. */
  readonly isFull: boolean;
};

/** Returns commander's help settings for a terminal of this width. A pipe gets 80 columns. */
export function helpLayout(
  { overview, examples, isFull }: HelpTexts,
  columns = NARROW_COLUMNS,
): HelpConfiguration {
  return {
    subcommandTerm: (command) => command.name(),
    formatItem: (term, termWidth, description) => helpItem(term, termWidth, description, columns),
    formatHelp: (command, help) => {
      if (command.parent === null) return overview(columns);
      help.helpWidth = columns;
      const text = isFull ? Help.prototype.formatHelp.call(help, command, help) : shortHelp(command, help);
      return wrapped(text, columns) + examplesText(examples(pathOf(command)), columns);
    },
  };
}

/** Explains only a command's own options. */
function shortHelp(command: Command, help: Help): string {
  const shared = command.options.filter(isShared).map(({ long }) => long);
  const short: Help = Object.assign(Object.create(help), {
    commandUsage: () => `${pathOf(command)} ${command.usage()}`,
    visibleOptions: () => help.visibleOptions(command).filter((option) => !isShared(option)),
  } satisfies HelpConfiguration);
  const text = Help.prototype.formatHelp.call(short, command, short);
  if (shared.length === 0) return text;
  return `${text}\nShared options, which \`--help --all\` explains:\n  ${shared.join(", ")}\n`;
}

/** Returns how a command is called, on one line: its subcommands, or else its arguments and its own options. */
export function usageLine(command: Command): string {
  const help = new Help();
  const words = command.registeredArguments.map((one) =>
    one.required ? `<${one.name()}>` : `[${one.name()}]`,
  );
  const options = help
    .visibleOptions(command)
    .filter((option) => !isShared(option) && option.long !== "--help")
    .map(({ flags, mandatory }) => (mandatory ? flags : `[${flags}]`));
  const choice = command.commands.length === 0 ? [] : [command.commands.map((one) => one.name()).join("|")];
  return [pathOf(command), ...choice, ...words, ...options].join(" ");
}

/** Returns a term with its description in a second column. */
export function helpItem(term: string, termWidth: number, description: string, columns: number): string {
  const indent = " ".repeat(Math.min(termWidth, MAX_TERM_COLUMNS, Math.floor(columns / 3)) + 4);
  const text = wrapped(description, columns - indent.length).replaceAll("\n", `\n${indent}`);
  const start = `  ${term}  `;
  if (description === "") return start.trimEnd();
  return start.length > indent.length ? `  ${term}\n${indent}${text}` : start.padEnd(indent.length) + text;
}

function examplesText(given: readonly Example[], columns: number): string {
  const examples = given.map(
    ([line, purpose]) =>
      `  # ${wrapped(purpose, columns - 4).replaceAll("\n", "\n  # ")}\n  ${continued(line, columns)}\n`,
  );
  return examples.length === 0 ? "" : `\nExamples:\n${examples.join("\n")}`;
}

/** Breaks a long command line before an option, with backslashes, so that it can still be pasted into a shell. */
function continued(line: string, columns: number): string {
  const lines: string[] = [];
  for (const part of line.split(/ (?=--)/)) {
    const last = lines.at(-1);
    if (last !== undefined && `${last} ${part}`.length <= columns - 6)
      lines[lines.length - 1] = `${last} ${part}`;
    else lines.push(part);
  }
  return lines.join(" \\\n    ");
}

function pathOf(command: Command): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`;
}
