/**
 * Finds the accounts that a gateway stores, and deletes a former treasurer's. The names are repeated here, so that the agent need
 * not load the code that reads these files.
 *
 * @source docs/reference/protocol/treasurer.md, "A former treasurer"
 */

import { existsSync, readdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { renameDurably, syncDirectory } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";

/** A take-over unpacks the copy here. The folder exists for as long as a take-over runs. */
export const INCOMING = "accounts-incoming";

const ACCOUNTS = "accounts";
/** The accounts have this name while they are being deleted. */
const DELETED = "accounts-deleted";
const REPLACED = /^accounts-replaced-\d+$/;
/** Any gateway may have settings and an archive of payments, but only a treasurer has written these. */
const RECORDS = ["history", "tenants.json", "bank-details.json", "bills", "sepa"];
/** What belongs to the accounts outside their folder. The manifest has the keys of the encrypted copy. */
const BESIDE_ACCOUNTS = ["bill.yaml", "mail-password.json", "bill-lists", INCOMING, "accounts-copy/manifest"];

/** Returns true if the accounts in the data directory have any recipient, bill or SEPA file. */
export function hasOwnRecords(dataDirectory: string): boolean {
  return RECORDS.some((name) => existsSync(join(dataDirectory, ACCOUNTS, name)));
}

/** Like {@link hasOwnRecords}, but also counts replaced accounts and an unfinished deletion. */
export function hasPersonalData(dataDirectory: string): boolean {
  const isDeleting = existsSync(join(dataDirectory, DELETED));
  return hasOwnRecords(dataDirectory) || isDeleting || replacedAccounts(dataDirectory).length > 0;
}

/** Returns true if the gateway keeps a registered community's accounts that are not handed over. */
export function keepsCommunity(dataDirectory: string): boolean {
  const has = (name: string) => existsSync(join(dataDirectory, "community", ACCOUNTS, name));
  return has("community.json") && !has("handed-over");
}

/** Lists the folders into which a take-over has moved earlier accounts. Each has the form of a data directory. */
export function replacedAccounts(dataDirectory: string): readonly string[] {
  return readdirSync(dataDirectory).filter((name) => REPLACED.test(name));
}

/** @throws FileError `CLI_FILE_UNWRITABLE` */
export async function deleteAccountsFiles(dataDirectory: string): Promise<void> {
  const accounts = join(dataDirectory, ACCOUNTS);
  const remove = async (names: readonly string[]) => {
    for (const name of names) await rm(join(dataDirectory, name), { recursive: true, force: true });
    await syncDirectory(dataDirectory);
  };

  try {
    // One rename ends the accounts, so that a power cut never leaves a part that looks like all of them.
    if (hasOwnRecords(dataDirectory)) {
      await remove([DELETED]);
      await renameDurably(accounts, join(dataDirectory, DELETED));
    }

    // The renamed folder goes last, because it shows that the deletion is unfinished.
    await remove([ACCOUNTS, ...BESIDE_ACCOUNTS, ...replacedAccounts(dataDirectory)]);
    await remove([DELETED]);
  } catch (cause) {
    const errno = (cause as NodeJS.ErrnoException).code ?? "";
    throw new FileError("CLI_FILE_UNWRITABLE", { path: accounts, errno }, cause);
  }
}
