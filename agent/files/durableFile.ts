/**
 * Writes files so that a power cut leaves each one either complete or as it was before. New content goes into a
 * temporary file, which is flushed and then renamed. A flush of the directory makes the new name durable.
 */
import { constants } from "node:fs";
import { link, mkdir, open, rename, rm } from "node:fs/promises";
import { dirname, resolve } from "node:path";

/** Only the agent's user may read the agent's files. */
const FILE_MODE = 0o600;
const DIRECTORY_MODE = 0o700;
/** Windows gives these errors while a program, such as a virus scanner, has one of a rename's files open. */
const IN_USE: readonly unknown[] = ["EPERM", "EACCES", "EBUSY"];
/** A file system without permissions, such as the FAT of an SD card, may give these errors for `chmod`. */
const NO_PERMISSIONS: readonly unknown[] = ["EPERM", "ENOTSUP", "ENOSYS"];
/** The pauses between the attempts of such a rename. */
const IN_USE_PAUSES_MS = [10, 20, 50, 100, 200, 500, 1_000, 1_000, 2_000];

/** How a file is written. */
export type WriteOptions = {
  /** Permissions of the file, regardless of the umask. The default is 0600. */
  readonly mode?: number;
  /** The file's user and group. Only root can name another user. */
  readonly owner?: { readonly uid: number; readonly gid: number };
  /**
   * Path of the temporary file. With a fixed path, power cuts leave at most one temporary file behind, but the caller
   * must be the only writer. By default every write has a path of its own, so several processes may write at once.
   */
  readonly temporary?: string;
};

let writeCount = 0;

/** Creates or replaces a file. The new content is durable when this returns. */
export async function replaceDurably(
  path: string,
  content: string | Uint8Array,
  options: WriteOptions = {},
): Promise<void> {
  await replaceAtomically(path, content, options);
  await syncDirectory(dirname(path));
}

/**
 * Creates or replaces a file with one flush instead of two. After a power cut, the file may have its previous
 * content.
 */
export async function replaceAtomically(
  path: string,
  content: string | Uint8Array,
  options: WriteOptions = {},
): Promise<void> {
  await renameWhenClosed(await writeTemporary(path, content, options), path);
}

/**
 * Creates a file, and never replaces one.
 *
 * @returns false when the file exists already
 */
export async function createDurably(path: string, content: string | Uint8Array): Promise<boolean> {
  const temporary = await writeTemporary(path, content, {});
  try {
    await link(temporary, path);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "EEXIST") return false;
    throw error;
  } finally {
    await rm(temporary, { force: true });
  }
  await syncDirectory(dirname(path));
  return true;
}

/** Renames a file or directory within its parent directory. The caller must have flushed its content. */
export async function renameDurably(from: string, to: string): Promise<void> {
  await renameWhenClosed(from, to);
  await syncDirectory(dirname(to));
}

/** Renames without a flush. On Windows, it waits up to five seconds for other programs to close the files. */
export async function renameWhenClosed(from: string, to: string): Promise<void> {
  for (const pauseMs of process.platform === "win32" ? IN_USE_PAUSES_MS : []) {
    try {
      return await rename(from, to);
    } catch (error) {
      if (!IN_USE.includes((error as NodeJS.ErrnoException).code)) throw error;
    }
    await new Promise((resume) => setTimeout(resume, pauseMs));
  }
  await rename(from, to);
}

/** Removes a file, if it exists. */
export async function removeDurably(path: string): Promise<void> {
  await rm(path, { force: true });
  await syncDirectory(dirname(path));
}

/** Creates a directory and its missing parents with mode 0700. An existing directory costs no flush. */
export async function makeDirectoryDurably(path: string): Promise<void> {
  const directory = resolve(path);
  const firstCreated = await mkdir(directory, { recursive: true, mode: DIRECTORY_MODE });
  if (firstCreated !== undefined) await syncDirectories(dirname(directory), dirname(firstCreated));
}

/** Flushes a directory, so that the names in it survive a power cut. */
export async function syncDirectory(path: string): Promise<void> {
  // Windows refuses to flush a directory that is open for reading.
  if (process.platform === "win32") return;
  const directory = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  await directory.sync().finally(() => directory.close());
}

/** Flushes the directory `from` and its parents, up to and including `upTo`. Both paths are absolute. */
export async function syncDirectories(from: string, upTo: string): Promise<void> {
  for (let path = from; ; path = dirname(path)) {
    await syncDirectory(path);
    if (path === upTo || path === dirname(path)) return;
  }
}

/** Flushes a file that a library has written without flushing it. */
export async function syncFile(path: string): Promise<void> {
  // Windows flushes only a file that is open for writing.
  const file = await open(path, process.platform === "win32" ? "r+" : "r");
  await file.sync().finally(() => file.close());
}

async function writeTemporary(
  path: string,
  content: string | Uint8Array,
  { mode = FILE_MODE, owner, temporary = uniquePathBeside(path) }: WriteOptions,
): Promise<string> {
  await rm(temporary, { force: true });
  const file = await open(temporary, "wx", mode);
  try {
    await file.writeFile(content);
    if (owner !== undefined) await file.chown(owner.uid, owner.gid);
    await file.chmod(mode).catch((error: NodeJS.ErrnoException) => {
      if (!NO_PERMISSIONS.includes(error.code)) throw error;
    });
    await file.sync();
  } catch (error) {
    // A full disk would otherwise collect one temporary file for each attempt.
    await rm(temporary, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  return temporary;
}

function uniquePathBeside(path: string): string {
  writeCount += 1;
  return `${path}.${process.pid}-${writeCount}.new`;
}
