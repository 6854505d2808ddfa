/**
 * Compares this gateway with a copy that another SD card has made of it, as after a restore from an older backup.
 *
 * @source docs/reference/protocol/copies.md, "Which copy may be replaced"
 */

import { createHash, type Hash } from "node:crypto";
import { dirname, join } from "node:path";
import { isBeforeRestoredBackup } from "../../config/stored/copyLineageFile.ts";
import { createDurably, makeDirectoryDurably } from "../../files/durableFile.ts";
import type { ReadableCopy } from "../../ports/copies.ts";
import type { CopySource } from "./copyBlocks.ts";
import { openSecret } from "./copyKey.ts";
import { LEDGER_EXPORT, readPiece } from "./fullContents.ts";
import { openCopy } from "./openCopy.ts";
import type { OpenedBackup } from "./openedBackup.ts";

const ARCHIVE = /^statements\//;
/** A site's daily summaries outlive their blocks, and a small backup lacks them. */
const SHEET = /^accounts\/sheets\//;
/** A gateway computes or fetches these again, or its statement archives have its part of them. */
const DERIVED = /^(differences\/|accounts\/payments\.json$|mismatch-reports\.cbor$)/;

/**
 * Adds the statement archives that the data directory lacks. Returns true if replacing the copy then loses nothing,
 * because the gateway has each other file, or was restored from a backup that has a later state of them.
 *
 * @throws AppError `BACKUP_DAMAGED` if a block is unavailable
 */
export async function takeFromCopy(
  copy: ReadableCopy,
  key: Uint8Array,
  dataDirectory: string,
  own: readonly CopySource[],
): Promise<boolean> {
  const isOutdated = isBeforeRestoredBackup(dataDirectory, copy.index.head);
  if (openSecret(key, copy.index) === null) return isOutdated;
  // A ledger cannot be compared in segments.
  if (copy.index.head.height > 0 && !isOutdated) return false;

  const sources = new Map(own.map((source) => [source.path, source]));
  let hasAll = true;
  for await (const [path, pieces] of filesOf(await openCopy(copy, key, "a neighbour's copy"))) {
    const source = sources.get(path);
    if (ARCHIVE.test(path)) {
      if (source === undefined) await addFile(join(dataDirectory, path), pieces);
    } else if (SHEET.test(path)) {
      hasAll &&= source !== undefined;
    } else if (!isOutdated && !DERIVED.test(path)) {
      hasAll &&= source !== undefined && (await digestOf(source.content())) === (await digestOf(pieces));
    }
  }
  return hasAll;
}

async function addFile(path: string, pieces: readonly Uint8Array[]): Promise<void> {
  await makeDirectoryDurably(dirname(path));
  await createDurably(path, Buffer.concat(pieces));
}

/** Leaves out the ledger, which would not fit the memory. */
async function* filesOf(backup: OpenedBackup): AsyncGenerator<readonly [string, Uint8Array[]], void> {
  for (const [path, content] of backup.contents.files) yield [path, [content]];

  let file: readonly [string, Uint8Array[]] | null = null;
  for await (const record of backup.records()) {
    const [path, content] = readPiece(record, backup.path);
    if (path === LEDGER_EXPORT) break;
    if (file !== null && file[0] !== path) yield file;
    if (file === null || file[0] !== path) file = [path, []];
    file[1].push(content);
  }
  if (file !== null) yield file;
}

async function digestOf(content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<string> {
  const hash: Hash = createHash("sha256");
  for await (const piece of content) hash.update(piece);
  return hash.digest("hex");
}
