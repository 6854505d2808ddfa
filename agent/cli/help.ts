/** Lays out `--help`: the overview grouped by task, and each command's help with its examples. */
import { type Command, Help, type HelpConfiguration } from "commander";
import { COMMAND_GROUPS, COMMANDS, type CommandGroup } from "./commands.ts";
import { type Example, type ExamplesOf, examplesOf } from "./manual/examples.ts";
import { NARROW_COLUMNS, wrapped } from "./terminal/text.ts";

/** A longer option gets a line of its own, so that the descriptions keep a readable width. */
const MAX_TERM_COLUMNS = 26;
const NAME_COLUMNS = Math.max(...COMMANDS.map(({ name }) => name.length));

/** Returns commander's help settings for a terminal of this width. A pipe gets 80 columns. */
export function helpLayout(columns = NARROW_COLUMNS, examples: ExamplesOf = examplesOf): HelpConfiguration {
  return {
    // Lists show only the current name of a command. Its own help also shows its alias.
    subcommandTerm: (command) => command.name(),
    formatItem: (term, termWidth, description) => item(term, termWidth, description, columns),
    formatHelp: (command, help) => {
      if (command.parent === null) return overviewText("main", columns);
      help.helpWidth = columns;
      const text = Help.prototype.formatHelp.call(help, command, help);
      return wrapped(text, columns) + examplesText(examples(pathOf(command)), columns);
    },
  };
}

/** Returns the list of commands. With "main", the less common ones are named without their summaries. */
export function overviewText(detail: "main" | "all", columns = NARROW_COLUMNS): string {
  const described = COMMAND_GROUPS.filter(({ isMain }) => isMain || detail === "all");
  const named = COMMAND_GROUPS.filter((group) => !described.includes(group));
  const lines = [
    "Usage: edso <command> [options]",
    "",
    "Peer-to-peer energy sharing for neighbourhoods.",
    ...described.flatMap(({ heading, commands }) => [
      "",
      `${heading}:`,
      ...commands.map(({ name, summary }) => item(name, NAME_COLUMNS, summary, columns)),
    ]),
    ...namesOnly(named, columns),
    "",
    "Run `edso <command> --help` for a command's options and examples.",
    "Run `edso --version` to print the version.",
    "The Debian package installs the manual in /usr/share/doc/edso/docs.",
  ];
  return wrapped(`${lines.join("\n")}\n`, columns);
}

function namesOnly(groups: readonly CommandGroup[], columns: number): readonly string[] {
  if (groups.length === 0) return [];
  const width = Math.max(...groups.map(({ heading }) => heading.length));
  return [
    "",
    "More commands (`edso help --all` describes them):",
    ...groups.map(({ heading, commands }) =>
      item(heading, width, commands.map(({ name }) => name).join(", "), columns),
    ),
  ];
}

/** Returns a term with its description in a second column. */
function item(term: string, termWidth: number, description: string, columns: number): string {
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
