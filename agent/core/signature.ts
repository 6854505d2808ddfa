/**
 * ECDSA on P-256 with SHA-256. This file defines which signatures are acceptable, builds the domain-separated
 * bytes to sign, and signs and verifies with noble. Bulk verification is behind the verifier port and must
 * give the same results.
 *
 * @source docs/reference/protocol/formats.md
 */

import { ecdsa } from "@noble/curves/abstract/weierstrass.js";
import { p256 } from "@noble/curves/nist.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { fromHex, joinBytes, toHex } from "./bytes.ts";
import { type Hash, hashBytes } from "./hash.ts";

/** The length of a signature r‖s. */
export const SIGNATURE_BYTES = 64;
/** The length of a compressed public key. */
export const PUBLIC_KEY_BYTES = 33;

/** Matches a compressed public key in hexadecimal. */
export const PUBLIC_KEY_HEX = /^0[23][0-9a-f]{64}$/;

/**
 * Every type of object that a key signs. The type is part of the signed bytes, so a signature for one type is
 * never valid for another. The values must never change.
 */
export type SignedType =
  | "reading"
  | "enrolment"
  | "genesis"
  | "recovery"
  | "recovery-report"
  | "recovery-request"
  | "recovery-answer"
  | "transaction"
  | "policy"
  | "delegation"
  | "grid-word"
  | "addresses"
  | "display-name"
  | "mismatch-report"
  | "gateway-report"
  | "surplus-note"
  | "upload"
  | "upload-notice"
  | "pass"
  | "deed"
  | "record-slip"
  | "access-request"
  | "inquiry"
  | "inquiry-list"
  | "erasure-receipt"
  | "bills-request"
  | "bills-response"
  | "treasurer"
  | "backup-copy"
  | "backup-offer"
  | "backup-proof"
  | "proposal"
  | "prepare"
  | "commit"
  | "round-change";

/** The context in which a signature is valid. Height and round are 0 outside consensus. */
export type SignDomain = {
  readonly type: SignedType;
  readonly chainId: Hash;
  readonly epoch: number;
  readonly height: number;
  readonly round: number;
};

const { Fn } = p256.Point;
const MAX_R = Fn.toBytes(Fn.ORDER - 1n);
const MAX_S = Fn.toBytes(Fn.ORDER / 2n);
const INTEGER_BYTES = 8;
/**
 * A reusable buffer for epoch, height and round. A new view for each signature would cost more than building
 * the rest of its bytes.
 */
const INTEGERS = new Uint8Array(3 * INTEGER_BYTES);
const INTEGERS_VIEW = new DataView(INTEGERS.buffer);
const UTF8 = new TextEncoder();

/**
 * Builds the bytes that a key signs: `"EDSO/1/" ‖ type ‖ 0x00 ‖ chainId ‖ epoch ‖ height ‖ round ‖ digest`.
 * Integers are 8 bytes, big-endian.
 *
 * @param digest the hash of the signed body
 */
export function signBytes(domain: SignDomain, digest: Hash): Uint8Array {
  INTEGERS_VIEW.setBigUint64(0, BigInt(domain.epoch));
  INTEGERS_VIEW.setBigUint64(INTEGER_BYTES, BigInt(domain.height));
  INTEGERS_VIEW.setBigUint64(2 * INTEGER_BYTES, BigInt(domain.round));
  return joinBytes(prefixOf(domain), INTEGERS, hashBytes(digest));
}

/**
 * Checks the form of an untrusted key and signature before any library is called. The signature must be 64
 * bytes r‖s with 1 ≤ r < n and 1 ≤ s ≤ n/2, and the key must be 33 bytes starting with 02 or 03. It never
 * throws.
 */
export function isAcceptable(publicKey: Uint8Array, signature: Uint8Array): boolean {
  if (publicKey.length !== PUBLIC_KEY_BYTES || (publicKey[0] !== 2 && publicKey[0] !== 3)) return false;
  if (signature.length !== SIGNATURE_BYTES) return false;
  return isFromOneTo(MAX_R, signature, 0) && isFromOneTo(MAX_S, signature, MAX_R.length);
}

/**
 * Returns true only if a signature has an acceptable form and is valid for the compressed public key.
 *
 * @param message the signed bytes, not yet hashed
 */
export function verifySignature(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (!isAcceptable(publicKey, signature)) return false;
  try {
    return p256.verify(signature, message, publicKey, { lowS: true, prehash: true });
  } catch {
    return false;
  }
}

/**
 * Signs with a 32-byte secret key, deterministically according to RFC 6979, and returns r‖s with a low s.
 *
 * @param message the bytes to sign, not yet hashed
 */
export function signMessage(secretKey: Uint8Array, message: Uint8Array): Uint8Array {
  return p256.sign(message, secretKey, { lowS: true, prehash: true });
}

/**
 * Returns a version of {@link signMessage} that delegates its single point multiplication, for which noble
 * would otherwise build a table of points. The signatures are identical, and noble still handles the nonce,
 * blinding and low s.
 *
 * @param multiply returns the uncompressed point k·G for a 32-byte k, in constant time
 */
export function signingWith(multiply: (scalar: Uint8Array) => Uint8Array): typeof signMessage {
  const { Point } = p256;
  const times = (scalar: bigint) => Point.fromBytes(multiply(Fn.toBytes(scalar)));
  const base = Object.create(Point.BASE, { multiply: { value: times } });
  const curve = Object.defineProperty(
    Object.setPrototypeOf(() => {}, Point),
    "BASE",
    { value: base },
  );
  const { sign } = ecdsa(curve, sha256);
  return (secretKey, message) => sign(message, secretKey, { lowS: true, prehash: true });
}

/** Returns true for 32 bytes that encode a number in [1, n). */
export function isSecretKey(bytes: Uint8Array): boolean {
  return p256.utils.isValidSecretKey(bytes);
}

/** Normalises any ECDSA signature r‖s to its low-s form, which is the only acceptable one. */
export function withLowS(signature: Uint8Array): Uint8Array {
  const s = BigInt(`0x${toHex(signature.subarray(32))}`);
  const low = s > Fn.ORDER / 2n ? Fn.ORDER - s : s;
  return joinBytes(signature.subarray(0, 32), fromHex(low.toString(16).padStart(64, "0")));
}

/** Returns the compressed public key for a 32-byte secret key. */
export function publicKeyOf(secretKey: Uint8Array): Uint8Array {
  return p256.getPublicKey(secretKey, true);
}

/** Returns true for a compressed point on the curve. */
export function isPublicKey(bytes: Uint8Array): boolean {
  return p256.utils.isValidPublicKey(bytes, true);
}

/**
 * Converts r‖s to the DER form that other programs read.
 *
 * @source RFC 3279 §2.2.3
 */
export function signatureDer(signature: Uint8Array): Uint8Array {
  return p256.Signature.fromBytes(signature).toBytes("der");
}

/**
 * Converts a compressed public key to a SubjectPublicKeyInfo with an uncompressed point.
 *
 * @source RFC 5480 §2
 */
export function publicKeyDer(publicKey: Uint8Array): Uint8Array {
  const head = fromHex("3059301306072a8648ce3d020106082a8648ce3d030107034200");
  return joinBytes(head, p256.Point.fromBytes(publicKey).toBytes(false));
}

/** A function that verifies a signature, as ports provide it and rules receive it. */
export type Verify = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;

/**
 * Caches the latest prefix of each type. One entry is enough, because a gateway signs and verifies on one
 * chain.
 */
const PREFIXES = new Map<SignedType, { readonly chainId: Hash; readonly prefix: Uint8Array }>();

function prefixOf({ type, chainId }: SignDomain): Uint8Array {
  const known = PREFIXES.get(type);
  if (known?.chainId === chainId) return known.prefix;
  const prefix = joinBytes(UTF8.encode(`EDSO/1/${type}\0`), hashBytes(chainId));
  PREFIXES.set(type, { chainId, prefix });
  return prefix;
}

/**
 * Returns true if the number at `offset` is between 1 and `most`. Both are big-endian and equally long, so
 * the first differing byte decides.
 */
function isFromOneTo(most: Uint8Array, bytes: Uint8Array, offset: number): boolean {
  let firstDifference = 0;
  let allBits = 0;
  for (let at = 0; at < most.length; at += 1) {
    const byte = bytes[offset + at] ?? 0;
    firstDifference ||= byte - (most[at] ?? 0);
    allBits |= byte;
  }
  return firstDifference <= 0 && allBits !== 0;
}
