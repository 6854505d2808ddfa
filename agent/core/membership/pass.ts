/**
 * The GridAdmin's word on a transport key, for those that have no ledger: a relay, and a gateway that is invited.
 * It never stands in a block, and holds in every epoch.
 *
 * @source docs/invitations.md, "How it works"
 */
import { bytes, type Cbor, count, encode, nullable, text, tuple } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { SIGNATURE_BYTES, signBytes, signMessage, type Verify } from "../signature.ts";
import { cborDeed, type Deed, gridAdminAlong, lineDecoder, MAX_SUCCESSORS } from "./deed.ts";
import { MEMBER_NAME } from "./enrolment.ts";

/** Who may come. */
export type PassBody = {
  /** Of the home. */
  readonly name: string;
  readonly peerId: string;
  /** PeerId of the gateway that invited it. */
  readonly inviter: string;
  /** Seconds since 1970 until which a visitor may ask its inviter; null for a home that was admitted. */
  readonly untilSeconds: number | null;
};

/** Signed by the GridAdmin; `line` leads to its key from that of the genesis. */
export type Pass = PassBody & { readonly signature: Uint8Array; readonly line: readonly Deed[] };

/** What a street's passes are judged by: both as its genesis has them. */
export type PassIssuer = { readonly chainId: Hash; readonly gridAdminKey: Uint8Array };

const PEER_ID = /^12D3KooW[1-9A-HJ-NP-Za-km-z]{44}$/;

/** Longest encoded pass: its own fields, and a deed for each successor. */
export const MAX_PASS_BYTES = 256 + 112 * MAX_SUCCESSORS;
/** Decoder of the PeerId of an Ed25519 key. */
export const peerIdText = text(52, PEER_ID);

/** A visitor whose clock is behind is told for a day that it comes too late. */
const HEARD_AFTER_SECONDS = 86_400;

/** @param peerId any text @returns true when a pass can name it */
export function isPassPeerId(peerId: string): boolean {
  return PEER_ID.test(peerId);
}

/** @param body who may come @param chainId of the genesis @param secretKey of its GridAdmin @param line that leads to that key @returns the pass */
export function signPass(
  body: PassBody,
  chainId: Hash,
  secretKey: Uint8Array,
  line: readonly Deed[] = [],
): Pass {
  return { ...body, line, signature: signMessage(secretKey, passSignBytes(body, chainId)) };
}

/** @param shown untrusted @param issuer a street @param verify judges signatures @returns true when a GridAdmin of it, of today or before, signed it */
export function isPassOf(shown: Pass, issuer: PassIssuer, verify: Verify): boolean {
  const key = gridAdminAlong(issuer, shown.line, verify);
  return key !== null && verify(key, passSignBytes(shown, issuer.chainId), shown.signature);
}

/** @param body of a pass @param nowMs wall clock @returns true once it admits nobody */
export function isExpired({ untilSeconds }: Pick<PassBody, "untilSeconds">, nowMs: number): boolean {
  return untilSeconds !== null && nowMs >= untilSeconds * 1000;
}

/** @param body of a pass @param nowMs wall clock @returns true while whoever has its key gets an answer */
export function isHeard(body: PassBody, nowMs: number): boolean {
  return !isExpired(body, nowMs - HEARD_AFTER_SECONDS * 1000);
}

/** @param signed a pass @returns its place in a message */
export function cborPass(signed: Pass): Cbor {
  return [...cborBody(signed), signed.signature, signed.line.map(cborDeed)];
}

/** Decoder of a pass. */
export function passDecoder(value: unknown): Pass {
  const [name, peerId, inviter, untilSeconds, signature, line] = tuple(
    text(32, MEMBER_NAME),
    peerIdText,
    peerIdText,
    nullable(count(2 ** 32)),
    bytes(SIGNATURE_BYTES),
    lineDecoder,
  )(value);
  return { name, peerId, inviter, untilSeconds, signature, line };
}

function passSignBytes(body: PassBody, chainId: Hash): Uint8Array {
  return signBytes({ type: "pass", chainId, epoch: 0, height: 0, round: 0 }, hashOf(encode(cborBody(body))));
}

function cborBody({ name, peerId, inviter, untilSeconds }: PassBody): readonly Cbor[] {
  return [name, peerId, inviter, untilSeconds];
}
