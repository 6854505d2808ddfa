/** The copy of its own backup that an agent keeps for its holders. The packer is loaded when it is first needed. */

import { statSync } from "node:fs";
import { join } from "node:path";
import { descendsFromCopy, noteCopyContinued } from "../../config/stored/copyLineageFile.ts";
import type { CopyOutcome, OwnCopyStore } from "../../ports/copies.ts";
import type { RecordFiles } from "../../ports/records.ts";
import { storedBackupCode } from "./backupCodeFile.ts";
import type { BackupCopier, GatherContents } from "./backupCopier.ts";
import { OWNER_PATHS } from "./ownerPaths.ts";

/**
 * Writing a file changes its folder, and each change of the accounts adds to their history. A daily comparison of all
 * files finds the rest, such as a meter definition that was edited in place.
 */
const WATCHED = [
  ...["keys", "enrolment.cbor", "neighbours-at", ...OWNER_PATHS, "grid-admin"],
  ...["statements", "differences", "points.tx", "bill.yaml", "definitions"],
  ...["accounts", "accounts/history", "accounts/mail", "accounts/sheets"],
  ...["community", "community/accounts", "community/accounts/history", "community/accounts/mail"],
];
/** A change of the accounts ends a packing, and the next one usually succeeds. */
const MAX_PACKINGS = 3;

export type OwnCopyModules = {
  readonly dataDirectory: string;
  /** The paths of the settings and the genesis, which may lie outside the data directory. */
  readonly namedFiles: readonly string[];
  readonly files: RecordFiles;
  readonly copier: () => Promise<BackupCopier>;
  readonly contents: GatherContents;
};

export function ownCopyStore(modules: OwnCopyModules): OwnCopyStore {
  const { dataDirectory, namedFiles, files, copier, contents } = modules;
  const watched = [...namedFiles, ...WATCHED.map((path) => join(dataDirectory, path))];
  const takeFrom: OwnCopyStore["takeFrom"] = async (copy) => {
    const { takeFromCopy } = await import("./takeFromCopy.ts");
    const codeKey = await (await copier()).codeKey();
    return codeKey !== null && takeFromCopy(copy, codeKey.key, dataDirectory, (await contents()).sources);
  };
  return {
    files,
    hasCode: () => storedBackupCode(dataDirectory) !== null,
    version: () => watched.map((path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs).join(),
    pack: (folder) => pack(modules, folder),
    continues: (head) => descendsFromCopy(dataDirectory, head),
    takeFrom,
    supersede: ({ order }) => noteCopyContinued(dataDirectory, { order }),
  };
}

async function pack(
  { copier, contents }: Pick<OwnCopyModules, "copier" | "contents">,
  folder: RecordFiles,
): Promise<CopyOutcome> {
  const { AccountsChangedError } = await import("./makeBackup.ts");
  for (let packings = 1; ; packings += 1) {
    try {
      return await (await copier()).copyInto(folder, contents);
    } catch (error) {
      if (!(error instanceof AccountsChangedError) || packings === MAX_PACKINGS) throw error;
    }
  }
}
