/** The options that the commands on the server share. */
import type { Command } from "commander";
import { DEFAULT_DATA } from "./dataDirectory.ts";

export type DataFlags = { readonly data?: string; readonly json?: boolean };
export type NewStorageFlags = DataFlags & { readonly databaseUrlFile?: string };

export function withDataOption(command: Command): Command {
  return command.option("--data <dir>", `data directory (default: $EDSO_REGION_DATA, or ${DEFAULT_DATA})`);
}

export function withDataOptions(command: Command): Command {
  return withDataOption(command).option("--json", "print the result as JSON");
}

/** Adds the options of a command that fills a new database. */
export function withNewStorageOptions(command: Command): Command {
  return withDataOptions(command).option(
    "--database-url-file <file>",
    "file with the URL of an empty PostgreSQL or Citus database (default: $EDSO_REGION_DATABASE_URL, or the embedded database)",
  );
}
