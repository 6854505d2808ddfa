/** Stores the days on which a street's homes have passed from one household to the next. */

import { join } from "node:path";
import * as z from "zod";
import { type AccountsChange, readAccountsJson, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/moves.json`;

/** From the Unix time `atMs` on, the account `next` pays for the home in place of the account `former`. */
export const streetMove = z.object({ former: z.string(), next: z.string(), atMs: z.int() });
export type StreetMove = Readonly<z.infer<typeof streetMove>>;

const schema = z.object({ moves: z.array(streetMove).default([]) });

/**
 * Reads all moves, oldest first.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged
 */
export async function readStreetMoves(dataDirectory: string): Promise<readonly StreetMove[]> {
  return (await readAccountsJson(join(dataDirectory, FILE), schema, "and enter the days of the moves again"))
    .moves;
}

export function stageStreetMoves(change: AccountsChange, moves: readonly StreetMove[]): void {
  const sorted = moves.toSorted((one, other) => one.atMs - other.atMs);
  stageJson(change, FILE, schema, { moves: sorted }, "delete the oldest entries");
}
