/**
 * Finds out from the ledger whether the present treasurer's accounts continue those of a former one, and deletes
 * the former one's if they do.
 *
 * @source docs/reference/protocol/treasurer.md, "A former treasurer"
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { readKnownRevisions } from "../../../config/stored/accountsFiles.ts";
import {
  deleteAccountsFiles,
  hasOwnRecords,
  INCOMING,
  replacedAccounts,
} from "../../../config/stored/formerAccountsFiles.ts";
import type { Hash } from "../../../core/hash.ts";
import { GRID_ADMIN } from "../../../core/ledger/state/transaction.ts";
import type { AccountsRevision } from "../../../core/ledger/state/treasurer.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import type { BlockSource } from "../../ledger/source.ts";
import { digestOf, StoredAccounts } from "./storedAccounts.ts";

/** About 100 days of quarter hours. A small board reads them within a few minutes. */
const MAX_SEARCHED_BLOCKS = 10_000;
const BLOCKS_PER_READ = 256;

type SignedRevision = { readonly revision: AccountsRevision; readonly isHandover: boolean };

/**
 * Deletes a former treasurer's accounts if the handover is proven, and returns true if it has done so.
 *
 * @param isStillFormer asked last, because the accounts may be handed back while the blocks are read
 */
export async function deleteHandedOver(
  source: BlockSource,
  stored: StoredAccounts,
  isStillFormer: () => boolean,
): Promise<boolean> {
  if ((await unprovenAccounts(source, stored)) !== null) return false;
  if (existsSync(join(stored.directory, INCOMING)) || !isStillFormer()) return false;

  await deleteAccountsFiles(stored.directory);
  return true;
}

/** Returns this gateway's present or replaced accounts if a part of them may exist nowhere else, and otherwise null. */
export async function unprovenAccounts(
  source: BlockSource,
  stored: StoredAccounts,
): Promise<StoredAccounts | null> {
  if (!(await isHandoverProven(source, stored))) return stored;

  for (const name of replacedAccounts(stored.directory)) {
    const replaced = new StoredAccounts(join(stored.directory, name), stored.chainId);
    // Accounts are often replaced because they are damaged.
    if (!(await isHandoverProven(source, replaced).catch(() => false))) return replaced;
  }
  return null;
}

/** Returns true if the stored files are those of a revision, and each handover since has installed the newest copy. */
async function isHandoverProven(source: BlockSource, stored: StoredAccounts): Promise<boolean> {
  // Without records, only settings or the rest of an interrupted deletion are left.
  if (!hasOwnRecords(stored.directory)) return true;

  const known = await readKnownRevisions(stored.directory);
  if (known === null) return false;

  let later: SignedRevision | null = null;
  for await (const signed of revisionsNewestFirst(source)) {
    const { number, digest, copy } = signed.revision;
    // A handover repeats the hash of the copy that it has installed, and has none if it gave anything up.
    if (later?.isHandover && (copy === null || copy !== later.revision.copy)) return false;
    if (known.digests.includes(digest))
      return known.digests.includes(digestOf(known, number, await stored.pieces()));
    later = signed;
  }
  return false;
}

/**
 * Runs an erasure on a former treasurer's gateway. If the files were those of a revision, it notes that they still
 * have nothing more, so that {@link isHandoverProven} keeps its result.
 */
export async function keepingProof(
  stored: StoredAccounts,
  newest: AccountsRevision,
  erase: () => Promise<void>,
): Promise<void> {
  const known = await readKnownRevisions(stored.directory);
  const pieces = await stored.pieces();
  const digests = new Set(known?.digests as readonly Hash[] | undefined);
  let number = newest.number;
  while (known !== null && number > 0 && !digests.has(digestOf(known, number, pieces))) number -= 1;

  await erase();
  if (known !== null && number > 0) await stored.remember(digestOf(known, number, await stored.pieces()));
}

async function* revisionsNewestFirst(source: BlockSource): AsyncGenerator<SignedRevision, void> {
  const { base = 0, height = 0 } = (await source.head()) ?? {};
  const lowest = Math.max(base, height - MAX_SEARCHED_BLOCKS) + 1;
  for (let last = height; last >= lowest; last -= BLOCKS_PER_READ) {
    const found: SignedRevision[] = [];
    const first = Math.max(lowest, last - BLOCKS_PER_READ + 1);
    for await (const { block } of readBlocks(source, first, last))
      for (const { signed, refusal } of block.body.transactions) {
        const { content, signer } = signed.transaction;
        if (content.kind === "treasurer" && refusal === null)
          found.push({ revision: content.revision, isHandover: signer === GRID_ADMIN });
      }
    yield* found.reverse();
  }
}
