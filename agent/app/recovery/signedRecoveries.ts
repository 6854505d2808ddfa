/**
 * Records each signed recovery, so that the GridAdmin signs no second one for the same epoch. Two recoveries can each
 * have a quorum, and their gateways then settle the same intervals differently.
 *
 * A key can be a file, a directory or words on paper, so no single place always accompanies it. The record is
 * therefore a small file in several directories, and a record in any of them counts.
 *
 * @source docs/reference/protocol/recovery.md, "One recovery for each epoch"
 */

import { readdir, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import type { Hash } from "../../core/hash.ts";
import { type RecoveryBody, recoveryHash } from "../../core/membership/epoch.ts";
import { createDurably, makeDirectoryDurably } from "../../files/durableFile.ts";
import { AppError } from "../failures/appError.ts";

/** Where the records are kept, and which of the recorded recoveries the user has decided to replace. */
export type RecoveryRecords = {
  readonly directories: readonly string[];
  readonly replaces?: readonly string[];
};

type Recorded = { readonly id: string; readonly path: string };

/** A record's name has this many digits of the chain id that ends, and of the one that begins. */
const ID_DIGITS = 16;
const RECORD_NAME = /^edso-recovery-([0-9a-f]{16})-([0-9a-f]{16})\.txt$/;

/**
 * Refuses to go on if a recovery of the epoch is recorded, unless it is `own` or is to be replaced.
 *
 * @param previous the chain id of the epoch that ends
 * @returns the records that are to be replaced
 * @throws AppError `RECOVERY_SECOND`
 */
export async function refuseSecondRecovery(
  { directories, replaces = [] }: RecoveryRecords,
  previous: Hash,
  own?: Hash,
): Promise<readonly Recorded[]> {
  const found = await Promise.all(directories.map((directory) => recordsIn(directory, previous)));
  const others = found.flat().filter(({ id }) => !own?.startsWith(id));

  const other = others.find(({ id }) => !replaces.includes(id));
  if (other === undefined) return others;
  throw new AppError("RECOVERY_SECOND", {
    why: `the recovery ${other.id} was signed before, according to ${other.path}`,
    fix: `install that recovery's genesis on every remaining gateway; only if no gateway will ever run it, add --force --replace ${other.id}`,
  });
}

/**
 * Records a recovery and then publishes it. The record comes first, so that of two commands that run at once, at
 * least one sees the other's.
 *
 * @throws AppError `RECOVERY_SECOND`; the errors of `publish`; a file error if no directory can be written
 */
export async function publishOnce<Result>(
  records: RecoveryRecords,
  recovery: RecoveryBody,
  publish: () => Promise<Result>,
): Promise<Result> {
  const created = await record(records.directories, recovery);
  const forget = (paths: readonly string[]) => Promise.allSettled(paths.map((path) => rm(path)));

  try {
    const replaced = await refuseSecondRecovery(records, recovery.previous, recoveryHash(recovery));
    const result = await publish();
    await forget(replaced.map(({ path }) => path));
    return result;
  } catch (error) {
    // Nobody has this signature, so it must not block a corrected recovery.
    await forget(created);
    throw error;
  }
}

/** Returns the paths of the new records. A key may be on a read-only medium, so one directory is enough. */
async function record(directories: readonly string[], recovery: RecoveryBody): Promise<readonly string[]> {
  const id = recoveryHash(recovery);
  const name = `edso-recovery-${recovery.previous.slice(0, ID_DIGITS)}-${id.slice(0, ID_DIGITS)}.txt`;
  const text = `Epoch ${recovery.epoch} was signed with the chain id ${id}. This file keeps edso from signing another.\n`;

  const paths = new Set(directories.map((directory) => resolve(directory, name)));
  const writes = await Promise.allSettled(
    [...paths].map(async (path) => {
      await makeDirectoryDurably(dirname(path));
      return (await createDurably(path, text)) ? [path] : [];
    }),
  );

  const [first] = writes;
  if (first?.status === "rejected" && writes.every(({ status }) => status === "rejected")) throw first.reason;
  return writes.flatMap((write) => (write.status === "fulfilled" ? write.value : []));
}

async function recordsIn(directory: string, previous: Hash): Promise<readonly Recorded[]> {
  const names = await readdir(directory).catch(() => []);
  return names.flatMap((name) => {
    const [, ended, id] = RECORD_NAME.exec(name) ?? [];
    return id && ended && previous.startsWith(ended) ? { id, path: join(directory, name) } : [];
  });
}
