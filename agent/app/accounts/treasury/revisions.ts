/** Prepares the revisions that the treasurer's agent signs. */

import { join } from "node:path";
import { hasKnownRevisions, readKnownRevisions } from "../../../config/stored/accountsFiles.ts";
import { versionOfPath } from "../../../config/stored/accountsJsonFile.ts";
import { readRevision } from "../../../config/stored/accountsStore.ts";
import { MAIL_RECORDS_DIRECTORY } from "../../../config/stored/mailFiles.ts";
import type { TreasuryIo } from "../../../ports/treasury.ts";
import { type CopyStore, hasCopy, packCopy } from "./copy.ts";
import { digestOf, type StoredAccounts } from "./storedAccounts.ts";

/** Comparing all files about once a day finds a bill that was edited in place, and a copy that was lost. */
const MAX_SKIPPED_BLOCKS = 96;

/**
 * Returns the function that prepares the next revision. It notes a revision on disk before the agent can sign it, so
 * that after a power cut the ledger never has a revision which this directory does not know.
 */
export function revisionsOf(accounts: StoredAccounts, store: CopyStore): TreasuryIo["nextRevision"] {
  const compare = comparerOf(accounts, store);
  let unchanged: { readonly key: string; skipped: number } | null = null;
  return async (asked) => {
    const { text } = await readRevision(accounts.directory);
    const key = `${text} ${versionOfPath(join(accounts.directory, MAIL_RECORDS_DIRECTORY))} ${JSON.stringify(asked)}`;
    if (unchanged?.key === key && unchanged.skipped < MAX_SKIPPED_BLOCKS) {
      unchanged.skipped += 1;
      return null;
    }
    unchanged = null;
    const revision = await compare(asked);
    // Without its secret, a gateway compares nothing, and gets the secret without a new revision of the files.
    if (revision === null && hasKnownRevisions(accounts.directory)) unchanged = { key, skipped: 0 };
    return revision;
  };
}

/** Compares every file with the newest revision. */
function comparerOf(accounts: StoredAccounts, store: CopyStore): TreasuryIo["nextRevision"] {
  let isTooLarge = false;
  return async ({ newest, readers, isNumbersOnly }) => {
    const known = await readKnownRevisions(accounts.directory);
    if (known === null) return null;
    // The numbers are read first, so that the copy has every bill and SEPA file that the revision counts.
    const numbers = await accounts.numbers();
    const pieces = await accounts.pieces();
    const isChanged = newest === null || digestOf(known, newest.number, pieces) !== newest.digest;
    if (newest !== null) {
      const hasNewNumber = numbers.lastBill > newest.lastBill || numbers.lastSepaFile > newest.lastSepaFile;
      if (!hasNewNumber && isNumbersOnly) return null;
      const isDue =
        hasNewNumber || isChanged || !(isTooLarge || (await hasCopy(store, newest.copy, readers)));
      if (!isDue || !(await accounts.continues(newest))) return null;
    }
    // A revision without a copy still stops an older backup, so a full disk must not prevent it.
    const packed = await packCopy(store, accounts, pieces, readers).catch((error: unknown) =>
      isChanged ? ("changed" as const) : Promise.reject(error),
    );
    isTooLarge = packed === "too-large";
    const copy = packed === "too-large" || packed === "changed" ? null : packed;
    if (copy === null && !isChanged) return null;
    const number = (newest?.number ?? 0) + 1;
    const digest = digestOf(known, number, pieces);
    await accounts.remember(...(newest === null ? [] : [newest.digest]), digest);
    return { number, digest, ...numbers, copy };
  };
}
