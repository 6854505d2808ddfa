/** The text of `edso --help`, which lists the commands by task. */

import type { CommandGroup } from "./commandEntry.ts";
import { COMMAND_GROUPS, COMMANDS } from "./commands.ts";
import { helpItem } from "./shared/help.ts";
import { NARROW_COLUMNS, wrapped } from "./shared/terminal/text.ts";

const NAME_COLUMNS = Math.max(...COMMANDS.map(({ name }) => name.length));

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
      ...commands.map(({ name, summary }) => helpItem(name, NAME_COLUMNS, summary, columns)),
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
      helpItem(heading, width, commands.map(({ name }) => name).join(", "), columns),
    ),
  ];
}
