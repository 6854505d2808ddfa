/** Decrypts a gateway's copy, and presents it like any other backup. */

import { encode } from "../../core/codec.ts";
import type { KeyedBlock } from "../../core/records/accountsCopy.ts";
import { height } from "../../core/units.ts";
import type { ReadableCopy } from "../../ports/copies.ts";
import { AppError } from "../failures/appError.ts";
import { encodeContents, isGatewayFile, readContents, type StoredFile } from "./contents.ts";
import { type CopiedPiece, unpackBlock } from "./copyBlocks.ts";
import { LEDGER_SEGMENTS } from "./copyContents.ts";
import { BACKUP_PURPOSE, openSecret } from "./copyKey.ts";
import { COPY_PACKING } from "./copyPacking.ts";
import { LEDGER_EXPORT } from "./fullContents.ts";
import type { OpenedBackup } from "./openedBackup.ts";
import { damaged } from "./sealing.ts";

/** Where a piece is: in which block, and at which position among its pieces. */
type Place = {
  readonly offset: number;
  readonly size: number;
  readonly block: KeyedBlock;
  readonly at: number;
};

type ReadBlock = (block: KeyedBlock) => Promise<readonly CopiedPiece[]>;

/**
 * Authenticates every block before it returns. `path` is used only in error messages.
 *
 * @throws AppError `BACKUP_PASSPHRASE_WRONG`, `BACKUP_DAMAGED`
 */
export async function openCopy(copy: ReadableCopy, key: Uint8Array, path: string): Promise<OpenedBackup> {
  const { head } = copy.index;
  const secret = openSecret(key, copy.index);
  if (secret === null)
    throw new AppError("BACKUP_PASSPHRASE_WRONG", {
      why: `${path} is intact, but needs the backup code that begins with ${head.code}`,
    });

  const read = blockReader(copy, path);
  const places = await placesOf(secret.blocks, read, path);
  const contentAt = async ({ block, at }: Place) => ((await read(block))[at] as CopiedPiece)[2];

  const files: StoredFile[] = [];
  for (const [name, pieces] of [...places].filter(([one]) => isGatewayFile(one))) {
    const contents: Uint8Array[] = [];
    for (const place of pieces) contents.push(await contentAt(place));
    files.push([name, Buffer.concat(contents)]);
  }
  const { name, version, neighboursAt } = secret.label;
  const noted = neighboursAt === null ? {} : { neighboursAt: height(neighboursAt) };
  const first = encodeContents({ name, version, madeAtMs: head.madeAtMs, ...noted, files });

  const segments = [...places.keys()].filter((one) => one.startsWith(LEDGER_SEGMENTS)).sort();
  const others = [...places.keys()].filter((one) => !isGatewayFile(one) && !one.startsWith(LEDGER_SEGMENTS));
  return {
    path,
    isFull: segments.length > 0,
    copy: head,
    contents: readContents(first, path),
    async *records() {
      for (const file of [...others, ...segments])
        for (const place of places.get(file) ?? [])
          yield encode([file.startsWith(LEDGER_SEGMENTS) ? LEDGER_EXPORT : file, await contentAt(place)]);
    },
  };
}

/** Finds the pieces of every file, and checks that none is missing. */
async function placesOf(
  blocks: readonly KeyedBlock[],
  read: ReadBlock,
  path: string,
): Promise<ReadonlyMap<string, readonly Place[]>> {
  const places = new Map<string, Place[]>();
  for (const block of blocks)
    for (const [at, [file, offset, content]] of (await read(block)).entries())
      places.set(file, [...(places.get(file) ?? []), { offset, size: content.length, block, at }]);

  for (const [file, pieces] of places) {
    let end = 0;
    for (const { offset, size } of pieces.sort((one, other) => one.offset - other.offset)) {
      if (offset !== end) throw damaged(path, `a part of ${file} is missing`);
      end += size;
    }
  }
  return places;
}

/** Remembers the last block, which usually has the next piece too. */
function blockReader(copy: ReadableCopy, path: string): ReadBlock {
  let last: { readonly block: KeyedBlock; readonly pieces: readonly CopiedPiece[] } | null = null;
  return async (block) => {
    if (last?.block === block) return last.pieces;

    const store = { packing: COPY_PACKING, purpose: BACKUP_PURPOSE };
    const pieces = await unpackBlock(store, block, await copy.block(block.digest));
    if (pieces === null) throw damaged(path, "a block is missing or was changed");
    last = { block, pieces };
    return pieces;
  };
}
