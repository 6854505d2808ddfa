/**
 * Stores each change of the accounts whole or not at all, also across processes.
 *
 * The new contents of all files wait in a folder of their own. Creating the next entry of the history commits them, and
 * only one process can create it. They are then renamed into place, by their writer or else by the next process that
 * opens the accounts. docs/contributing/decisions.md says why this is not a database.
 */

import { existsSync } from "node:fs";
import { link, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { hashOf } from "../../core/hash.ts";
import {
  makeDirectoryDurably,
  renameWhenClosed,
  replaceAtomically,
  syncDirectory,
} from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { BILL_FILE_NAME } from "../policy/billFileName.ts";
import {
  type Action,
  entryNumbers,
  entryPath,
  HISTORY_DIRECTORY,
  type HistoryEntry,
  historyEntry,
  readEntry,
} from "./accountsHistory.ts";
import {
  type AccountsChange,
  MAX_ARCHIVE_BYTES,
  namesIn,
  readableJson,
  type Staging,
  versionOfPath,
} from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

/** Matches the folder of an attempt, with its entry's number. The dot keeps it out of backups and the neighbours' copy. */
const ATTEMPT = /^\.change-(\d+)-[0-9a-f-]+$/;
/** Caches, the records of e-mails and unfinished files, on which no change depends. */
const NOT_IN_REVISION = /^(sheets|waiting|mail|revisions\.json|payments\.json)$|^\.|\.new$/;

/** The state of the stored accounts. `number` is that of the newest entry, and `text` differs after every write. */
export type Revision = { readonly number: number; readonly text: string };

/** The accounts at the revision that a command or a request has read. They take one change, and are then outdated. */
export class AccountsStore {
  readonly dataDirectory: string;
  readonly #nowMs: () => number;
  readonly #revision: Revision;

  constructor(dataDirectory: string, revision: Revision, nowMs: () => number) {
    this.dataDirectory = dataDirectory;
    this.#revision = revision;
    this.#nowMs = nowMs;
  }

  /** Returns false if the accounts have changed since they were read. @throws FileError */
  async isCurrent(): Promise<boolean> {
    return (await readRevision(this.dataDirectory)).text === this.#revision.text;
  }

  /**
   * Stores the files that `stage` prepares, and an entry for `action`.
   *
   * @returns false if the accounts have changed since they were read. Nothing is stored then.
   * @throws FileError
   */
  async commit(action: Action, stage: Staging): Promise<boolean> {
    const { dataDirectory } = this;
    if (!(await this.isCurrent())) return false;
    const number = this.#revision.number + 1;
    const change: AccountsChange = { dataDirectory, number, files: new Map() };
    await stage(change);
    const attempt = `.change-${number}-${crypto.randomUUID()}`;
    const files: HistoryEntry["files"] = [];
    for (const path of change.files.keys())
      files.push({ path, replaces: await hashAt(join(dataDirectory, path)) });
    const entry = { number, atMs: this.#nowMs(), action, attempt, files };
    if (!(await commitEntry(change, entry))) return false;
    // This completes the change, and discards what stopped writers have left.
    await readRevision(dataDirectory);
    return isInPlace(change);
  }
}

/** Call this before reading any file of the accounts. @throws as {@link readRevision} */
export async function openAccountsStore(dataDirectory: string, nowMs: () => number): Promise<AccountsStore> {
  return new AccountsStore(dataDirectory, await readRevision(dataDirectory), nowMs);
}

/** Makes a change that no preview has shown, on whichever revision is current. @throws FileError */
export async function changeAccounts(
  dataDirectory: string,
  nowMs: () => number,
  action: Action,
  stage: Staging,
): Promise<void> {
  // Each failure means that another change has succeeded.
  while (!(await (await openAccountsStore(dataDirectory, nowMs)).commit(action, stage)));
}

/**
 * Completes a committed change whose writer has stopped, and returns the revision. It reads no file otherwise.
 *
 * @throws FileError
 */
export async function readRevision(dataDirectory: string): Promise<Revision> {
  // The number is read first, so that every change up to it is complete afterwards.
  const [number = 0] = await entryNumbers(dataDirectory);
  for (const name of await namesIn(join(dataDirectory, ACCOUNTS_DIRECTORY))) {
    const wanted = Number(ATTEMPT.exec(name)?.[1]);
    if (wanted <= number) await finish(dataDirectory, name, await readEntry(dataDirectory, wanted));
  }
  // The times of the files and folders show what a person or an earlier release has written.
  const names = await namesIn(join(dataDirectory, ACCOUNTS_DIRECTORY));
  const paths = names
    .filter((name) => !NOT_IN_REVISION.test(name))
    .map((name) => `${ACCOUNTS_DIRECTORY}/${name}`);
  const versions = [BILL_FILE_NAME, ...paths.sort()].map((path) => versionOfPath(join(dataDirectory, path)));
  return { number, text: [number, ...versions].join() };
}

/** Returns false if another process has created the entry first. */
async function commitEntry({ dataDirectory, files }: AccountsChange, entry: HistoryEntry): Promise<boolean> {
  const path = join(dataDirectory, entryPath(entry.number));
  const folder = join(dataDirectory, ACCOUNTS_DIRECTORY, entry.attempt);
  const text = readableJson(path, historyEntry, entry, "make the change in several parts");
  try {
    await makeDirectoryDurably(folder);
    for (const [at, content] of [...files.values()].entries())
      await replaceAtomically(join(folder, `${at}`), content);
    await replaceAtomically(join(folder, "entry"), text);
    await syncDirectory(folder);
    // A folder that is created after the commit could find the disk full.
    for (const one of [entryPath(entry.number), ...files.keys()])
      await makeDirectoryDurably(dirname(join(dataDirectory, one)));
    await link(join(folder, "entry"), path);
  } catch (cause) {
    await rm(folder, { recursive: true, force: true }).catch(() => {});
    // The process that has created the entry also removes this folder, so any step above can fail for that reason.
    if (existsSync(path)) return false;
    throw unwritable(path, cause);
  }
  return true;
}

/** Renames the files of an attempt into place if its entry was created, and otherwise discards them. */
async function finish(dataDirectory: string, attempt: string, entry: HistoryEntry): Promise<void> {
  const folder = join(dataDirectory, ACCOUNTS_DIRECTORY, attempt);
  const isCommitted = entry.attempt === attempt && !(await isOvertaken(dataDirectory, entry));
  const paths = isCommitted ? entry.files.map(({ path }) => join(dataDirectory, path)) : [];
  try {
    if (isCommitted) await syncDirectory(join(dataDirectory, HISTORY_DIRECTORY));
    // A file that is missing was renamed by another process, which can therefore never undo a later change.
    for (const [at, path] of paths.entries())
      await renameWhenClosed(join(folder, `${at}`), path).catch(unlessMissing);
    for (const directory of new Set(paths.map((path) => dirname(path)))) await syncDirectory(directory);
  } catch (cause) {
    throw unwritable(folder, cause);
  }
  // An attempt that has lost may still be writing there, and then removes the folder itself.
  await rm(folder, { recursive: true, force: true }).catch(() => {});
}

/**
 * Returns true if a person, or an earlier release after a rollback, has written a file that still waits to be replaced.
 * Nobody was told that the interrupted change is stored, so the later write wins.
 */
async function isOvertaken(dataDirectory: string, { attempt, files }: HistoryEntry): Promise<boolean> {
  for (const [at, { path, replaces }] of files.entries()) {
    const isOther = (await hashAt(join(dataDirectory, path))) !== replaces;
    if (isOther && existsSync(join(dataDirectory, ACCOUNTS_DIRECTORY, attempt, `${at}`))) return true;
  }
  return false;
}

/** Returns false if an edit in the moment of the commit has overtaken it. A later change proves that it was complete. */
async function isInPlace({ dataDirectory, number, files }: AccountsChange): Promise<boolean> {
  for (const [path, content] of files)
    if ((await hashAt(join(dataDirectory, path))) !== hashOf(Buffer.from(content)))
      return existsSync(join(dataDirectory, entryPath(number + 1)));
  return true;
}

async function hashAt(path: string): Promise<string | null> {
  return existsSync(path) ? hashOf(await readInputFile(path, MAX_ARCHIVE_BYTES)) : null;
}

function unlessMissing(cause: NodeJS.ErrnoException): void {
  if (cause.code !== "ENOENT") throw cause;
}

function unwritable(path: string, cause: unknown): FileError {
  const errno = (cause as NodeJS.ErrnoException).code ?? "";
  return new FileError("CLI_FILE_UNWRITABLE", { path, errno }, cause);
}
