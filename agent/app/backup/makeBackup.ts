/** Makes a gateway's backup as a stream, while its agent may keep running. */

import { join } from "node:path";
import type { Config } from "../../config/settings/schema.ts";
import { readRevision } from "../../config/stored/accountsStore.ts";
import { lastCopiedBill, noteCopiedBills } from "../../config/stored/billNumberFiles.ts";
import { COMMUNITY_DIRECTORY } from "../../config/stored/communityFile.ts";
import { neighboursNoteFile } from "../../config/stored/neighboursNoteFile.ts";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import { height } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import { AppError } from "../failures/appError.ts";
import { exportBytes } from "../ledger/exportBytes.ts";
import { headState } from "../ledger/reader/states.ts";
import type { OpenLedger } from "../ledger/source.ts";
import { encodeContents, gatherFiles, KEYS_DIRECTORY, readContents } from "./contents.ts";
import { accountsPaths, encodeFullContents, encodeWithAccounts } from "./fullContents.ts";
import type { ScryptCost } from "./scryptCost.ts";
import { seal } from "./sealedFile.ts";
import { sealStream } from "./sealedStream.ts";
import { FORMATS } from "./sealing.ts";

export type BackupSource = {
  readonly configFile: string;
  readonly config: Config;
  /** The version of edso. */
  readonly version: string;
  readonly scryptCost: ScryptCost;
  readonly nowMs: () => number;
  loadIdentity(directory: string): Promise<Identity>;
};

/** Ends a backup during which the accounts have changed. The same backup can be written again. */
export class AccountsChangedError extends AppError {}

/** The ledger of a full backup. `watch` may wrap its blocks to show the progress. */
export type BackupLedger = OpenLedger & {
  readonly watch?: (items: AsyncIterable<Uint8Array>, blocks: number) => AsyncIterable<Uint8Array>;
};

/** A backup whose first part has been read and checked. */
export type PreparedBackup = {
  /** Yields the encrypted file, and returns what it contains. A `ledger` makes it a full backup. */
  write(passphrase: string, ledger: BackupLedger | null): AsyncGenerator<Uint8Array, WrittenBackup>;
};

export type WrittenBackup = {
  /** The paths of the first part. */
  readonly names: readonly string[];
  /** The paths of the files that follow the first part. */
  readonly paths: readonly string[];
  /** The newest block of a full backup. */
  readonly height: number | null;
  /** Issues a site's bills that have waited for this backup. Call it once the whole file is delivered. */
  noteDelivered(): Promise<void>;
};

/**
 * Reads the gateway's own files. The keys are loaded first, because a backup of keys that the agent would reject is
 * useless.
 *
 * @throws FileError, ConfigError, SignerError
 */
export async function prepareBackup(source: BackupSource): Promise<PreparedBackup> {
  const { config, scryptCost } = source;
  const { dataDirectory } = config;
  await source.loadIdentity(join(dataDirectory, KEYS_DIRECTORY));
  const prepared = await readFirstPart(source);
  return {
    async *write(passphrase, ledger) {
      const isWaitedFor = ledger !== null && Number.isFinite(lastCopiedBill(dataDirectory));
      const lastBill = isWaitedFor ? ((await headState(ledger)).accounts?.bills ?? 0) : 0;

      const isCurrent = (await newestEntries(dataDirectory)) === prepared.entries;
      const { names, entries, first } = isCurrent ? prepared : await readFirstPart(source);
      const paths: string[] = [];
      const onFile = (path: string) => void paths.push(path);
      const part = { entries, first, dataDirectory, passphrase, scryptCost, onFile };
      const newest = yield* ledger === null ? smallFile(part) : fullFile(part, ledger);
      return { names, paths, height: newest, noteDelivered: () => noteCopiedBills(dataDirectory, lastBill) };
    },
  };
}

async function readFirstPart({ configFile, config, version, nowMs }: BackupSource) {
  const { name, dataDirectory } = config;
  const madeAtMs = nowMs();
  const entries = await newestEntries(dataDirectory);
  const neighboursAt = neighboursNoteFile(dataDirectory).read();
  const hasNeighbours = neighboursAt !== null;
  const files = await gatherFiles(configFile, config);
  const first = encodeContents({ name, version, madeAtMs, ...(hasNeighbours && { neighboursAt }), files });
  readContents(first, configFile);
  return { names: files.map(([file]) => file), entries, first };
}

type Part = {
  /** The result of `newestEntries` before the first part was read. */
  readonly entries: string;
  readonly first: Uint8Array;
  readonly dataDirectory: string;
  readonly passphrase: string;
  readonly scryptCost: ScryptCost;
  readonly onFile: (path: string) => void;
};

async function* smallFile({
  entries,
  first,
  dataDirectory,
  passphrase,
  scryptCost,
  onFile,
}: Part): AsyncGenerator<Uint8Array, null> {
  if ((await accountsPaths(dataDirectory)).length === 0) yield await seal(first, passphrase, scryptCost);
  else
    yield* sealStream(
      unlessChanged(encodeWithAccounts(first, dataDirectory, onFile), dataDirectory, entries),
      passphrase,
      scryptCost,
      FORMATS.withAccounts,
    );
  return null;
}

async function* fullFile(
  { entries, first, dataDirectory, passphrase, scryptCost, onFile }: Part,
  { source, context, watch }: BackupLedger,
): AsyncGenerator<Uint8Array, number> {
  const head = await source.head();
  const newest = head?.height ?? 0;
  const base = height(head?.base ?? 0);
  const items = exportBytes(source, context, { from: 1, to: newest, base });
  const ledger = watch?.(items, newest - base) ?? items;
  const contents = encodeFullContents(first, dataDirectory, ledger, onFile);
  yield* sealStream(unlessChanged(contents, dataDirectory, entries), passphrase, scryptCost);
  return newest;
}

/** Completes any interrupted change of the accounts, and names their newest entries. */
export async function newestEntries(dataDirectory: string): Promise<string> {
  const own = await readRevision(dataDirectory);
  return `${own.number} ${(await readRevision(join(dataDirectory, COMMUNITY_DIRECTORY))).number}`;
}

/** Fails before the backup's end if the accounts have changed, because it might hold only a part of that change. */
async function* unlessChanged(
  contents: AsyncIterable<Uint8Array>,
  dataDirectory: string,
  entries: string,
): AsyncGenerator<Uint8Array, void> {
  yield* contents;
  await refuseIfChanged(dataDirectory, entries);
}

/** @throws AccountsChangedError unless {@link newestEntries} still returns `entries` */
export async function refuseIfChanged(dataDirectory: string, entries: string): Promise<void> {
  if ((await newestEntries(dataDirectory)) === entries) return;
  throw new AccountsChangedError("CLI_FILE_UNREADABLE", {
    path: join(dataDirectory, ACCOUNTS_DIRECTORY),
    why: "the accounts were changed during the backup",
    fix: "make the backup again",
  });
}
