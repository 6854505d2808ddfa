/** What the table of commands states about each command and group. */
import type { Command } from "commander";
import type { BaseDependencies } from "./shared/dependencies.ts";

/** One top-level command. */
export type CommandEntry = {
  readonly name: string;
  /** The heading under which it is listed. */
  readonly group: string;
  /** One line that fits beside the name in 80 columns. */
  readonly summary: string;
  /** Set for the few commands that `edso --help` lists. */
  readonly isMain?: true;
  /** Set for a command that describes the other commands, which must then be loaded too. */
  readonly readsAllCommands?: true;
  /** Builds the command, without name and summary. The compiler checks that it gets the dependencies it uses. */
  readonly load: (base: BaseDependencies) => Promise<Command>;
};

/** The commands for one kind of task. */
export type CommandGroup = {
  readonly heading: string;
  readonly commands: readonly CommandEntry[];
};

/** The commands of one group, by name. */
export type Rows = Readonly<Record<string, Omit<CommandEntry, "name" | "group">>>;
