/**
 * The pairing protocol, in which the founder of a street and a neighbour prove to each other that both know the
 * neighbour's setup code, and then exchange authenticated notes. The founder proves first, so an attacker that
 * connects without the code learns nothing about it.
 *
 *     founder                                     neighbour
 *       hello: session, point, identity, street ─►
 *                                               ◄─  point, identity
 *       note "code known"                       ─►  checks it, and counts a wrong code
 *                                               ◄─  note "enrolled": its enrolment, signed for this street
 *       note "terms", if it keeps records       ─►  shows them to the household
 *                                               ◄─  note "terms seen": whether the household has accepted them
 *       note "genesis", as often as needed      ─►
 *                                               ◄─  note "genesis kept"
 */
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { equalBytes, joinBytes } from "../bytes.ts";
import { bytes, type DecodeRefusal, decode, encode, shape, text, tuple } from "../codec.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { isMicrogridId } from "./address.ts";
import { agreedKey, type CpaceMessage, SHARE_BYTES, scalarOf, shareOf } from "./cpace.ts";
import { MEMBER_NAME } from "./enrolment.ts";
import type { ShortCode } from "./shortCode.ts";

/** The identity that a gateway claims. */
export type Party = { readonly name: string; readonly publicKey: Uint8Array };
/** The founder also states the name of the street that it is creating. */
export type Founder = Party & { readonly microgridId: string };

/** The founder's first message. */
export type Hello = CpaceMessage & { readonly sessionId: Uint8Array };

/** A message authenticated with a key that only the two parties have. */
export type Note = {
  /** A request and its response share this id, so that a response cannot be replayed for another request. */
  readonly id: Uint8Array;
  readonly content: Uint8Array;
  readonly proof: Uint8Array;
};

/** The type of a note. Its proof covers this string, so the values must never change. */
export type NoteKind =
  | "code known"
  | "enrolled"
  | "renew"
  | "renewed"
  | "terms"
  | "terms seen"
  | "genesis"
  | "genesis kept";

/** The keys from one run: one to prove knowledge of the setup code, and one for all later notes. */
export type PairingKeys = { readonly proof: Uint8Array; readonly notes: Uint8Array };

/**
 * The lockout state: the number of recent wrong setup codes, and the time until which no further code is
 * checked.
 */
export type PairingLockout = { readonly wrongCodes: number; readonly closedUntilMs: number };

/** The codes with which a pairing message is rejected. */
export type PairingRefusal = DecodeRefusal | "BAD_PROOF";

/** The length of the random id of a session or a note. */
export const ID_BYTES = 16;
/** The length of the key for notes. */
export const NOTE_KEY_BYTES = 32;
/** The maximum size of the first message in either direction. */
export const MAX_HELLO_BYTES = 512;
/** The lockout state before any wrong setup code. */
export const NO_LOCKOUT: PairingLockout = { wrongCodes: 0, closedUntilMs: 0 };

/** At five guesses a minute, trying half of all 2^40 setup codes takes 200,000 years. */
const WRONG_CODES_ALLOWED = 5;
const LOCKOUT_MS = 60_000;
const PROOF_BYTES = 32;
const MAX_DATA_BYTES = 256;
const UTF8 = new TextEncoder();
const CHANNEL = UTF8.encode("edso street 1");

/**
 * Starts a CPace run with the neighbour's setup code, and returns this party's secret scalar and public
 * point.
 *
 * @param randomness 64 random bytes
 */
export function beginRun(code: ShortCode, sessionId: Uint8Array, randomness: Uint8Array) {
  const scalar = scalarOf(randomness);
  const share = shareOf({ secret: UTF8.encode(code), channel: CHANNEL, sessionId }, scalar);
  return { scalar, share };
}

/**
 * Derives the keys of a run from this party's secret and both public messages. Returns null if the other
 * party's point is invalid.
 */
export function keysOf(run: {
  readonly sessionId: Uint8Array;
  readonly scalar: bigint;
  readonly heard: Uint8Array;
  readonly founder: CpaceMessage;
  readonly neighbour: CpaceMessage;
}): PairingKeys | null {
  const agreed = agreedKey(run.sessionId, run.scalar, run.heard, run.founder, run.neighbour);
  if (agreed === null) return null;
  return {
    proof: hmac(sha256, agreed, UTF8.encode("edso street proof")),
    notes: hmac(sha256, agreed, UTF8.encode("edso street notes")),
  };
}

/** Encodes the founder's identity and street for its first message. */
export function founderData({ name, publicKey, microgridId }: Founder): Uint8Array {
  return encode([name, publicKey, microgridId]);
}

/** Decodes the output of {@link founderData}. */
export function readFounder(data: Uint8Array): Verdict<Founder, PairingRefusal> {
  return decode(
    data,
    (value) => {
      const [name, publicKey, microgridId] = tuple(
        text(32, MEMBER_NAME),
        bytes(PUBLIC_KEY_BYTES),
        text(63),
      )(value);
      if (!isMicrogridId(microgridId)) throw shape("a street name", microgridId);
      return { name, publicKey, microgridId };
    },
    MAX_DATA_BYTES,
  );
}

/** Encodes a neighbour's identity for its first message. */
export function partyData({ name, publicKey }: Party): Uint8Array {
  return encode([name, publicKey]);
}

/** Decodes the output of {@link partyData}. */
export function readParty(data: Uint8Array): Verdict<Party, PairingRefusal> {
  return decode(
    data,
    (value) => {
      const [name, publicKey] = tuple(text(32, MEMBER_NAME), bytes(PUBLIC_KEY_BYTES))(value);
      return { name, publicKey };
    },
    MAX_DATA_BYTES,
  );
}

/** Encodes the founder's first message. */
export function encodeHello({ sessionId, share, data }: Hello): Uint8Array {
  return encode([sessionId, share, data]);
}

/** Decodes the founder's first message. */
export function readHello(encoded: Uint8Array): Verdict<Hello, PairingRefusal> {
  return decode(
    encoded,
    (value) => {
      const fields = tuple(bytes(ID_BYTES), bytes(SHARE_BYTES), bytes(1, MAX_DATA_BYTES))(value);
      return { sessionId: fields[0], share: fields[1], data: fields[2] };
    },
    MAX_HELLO_BYTES,
  );
}

/** Encodes the neighbour's first message. */
export function encodeAnswer({ share, data }: CpaceMessage): Uint8Array {
  return encode([share, data]);
}

/** Decodes the neighbour's first message. */
export function readAnswer(encoded: Uint8Array): Verdict<CpaceMessage, PairingRefusal> {
  return decode(
    encoded,
    (value) => {
      const [share, data] = tuple(bytes(SHARE_BYTES), bytes(1, MAX_DATA_BYTES))(value);
      return { share, data };
    },
    MAX_HELLO_BYTES,
  );
}

/**
 * Encodes a note and authenticates it with the shared key.
 *
 * @param id the id of the request
 */
export function writeNote(kind: NoteKind, key: Uint8Array, id: Uint8Array, content: Uint8Array): Uint8Array {
  return encode([id, content, proofOf(kind, key, id, content)]);
}

/** Decodes a note with at most `maxBytes` of content. It does not verify the proof. */
export function readNote(encoded: Uint8Array, maxBytes: number): Verdict<Note, PairingRefusal> {
  return decode(
    encoded,
    (value) => {
      const [id, content, proof] = tuple(bytes(ID_BYTES), bytes(0, maxBytes), bytes(PROOF_BYTES))(value);
      return { id, content, proof };
    },
    maxBytes + MAX_HELLO_BYTES,
  );
}

/** Verifies that a note is of the expected kind and was made with the shared key, and returns its content. */
export function verifyNote(note: Note, kind: NoteKind, key: Uint8Array): Verdict<Uint8Array, "BAD_PROOF"> {
  const expected = proofOf(kind, key, note.id, note.content);
  // Compare hashes, so that the position of the first differing byte reveals nothing about the proof.
  return equalBytes(sha256(expected), sha256(note.proof)) ? accept(note.content) : reject("BAD_PROOF");
}

/**
 * Returns the whole seconds until a setup code is checked again.
 *
 * @param nowMs the time on a monotonic clock
 */
export function lockoutSeconds({ closedUntilMs }: PairingLockout, nowMs: number): number {
  return Math.max(0, Math.ceil((closedUntilMs - nowMs) / 1000));
}

/**
 * Returns the lockout state after one more wrong setup code.
 *
 * @param nowMs the time on the same monotonic clock
 */
export function afterWrongCode({ wrongCodes }: PairingLockout, nowMs: number): PairingLockout {
  const counted = wrongCodes + 1;
  return counted < WRONG_CODES_ALLOWED
    ? { wrongCodes: counted, closedUntilMs: 0 }
    : { wrongCodes: 0, closedUntilMs: nowMs + LOCKOUT_MS };
}

function proofOf(kind: NoteKind, key: Uint8Array, id: Uint8Array, content: Uint8Array): Uint8Array {
  return hmac(sha256, key, joinBytes(UTF8.encode(`${kind}\0`), id, content));
}
