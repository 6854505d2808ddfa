/**
 * API formats for the data that a ledger keeps after old blocks are pruned, and for the ledger's disk usage.
 */
import * as z from "zod";
import type { Height } from "../core/units.ts";
import { height } from "../core/units.ts";
import type { ArchiveRange } from "../ports/archiveStore.ts";
import type { StoredChange } from "../ports/ledgerStore.ts";
import { base64, bytesOf } from "./blocks.ts";
import type { InferReadonly } from "./commonSchemas.ts";
import type { ResponseFormat } from "./endpoint.ts";

/** The times in the middle of a household's history for which its gateway has nothing. */
export const historyGaps = z
  .array(z.object({ from: z.int(), to: z.int() }))
  .optional()
  .describe(
    "The intervals `[from, to)` after the first statement archive that have neither an archive nor blocks.",
  );

/** Disk usage, as included in `GET /api/v1/status`. */
export const diskUsageView = z.object({
  freeBytes: z.int(),
  ledgerBytes: z.int(),
  statementsBytes: z.int().describe("The size of this household's statement archives for pruned blocks."),
  heldDays: z.int().describe("The number of full days of blocks that this gateway has."),
  keptDays: z.int().describe("The number of days of blocks that this gateway keeps."),
  beginsBeforeAdmission: z
    .boolean()
    .optional()
    .describe(
      "Present if the blocks reach back to this home's admission, so that it fetches no earlier ones.",
    ),
  gaps: historyGaps,
  yearsLeft: z
    .number()
    .nullable()
    .describe("Years until the disk is too full for the gateway to vote. Null during the first day."),
});
export type DiskUsageView = InferReadonly<typeof diskUsageView>;

/** Access to the data that replaces a ledger's pruned blocks, through the agent or directly from disk. */
export type LedgerHistory = {
  /** Returns the encoded state after the block, or null if it is not stored. */
  readonly stateAfter: (at: Height) => Promise<Uint8Array | null>;
  /** Returns the first membership history entry above the given height. */
  readonly changeAbove: (at: Height) => Promise<StoredChange | null>;
  /** Lists this household's statement archives, ordered by their first block. */
  readonly volumes: () => Promise<readonly ArchiveRange[]>;
  readonly volume: (first: Height) => Promise<Uint8Array | null>;
};

const place = z.int().min(0);
const cbor = z.string().describe("Canonical CBOR in base64.");
const changeBody = z.object({ schema: z.literal("edso.trail-entry/1"), height: place, entry: cbor });
const archiveRangesBody = z.object({
  schema: z.literal("edso.volumes/1"),
  volumes: z.array(z.object({ first: place, last: place, from: place, to: place })),
});

/** The response format for an entry of the membership history. */
export const STORED_CHANGE: ResponseFormat<StoredChange, unknown> = {
  schema: changeBody,
  write: (change) => ({ schema: "edso.trail-entry/1", height: change.height, entry: base64(change.entry) }),
  read: (json) => {
    const { data } = changeBody.safeParse(json);
    return data && { height: height(data.height), entry: bytesOf(data.entry) };
  },
};

/** The response format for the range of blocks and intervals in each statement archive. */
export const ARCHIVE_RANGES: ResponseFormat<readonly ArchiveRange[], unknown> = {
  schema: archiveRangesBody,
  write: (volumes) => ({ schema: "edso.volumes/1", volumes }),
  read: (json) => archiveRangesBody.safeParse(json).data?.volumes,
};

/**
 * Returns the response format for a single CBOR-encoded value.
 *
 * @param schema the value of the response's `schema` field
 */
export function cborResponse(schema: string): ResponseFormat<Uint8Array, unknown> {
  const body = z.object({ schema: z.literal(schema), cbor });
  return {
    schema: body,
    write: (bytes) => ({ schema, cbor: base64(bytes) }),
    read: (json) => {
      const { data } = body.safeParse(json);
      return data && bytesOf(data.cbor);
    },
  };
}
