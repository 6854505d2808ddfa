/**
 * The messages between an invited gateway and its inviter. The invited gateway sends two requests. The first
 * fetches the street's files. The second includes its half of the GridAdmin's key and asks for admission.
 *
 * @source docs/reference/protocol/invitations.md, "How it works"
 */

import {
  bytes,
  type Cbor,
  count,
  type Decoder,
  decode,
  encode,
  list,
  nullable,
  oneOf,
  text,
  tuple,
} from "../codec.ts";
import { cborEnrolment, type Enrolment, enrolment, MAX_ENROLMENT_BYTES } from "../membership/enrolment.ts";
import { cborPass, type Pass, passDecoder } from "../membership/pass.ts";
import { cborRecordOffer, type RecordOffer, recordOfferDecoder } from "../membership/recordOffer.ts";
import type { Verdict } from "../verdict.ts";

/** The codes with which the inviter refuses a request. */
export const JOIN_REFUSALS = [
  "INVITATION_UNKNOWN",
  "INVITATION_USED",
  "INVITATION_EXPIRED",
  "INVITATION_REPLACED",
  "INVITATION_OTHER_HOME",
  "INVITATION_REFUSED",
] as const;
/** One of {@link JOIN_REFUSALS}. */
export type JoinRefusal = (typeof JOIN_REFUSALS)[number];

/** A request from an invited gateway. Without the key half, it changes nothing on the inviter. */
export type JoinRequest = { readonly enrolment: Enrolment; readonly half: Uint8Array | null };

/** Everything that a gateway needs to start in a street. */
export type JoinFiles = {
  readonly pass: Pass;
  /** The contents of `genesis.cbor`. */
  readonly genesis: Uint8Array;
  /** The contents of `addresses.cbor`. Empty if there is no such file. */
  readonly addresses: Uint8Array;
  readonly relays: readonly string[];
};

/** The inviter's response. */
export type JoinAnswer =
  | { readonly kind: "papers"; readonly papers: JoinFiles }
  | { readonly kind: "admitted" }
  | { readonly kind: "refused"; readonly code: JoinRefusal; readonly detail: string };

/**
 * The maximum size of a response. It fits in one stream's buffer, and is enough for the files of the largest
 * street.
 */
export const MAX_JOIN_ANSWER_BYTES = 900_000;
/** The maximum number of relays per gateway. */
export const MAX_RELAYS = 4;

const HALF_BYTES = 32;
const MAX_RELAY_CHARACTERS = 340;
const MAX_DETAIL_CHARACTERS = 160;
/** The latest time that a pass can state. */
const LATEST_MS = 2 ** 32 * 1000;
const ERROR_CODE = /^[A-Z][A-Z0-9_]*$/;
/** A refusal's detail is shown on a terminal, so it must be printable ASCII. */
const PRINTABLE = /^[\x20-\x7e]*$/;

/**
 * The request for the street's current terms for records, which an invited gateway can send between the other two.
 */
export const TERMS_REQUEST = encode("terms");

/** Encodes the response to {@link TERMS_REQUEST}. Null means that the street keeps no records. */
export function encodeTermsAnswer(offer: RecordOffer | null): Uint8Array {
  return encode(offer && cborRecordOffer(offer));
}

/** Decodes an untrusted response to {@link TERMS_REQUEST}. */
export function readTermsAnswer(encoded: Uint8Array): Verdict<RecordOffer | null> {
  return decode(encoded, nullable(recordOfferDecoder), MAX_JOIN_ANSWER_BYTES);
}

/** An admitted home's request for its own pass, to which only its inviter responds. */
export const PASS_REQUEST = encode("pass");

/** The states of a home that joins a street. */
export const JOINING_STATES = ["invited", "accepted", "voting", "active", "failed"] as const;

/** How far a home has got with joining. */
export type JoiningProgress = {
  readonly state: (typeof JOINING_STATES)[number];
  /** When the state is expected to end, if that is known. */
  readonly atMs: number | null;
  /** The error code for which the admission failed or is held up. */
  readonly code: string | null;
};

/** The response to {@link PROGRESS_REQUEST}. `epoch` is the street's current epoch. */
export type ProgressAnswer = { readonly progress: JoiningProgress; readonly epoch: number };

/** An accepted home's request for the progress of its admission. */
export const PROGRESS_REQUEST = encode("progress");

/** Converts a home's progress to its CBOR value. */
export function cborProgress({ state, atMs, code }: JoiningProgress): Cbor {
  return [state, atMs, code];
}

/** Decoder of a home's progress. */
export function progressDecoder(value: unknown): JoiningProgress {
  const [state, atMs, code] = tuple(
    oneOf(JOINING_STATES),
    nullable(count(LATEST_MS)),
    nullable(text(64, ERROR_CODE)),
  )(value);
  return { state, atMs, code };
}

/** Encodes the response to {@link PROGRESS_REQUEST}. */
export function encodeProgressAnswer({ progress, epoch }: ProgressAnswer): Uint8Array {
  return encode([cborProgress(progress), epoch]);
}

/** Decodes an untrusted response to {@link PROGRESS_REQUEST}. */
export function readProgressAnswer(encoded: Uint8Array): Verdict<ProgressAnswer> {
  const decoder: Decoder<ProgressAnswer> = (value) => {
    const [progress, epoch] = tuple(progressDecoder, count())(value);
    return { progress, epoch };
  };
  return decode(encoded, decoder, MAX_JOIN_ANSWER_BYTES);
}

/** Encodes an invited gateway's request. */
export function encodeJoinRequest(request: JoinRequest): Uint8Array {
  return encode([cborEnrolment(request.enrolment), request.half]);
}

/** Decodes an untrusted request. */
export function readJoinRequest(encoded: Uint8Array): Verdict<JoinRequest> {
  const decoder: Decoder<JoinRequest> = (value) => {
    const [enrolled, half] = tuple(enrolment, nullable(bytes(HALF_BYTES)))(value);
    return { enrolment: enrolled, half };
  };
  return decode(encoded, decoder, MAX_ENROLMENT_BYTES + 2 * HALF_BYTES);
}

/** Encodes the inviter's response. */
export function encodeJoinAnswer(answer: JoinAnswer): Uint8Array {
  switch (answer.kind) {
    case "papers": {
      const { pass, genesis, addresses, relays } = answer.papers;
      return encode([null, [cborPass(pass), genesis, addresses, relays]]);
    }
    case "admitted":
      return encode([null, null]);
    case "refused":
      return encode([[answer.code, answer.detail], null]);
    default:
      return answer satisfies never;
  }
}

/** Decodes an untrusted response. */
export function readJoinAnswer(encoded: Uint8Array): Verdict<JoinAnswer> {
  return decode(encoded, answerDecoder, MAX_JOIN_ANSWER_BYTES);
}

function answerDecoder(value: unknown): JoinAnswer {
  const file = bytes(0, MAX_JOIN_ANSWER_BYTES);
  const [refusal, papers] = tuple(
    nullable(tuple(oneOf(JOIN_REFUSALS), text(MAX_DETAIL_CHARACTERS, PRINTABLE))),
    nullable(tuple(passDecoder, file, file, list(text(MAX_RELAY_CHARACTERS), MAX_RELAYS))),
  )(value);
  if (refusal !== null) return { kind: "refused", code: refusal[0], detail: refusal[1] };
  if (papers === null) return { kind: "admitted" };
  const [pass, genesis, addresses, relays] = papers;
  return { kind: "papers", papers: { pass, genesis, addresses, relays } };
}
