/** Lists the files of a gateway's copy: those of a small backup, and those that no neighbour can send again. */

import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import type { Config } from "../../config/settings/schema.ts";
import { MISMATCH_REPORTS_FILE } from "../../config/stored/mismatchReportsFile.ts";
import { neighboursNoteFile } from "../../config/stored/neighboursNoteFile.ts";
import { hashOf } from "../../core/hash.ts";
import { encodeContents, gatherFiles, readContents } from "./contents.ts";
import type { CopySource } from "./copyBlocks.ts";
import type { CopyLabel } from "./copyKey.ts";
import { accountsPaths, folderPaths, unlessGone } from "./fullContents.ts";
import { newestEntries, refuseIfChanged } from "./makeBackup.ts";

/** These files are computed from blocks, which may be pruned. They are named after their blocks or days. */
export const ARCHIVE_FOLDERS = ["statements", "differences", "accounts/sheets"];
/** The segments of a ledger's export are the files of this folder of a copy, in the order of their names. */
export const LEDGER_SEGMENTS = "ledger/";

export type CopyContents = {
  readonly label: CopyLabel;
  readonly sources: readonly CopySource[];
  /** The newest block of the ledger segments among the sources. */
  readonly height?: number;
  /** Is called once the sources have been read, and throws if they do not belong together. */
  readonly check?: () => Promise<void>;
};

export type CopiedGateway = {
  readonly configFile: string;
  readonly config: Config;
  /** The version of edso. */
  readonly version: string;
};

/**
 * Lists a gateway's files. Their check throws an `AccountsChangedError` if the accounts have changed meanwhile.
 *
 * @param folders the folders to add to a small backup
 * @throws FileError, ConfigError; AppError `BACKUP_DAMAGED` if no restore would accept the files
 */
export async function gatherCopy(
  { configFile, config, version }: CopiedGateway,
  folders: readonly string[] = ARCHIVE_FOLDERS,
): Promise<CopyContents> {
  const { name, dataDirectory } = config;
  const entries = await newestEntries(dataDirectory);
  const files = await gatherFiles(configFile, config);
  readContents(encodeContents({ name, version, files }), configFile);

  const sources = files.map(
    ([path, bytes]): CopySource => ({
      path,
      version: hashOf(bytes),
      size: bytes.length,
      content: () => [bytes],
    }),
  );

  // No neighbour sends the reports of a home that has left, and its last bill needs them.
  const paths = [...(await folderPaths(dataDirectory, folders)), ...(await accountsPaths(dataDirectory))];
  for (const path of new Set([...paths, MISMATCH_REPORTS_FILE]))
    sources.push(...(await fileSource(dataDirectory, path)));

  return {
    label: { name, version, neighboursAt: neighboursNoteFile(dataDirectory).read() },
    sources,
    check: () => refuseIfChanged(dataDirectory, entries),
  };
}

/** Returns nothing for a file that does not exist. */
export async function fileSource(dataDirectory: string, path: string): Promise<readonly CopySource[]> {
  const file = join(dataDirectory, path);
  try {
    const { ino, size, ctimeMs } = await stat(file);
    return [{ path, version: `${ino} ${size} ${ctimeMs}`, size, content: () => createReadStream(file) }];
  } catch (cause) {
    return unlessGone(file, cause);
  }
}
