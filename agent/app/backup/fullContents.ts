/**
 * The contents of a streamed backup. A small one adds the accounts to the gateway's own files, and a full one also
 * adds the ledger and the files that no other gateway has.
 * It is a sequence of records, each preceded by its length as four bytes in big-endian order.
 *
 *     first record   the gateway's own files
 *     other records  CBOR [path, bytes]; consecutive records with one path are the pieces of one file
 */

import { createReadStream, type Dirent, existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { ACCOUNTS_PATH, listAccountsFiles } from "../../config/stored/accountsFiles.ts";
import { COMMUNITY_DIRECTORY, SHARES_FILE } from "../../config/stored/communityFile.ts";
import { bytes, decode, encode, text, tuple } from "../../core/codec.ts";
import { AppError } from "../failures/appError.ts";
import { SETTINGS_FILES } from "./contents.ts";
import { MAX_SEALED_BYTES } from "./sealedFile.ts";
import { damaged } from "./sealing.ts";

/** The path under which the ledger is stored, in the form of `edso ledger export --format cbor`. */
export const LEDGER_EXPORT = "ledger.export";

/** A piece of one file, with the file's path relative to the data directory. */
export type FilePiece = readonly [path: string, content: Uint8Array];

/**
 * The agent may run during a backup. Daily totals and waiting payments are read before the ledger, so that none is
 * ahead of it or missing from both. Statements and bills are read after it, so that none that it needs is missing.
 */
export const BEFORE_LEDGER = [".", "grid-admin", "accounts/sheets", "accounts/waiting", "records"];
export const AFTER_LEDGER = ["statements", "differences"];
const FOLDERS = [...BEFORE_LEDGER.slice(1), ...AFTER_LEDGER].join("|");
/**
 * The only paths that a backup may contain, so that a restore cannot write anywhere else. Unfinished files
 * end in `.new` and are excluded.
 */
const PATH = new RegExp(
  `^(ledger\\.export|points\\.tx|(changes|mismatch-reports)\\.cbor|directory\\.(key|sealed)|(${FOLDERS})/\\w[\\w.-]*(?<!\\.new))$|${ACCOUNTS_PATH.source}|^${COMMUNITY_DIRECTORY}/(shares\\.csv$|${ACCOUNTS_PATH.source.slice(1)})`,
);
const MAX_PATH_CHARACTERS = 300;
const PIECE_BYTES = 1_048_576;
const LENGTH_BYTES = 4;

const pieceDecoder = tuple(text(MAX_PATH_CHARACTERS, PATH), bytes(0, PIECE_BYTES));

/**
 * Yields the bytes of all records of a full backup.
 *
 * @param small the encoded contents of the small backup
 * @param ledger the bytes of the exported ledger
 * @param onFile is called with the path of each included file
 * @throws AppError `CLI_FILE_UNREADABLE`
 */
export async function* encodeFullContents(
  small: Uint8Array,
  dataDirectory: string,
  ledger: AsyncIterable<Uint8Array>,
  onFile: (path: string) => void,
): AsyncGenerator<Uint8Array, void> {
  yield withLength(small);
  yield* pathRecords(dataDirectory, await folderPaths(dataDirectory, BEFORE_LEDGER), onFile);
  yield* fileRecords(LEDGER_EXPORT, ledger);
  yield* pathRecords(dataDirectory, await folderPaths(dataDirectory, AFTER_LEDGER), onFile);
  yield* pathRecords(dataDirectory, await accountsPaths(dataDirectory), onFile);
}

/** Like {@link encodeFullContents}, for a small backup with the files of {@link accountsPaths}. */
export async function* encodeWithAccounts(
  small: Uint8Array,
  dataDirectory: string,
  onFile: (path: string) => void,
): AsyncGenerator<Uint8Array, void> {
  yield withLength(small);
  yield* pathRecords(dataDirectory, await accountsPaths(dataDirectory), onFile);
}

/** Returns the files of the accounts that are not in the first record, and those of a community. */
export async function accountsPaths(dataDirectory: string): Promise<readonly string[]> {
  const pathsIn = async (directory: string) => (await listAccountsFiles(directory)).map(({ path }) => path);
  const directory = join(dataDirectory, COMMUNITY_DIRECTORY);
  const community = existsSync(directory) ? [SHARES_FILE, ...(await pathsIn(directory))] : [];
  return [
    ...(await pathsIn(dataDirectory)).filter((path) => !SETTINGS_FILES.includes(path)),
    ...community.map((path) => join(COMMUNITY_DIRECTORY, path)),
  ].sort();
}

/**
 * Splits decrypted content into its records.
 *
 * @throws AppError `BACKUP_DAMAGED`
 */
export async function* recordsOf(
  content: AsyncIterable<Uint8Array>,
  path: string,
): AsyncGenerator<Uint8Array, void> {
  let rest = Buffer.alloc(0);
  for await (const piece of content) {
    rest = Buffer.concat([rest, piece]);
    while (rest.length >= LENGTH_BYTES) {
      const end = LENGTH_BYTES + rest.readUInt32BE();
      if (end > MAX_SEALED_BYTES) throw damaged(path, "a record is longer than any that edso writes");
      if (end > rest.length) break;
      yield Uint8Array.from(rest.subarray(LENGTH_BYTES, end));
      rest = rest.subarray(end);
    }
  }
  if (rest.length > 0) throw damaged(path, "its last record is incomplete");
}

/** Reads a record after the first. @throws AppError `BACKUP_DAMAGED` */
export function readPiece(record: Uint8Array, path: string): FilePiece {
  const read = decode(record, pieceDecoder, MAX_SEALED_BYTES);
  if (read.kind === "accept") return read.value;
  throw damaged(path, `it contains a file that does not belong to a gateway (${read.code})`);
}

/** Lists the files of these folders that a backup may contain, without the accounts. */
export async function folderPaths(
  dataDirectory: string,
  folders: readonly string[],
): Promise<readonly string[]> {
  const paths: string[] = [];
  for (const folder of folders) {
    const entries: readonly Dirent[] = await readdir(join(dataDirectory, folder), {
      withFileTypes: true,
    }).catch((cause: unknown) => unlessGone(join(dataDirectory, folder), cause));
    const found = entries.filter((entry) => !entry.isDirectory()).map(({ name }) => join(folder, name));
    paths.push(...found.sort());
  }
  return paths.filter((one) => one !== LEDGER_EXPORT && PATH.test(one) && !ACCOUNTS_PATH.test(one));
}

async function* pathRecords(
  dataDirectory: string,
  paths: readonly string[],
  onFile: (path: string) => void,
): AsyncGenerator<Uint8Array, void> {
  for (const path of paths) {
    try {
      yield* fileRecords(path, createReadStream(join(dataDirectory, path)));
      onFile(path);
    } catch (cause) {
      unlessGone(join(dataDirectory, path), cause);
    }
  }
}

/** Yields the records of one file. An empty file becomes one empty piece. */
async function* fileRecords(
  path: string,
  content: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void> {
  let isEmpty = true;
  for await (const piece of content)
    for (let at = 0; at < piece.length; at += PIECE_BYTES) {
      isEmpty = false;
      yield withLength(encode([path, piece.subarray(at, at + PIECE_BYTES)]));
    }
  if (isEmpty) yield withLength(encode([path, new Uint8Array()]));
}

/**
 * Ignores a missing path, because a folder may not exist and the running agent may remove a file. Any other
 * error aborts the backup.
 */
export function unlessGone(path: string, cause: unknown): readonly never[] {
  const errno = (cause as NodeJS.ErrnoException).code ?? "";
  if (errno === "ENOENT") return [];
  throw new AppError("CLI_FILE_UNREADABLE", { path, errno }, cause);
}

function withLength(record: Uint8Array): Uint8Array {
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(record.length);
  return Buffer.concat([length, record]);
}
