/**
 * The pairing protocol, in which the founder of a street and a neighbour prove to each other that both know the
 * neighbour's setup code, and then exchange encrypted notes. The founder proves first, so an attacker that connects
 * without the code learns nothing about it.
 *
 *     founder                                     neighbour
 *       hello: session, point                   ─►
 *                                               ◄─  point
 *       note "code known": identity, street     ─►  checks it, and counts a wrong code
 *                                               ◄─  note "enrolled": its enrolment, signed for this street
 *       note "terms", if it keeps records       ─►  shows them to the household
 *                                               ◄─  note "terms seen": whether the household has accepted them
 *       note "genesis", as often as needed      ─►
 *                                               ◄─  note "genesis kept"
 */
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { joinBytes } from "../bytes.ts";
import { bytes, type DecodeRefusal, decode, encode, shape, text, tuple } from "../codec.ts";
import { SEAL_BYTES, seal, unseal } from "../sealing.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { isMicrogridId } from "./address.ts";
import { agreedKey, SHARE_BYTES, scalarOf, shareOf } from "./cpace.ts";
import { MEMBER_NAME } from "./enrolment.ts";
import type { ShortCode } from "./shortCode.ts";

/** The founder's identity, and the name of the street that it is creating. */
export type Founder = { readonly name: string; readonly publicKey: Uint8Array; readonly microgridId: string };

/** The founder's first message. Anybody can read it, so it names nobody. */
export type Hello = { readonly sessionId: Uint8Array; readonly share: Uint8Array };

/** A message that is encrypted and authenticated with a key that only the two parties have. */
export type Note = {
  /** A request and its response share this id, so that a response cannot be replayed for another request. */
  readonly id: Uint8Array;
  readonly sealed: Uint8Array;
};

/** The type of a note. The encryption is bound to this string, so the values must never change. */
export type NoteKind =
  | "name"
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
/** The maximum size of the output of {@link founderData}. */
export const MAX_FOUNDER_BYTES = 256;
/** The lockout state before any wrong setup code. */
export const NO_LOCKOUT: PairingLockout = { wrongCodes: 0, closedUntilMs: 0 };

/** At five guesses a minute, trying half of all 2^40 setup codes takes 200,000 years. */
const WRONG_CODES_ALLOWED = 5;
const LOCKOUT_MS = 60_000;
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
 * Derives the keys of a run from this party's secret and both public points. Returns null if the other
 * party's point is invalid.
 */
export function keysOf(run: {
  readonly sessionId: Uint8Array;
  readonly scalar: bigint;
  readonly heard: Uint8Array;
  readonly founder: Uint8Array;
  readonly neighbour: Uint8Array;
}): PairingKeys | null {
  const message = (share: Uint8Array) => ({ share, data: new Uint8Array() });
  const agreed = agreedKey(
    run.sessionId,
    run.scalar,
    run.heard,
    message(run.founder),
    message(run.neighbour),
  );
  if (agreed === null) return null;
  return {
    proof: hmac(sha256, agreed, UTF8.encode("edso street proof")),
    notes: hmac(sha256, agreed, UTF8.encode("edso street notes")),
  };
}

/** Encodes the founder's identity and street. */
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
    MAX_FOUNDER_BYTES,
  );
}

/** Encodes the founder's first message. */
export function encodeHello({ sessionId, share }: Hello): Uint8Array {
  return encode([sessionId, share]);
}

/** Decodes the founder's first message. */
export function readHello(encoded: Uint8Array): Verdict<Hello, PairingRefusal> {
  return decode(
    encoded,
    (value) => {
      const [sessionId, share] = tuple(bytes(ID_BYTES), bytes(SHARE_BYTES))(value);
      return { sessionId, share };
    },
    MAX_HELLO_BYTES,
  );
}

/**
 * Encrypts a note with the shared key, and encodes it.
 *
 * @param id the id of the request
 * @param draw returns random bytes. The id cannot be the nonce, because anybody can repeat a request.
 */
export function writeNote(
  kind: NoteKind,
  key: Uint8Array,
  id: Uint8Array,
  content: Uint8Array,
  draw: (count: number) => Uint8Array,
): Uint8Array {
  return encode([id, seal(content, key, bindingOf(kind, id), draw(SEAL_BYTES))]);
}

/** Decodes a note with at most `maxBytes` of content. It does not decrypt it. */
export function readNote(encoded: Uint8Array, maxBytes: number): Verdict<Note, PairingRefusal> {
  return decode(
    encoded,
    (value) => {
      const [id, sealed] = tuple(bytes(ID_BYTES), bytes(SEAL_BYTES, SEAL_BYTES + maxBytes))(value);
      return { id, sealed };
    },
    maxBytes + MAX_HELLO_BYTES,
  );
}

/** Returns a note's content, if the note is of the expected kind and was made with the shared key. */
export function openNote(note: Note, kind: NoteKind, key: Uint8Array): Verdict<Uint8Array, "BAD_PROOF"> {
  const content = unseal(note.sealed, key, bindingOf(kind, note.id));
  return content === null ? reject("BAD_PROOF") : accept(content);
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

function bindingOf(kind: NoteKind, id: Uint8Array): Uint8Array {
  return joinBytes(UTF8.encode(`${kind}\0`), id);
}
