/** What a ledger has in the place of its old blocks, as the local API sends it, and the room that all of it takes. */
import * as z from "zod";
import type { Height } from "../core/units.ts";
import { height } from "../core/units.ts";
import type { StoredChange } from "../ports/ledgerStore.ts";
import type { VolumeSpan } from "../ports/statementShelf.ts";
import { base64, bytesOf } from "./blocks.ts";
import type { AnswerForm } from "./call.ts";
import type { Told } from "./parts.ts";

/** Part of `GET /api/v1/status`. */
export const roomView = z.object({
  freeBytes: z.int(),
  ledgerBytes: z.int(),
  statementsBytes: z.int().describe("Own statements of the blocks that were dropped."),
  heldDays: z.int().describe("Whole days of blocks that are here."),
  keptDays: z.int().describe("Days of blocks that the policy asks for."),
  yearsLeft: z.number().nullable().describe("Until the disk is too full to vote; null in the first day."),
});
export type RoomView = Told<typeof roomView>;

/** What stands in for the blocks below a ledger's first, asked of its agent or of its disk. */
export type LedgerHistory = {
  /** @returns the encoded state after that block, where one is kept */
  readonly stateAfter: (at: Height) => Promise<Uint8Array | null>;
  /** @returns the trail's entry of the lowest block above that height that has one */
  readonly changeAbove: (at: Height) => Promise<StoredChange | null>;
  /** @returns the volumes of own statements, by first block */
  readonly volumes: () => Promise<readonly VolumeSpan[]>;
  readonly volume: (first: Height) => Promise<Uint8Array | null>;
};

const place = z.int().min(0);
const cbor = z.string().describe("Canonical CBOR in base64.");
const changeBody = z.object({ schema: z.literal("edso.trail-entry/1"), height: place, entry: cbor });
const spansBody = z.object({
  schema: z.literal("edso.volumes/1"),
  volumes: z.array(z.object({ first: place, last: place, from: place, to: place })),
});

/** An entry of the trail. */
export const STORED_CHANGE: AnswerForm<StoredChange, unknown> = {
  schema: changeBody,
  write: (change) => ({ schema: "edso.trail-entry/1", height: change.height, entry: base64(change.entry) }),
  read: (json) => {
    const { data } = changeBody.safeParse(json);
    return data && { height: height(data.height), entry: bytesOf(data.entry) };
  },
};

/** Blocks and intervals of each volume. */
export const VOLUME_SPANS: AnswerForm<readonly VolumeSpan[], unknown> = {
  schema: spansBody,
  write: (volumes) => ({ schema: "edso.volumes/1", volumes }),
  read: (json) => spansBody.safeParse(json).data?.volumes,
};

/** @param schema name of an answer that is one encoded value @returns its form */
export function encodedAs(schema: string): AnswerForm<Uint8Array, unknown> {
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
