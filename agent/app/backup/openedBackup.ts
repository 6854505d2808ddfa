/** What a restore reads, whichever format the backup has. */

import type { CopyHead } from "../../core/records/backupCopy.ts";
import type { BackupContents } from "./contents.ts";

/** An authenticated backup. */
export type OpenedBackup = {
  readonly path: string;
  readonly isFull: boolean;
  /** Is present if the backup is a copy that the gateway made by itself. */
  readonly copy?: CopyHead;
  readonly contents: BackupContents;
  /** Reads the records that follow the contents. */
  records(): AsyncGenerator<Uint8Array, void>;
};
