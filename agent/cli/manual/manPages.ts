/**
 * `edso manual` writes a man page for every command from its help text, or prints a reference page of the
 * manual.
 *
 * @source man(7)
 */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { commandReference } from "../shared/manual/commandReference.ts";
import { commandTree, type Described } from "../shared/manual/commandTree.ts";
import { examplesOf } from "../shared/manual/examples.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { configurationReference } from "./configurationReference.ts";

type Item = readonly [term: string, says: string];
type Flags = { readonly out?: string; readonly markdown?: "cli" | "configuration" };

const FILES: readonly Item[] = [
  ["/etc/edso/edso.yaml", "the configuration, unless it is in the data directory"],
  ["/var/lib/edso", "the data directory, with keys, ledger and journals"],
  ["/usr/share/doc/edso/docs/README.md", "the manual"],
];
const EXITS: readonly Item[] = [
  ["0", "success"],
  ["64 to 78", "failure, as in sysexits(3); the message names an error code, which `edso codes` explains"],
];

export function manualCommand({ terminal, version }: BaseDependencies): Command {
  const markdown = new Option("--markdown <page>", "print a reference page of the manual instead");
  return new Command()
    .option("--out <dir>", "directory for the man pages, such as /usr/local/share/man/man1")
    .addOption(markdown.choices(["cli", "configuration"]).conflicts("out"))
    .action(async ({ out, markdown }: Flags, command: Command) => {
      const tree = commandTree(command);
      if (markdown !== undefined)
        return terminal.out(markdown === "cli" ? commandReference(tree) : configurationReference());
      if (out === undefined)
        throw usageError("no output was chosen", "add --out DIR for man pages, or --markdown PAGE");
      await mkdir(out, { recursive: true });
      for (const one of tree) await writeNewFile(join(out, `${pageName(one.path)}.1`), manPage(one, version));
      terminal.error(`Wrote ${tree.length} man pages to ${out}.\n`);
    });
}

function manPage({ path, command, commands, options, operands }: Described, version: string): string {
  const help = command.createHelp();
  const isTop = command.parent === null;
  const above = isTop ? "edso-take-over (8)" : `${pageName(path.replace(/ \S+$/, ""))} (1)`;
  return [
    `.TH ${roff(pageName(path).toUpperCase())} 1 "" "edso ${version}" "User Commands"`,
    ...[".nh", ".ad l"],
    ...[".SH NAME", roff(`${pageName(path)} - ${command.description()}`)],
    ...[".SH SYNOPSIS", `.B ${roff(path)}`, roff(command.usage())],
    ...section(
      "ARGUMENTS",
      operands.map((one) => [one.name(), help.argumentDescription(one)]),
    ),
    ...section(
      "OPTIONS",
      options.map((one) => [one.flags, help.optionDescription(one)]),
    ),
    ...section(
      "COMMANDS",
      commands.map((one) => [`${pageName(path)}-${one.name()}(1)`, one.description()]),
    ),
    ...section("EXAMPLES", examplesOf(path)),
    ...section("FILES", isTop ? FILES : []),
    ...section("EXIT STATUS", EXITS),
    ...[".SH SEE ALSO", `.BR ${roff(above)}`, ""],
  ].join("\n");
}

function section(heading: string, items: readonly Item[]): readonly string[] {
  const lines = items.flatMap(([term, says]) => [".TP", `\\fB${roff(term)}\\fR`, roff(says)]);
  return items.length === 0 ? [] : [`.SH ${heading}`, ...lines];
}

function pageName(path: string): string {
  return path.replaceAll(" ", "-");
}

/** Escapes text for roff, so that no line is read as a request and options can be copied from the page. */
function roff(text: string): string {
  return text
    .replaceAll("\\", "\\e")
    .replaceAll("-", "\\-")
    .replace(/`([^`]+)`/g, "\\fB$1\\fR")
    .replace(/^[.']/gm, "\\&$&")
    .replace(
      /[^\n -~]/gu,
      (wide) => `\\[u${wide.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}]`,
    );
}
