/**
 * A statement archive is what a household keeps of a range of blocks: its inclusion proof for each block,
 * between two certified states. The headers are linked by their hashes up to the closing certificate, and the
 * two balances show that no line is missing.
 *
 *     [format, keys, opening or null for the genesis, inclusion proofs, closing, differences]
 *
 * Only format 2 has the last field. It lists the household's differences of the final settlement by height. They
 * are not in the blocks, so nothing proves them.
 *
 * @source docs/concepts/data-retention.md, "Statement archives"
 */
import type { Cbor } from "../../codec.ts";
import { bytes, count, decode, encode, extensibleTuple, list, nullable, oneOf, tuple } from "../../codec.ts";
import { balanceOf } from "../../market/accounts.ts";
import type { MemberId } from "../../membership/address.ts";
import { memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { MAX_REMOVED } from "../../membership/rosterDelta.ts";
import type { Height, MicroCoins } from "../../units.ts";
import { height, microCoins } from "../../units.ts";
import type { Verdict } from "../../verdict.ts";
import { accept, ignore, reject } from "../../verdict.ts";
import { blockHash } from "../blocks/block.ts";
import { headerBytes } from "../blocks/header.ts";
import type { CertifiedState, CertifiedStateRefusal } from "../chain/certifiedState.ts";
import { cborCertifiedState, certifiedStateDecoder, proveState } from "../chain/certifiedState.ts";
import { SNAPSHOT_EVERY } from "../chain/snapshotPlan.ts";
import type { LedgerContext } from "../state/context.ts";
import { genesisState } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { MAX_STATE_BYTES } from "../state/state.ts";
import type { BlockDifferences, FinalBlock } from "./difference.ts";
import { cborDifferences, differencesDecoder, MAX_DIFFERENCES_BYTES } from "./differenceCodec.ts";
import type { InclusionProof } from "./inclusionProof.ts";
import { isInclusionProofValid, MAX_INCLUSION_PROOF_BYTES, readInclusionProof } from "./inclusionProof.ts";
import { changeOf, statementLines } from "./statementLine.ts";
import type { StreetHistory } from "./streetHistory.ts";
import { withBlock, withState } from "./streetHistory.ts";

/** An archive as it is stored. Only the headers of the opening and closing blocks are kept. */
export type Archive = {
  readonly keys: ReadonlySet<MemberId>;
  /** The state before the first block, or null for the genesis. */
  readonly opening: CertifiedState | null;
  readonly inclusionProofs: readonly Uint8Array[];
  readonly closing: CertifiedState;
  readonly differences?: ReadonlyMap<Height, BlockDifferences>;
};

/** An archive whose opening and closing states are verified, and whose headers link one to the other. */
export type OpenedArchive = {
  readonly keys: ReadonlySet<MemberId>;
  readonly opening: LedgerState;
  readonly inclusionProofs: readonly (InclusionProof & { readonly block: FinalBlock })[];
  readonly closing: LedgerState;
  /** The certificate of the last block. */
  readonly certificate: Uint8Array;
};

/** The error codes with which an archive can be refused. */
export type ArchiveRefusal = CertifiedStateRefusal | "VOLUME_NEWER" | "VOLUME_UNPROVEN" | "VOLUME_UNBALANCED";

/**
 * An archive is closed early once its inclusion proofs and differences reach this size. A typical household needs a fifth of
 * it between two snapshots.
 */
export const FULL_ARCHIVE_BYTES = 2_097_152;
/** The maximum size of an encoded archive. */
export const MAX_ARCHIVE_BYTES =
  FULL_ARCHIVE_BYTES + MAX_DIFFERENCES_BYTES + 2 * (MAX_INCLUSION_PROOF_BYTES + MAX_STATE_BYTES);
const FORMATS = { plain: 1, withDifferences: 2 } as const;

/** Encodes an archive. */
export function encodeArchive({ keys, opening, inclusionProofs, closing, differences }: Archive): Uint8Array {
  const byHeight = [...(differences ?? [])].map(([at, final]) => [at, cborDifferences(final)]);
  return encode([
    byHeight.length === 0 ? FORMATS.plain : FORMATS.withDifferences,
    [...keys].sort().map(memberIdBytes),
    opening && cborEnd(opening),
    inclusionProofs,
    cborEnd(closing),
    ...(byHeight.length === 0 ? [] : [byHeight]),
  ]);
}

/** Decodes a stored archive without verifying it. */
export function readArchive(encoded: Uint8Array): Verdict<Archive, ArchiveRefusal> {
  const decoded = decode(encoded, archiveDecoder, MAX_ARCHIVE_BYTES);
  if (decoded.kind !== "accept") return decoded;
  return decoded.value === null ? ignore("VOLUME_NEWER") : accept(decoded.value);
}

/** Decodes a stored archive, and verifies its two states and the hash links between them. */
export function openArchive(
  context: LedgerContext,
  encoded: Uint8Array,
): Verdict<OpenedArchive, ArchiveRefusal> {
  const decoded = readArchive(encoded);
  if (decoded.kind !== "accept") return decoded;
  const archive = decoded.value;
  const prove = (end: CertifiedState | null) =>
    end === null ? accept(genesisState(context)) : proveState(context, end, end.state);
  const opening = prove(archive.opening);
  const closing = prove(archive.closing);
  if (opening.kind !== "accept") return opening;
  if (closing.kind !== "accept") return closing;
  const inclusionProofs: OpenedArchive["inclusionProofs"][number][] = [];
  let { head } = opening.value;
  for (const inclusionProof of archive.inclusionProofs) {
    const read = readInclusionProof(inclusionProof);
    if (read.kind !== "accept") return read;
    const { header } = read.value.block;
    if (header.parentHash !== head) return reject("BLOCK_WRONG_PARENT", `height ${header.height}`);
    head = blockHash(header);
    const final = archive.differences?.get(header.height);
    inclusionProofs.push(final ? { ...read.value, block: { ...read.value.block, final } } : read.value);
  }
  if (head !== closing.value.head) return reject("BLOCK_WRONG_HASH", head);
  const { certificate } = archive.closing;
  return accept({
    keys: archive.keys,
    opening: opening.value,
    inclusionProofs,
    closing: closing.value,
    certificate,
  });
}

/**
 * Checks that each fact belongs to its block, and that the lines lead from the opening to the closing
 * balance.
 */
export function validateArchive(archive: OpenedArchive): Verdict<OpenedArchive, ArchiveRefusal> {
  const { keys, opening, inclusionProofs, closing } = archive;
  const unbound = inclusionProofs.find((inclusionProof) => !isInclusionProofValid(inclusionProof));
  if (unbound !== undefined) return reject("VOLUME_UNPROVEN", `height ${unbound.block.header.height}`);
  const lines = inclusionProofs.flatMap(({ block }) => statementLines(block, keys));
  const change = lines.reduce((sum, line) => sum + changeOf(line), 0n);
  const isBalanced = householdBalance(opening, keys) + change === householdBalance(closing, keys);
  return isBalanced ? accept(archive) : reject("VOLUME_UNBALANCED");
}

/** Adds the members and policies of an archive's period to the street's history. */
export function withArchive(
  history: StreetHistory,
  { opening, inclusionProofs }: OpenedArchive,
): StreetHistory {
  return inclusionProofs.reduce((before, { block }) => withBlock(before, block), withState(history, opening));
}

/** Returns the total balance of all keys that a household has had. */
export function householdBalance({ money }: LedgerState, keys: ReadonlySet<MemberId>): MicroCoins {
  return microCoins([...keys].reduce((sum, key) => sum + balanceOf(money, key), 0n));
}

/**
 * Encodes a certified state with its block truncated after the header. One byte of CBOR framing precedes the
 * header.
 */
function cborEnd(end: CertifiedState): Cbor {
  return cborCertifiedState({
    ...end,
    block: end.block.subarray(0, 1 + (headerBytes(end.block)?.length ?? 0)),
  });
}

/** Returns null if the archive has a newer format. */
function archiveDecoder(value: unknown): Archive | null {
  if (Array.isArray(value) && count()(value[0]) > FORMATS.withDifferences) return null;
  const [, keys, opening, inclusionProofs, closing, differences] = extensibleTuple(
    5,
    oneOf(Object.values(FORMATS)),
    list(memberDecoder, MAX_REMOVED),
    nullable(certifiedStateDecoder),
    list(bytes(0, MAX_INCLUSION_PROOF_BYTES), SNAPSHOT_EVERY),
    certifiedStateDecoder,
    nullable(list(heightWithDifferences, SNAPSHOT_EVERY)),
  )(value);
  return {
    keys: new Set(keys),
    opening,
    inclusionProofs,
    closing,
    ...(differences && { differences: new Map(differences) }),
  };
}

function heightWithDifferences(value: unknown): readonly [Height, BlockDifferences] {
  const [at, final] = tuple(count(), (unread: unknown) => unread)(value);
  return [height(at), differencesDecoder(height(at))(final)];
}
