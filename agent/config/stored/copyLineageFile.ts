/**
 * Stores which copies of the gateway's backup this data directory continues. Only those may be replaced, so neither a
 * restore from an older backup nor a second gateway with the same keys destroys a newer copy.
 *
 * @source docs/reference/protocol/copies.md, "Which copy may be replaced"
 */

import { join } from "node:path";
import { count, decode, encode } from "../../core/codec.ts";
import { type CopyHead, copyIdOf } from "../../core/records/backupCopy.ts";
import { fieldsOf, hexOf, listOf, plain } from "../../core/records/form.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

export const COPY_LINEAGE_FILE = "backup-lineage.cbor";
/** The file then fits one page of the disk. */
const MAX_MADE = 200;
const ID_BYTES = 8;
const MAX_BYTES = 4_096;

type MadeCopy = { readonly id: string; readonly order: number };

export type CopyLineage = {
  /** The highest order that this directory has used or seen. */
  readonly order: number;
  /** Every copy up to this order is continued, because the directory was restored from it or has replaced it. */
  readonly continuesOrder: number;
  /** The same for a directory that was restored from a downloaded backup, which has a time and no order. */
  readonly continuesMs: number;
  /** The newest copies that were made here, each with the beginning of its id. */
  readonly made: readonly MadeCopy[];
};

const FORM = fieldsOf<CopyLineage>({
  order: plain(count()),
  continuesOrder: plain(count()),
  continuesMs: plain(count()),
  made: listOf(fieldsOf<MadeCopy>({ id: hexOf(ID_BYTES), order: plain(count()) }), MAX_MADE),
});

/** A directory whose file is missing or damaged continues no copy. */
export function readCopyLineage(dataDirectory: string): CopyLineage {
  const stored = readSmallFile(join(dataDirectory, COPY_LINEAGE_FILE), MAX_BYTES);
  const read = stored && decode(stored, FORM.read, MAX_BYTES);
  return read?.kind === "accept" ? read.value : { order: 0, continuesOrder: 0, continuesMs: 0, made: [] };
}

/** Returns true if this directory has made the copy, or was restored from it or from something later. */
export function continuesCopy(dataDirectory: string, head: CopyHead): boolean {
  return descendsFromCopy(dataDirectory, head) || isBeforeRestoredBackup(dataDirectory, head);
}

/** Like {@link continuesCopy}, but a downloaded backup does not count, because it may lack the archives. */
export function descendsFromCopy(dataDirectory: string, head: CopyHead): boolean {
  const { continuesOrder, made } = readCopyLineage(dataDirectory);
  const id = shortId(head);
  return made.some((one) => one.id === id) || head.order <= continuesOrder;
}

export function isBeforeRestoredBackup(dataDirectory: string, head: CopyHead): boolean {
  return head.madeAtMs <= readCopyLineage(dataDirectory).continuesMs;
}

export function noteCopyMade(dataDirectory: string, head: CopyHead): Promise<void> {
  const lineage = readCopyLineage(dataDirectory);
  const made = [...lineage.made, { id: shortId(head), order: head.order }];

  // A holder that was off for long may return with a copy that no longer fits the list.
  const droppedOrder = made.at(-MAX_MADE - 1)?.order ?? 0;
  return write(dataDirectory, {
    ...lineage,
    order: Math.max(lineage.order, head.order),
    continuesOrder: Math.max(lineage.continuesOrder, droppedOrder),
    made: made.slice(-MAX_MADE),
  });
}

/** Allows this directory to replace the copies up to an order, or up to the time of a downloaded backup. */
export function noteCopyContinued(
  dataDirectory: string,
  { order = 0, madeAtMs = 0 }: { readonly order?: number; readonly madeAtMs?: number },
): Promise<void> {
  const lineage = readCopyLineage(dataDirectory);
  return write(dataDirectory, {
    ...lineage,
    order: Math.max(lineage.order, order),
    continuesOrder: Math.max(lineage.continuesOrder, order),
    continuesMs: Math.max(lineage.continuesMs, madeAtMs),
  });
}

/** Gives up the blocks in all copies that this directory has made, so that a shorter ledger may replace them. */
export function noteLedgerRewound(dataDirectory: string): Promise<void> {
  return noteCopyContinued(dataDirectory, { order: readCopyLineage(dataDirectory).order });
}

function write(dataDirectory: string, lineage: CopyLineage): Promise<void> {
  return replaceDurably(join(dataDirectory, COPY_LINEAGE_FILE), encode(FORM.write(lineage)));
}

function shortId(head: CopyHead): string {
  return copyIdOf(head).slice(0, 2 * ID_BYTES);
}
