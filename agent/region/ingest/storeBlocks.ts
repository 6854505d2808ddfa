/** Writes the rows of proven blocks that continue or repeat the stored chain, and moves the head. */
import type { ProvenBlock } from "../../core/region/verifyUpload.ts";
import type { Logger } from "../../ports/logger.ts";
import { MAX_INTEGER, type Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { markAdded } from "../reports/sums/changes.ts";
import type { StoredStreet } from "../streets/storedStreet.ts";
import { faultsAfter } from "../streets/totalsFaults.ts";
import type { StoredRows } from "./compareChain.ts";
import { deleteRows, type IntervalRow, insertRows, intervalStartMs, rowsOf } from "./intervalRows.ts";
import { retainedRange } from "./partitions.ts";

/** A correction of the server's clock is smaller than this. */
const CLOCK_SLACK_MS = 86_400_000;

/** The transaction of one upload. */
export type Ingestion = {
  readonly region: Region;
  readonly queries: Queries;
  readonly nowMs: number;
  /** Logs an event about the street once the transaction is committed. */
  readonly warn: Logger["warn"];
};

/**
 * Stores the intervals that the region lacks, or holds without totals, and returns the street to save.
 *
 * @throws RegionError `REGION_CLOCK_BEHIND`
 */
export async function storeBlocks(
  ingestion: Ingestion,
  before: StoredStreet,
  stored: StoredRows,
  blocks: readonly ProvenBlock[],
): Promise<StoredStreet> {
  const { region, queries, warn } = ingestion;
  const uploaded = blocks.flatMap((block) => rowsOf(before, block));
  const newer = uploaded.filter(({ block }) => block.header.height > before.height);
  const street = { ...before, ...faultsAfter(before, newer) };
  const lacking = uploaded.filter(
    ({ atMs, figures }) => !stored.has(atMs) || (figures !== null && !stored.get(atMs)?.hasTotals),
  );
  const rows = retained(ingestion, street, lacking);
  const first = rows[0];
  const last = rows.at(-1);
  if (first === undefined || last === undefined) return withHead(street, blocks);
  const filled = rows.filter(({ atMs }) => stored.has(atMs));
  if (filled.length > 0) await deleteRows(queries, street.streetId, filled);
  await insertRows(queries, street.streetId, rows);
  await markAdded(queries, region, {
    streetId: street.streetId,
    fromMs: first.atMs,
    untilMs: last.atMs + street.intervalMs,
  });
  const tooLarge = rows.filter(({ isTooLarge }) => isTooLarge);
  if (tooLarge[0] !== undefined)
    warn("region.totals.oversized", { intervals: tooLarge.length, height: tooLarge[0].block.header.height });
  const earlier = rows.filter(({ block }) => block.header.height <= street.height);
  if (earlier.length === 0) return withHead(street, blocks);
  const found = new Set(earlier.filter(({ atMs }) => !stored.has(atMs)).map(({ block }) => block));
  const skippedBlocks = Math.max(0, street.skippedBlocks - found.size);
  return withHead({ ...street, skippedBlocks, revision: street.revision + 1 }, blocks);
}

/** Leaves out the rows that have no place in the partitions. Their blocks still move the head. */
function retained(
  { nowMs, warn }: Ingestion,
  street: StoredStreet,
  rows: readonly IntervalRow[],
): readonly IntervalRow[] {
  const { fromMs, untilMs } = retainedRange(nowMs);
  const old = rows.filter(({ atMs }) => atMs < fromMs);
  const ahead = rows.filter(({ atMs }) => atMs >= untilMs);
  // If the wrong clock is the server's, skipping the rows would lose them.
  if (ahead.length > 0 && nowMs < (street.seenAt ?? street.addedAt).getTime() - CLOCK_SLACK_MS)
    throw new RegionError("REGION_CLOCK_BEHIND", { now: new Date(nowMs).toISOString() });
  if (old.length > 0) warn("region.intervals.expired", { intervals: old.length });
  if (ahead.length > 0) warn("region.intervals.future", { intervals: ahead.length });
  return rows.slice(old.length, rows.length - ahead.length);
}

function withHead(street: StoredStreet, blocks: readonly ProvenBlock[]): StoredStreet {
  const first = blocks[0]?.header;
  const last = blocks.at(-1);
  if (first === undefined || last === undefined || last.header.height <= street.height) return street;
  const newest = blocks.findLast(({ proof }) => proof !== null)?.proof?.intervals.at(-1);
  const policyVersion = newest === undefined ? street.policyVersion : newest.totals.policyVersion;
  return {
    ...street,
    height: last.header.height,
    head: last.hash,
    gapUntilHeight: null,
    isGapAllowed: false,
    skippedBlocks: street.skippedBlocks + Math.max(0, first.height - street.height - 1),
    settledUntil: new Date(intervalStartMs(street, last.header.to + 1)),
    protocolVersion: Math.min(last.header.rules, MAX_INTEGER),
    policyVersion: policyVersion && Math.min(policyVersion, MAX_INTEGER),
  };
}
