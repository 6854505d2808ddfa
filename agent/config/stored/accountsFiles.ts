/**
 * Lists the files that make up the accounts, and stores which of their revisions this data directory continues.
 *
 * @source docs/reference/protocol/treasurer.md, "Revisions"
 */

import { existsSync } from "node:fs";
import { readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod";
import { makeDirectoryDurably, renameDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { BILL_FILE_NAME } from "../policy/billFileName.ts";
import { readAccountsJson, writeAccountsJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

export const REVISIONS_FILE = `${ACCOUNTS_DIRECTORY}/revisions.json`;
/** Exists while edso may create no SEPA file, because the records of earlier ones were lost. */
export const UNRECONCILED_FILE = `${ACCOUNTS_DIRECTORY}/unreconciled`;
/** The GridAdmin's signature for the gateway that writes these accounts. */
export const CONFIRMATION_FILE = `${ACCOUNTS_DIRECTORY}/confirmation`;
/** Holds the number of SEPA files that a handover or a restore brought, if there may have been more. */
export const UNCHECKED_HANDOVER_FILE = `${ACCOUNTS_DIRECTORY}/unchecked-handover`;
/** Holds the number of SEPA files that came from an unconfirmed treasurer, and so vouch for no IBAN. */
export const UNCHECKED_IBANS_FILE = `${ACCOUNTS_DIRECTORY}/unchecked-ibans`;
/** The settings of an unconfirmed treasurer that a take-over has not adopted. */
export const FORMER_SETTINGS_FILE = `${ACCOUNTS_DIRECTORY}/former-bill.yaml`;
/** Holds the number of SEPA files that a restore brought. {@link passOnRestore} or a take-over removes it. */
export const RESTORED_FILE = "restored";
/** The encrypted copy of the street's accounts, on the treasurer's gateway and on its holders. */
export const COPY_DIRECTORY = "accounts-copy";
/** The bills that this household has fetched from the treasurer's gateway. */
export const OWN_BILLS_DIRECTORY = "own-bills";
/** The treasurer's lists of each household's bills, and the households' confirmations. */
export const BILL_LISTS_DIRECTORY = "bill-lists";
/** Matches the paths of the accounts, without caches, unfinished files and {@link REVISIONS_FILE}. */
export const ACCOUNTS_PATH =
  /^(bill\.yaml|accounts\/(?!(sheets|waiting)\/|revisions\.json$)(\w[\w.-]*\/){0,3}\w[\w.-]*(?<!\.new))$/;

/** A file of the accounts. `path` is relative to the data directory, and `version` changes with every write. */
export type AccountsFile = { readonly path: string; readonly size: number; readonly version: string };

const hex = z.string().regex(/^[0-9a-f]{64}$/);
const revisionsFile = z.object({ secret: hex, digests: z.array(hex) });

/** The secret of the revisions' digests, and the digests of the newest revisions that led to the stored files. */
export type KnownRevisions = z.infer<typeof revisionsFile>;

/**
 * Lists the files of the accounts, least recently written first.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export async function listAccountsFiles(dataDirectory: string): Promise<readonly AccountsFile[]> {
  const unlessGone = (path: string) => (cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT") return null;
    throw new FileError("CLI_FILE_UNREADABLE", { path, errno: cause.code ?? "" }, cause);
  };
  const paths: string[] = [BILL_FILE_NAME, ACCOUNTS_DIRECTORY];
  const files: (AccountsFile & { at: number })[] = [];
  for (const path of paths) {
    const place = join(dataDirectory, path);
    const found = await stat(place).catch(unlessGone(place));
    if (found?.isFile() && ACCOUNTS_PATH.test(path))
      files.push({
        path,
        size: found.size,
        at: found.mtimeMs,
        version: `${found.ino} ${found.size} ${found.ctimeMs}`,
      });
    if (found?.isDirectory() && ACCOUNTS_PATH.test(`${path}/file`))
      for (const name of (await readdir(place).catch(unlessGone(place))) ?? []) paths.push(`${path}/${name}`);
  }
  return files.sort((one, other) => one.at - other.at);
}

/** Returns true if the accounts come from a backup, and still have the note of that restore. */
export function isRestored(dataDirectory: string): boolean {
  return existsSync(join(dataDirectory, RESTORED_FILE));
}

/** Moves the note of a restore into the accounts, where it also reaches any later treasurer. */
export async function passOnRestore(dataDirectory: string): Promise<void> {
  if (!isRestored(dataDirectory)) return;
  await makeDirectoryDurably(join(dataDirectory, ACCOUNTS_DIRECTORY));
  await renameDurably(join(dataDirectory, RESTORED_FILE), join(dataDirectory, UNCHECKED_HANDOVER_FILE));
}

export function forgetRestore(dataDirectory: string): Promise<void> {
  return rm(join(dataDirectory, RESTORED_FILE), { force: true });
}

export function issuedBillPath(dataDirectory: string, hash: string): string {
  return join(dataDirectory, ACCOUNTS_DIRECTORY, "bills", `${hash}.json`);
}

/** Returns true if this gateway has written the accounts as the treasurer, or has taken them over. */
export function hasKnownRevisions(dataDirectory: string): boolean {
  return existsSync(join(dataDirectory, REVISIONS_FILE));
}

export function hasAccounts(dataDirectory: string): boolean {
  return [BILL_FILE_NAME, ACCOUNTS_DIRECTORY].some((name) => existsSync(join(dataDirectory, name)));
}

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readKnownRevisions(dataDirectory: string): Promise<KnownRevisions | null> {
  if (!hasKnownRevisions(dataDirectory)) return null;
  const without = "and run `edso street treasurer take-over`";
  return readAccountsJson(join(dataDirectory, REVISIONS_FILE), revisionsFile, without);
}

export function writeKnownRevisions(dataDirectory: string, known: KnownRevisions): Promise<void> {
  return writeAccountsJson(join(dataDirectory, REVISIONS_FILE), revisionsFile, known);
}
