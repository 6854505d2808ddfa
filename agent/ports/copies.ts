/** The I/O interfaces for the copies of gateways' backups: the own one, and those that this gateway holds. */
import type { Hash } from "../core/hash.ts";
import type { MemberId } from "../core/membership/address.ts";
import type { BackupIndex, CopyHead } from "../core/records/backupCopy.ts";
import type { RecordChannel, RecordFiles } from "./records.ts";
import type { SecondCopyIo } from "./secondCopy.ts";
import type { RunningLedger } from "./treasury.ts";

/** An index, and the means to read its blocks. A block is not yet verified, and is null if it is unavailable. */
export type ReadableCopy = {
  readonly index: BackupIndex;
  block(digest: Hash): Promise<Uint8Array | null>;
};

export type CopyOutcome =
  | { readonly kind: "made" | "unchanged"; readonly index: BackupIndex }
  /** The folder has a copy of another gateway, or one of this gateway that this data directory does not continue. */
  | { readonly kind: "foreign" | "newer"; readonly index: BackupIndex }
  | { readonly kind: "no-code" | "too-large" };

/** The gateway's own copy. */
export interface OwnCopyStore {
  readonly files: RecordFiles;
  hasCode(): boolean;
  /** Returns a text that changes with the contents of the copy. It reads no file. */
  version(): string;
  /** Brings the copy up to date. `folder` is `files`, with the caller's limits. */
  pack(folder: RecordFiles): Promise<CopyOutcome>;
  /** Returns true if this data directory has made the copy, or was restored from it or a later one. */
  continues(head: CopyHead): boolean;
  /** Takes the statement archives that this gateway lacks. Returns true if it then has everything of the copy. */
  takeFrom(copy: ReadableCopy): Promise<boolean>;
  /** Notes durably that this gateway may replace the copy. The next one gets a higher order. */
  supersede(head: CopyHead): Promise<void>;
}

/** The copies of other gateways, each in a folder of its own. */
export interface HeldCopyStore {
  owners(): Promise<readonly MemberId[]>;
  folderOf(owner: MemberId): RecordFiles;
  remove(owner: MemberId): Promise<void>;
}

export type CopiesIo = {
  readonly own: OwnCopyStore;
  readonly held: HeldCopyStore;
  readonly line: RecordChannel;
  /** Is absent unless this gateway reads a site's meters or has chosen a second copy. */
  readonly secondCopy?: SecondCopyIo;
};

export type OpenCopies = (
  ledger: RunningLedger,
  position: () => { readonly epoch: number; readonly height: number },
) => Promise<CopiesIo>;
