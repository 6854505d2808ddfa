/** Stores what the treasurer has decided about doubtful bills. */

import { join } from "node:path";
import * as z from "zod";
import { type AccountsChange, readAccountsJson, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/decisions.json`;

const decision = z.object({
  number: z.int(),
  /** `cents` is what the doubt's bill gets, in that bill's currency. It is positive for a charge. */
  doubts: z.array(z.object({ id: z.string(), account: z.string(), cause: z.string(), cents: z.int() })),
  /** Present if later doubts of these accounts and causes get their proposed amount, or change nothing. */
  always: z.enum(["accept", "keep"]).optional(),
  isUndone: z.literal(true).optional(),
});

export type Decision = Readonly<z.infer<typeof decision>>;

const schema = z.object({ decisions: z.array(decision).default([]) });

/**
 * Reads all decisions, oldest first.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged
 */
export async function readDecisions(dataDirectory: string): Promise<readonly Decision[]> {
  const without = "and decide the open doubts again";
  return (await readAccountsJson(join(dataDirectory, FILE), schema, without)).decisions;
}

/** Stores a decision in place of the one with its number, or after all others. */
export async function storeDecision(change: AccountsChange, stored: Decision): Promise<void> {
  const others = (await readDecisions(change.dataDirectory)).filter(({ number }) => number !== stored.number);
  const decisions = [...others, stored].sort((one, other) => one.number - other.number);
  stageJson(change, FILE, schema, { decisions }, "delete the oldest entries");
}
