/** Generates the command reference of the manual from the commands themselves. */
import type { Option } from "commander";
import { isShared, SHARED_OPTIONS } from "../options/sharedOptions.ts";
import type { Described } from "./commandTree.ts";
import { type Example, examplesOf } from "./examples.ts";
import { markdownTable } from "./markdownTable.ts";

const PAGE_HEAD = `# Command reference

This page lists every command with its options. \`edso COMMAND --help --all\` and the man pages give the same information on a gateway. The [commands of the regional service](region/commands.md) have their own page.

A command exits with status 0 on success. On failure it prints an [error code](error-codes.md) and exits with a status from 64 to 78. If an option has no effect, because a later value replaces it or because it does not apply together with the others, the command warns on stderr and continues. \`npm run docs\` generates this page.
`;

/** Returns the page as Markdown: an index grouped by task, then a section for each command. */
export function commandReference(tree: readonly Described[]): string {
  const sections = tree.slice(1).map((one) => commandSection(one, 0, examplesOf(one.path), isShared));
  const shared = markdownTable(
    ["Option", "Description"],
    SHARED_OPTIONS.map(({ flag, says }) => [`\`${flag}\``, says]),
  );
  const index = commandsByHeading(tree[0]?.commands ?? [], "edso");
  return [PAGE_HEAD, index, "## Shared options\n", shared, ...sections].join("\n");
}

/** Returns a table that links to the subcommands of `parent`, with a row for each heading of its help. */
export function commandsByHeading(commands: Described["commands"], parent: string): string {
  const index = [...new Set(commands.map((command) => command.helpGroup()))].map((heading) => {
    const names = commands.filter((command) => command.helpGroup() === heading).map((one) => one.name());
    return [heading.replace(/:$/, ""), names.map((name) => link(name, `${parent} ${name}`)).join(", ")];
  });
  return markdownTable(["Task", "Commands"], index);
}

/**
 * Returns the section of one command.
 *
 * @param depth how many words after `edso` all commands of the page share
 * @param isExplained accepts the options that the page explains under "Shared options"
 */
export function commandSection(
  { path, command, commands, options, operands }: Described,
  depth: number,
  given: readonly Example[],
  isExplained: (option: Option) => boolean = () => false,
): string {
  const help = command.createHelp();
  const parameters = [
    ...operands.map((one) => [`\`${one.name()}\``, help.argumentDescription(one)]),
    ...options
      .filter((one) => one.long !== "--help" && !isExplained(one))
      .map((one) => [
        `\`${one.flags}\``,
        `${one.mandatory ? "required: " : ""}${help.optionDescription(one)}`,
      ]),
  ];
  const shared = options.filter(isExplained).map((one) => `\`${one.long}\``);
  const subcommands = commands.map((one) => link(one.name(), `${path} ${one.name()}`));
  const examples = commands.length > 0 ? [] : given;
  return [
    `${path.split(" ").length === depth + 2 ? "##" : "###"} ${path}\n`,
    `${command.description().replace(/^./, (first) => first.toUpperCase())}.\n`,
    `Usage: \`${path} ${command.usage()}\`\n`,
    ...(subcommands.length > 0 ? [`Subcommands: ${subcommands.join(", ")}.\n`] : []),
    ...(parameters.length > 0 ? [markdownTable(["Argument or option", "Description"], parameters)] : []),
    ...(shared.length > 0 ? [`[Shared options](#shared-options): ${shared.join(", ")}.\n`] : []),
    ...examples.map(([line, purpose]) => `\`\`\`sh\n# ${purpose}\n${line}\n\`\`\`\n`),
  ].join("\n");
}

function link(text: string, path: string): string {
  return `[${text}](#${path.replaceAll(" ", "-")})`;
}
