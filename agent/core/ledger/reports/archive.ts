/**
 * A statement archive is what a household keeps of a range of blocks: its inclusion proof for each block,
 * between two certified states. The headers are linked by their hashes up to the closing certificate, and the
 * two balances show that no line is missing.
 *
 *     [format, keys, opening or null for the genesis, inclusion proofs, closing, differences]
 *
 * The last field lists the household's differences of the final settlement by height, and is left out if there are
 * none. They are not in the blocks, so nothing proves them. The states are whole in formats 1 and 2, and may be
 * reduced in format 3.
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
import type { CertifiedState, CertifiedStateRefusal } from "../chain/certifiedState.ts";
import { cborCertifiedState, certifiedStateDecoder } from "../chain/certifiedState.ts";
import { isReduced, proveStoredState, reduceState, upToBody } from "../chain/reducedState.ts";
import { SNAPSHOT_EVERY } from "../chain/snapshotPlan.ts";
import type { LedgerContext } from "../state/context.ts";
import { contextAt, genesisState } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { MAX_STATE_BYTES } from "../state/state.ts";
import type { BlockDifferences, FinalBlock } from "./difference.ts";
import { cborDifferences, differencesDecoder, MAX_DIFFERENCES_BYTES } from "./differenceCodec.ts";
import type { InclusionProof } from "./inclusionProof.ts";
import { isInclusionProofValid, MAX_INCLUSION_PROOF_BYTES, readInclusionProof } from "./inclusionProof.ts";
import { changeOf, statementLines } from "./statementLine.ts";
import type { StreetHistory } from "./streetHistory.ts";
import { withBlock, withState } from "./streetHistory.ts";

/** An archive as it is stored. The opening and closing blocks have no bodies. */
export type Archive = {
  readonly keys: ReadonlySet<MemberId>;
  /** The state before the first block, or null for the genesis. */
  readonly opening: CertifiedState | null;
  readonly inclusionProofs: readonly Uint8Array[];
  readonly closing: CertifiedState;
  readonly differences?: ReadonlyMap<Height, BlockDifferences>;
};

/**
 * An archive whose opening and closing states are verified, and whose headers link one to the other. The states may
 * have the balances and registers of `keys` alone.
 */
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
const FORMATS = { plain: 1, withDifferences: 2, reduced: 3 } as const;

/** Encodes an archive. */
export function encodeArchive({ keys, opening, inclusionProofs, closing, differences }: Archive): Uint8Array {
  const byHeight = [...(differences ?? [])].map(([at, final]) => [at, cborDifferences(final)]);
  const whole = byHeight.length === 0 ? FORMATS.plain : FORMATS.withDifferences;
  return encode([
    [opening, closing].some((end) => end && isReduced(end.block)) ? FORMATS.reduced : whole,
    [...keys].sort().map(memberIdBytes),
    opening && cborEnd(opening),
    inclusionProofs,
    cborEnd(closing),
    ...(byHeight.length === 0 ? [] : [byHeight]),
  ]);
}

/** Returns the archive without the neighbours' data in its two states, or the same object if it has none to remove. */
export function withoutNeighbours(
  context: LedgerContext,
  archive: Archive,
): Verdict<Archive, ArchiveRefusal> {
  const { keys } = archive;
  const opening = archive.opening === null ? accept(null) : reducedEnd(context, archive.opening, keys);
  const closing = reducedEnd(context, archive.closing, keys);
  if (opening.kind !== "accept") return opening;
  if (closing.kind !== "accept") return closing;

  const isSame = opening.value === archive.opening && closing.value === archive.closing;
  return accept(isSame ? archive : { ...archive, opening: opening.value, closing: closing.value });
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
    end === null ? accept(genesisState(context)) : proveStoredState(context, end, end.state);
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

function reducedEnd(
  context: LedgerContext,
  end: CertifiedState,
  keys: ReadonlySet<MemberId>,
): Verdict<CertifiedState, ArchiveRefusal> {
  if (isReduced(end.block)) return accept(end);
  const whole = proveStoredState(context, end, end.state);
  if (whole.kind !== "accept") return whole;
  return accept(hasNoNeighbours(context, whole.value, keys) ? end : reduceState(end, whole.value, keys));
}

/**
 * Returns true for a site's only voter, and for a home that has always been alone. Their states stay whole, because a
 * rewind can start from one.
 */
function hasNoNeighbours(context: LedgerContext, state: LedgerState, keys: ReadonlySet<MemberId>): boolean {
  const { members } = contextAt(context, state, state.height).roster;
  const others = members.filter(({ id }) => !keys.has(id));
  const isSite = (state.roster.points ?? []).length > 0;
  return isSite ? !others.some(({ isVoter }) => isVoter) : others.length + state.roster.removed.length === 0;
}

function cborEnd(end: CertifiedState): Cbor {
  return cborCertifiedState(isReduced(end.block) ? end : { ...end, block: upToBody(end.block) });
}

/** Returns null if the archive has a newer format. */
function archiveDecoder(value: unknown): Archive | null {
  if (Array.isArray(value) && count()(value[0]) > FORMATS.reduced) return null;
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
