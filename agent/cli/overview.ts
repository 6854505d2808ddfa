/** The texts of `edso --help` and `edso help --all`, which list the commands by task. */

import { COMMAND_GROUPS } from "./commands.ts";
import { helpItem } from "./shared/help.ts";
import { SHARED_OPTIONS } from "./shared/options/sharedOptions.ts";
import { NARROW_COLUMNS, wrapped } from "./shared/terminal/text.ts";

type Section = {
  readonly heading: string;
  readonly items: readonly (readonly [term: string, says: string])[];
};

const USAGE = "Usage: edso <command> [options]";
const ABOUT_COMMAND = "Run `edso <command> --help` for a command's options and examples.";

/** Returns the main commands, on one screen of 24 lines. */
export function overviewText(columns = NARROW_COLUMNS): string {
  const lines = [
    USAGE,
    "Peer-to-peer energy sharing for neighbourhoods.",
    ...sectionTexts(commandSections(false), columns),
    ABOUT_COMMAND,
    "Run `edso help --all` for all commands, and `edso --version` for the version.",
    "On a gateway, use `sudo -u edso`, or `sudo` for doctor, logs and update.",
    "The manual is at /manual in the web UI, which `edso page` also serves.",
  ];
  return wrapped(`${lines.join("\n")}\n`, columns);
}

/** Returns all commands and the shared options. */
export function fullOverviewText(columns = NARROW_COLUMNS): string {
  const options = SHARED_OPTIONS.map(({ flag, says }) => [flag, says] as const);
  const parts = [
    USAGE,
    ...sectionTexts(commandSections(true), columns),
    ...sectionTexts([{ heading: "Options that many commands share", items: options }], columns),
    ABOUT_COMMAND,
  ];
  return wrapped(`${parts.join("\n\n")}\n`, columns);
}

function commandSections(isFull: boolean): readonly Section[] {
  const sections = COMMAND_GROUPS.map(({ heading, commands }) => ({
    heading,
    items: commands
      .filter(({ isMain }) => isMain || isFull)
      .map(({ name, summary }) => [name, summary] as const),
  }));
  return sections.filter(({ items }) => items.length > 0);
}

function sectionTexts(sections: readonly Section[], columns: number): readonly string[] {
  const width = Math.max(...sections.flatMap(({ items }) => items.map(([term]) => term.length)));
  return sections.map(({ heading, items }) =>
    [`${heading}:`, ...items.map(([term, says]) => helpItem(term, width, says, columns))].join("\n"),
  );
}
