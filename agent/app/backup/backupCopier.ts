/**
 * Writes the encrypted copy of a gateway's backup into a folder, adding only what is new. The index is replaced last,
 * so a folder keeps its previous copy whole if a write fails or the power is cut.
 *
 * @source docs/reference/protocol/copies.md, "A gateway's copy"
 */

import { Turns } from "../../base/turns.ts";
import { continuesCopy, noteCopyMade, readCopyLineage } from "../../config/stored/copyLineageFile.ts";
import { equalBytes } from "../../core/bytes.ts";
import type { Hash } from "../../core/hash.ts";
import { firstGroupOf } from "../../core/membership/backupCode.ts";
import type { KeyedBlock } from "../../core/records/accountsCopy.ts";
import {
  type BackupIndex,
  BLOCK_NAME,
  type CopyHead,
  encodeBackupIndex,
  headFor,
  headSignBytes,
  INDEX_NAME,
  MAX_BACKUP_BLOCKS,
  MAX_ENDED_CODES,
  nextOrder,
  readBackupIndex,
} from "../../core/records/backupCopy.ts";
import { unseal } from "../../core/sealing.ts";
import type { Verify } from "../../core/signature.ts";
import type { CopyOutcome } from "../../ports/copies.ts";
import type { RecordFiles } from "../../ports/records.ts";
import type { Signer } from "../../ports/signer.ts";
import { ArchiveRepair } from "./archiveRepair.ts";
import { storedBackupCode } from "./backupCodeFile.ts";
import { packBlocks } from "./copyBlocks.ts";
import type { CopyContents } from "./copyContents.ts";
import { BACKUP_PURPOSE, type CopyLabel, copyKeyOf, openSecret, sealSecret, sealWith } from "./copyKey.ts";
import { encodeManifest, MANIFEST_NAME, readManifest } from "./copyManifest.ts";
import { COPY_PACKING } from "./copyPacking.ts";

/** Each holder applies its own limit to the size. */
const LIMITS = { blocks: MAX_BACKUP_BLOCKS, bytes: Number.POSITIVE_INFINITY };

export type CopierModules = {
  readonly dataDirectory: string;
  readonly chainId: Hash;
  readonly signer: Signer;
  readonly verify: Verify;
  readonly nowMs: () => number;
  /** The gateway's own ledger, from which the order of a copy follows. */
  readonly position: () => { readonly epoch: number; readonly height: number };
};

/** Lists what to copy. It may throw to keep the folder's copy. */
export type GatherContents = () => Promise<CopyContents>;

type CodeKey = { readonly code: string; readonly key: Uint8Array };

/** Makes one copy at a time, and keeps the key of the current backup code. One agent has one copier. */
export class BackupCopier {
  readonly #modules: CopierModules;
  readonly #turns = new Turns();
  readonly #repair: ArchiveRepair;
  #derived: CodeKey | null = null;

  constructor(modules: CopierModules) {
    this.#modules = modules;
    this.#repair = new ArchiveRepair(modules.dataDirectory);
  }

  /** @throws whatever `folder` and `gather` throw */
  copyInto(folder: RecordFiles, gather: GatherContents): Promise<CopyOutcome> {
    return this.#turns.take(async () => {
      const { dataDirectory, chainId, signer, verify } = this.#modules;
      const codeKey = await this.codeKey();
      if (codeKey === null) return { kind: "no-code" };

      const before = readBackupIndex(await folder.read(INDEX_NAME), verify);
      if (before !== null) {
        const isOwn = before.head.chainId === chainId && equalBytes(before.head.ownerKey, signer.publicKey);
        if (!isOwn) return { kind: "foreign", index: before };
        if (!continuesCopy(dataDirectory, before.head)) return { kind: "newer", index: before };
      }

      // The sweep follows the stored index, so it also frees the blocks of a copy that was not completed.
      return this.#pack(folder, gather, codeKey, before).finally(() => sweep(folder, verify));
    });
  }

  /** Returns the stored backup code with its key, or null if there is no code. */
  async codeKey(): Promise<CodeKey | null> {
    const { dataDirectory, chainId, signer } = this.#modules;
    const code = storedBackupCode(dataDirectory);
    if (code === null) return null;

    if (this.#derived?.code !== code)
      this.#derived = { code, key: await copyKeyOf(code, { chainId, ownerKey: signer.publicKey }) };
    return this.#derived;
  }

  async #pack(
    files: RecordFiles,
    gather: GatherContents,
    { code, key }: CodeKey,
    before: BackupIndex | null,
  ): Promise<CopyOutcome> {
    const { dataDirectory, signer, position } = this.#modules;

    // A new code opens no manifest, so no block or content key outlives its code.
    const sealedManifest = await files.read(MANIFEST_NAME);
    const known = readManifest(sealedManifest && unseal(sealedManifest, key, BACKUP_PURPOSE));
    const store = { files, packing: COPY_PACKING, purpose: BACKUP_PURPOSE };

    // A copy from before a rewind may have the archives of blocks that were taken back.
    const isOvertaken = (before?.head.order ?? 0) <= readCopyLineage(dataDirectory).continuesOrder;
    await this.#repair.from(store, known, isOvertaken ? 0 : position().height);

    const { label, sources, height = 0, check } = await gather();
    const packed = await packBlocks(store, sources, known, LIMITS);
    if (packed === "too-large") return { kind: "too-large" };
    await check?.();

    // A copy that is to replace one from another data directory needs a higher order than that one.
    if (before !== null && !isOvertaken && hasSame(key, before, label, packed.blocks))
      return { kind: "unchanged", index: before };

    const body = { blocks: packed.blocks, sealed: sealSecret(key, label, packed.blocks) };
    const head = headFor(this.#headFields(firstGroupOf(code), height, before?.head), body);
    const index = { head, signature: await signer.sign(headSignBytes(head)), body };

    // The directory must know a copy before anybody can hold it.
    await noteCopyMade(dataDirectory, head);
    await files.write(MANIFEST_NAME, sealWith(key, encodeManifest({ ...packed, note: "" })));
    await files.write(INDEX_NAME, encodeBackupIndex(index));
    return { kind: "made", index };
  }

  #headFields(code: string, height: number, before?: CopyHead): Omit<CopyHead, "bytes" | "bodyHash"> {
    const { dataDirectory, chainId, signer, nowMs, position } = this.#modules;
    const earlierCodes = before === undefined ? [] : [...before.endedCodes, before.code];
    return {
      chainId,
      ownerKey: signer.publicKey,
      order: nextOrder(readCopyLineage(dataDirectory).order, position()),
      madeAtMs: nowMs(),
      height,
      code,
      endedCodes: earlierCodes.filter((one) => one !== code).slice(-MAX_ENDED_CODES),
    };
  }
}

/** Returns true if the index opens with the key, and has this label and these blocks. */
function hasSame(
  key: Uint8Array,
  index: BackupIndex,
  { name, version, neighboursAt }: CopyLabel,
  blocks: readonly KeyedBlock[],
): boolean {
  const opened = openSecret(key, index);
  if (opened === null) return false;

  const { label } = opened;
  const digestsOf = (some: readonly KeyedBlock[]) => some.map(({ digest }) => digest).join();
  const isSameLabel = label.name === name && label.version === version && label.neighboursAt === neighboursAt;
  return isSameLabel && digestsOf(opened.blocks) === digestsOf(blocks);
}

/** Deletes the blocks that the folder's index does not list. */
async function sweep(folder: RecordFiles, verify: Verify): Promise<void> {
  const index = readBackupIndex(await folder.read(INDEX_NAME), verify);
  const kept = new Set<string>(index?.body.blocks.map(({ digest }) => digest));
  for (const name of await folder.names())
    if (BLOCK_NAME.test(name) && !kept.has(name)) await folder.remove(name);
}
