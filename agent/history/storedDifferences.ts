/**
 * Names, reads and removes the stored results of the final settlement.
 *
 *     HEIGHT.HASH.REVISION         a complete result
 *     HEIGHT.HASH.REVISION.BASE    a result with unchecked energy, from a ledger that began at block BASE
 *
 * @source docs/reference/protocol/final-settlement.md, "Storage"
 */
import { decode, encode } from "../core/codec.ts";
import { type BlockHeader, blockHash } from "../core/ledger/blocks/block.ts";
import { type BlockDifferences, FINAL_SETTLEMENT_REVISION } from "../core/ledger/reports/difference.ts";
import {
  cborDifferences,
  differencesDecoder,
  MAX_DIFFERENCES_BYTES,
} from "../core/ledger/reports/differenceCodec.ts";
import { height } from "../core/units.ts";
import type { DifferenceStore } from "../ports/differenceStore.ts";
import type { BlockReader } from "./storedBlocks.ts";

/** 64 bits of the hash tell a block from the one that had its height before a rewind. */
const HASH_DIGITS = 16;
const NAME = /^(\d{1,15})\.[0-9a-f]{16}\.\d+(?:\.(\d{1,15}))?$/;

/** Returns a block's stored result, unless a ledger that begins at `base` could give a more complete one. */
export async function storedDifferences(
  store: DifferenceStore,
  header: BlockHeader,
  base: number,
): Promise<BlockDifferences | null> {
  const complete = completeName(header);
  const isPartial = (name: string) =>
    name.startsWith(`${complete}.`) && (parsedName(name)?.base ?? base + 1) <= base;
  const encoded = store.read(complete) ?? store.read((await store.names()).find(isPartial) ?? complete);
  const decoded = encoded && decode(encoded, differencesDecoder(header.height), MAX_DIFFERENCES_BYTES);
  return decoded?.kind === "accept" ? decoded.value : null;
}

/** Stores a block's result, which was computed from a ledger that begins at `base`. */
export function keepDifferences(
  store: DifferenceStore,
  header: BlockHeader,
  base: number,
  final: BlockDifferences,
): Promise<void> {
  const name = final.unchecked.length === 0 ? completeName(header) : `${completeName(header)}.${base}`;
  return store.keep(name, encode(cborDifferences(final)));
}

/** Returns the results with unchecked energy that can be computed again, because older blocks have been fetched. */
export async function improvableDifferences(
  store: DifferenceStore,
  base: number,
): Promise<readonly { readonly name: string; readonly height: number }[]> {
  return (await store.names()).flatMap((name) => {
    const parsed = parsedName(name);
    return parsed !== null && parsed.base > base ? [{ name, height: parsed.height }] : [];
  });
}

/** Returns the heights that have a result. With `isAudit`, each file is read, and a damaged one does not count. */
export async function storedHeights(
  store: DifferenceStore,
  { isAudit, pace }: { readonly isAudit?: boolean; pace(): Promise<void> },
): Promise<ReadonlySet<number | undefined>> {
  const heights = new Set<number | undefined>();
  for (const name of await store.names()) {
    if (isAudit) await pace();
    if (!isAudit || store.read(name) !== null) heights.add(parsedName(name)?.height);
  }
  return heights;
}

/** Removes the results whose blocks are pruned, because they hold the neighbours' energy, and unfinished files. */
export async function removePrunedDifferences(
  store: DifferenceStore,
  ledger: BlockReader & { readonly base: number },
): Promise<void> {
  for (const name of await store.names()) {
    const at = parsedName(name)?.height;
    // The base is archived. A gateway that has adopted a snapshot has blocks below it until it has archived them.
    const isHeld =
      at !== undefined &&
      (at > ledger.base || (at < ledger.base && (await ledger.block(height(at))) !== null));
    if (!isHeld) await store.remove(name);
  }
}

function completeName(header: BlockHeader): string {
  return `${header.height}.${blockHash(header).slice(0, HASH_DIGITS)}.${FINAL_SETTLEMENT_REVISION}`;
}

function parsedName(name: string): { readonly height: number; readonly base: number } | null {
  const [, at, base = 0] = NAME.exec(name) ?? [];
  return at === undefined ? null : { height: Number(at), base: Number(base) };
}
