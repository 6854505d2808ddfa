/** Compares the blocks of an upload with the chain that the region has stored. */
import type { Hash } from "../../core/hash.ts";
import { KEEP_DAYS } from "../../core/membership/keepDays.ts";
import type { StreetStatus } from "../../core/region/streetStatus.ts";
import type { ProvenBlock } from "../../core/region/verifyUpload.ts";
import type { Queries } from "../database/database.ts";
import type { StoredStreet } from "../streets/storedStreet.ts";
import { intervalStartMs } from "./intervalRows.ts";

/** No gateway prunes a younger block. One day allows for the length of a block and for the clocks. */
const PRUNED_AFTER_MS = (KEEP_DAYS.least - 1) * 86_400_000;

/** The stored intervals of a street, by the time at which they begin. */
export type StoredRows = ReadonlyMap<number, { readonly hash: Hash; readonly hasTotals: boolean }>;

/** The lowest height at which an upload is known to have another block. */
export type Conflict = {
  readonly height: number;
  readonly otherHash: Hash;
  /** Null if the stored block has no rows at the time of the other one. */
  readonly storedHash: Hash | null;
};

/** What the region does with blocks that begin above the next height. */
export type GapDecision = "ask-again" | "needs-permission" | "accept";

/** Returns the rows at the times of the blocks that are not above the head, and of the interval before them. */
export async function storedRowsOf(
  queries: Queries,
  street: StoredStreet,
  blocks: readonly ProvenBlock[],
): Promise<StoredRows> {
  const first = blocks[0];
  const last = blocks.findLast(({ header }) => header.height <= street.height);
  if (first === undefined || last === undefined) return new Map();
  const times = [first.header.from - 1, last.header.to].map((at) => new Date(intervalStartMs(street, at)));
  const rows = await queries.query<{ at: Date; hash: Hash; hasTotals: boolean }>(
    `select at, encode(block_hash, 'hex') as hash, measured is not null as "hasTotals"
     from street_interval where street_id = $1 and at between $2 and $3`,
    [street.streetId, ...times],
  );
  return new Map(rows.map(({ at, ...row }) => [at.getTime(), row]));
}

/** Returns true if the region has stored this very block. */
export function isStored(street: StoredStreet, rows: StoredRows, { hash, header }: ProvenBlock): boolean {
  return hash === street.head || hash === rows.get(intervalStartMs(street, header.from))?.hash;
}

/** Returns where consecutive blocks leave the stored chain, or null if nothing that is stored contradicts them. */
export function conflictOf(
  street: StoredStreet,
  rows: StoredRows,
  blocks: readonly ProvenBlock[],
): Conflict | null {
  const first = blocks[0]?.header;
  if (first === undefined) return null;
  const parent = { height: first.height - 1, hash: first.parentHash, interval: first.from - 1 };
  const claimed = blocks.map(({ header, hash }) => ({ height: header.height, hash, interval: header.from }));
  for (const { height, hash, interval } of [parent, ...claimed]) {
    if (height > street.height) break;
    const atMs = intervalStartMs(street, interval);
    const storedHash = height === street.height ? street.head : (rows.get(atMs)?.hash ?? null);
    const isAfterHead = height < street.height && atMs > (street.settledUntil?.getTime() ?? atMs);
    if (storedHash === null ? isAfterHead : storedHash !== hash)
      return { height, otherHash: hash, storedHash };
  }
  return null;
}

/**
 * Decides about the blocks that an upload leaves out, or returns null if it leaves out none. One member must not be
 * able to hide recent intervals by stating that they are pruned.
 */
export function gapOf(
  street: StoredStreet,
  [first]: readonly ProvenBlock[],
  { oldest }: StreetStatus,
  nowMs: number,
): GapDecision | null {
  if (first === undefined || first.header.height <= street.height + 1) return null;
  if (oldest < first.header.height) return "ask-again";
  const isOld = intervalStartMs(street, first.header.from) <= nowMs - PRUNED_AFTER_MS;
  return isOld || street.isGapAllowed ? "accept" : "needs-permission";
}
