/**
 * The rules for a folder of blocks, which apply to every copy that a gateway holds.
 *
 * @source docs/reference/protocol/copies.md, "Holders"
 */

import { type Hash, hashOf } from "../../core/hash.ts";
import type { CopyBlock } from "../../core/records/accountsCopy.ts";
import { BLOCK_NAME } from "../../core/records/backupCopy.ts";
import type { DiskSpace } from "../../ports/diskSpace.ts";
import type { RecordFiles } from "../../ports/records.ts";
import { MIN_FREE_BYTES } from "../voting/diskGuard.ts";

/** As many neighbours as hold a load profile by default. */
export const HOLDERS = 3;
/** A copy must not bring the disk near the level at which the gateway stops voting. */
const TAKE_ABOVE_BYTES = 3 * MIN_FREE_BYTES;

/** Reads a block. A damaged one is deleted, so that it is fetched or packed again. */
export async function storedBlock(files: RecordFiles, digest: Hash): Promise<Uint8Array | null> {
  const block = await files.read(digest);
  if (block === null || hashOf(block) === digest) return block;
  await files.remove(digest);
  return null;
}

export async function missingBlocks(
  files: RecordFiles,
  blocks: readonly CopyBlock[],
): Promise<readonly CopyBlock[]> {
  const names = new Set(await files.names());
  return blocks.filter(({ digest }) => !names.has(digest));
}

/** Deletes every other block. */
export async function keepBlocks(
  files: RecordFiles,
  blocks: readonly Pick<CopyBlock, "digest">[],
): Promise<void> {
  const kept = new Set<string>(blocks.map(({ digest }) => digest));
  for (const name of await files.names())
    if (BLOCK_NAME.test(name) && !kept.has(name)) await files.remove(name);
}

export async function hasRoom(disk: DiskSpace): Promise<boolean> {
  return (await disk.status()).freeBytes > TAKE_ABOVE_BYTES;
}
