/**
 * The signed note with which a gateway tells the street about its claim and its power. Notes are never stored.
 *
 * @source docs/reference/protocol/surplus.md, "The note"
 */
import {
  bytes,
  type Cbor,
  count,
  type DecodeRefusal,
  decode,
  encode,
  integer,
  nullable,
  oneOf,
  tuple,
} from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { accept, ignore, reject, type Verdict } from "../verdict.ts";
import { POWER_STEP_W } from "./coarsePower.ts";
import type { SurplusTiming } from "./timing.ts";

/** No site behind one gateway imports, exports or claims more. */
export const MAX_NOTE_W = 10_000_000;
/** A note has about 110 bytes. */
const MAX_NOTE_BYTES = 160;

/** The power that a home's flexible devices want. */
export type Claim = { readonly minW: number; readonly maxW: number; readonly isRunning: boolean };

/** What a gateway says about its home. */
export type NoteContent = {
  /** The home's import without its claiming devices. Null if its last settled interval applies instead. */
  readonly restW: number | null;
  readonly claim: Claim | null;
};

export type Note = NoteContent & { readonly member: MemberId; readonly atMs: number };
export type SignedNote = Note & { readonly signature: Uint8Array };

/** The codes with which a received note is refused. */
export type NoteRefusal =
  DecodeRefusal | "NOTE_ABSURD" | "NOTE_UNKNOWN_MEMBER" | "NOTE_OFF_CLOCK" | "NOTE_TOO_OFTEN" | "NOTE_FORGED";

/** What a receiver knows when it validates a note. */
export type NoteContext = {
  readonly chainId: Hash;
  readonly timing: Pick<SurplusTiming, "clockSkewMs" | "noteGapMs">;
  readonly nowMs: number;
  /** Returns the ledger key of a gateway, or null if the roster has no such gateway. */
  readonly keyOf: (member: MemberId) => Uint8Array | null;
  /** Returns the time in the last accepted note of a gateway. */
  readonly lastAtMs: (member: MemberId) => number | undefined;
  readonly verify: Verify;
};

const watts = integer(BigInt(Number.MIN_SAFE_INTEGER), BigInt(Number.MAX_SAFE_INTEGER));
const noteDecoder = tuple(
  memberDecoder,
  count(),
  nullable(watts),
  nullable(tuple(count(), count(), oneOf([false, true]))),
  bytes(SIGNATURE_BYTES),
);

/** Returns the bytes that a gateway signs with its ledger key. */
export function noteSignBytes(note: Note, chainId: Hash): Uint8Array {
  const domain = { type: "surplus-note", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(cborNote(note))));
}

export function encodeNote(note: SignedNote): Uint8Array {
  return encode([...cborNote(note), note.signature]);
}

/** Decodes and validates an untrusted note. The signature is checked last, because that costs the most. */
export function validateNote(received: Uint8Array, context: NoteContext): Verdict<Note, NoteRefusal> {
  const { chainId, timing, nowMs } = context;
  const read = decode(received, noteDecoder, MAX_NOTE_BYTES);
  if (read.kind !== "accept") return read;
  const [member, atMs, restW, claimed, signature] = read.value;
  const claim = claimed && { minW: claimed[0], maxW: claimed[1], isRunning: claimed[2] };
  const note = { member, atMs, restW: restW === null ? null : Number(restW), claim };
  // [REJECT] The limits are the same for every gateway, so an honest one would not have forwarded the note.
  if (isAbsurd(note)) return reject("NOTE_ABSURD", member);
  const publicKey = context.keyOf(member);
  // [IGNORE] The sender may be a few blocks ahead or behind.
  if (publicKey === null) return ignore("NOTE_UNKNOWN_MEMBER", member);
  // [IGNORE] The note was delayed, or one of the two clocks is wrong.
  if (Math.abs(atMs - nowMs) > timing.clockSkewMs) return ignore("NOTE_OFF_CLOCK", member);
  const lastAtMs = context.lastAtMs(member);
  // After this gateway's clock was set back, the last note lies in the future and must not block new ones.
  const isLastKnown = lastAtMs !== undefined && lastAtMs <= nowMs + timing.clockSkewMs;
  // [IGNORE] The gateway that forwarded the note may have missed the earlier one.
  if (isLastKnown && atMs < lastAtMs + timing.noteGapMs) return ignore("NOTE_TOO_OFTEN", member);
  // [REJECT] An honest gateway verifies a note before it forwards it.
  if (!context.verify(publicKey, noteSignBytes(note, chainId), signature))
    return reject("NOTE_FORGED", member);
  return accept(note);
}

function isAbsurd({ restW, claim }: NoteContent): boolean {
  if (restW !== null && (Math.abs(restW) > MAX_NOTE_W || restW % POWER_STEP_W !== 0)) return true;
  return claim !== null && (claim.minW === 0 || claim.minW > claim.maxW || claim.maxW > MAX_NOTE_W);
}

function cborNote({ member, atMs, restW, claim }: Note): readonly Cbor[] {
  return [memberIdBytes(member), atMs, restW, claim && [claim.minW, claim.maxW, claim.isRunning]];
}
