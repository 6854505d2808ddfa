/** Adds what is new to the copy on a USB stick. */

import { randomInt } from "node:crypto";
import { readCopyLineage } from "../../config/stored/copyLineageFile.ts";
import { hashOf } from "../../core/hash.ts";
import { type BackupIndex, INDEX_NAME, readBackupIndex } from "../../core/records/backupCopy.ts";
import type { Verify } from "../../core/signature.ts";
import type { OpenStick, StickFolder, StickOutcome } from "../../ports/secondCopy.ts";
import type { BackupCopier, GatherContents } from "./backupCopier.ts";
import { AccountsChangedError } from "./makeBackup.ts";

export type StickModules = {
  readonly dataDirectory: string;
  readonly openStick: OpenStick;
  readonly copier: Pick<BackupCopier, "copyInto">;
  readonly gather: GatherContents;
  readonly verify: Verify;
};

/** Each copy reads this many of the earlier blocks, so that damage is repaired while the gateway still can. */
const SAMPLED_BLOCKS = 32;

/** Ends a copy that would replace the stick's ledger with a shorter one. */
class LedgerShorter extends Error {}

/** Never throws. After a failure, the stick still has its previous copy. */
export async function copyToStick(modules: StickModules): Promise<StickOutcome> {
  try {
    const folder = await modules.openStick();
    return folder === null ? { kind: "missing" } : await copyInto(folder, modules);
  } catch (error) {
    // The manager was at work meanwhile, which is no fault of the stick.
    if (error instanceof AccountsChangedError) return copyToStick(modules);
    if (error instanceof LedgerShorter) return { kind: "newer" };
    if ((error as NodeJS.ErrnoException).code === "ENOSPC") return { kind: "full" };
    return { kind: "failed", why: error instanceof Error ? error.message : String(error) };
  }
}

async function copyInto(
  folder: StickFolder,
  { dataDirectory, copier, gather, verify }: StickModules,
): Promise<StickOutcome> {
  // The copier gathers only if the stick's copy is this gateway's own, and packs a missing block again.
  const outcome = await copier.copyInto(folder, async () => {
    const contents = await gather();
    const before = readBackupIndex(await folder.read(INDEX_NAME), verify);
    if (before === null) return contents;

    // After damage to the gateway's ledger, only the stick has the blocks. A rewind gives them up on purpose.
    const isGivenUp = before.head.order <= readCopyLineage(dataDirectory).continuesOrder;
    if (before.head.height > (contents.height ?? 0) && !isGivenUp) throw new LedgerShorter();

    for (const digest of await damagedBlocks(folder, before)) await folder.remove(digest);
    return contents;
  });

  switch (outcome.kind) {
    case "made":
    case "unchanged":
      return (await damagedBlocks(folder, outcome.index, 0)).length === 0
        ? { kind: "copied" }
        : { kind: "failed", why: "the stick has lost files that were just written" };
    case "foreign":
    case "newer":
      return { kind: "newer" };
    case "no-code":
      return { kind: "no-code" };
    case "too-large":
      return { kind: "failed", why: "the ledger is too large for a copy" };
    default:
      return outcome satisfies never;
  }
}

/** Checks the size of every block, and the hash of some that follow each other from a random place. */
async function damagedBlocks(
  folder: StickFolder,
  { body: { blocks } }: BackupIndex,
  sampled = SAMPLED_BLOCKS,
) {
  const shift = randomInt(blocks.length + 1);
  const damaged: string[] = [];
  for (const [at, { digest, bytes }] of blocks.entries()) {
    const isSampled = (at + shift) % blocks.length < sampled;
    const isWhole =
      (await folder.size(digest)) === bytes &&
      (!isSampled || hashOf((await folder.read(digest)) ?? new Uint8Array()) === digest);
    if (!isWhole) damaged.push(digest);
  }
  return damaged;
}
