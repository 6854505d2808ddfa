/** What a batch of the ledger changes; pure. */
import { joinBytes } from "../../core/bytes.ts";
import { hashBytes } from "../../core/hash.ts";
import type {
  StoredBlock,
  StoredChange,
  StoredHead,
  StoredPast,
  StoredSnapshot,
} from "../../ports/ledgerStore.ts";
import {
  BASE_KEY,
  blockKey,
  certificateKey,
  changeKey,
  encodeHeight,
  HEAD_KEY,
  heightOfHashKey,
  snapshotKey,
} from "./keySpace.ts";
import { sealValue } from "./sealedValue.ts";

/** Puts a value, or takes away what stands under a key. */
export type Change = readonly [key: Uint8Array, value: Uint8Array | null];

/** A change that takes nothing away. */
export type Put = readonly [key: Uint8Array, value: Uint8Array];

/** @param change any @returns it as an operation of a batch, its value sealed */
export function operationOf([key, value]: Change) {
  return value === null
    ? { type: "del" as const, key }
    : { type: "put" as const, key, value: sealValue(key, value) };
}

/**
 * @param block to be the head
 * @param state after it
 * @returns head, block, certificate and index
 */
export function blockChanges(block: StoredBlock, state: Uint8Array): readonly [head: Put, ...Put[]] {
  return [[HEAD_KEY, joinBytes(placeOf(block), state)], ...certifiedChanges(block)];
}

/** @returns what makes a block both head and base, with the trail that leads to it */
export function adoptionChanges(
  block: StoredBlock,
  state: Uint8Array,
  trail: readonly StoredChange[],
): readonly Change[] {
  return [...blockChanges(block, state), ...baseChanges({ ...block, state }), ...trail.map(trailChange)];
}

/** @returns what lets a chain begin with that past */
export function pastChanges({ blocks, snapshot, changes }: StoredPast): readonly Change[] {
  return [...blocks.flatMap(certifiedChanges), ...baseChanges(snapshot), ...changes.map(trailChange)];
}

/** @param block stored @param state after it @returns how it is kept as a snapshot */
export function snapshotChange(block: Pick<StoredBlock, "height" | "blockHash">, state: Uint8Array): Put {
  return [snapshotKey(block.height), joinBytes(hashBytes(block.blockHash), state)];
}

/** @param changed by a block @returns how its entry of the trail is kept */
export function trailChange({ height: at, entry }: StoredChange): Put {
  return [changeKey(at), Uint8Array.from(entry)];
}

/** @param place of a block @returns height ‖ hash, as the notes have it */
export function placeOf({ height: at, blockHash }: Pick<StoredHead, "height" | "blockHash">): Uint8Array {
  return joinBytes(encodeHeight(at), hashBytes(blockHash));
}

/** @param first the state that the chain begins with; null for the genesis @returns its snapshot and the note of it */
function baseChanges(first: StoredSnapshot | null): readonly Change[] {
  return first === null
    ? [[BASE_KEY, null]]
    : [snapshotChange(first, first.state), [BASE_KEY, placeOf(first)]];
}

/** @param block any @returns block, certificate and index */
function certifiedChanges(block: StoredBlock): readonly Put[] {
  const hash = hashBytes(block.blockHash);
  return [
    [blockKey(block.height), joinBytes(hash, block.block)],
    [certificateKey(block.height), joinBytes(hash, block.certificate)],
    [heightOfHashKey(block.blockHash), encodeHeight(block.height)],
  ];
}
