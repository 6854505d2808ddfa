/**
 * The part of a block that a region may see: the header, the street's totals, and the hashes that bind them to it.
 * It holds the whole subtree of the totals, so no interval and no response to a feed-in request can be left out.
 *
 * @source docs/reference/protocol/uploads.md, "Blocks"
 */
import { bytes, type Cbor, energy, list, nullable, tuple } from "../codec.ts";
import type { FeedInResponse } from "../grid/feedInResponse.ts";
import { answerDecoder, cborAnswer, feedInLeaves } from "../grid/gridRecord.ts";
import { type Hash, hashFromBytes } from "../hash.ts";
import {
  type Block,
  type BlockHeader,
  cborHeader,
  headerDecoder,
  MAX_INTERVALS_PER_BLOCK,
} from "../ledger/blocks/block.ts";
import { certificateLeaves, householdsRoot } from "../ledger/blocks/bodyTree.ts";
import type { SettledInterval } from "../ledger/settlement/settledInterval.ts";
import {
  cborStreetTotals,
  type StreetTotals,
  streetLeaf,
  streetTotalsDecoder,
} from "../ledger/settlement/streetTotals.ts";
import { leafNode, type MerkleNode, nodeOver, treeOver } from "../ledger/state/merkle.ts";
import type { Roster } from "../membership/roster.ts";
import { type IntervalIndex, intervalIndex, type Wh } from "../units.ts";

/** The fewest measured households whose totals leave the street. Fewer would reveal a household's figures. */
export const MIN_HOUSEHOLDS = 5;

const HASH_BYTES = 32;

/** The street's figures for one interval. */
export type IntervalTotals = {
  readonly totals: StreetTotals;
  /** The response to a feed-in request for this interval, or null if there was none. */
  readonly answer: FeedInResponse | null;
  /** The feed-in that the street promises for the interval after the next, or null. */
  readonly promised: Wh | null;
};

/** The totals of every interval of a block, with the hashes of all other parts of its body. */
export type TotalsProof = {
  readonly intervals: readonly IntervalTotals[];
  readonly parentLeaf: Uint8Array;
  readonly mandateLeaf: Uint8Array;
  readonly householdsRoot: Uint8Array;
};

/** A block as it is uploaded. `proof` is null if its totals are withheld, or if it has none. */
export type BlockTotals = { readonly header: BlockHeader; readonly proof: TotalsProof | null };

/**
 * Returns the part of a block that may be uploaded. One interval with too few households withholds the totals of
 * the whole block, because the proof of the others would contain a hash from which its totals can be guessed.
 *
 * @param roster the roster at the block's height
 */
export function blockTotalsOf(block: Block, roster: Roster): BlockTotals {
  const { header, body } = block;
  const intervals = body.intervals.flatMap(({ totals, grid }) =>
    totals === undefined ? [] : [{ totals, answer: grid?.answer ?? null, promised: grid?.promised ?? null }],
  );
  if (intervals.length === 0 || body.intervals.some((settled) => revealsHousehold(settled, roster)))
    return { header, proof: null };
  const [parent, mandate] = certificateLeaves(body);
  const hashes = { parentLeaf: leafNode(parent).hash, mandateLeaf: leafNode(mandate).hash };
  return { header, proof: { intervals, ...hashes, householdsRoot: householdsRoot(block) } };
}

/** Returns the body root to which a proof leads, if its first interval is `from`. */
export function rootOfTotals(from: IntervalIndex, proof: TotalsProof): Hash {
  const leaves = proof.intervals.flatMap((one, place) => {
    const at = intervalIndex(from + place);
    return [streetLeaf(at, one.totals), ...feedInLeaves(at, one)];
  });
  const street = treeOver([opaque(proof.parentLeaf), opaque(proof.mandateLeaf), ...leaves.map(leafNode)]);
  return hashFromBytes(nodeOver(street, opaque(proof.householdsRoot)).hash);
}

/** Returns true if a block has no totals, or if they cover all its intervals and lead to the root in its header. */
export function areTotalsProven({ header, proof }: BlockTotals): boolean {
  if (proof === null) return true;
  return (
    proof.intervals.length === header.to - header.from + 1 &&
    rootOfTotals(header.from, proof) === header.bodyRoot
  );
}

/** Converts a block to its CBOR value in an upload. */
export function cborBlockTotals({ header, proof }: BlockTotals): Cbor {
  const cborInterval = ({ totals, answer, promised }: IntervalTotals): Cbor => [
    cborStreetTotals(totals),
    answer && cborAnswer(answer),
    promised,
  ];
  return [
    cborHeader(header),
    proof && [proof.intervals.map(cborInterval), proof.parentLeaf, proof.mandateLeaf, proof.householdsRoot],
  ];
}

/** Decoder of {@link cborBlockTotals}. */
export function blockTotalsDecoder(value: unknown): BlockTotals {
  const [header, proof] = tuple(headerDecoder, nullable(proofDecoder))(value);
  return { header, proof };
}

/**
 * A household is a flat or a gateway whose consumption is metered. A site's gateway without meters has a position too,
 * but hides nobody. An interval in which nothing was measured has only zeros, and reveals nobody.
 */
function revealsHousehold({ outcome: { positions } }: SettledInterval, { byId }: Roster): boolean {
  const households = positions.filter(({ member }) => {
    const { point, meters = [] } = byId.get(member) ?? {};
    return (point?.kind ?? "flat") === "flat" && meters.some(({ role }) => role !== "generation");
  });
  return positions.length > 0 && households.length < MIN_HOUSEHOLDS;
}

function opaque(hash: Uint8Array): MerkleNode {
  return { hash, halves: null };
}

function proofDecoder(value: unknown): TotalsProof {
  const hash = bytes(HASH_BYTES);
  const [rows, parentLeaf, mandateLeaf, households] = tuple(
    list(tuple(streetTotalsDecoder, nullable(answerDecoder), nullable(energy)), MAX_INTERVALS_PER_BLOCK),
    hash,
    hash,
    hash,
  )(value);
  const intervals = rows.map(([totals, answer, promised]) => ({ totals, answer, promised }));
  return { intervals, parentLeaf, mandateLeaf, householdsRoot: households };
}
