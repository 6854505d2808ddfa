/** The copy of its own backup that an agent keeps for its holders. The packer is loaded when it is first needed. */

import { statSync } from "node:fs";
import { join } from "node:path";
import { continuesCopy, noteCopyContinued } from "../../config/stored/copyLineageFile.ts";
import type { OwnCopyStore } from "../../ports/copies.ts";
import type { RecordFiles } from "../../ports/records.ts";
import { storedBackupCode } from "./backupCodeFile.ts";
import type { BackupCopier, GatherContents } from "./backupCopier.ts";

/**
 * Writing a file changes its folder, and each change of the accounts adds to their history. A daily comparison of all
 * files finds the rest, such as a meter definition that was edited in place.
 */
const WATCHED = [
  ...["keys", "enrolment.cbor", "neighbours-at", "owner/gateway.pem", "owner/certificate.pem", "grid-admin"],
  ...[
    "statements",
    "differences",
    "points.tx",
    "bill.yaml",
    "accounts",
    "accounts/history",
    "accounts/sheets",
  ],
  ...["community", "community/accounts", "community/accounts/history"],
];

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
  return {
    files,
    hasCode: () => storedBackupCode(dataDirectory) !== null,
    version: () => watched.map((path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs).join(),
    pack: async () => (await copier()).copyInto(files, contents),
    continues: (head) => continuesCopy(dataDirectory, head),
    takeFrom: async (copy) => {
      const { takeFromCopy } = await import("./takeFromCopy.ts");
      const codeKey = await (await copier()).codeKey();
      return codeKey !== null && takeFromCopy(copy, codeKey.key, dataDirectory, (await contents([])).sources);
    },
    supersede: ({ order }) => noteCopyContinued(dataDirectory, { order }),
  };
}
