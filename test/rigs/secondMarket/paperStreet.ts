/** The production side of a comparison: unsigned contexts and states, and the encoded parts of blocks. */

import * as dagCbor from "@ipld/dag-cbor";
import { equalBytes } from "../../../agent/core/bytes.ts";
import type { Cbor } from "../../../agent/core/codec.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { type BlockBody, encodeBlock, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { tieOrder } from "../../../agent/core/market/tieOrder.ts";
import { type MemberId, memberIdFromBytes } from "../../../agent/core/membership/address.ts";
import { contractsOf } from "../../../agent/core/membership/contracts.ts";
import type { EnrolledMeter } from "../../../agent/core/membership/enrolment.ts";
import type { GridMode } from "../../../agent/core/membership/genesis.ts";
import type { BoundaryRegisters } from "../../../agent/core/metering/boundaryRegisters.ts";
import { SIGNATURE_BYTES } from "../../../agent/core/signature.ts";
import { height, intervalIndex, term } from "../../../agent/core/units.ts";

/** The settings of a street and its genesis. */
export type PaperStreet = {
  /** The protocol version. The default is 1. */
  readonly edition?: number;
  readonly mode: GridMode;
  readonly seed: Uint8Array;
  readonly intervalMs: number;
  readonly timeLapse: number;
  readonly members: readonly PaperMember[];
};

/** A member's enrolment. */
export type PaperMember = {
  readonly id: MemberId;
  readonly area: string;
  readonly meters: readonly EnrolledMeter[];
  readonly ratingW: number;
};

/** The indexes of these parts in an encoded block body. */
const PLACES = { late: 2, intervals: 3 } as const;

const HEADER = {
  rules: 1,
  chainId: ZERO_HASH,
  epoch: 0,
  height: height(1),
  parentHash: ZERO_HASH,
  from: intervalIndex(0),
  to: intervalIndex(0),
  dso: memberIdFromBytes(new Uint8Array(20)),
  term: term(1),
  mandate: "genesis",
  bodyRoot: ZERO_HASH,
  stateRoot: ZERO_HASH,
} as const;
const EMPTY: BlockBody = {
  parentCertificate: null,
  mandateProof: null,
  late: [],
  intervals: [],
  transactions: [],
};

/** A placeholder, because settlement does not verify signatures. */
export const NO_SIGNATURE = new Uint8Array(SIGNATURE_BYTES);

/**
 * Returns a context with only the fields that settlement reads. Nothing is signed, so a complete genesis is not
 * possible.
 */
export function paperContext(street: PaperStreet): LedgerContext {
  const { mode, seed, intervalMs, timeLapse, members, edition = 1 } = street;
  const roster = byId(members).map(({ ratingW, ...member }) => ({ ...member, connectionRatingW: ratingW }));
  const context = {
    genesis: { mode, intervalMs, timeLapse, contracts: contractsOf(edition) },
    roster: { members: roster, byId: new Map(roster.map((member) => [member.id, member])) },
    tieOrder: tieOrder(
      seed,
      members.map(({ id }) => id),
    ),
  };
  return context as unknown as LedgerContext;
}

/** Returns what each of the boundary registers records, which is nothing before protocol version 3. */
export function memoriesOf(
  { edition = 1 }: PaperStreet,
  edges: readonly (BoundaryRegisters | null | undefined)[],
): readonly Cbor[] {
  return edges.flatMap((edge) => (edge && edition >= 3 ? [[edge.met ?? 0n, edge.unreadSince ?? null]] : []));
}

/** Sorts members into roster order. */
export function byId<T extends { readonly id: MemberId }>(members: readonly T[]): readonly T[] {
  return [...members].sort((one, other) => (one.id < other.id ? -1 : 1));
}

/**
 * Returns the only entry of a body part, as a block encodes it.
 * @throws RangeError if the block does not decode to the same value
 */
export function encodedEntry(part: Pick<BlockBody, "late"> | Pick<BlockBody, "intervals">): Cbor {
  const block = encodeBlock({ header: HEADER, body: { ...EMPTY, ...part } });
  const read = readBlock(block);
  if (read.kind !== "accept") throw new RangeError(`a block that nobody can read: ${read.code}`);
  if (!equalBytes(encodeBlock(read.value), block)) throw new RangeError("a block that reads as another");
  const body = dagCbor.decode<Cbor[][][]>(block)[1];
  const entry = body?.["late" in part ? PLACES.late : PLACES.intervals]?.[0];
  if (entry === undefined) throw new RangeError("the block has no entry at the known place");
  return entry;
}
