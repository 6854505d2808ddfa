/**
 * A deed: the holder of the GridAdmin's or the Regulator's key names the key that may follow it. Deeds lead from the
 * genesis to today's key, and prove it also to whoever has no ledger.
 *
 * @source docs/rules.md, "Successors"
 */
import { bytes, type Cbor, count, encode, list, oneOf, tuple } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";

/** Whose keys can be followed by others; the order is part of the format. */
export const AUTHORITIES = ["grid-admin", "regulator"] as const;
export type Authority = (typeof AUTHORITIES)[number];

/** The holder names a successor; the successor takes over. */
export const SUCCESSION_STEPS = ["name", "take-over"] as const;
export type SuccessionStep = (typeof SUCCESSION_STEPS)[number];

/** One signed step. */
export type Deed = {
  /** Compressed P-256 key. */
  readonly successor: Uint8Array;
  /** Of the GridAdmin's transaction that brings it: so no deed is brought twice. */
  readonly sequence: number;
  readonly signature: Uint8Array;
};

/** What a deed is for. */
export type DeedPurpose = { readonly authority: Authority; readonly step: SuccessionStep };

/** A deed with what it is for. */
export type SignedStep = DeedPurpose & { readonly deed: Deed };

/** Successors of one key of the genesis: a new one every year, for longer than a gateway lasts. */
export const MAX_SUCCESSORS = 64;

/** @param chainId of the genesis: a deed holds in every epoch @param purpose of it @param deed what it says @returns the bytes to sign */
export function deedSignBytes(
  chainId: Hash,
  { authority, step }: DeedPurpose,
  { successor, sequence }: Omit<Deed, "signature">,
): Uint8Array {
  const digest = hashOf(encode([authority, step, successor, sequence]));
  return signBytes({ type: "deed", chainId, epoch: 0, height: 0, round: 0 }, digest);
}

/**
 * @param street its chain id, and the GridAdmin's key of its genesis
 * @param line untrusted, oldest first
 * @param verify judges the signatures
 * @returns the key that it leads to; null when a deed is not signed by the key before it
 */
export function gridAdminAlong(
  { chainId, gridAdminKey }: { readonly chainId: Hash; readonly gridAdminKey: Uint8Array },
  line: readonly Deed[],
  verify: Verify,
): Uint8Array | null {
  let key = gridAdminKey;
  for (const deed of line) {
    const message = deedSignBytes(chainId, { authority: "grid-admin", step: "name" }, deed);
    if (!verify(key, message, deed.signature)) return null;
    key = deed.successor;
  }
  return key;
}

/** @param deed any @returns its place in a message */
export function cborDeed({ successor, sequence, signature }: Deed): Cbor {
  return [successor, sequence, signature];
}

/** Decoder of {@link cborDeed}. */
export function deedDecoder(value: unknown): Deed {
  const [successor, sequence, signature] = tuple(
    bytes(PUBLIC_KEY_BYTES),
    count(),
    bytes(SIGNATURE_BYTES),
  )(value);
  return { successor, sequence, signature };
}

/** Decoder of deeds, each by the successor of the one before. */
export const lineDecoder = list(deedDecoder, MAX_SUCCESSORS);

/** @param signed a step @returns its place in a transaction, and in a file */
export function cborStep({ authority, step, deed }: SignedStep): Cbor {
  return [authority, step, cborDeed(deed)];
}

/** Decoder of {@link cborStep}. */
export function signedStep(value: unknown): SignedStep {
  const [authority, step, deed] = tuple(oneOf(AUTHORITIES), oneOf(SUCCESSION_STEPS), deedDecoder)(value);
  return { authority, step, deed };
}
