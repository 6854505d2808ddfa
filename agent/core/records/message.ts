/**
 * What gateways and readers say to each other about records: one question, one answer.
 *
 * @source docs/records.md, "Holders"
 */

import { bytes, count, type DecodeRefusal, decode, encode, oneOf, text } from "../codec.ts";
import type { Hash } from "../hash.ts";
import type { MemberId } from "../membership/address.ts";
import { RECORD_DAYS } from "../membership/recordTerms.ts";
import { SIGNATURE_BYTES } from "../signature.ts";
import type { Verdict } from "../verdict.ts";
import { ACCESS_RULES, type AccessRule } from "./decision.ts";
import { MAX_RECORD_BYTES } from "./entry.ts";
import { DIGEST, fieldsOf, hexOf, kindsOf, listOf, MEMBER, plain } from "./form.ts";
import { SIGNED_REQUEST, type SignedRequest } from "./request.ts";
import { SLIP, SLIPS, type Slip } from "./slip.ts";
import { INSTANT, SPAN, type Span } from "./span.ts";

/** A block, and all its slips. */
export const MAX_RECORDS_MESSAGE_BYTES = MAX_RECORD_BYTES + 8_192;

/** Records in the answer to one request: two months. Who wants more asks again. */
export const RECORDS_PER_REQUEST = 62;

/** Of one owner on one gateway: ten for each day that is kept. */
export const MAX_RECORDS_OF_OWNER = 10 * RECORD_DAYS;

/** Tells two sets of slips apart that are not meant to deceive. */
export const MARK_BYTES = 4;

const TICKET = hexOf(32);

/** A record that a gateway has; the mark says with which slips. */
export type Stocked = { readonly span: Span; readonly mark: string };

/** Readers may ask the first two alone. */
export type RecordsQuestion =
  | { readonly kind: "request"; readonly signed: SignedRequest }
  | { readonly kind: "block"; readonly ticket: string; readonly digest: Hash }
  /** Which records of that owner do you have? */
  | { readonly kind: "stock"; readonly owner: MemberId }
  /** The block is empty where only slips are new. */
  | { readonly kind: "hold"; readonly slips: readonly Slip[]; readonly block: Uint8Array }
  /** That gateway has less than it had. */
  | { readonly kind: "lost"; readonly gateway: MemberId }
  | { readonly kind: "receipt"; readonly owner: MemberId; readonly span: Span }
  /** For a gateway that the asker has no link with: behind routers, most have one with a door alone. */
  | { readonly kind: "pass"; readonly to: MemberId; readonly question: Uint8Array };

/** What comes back. */
export type RecordsAnswer =
  | { readonly kind: "refused"; readonly code: string }
  /** `lacking` counts records of which no slip for this reader is to be had; `next` is where the next request begins. */
  | {
      readonly kind: "allowed";
      readonly rule: AccessRule;
      readonly ticket: string;
      readonly slips: readonly Slip[];
      readonly lacking: number;
      readonly next: number;
    }
  | { readonly kind: "block"; readonly block: Uint8Array }
  | { readonly kind: "stock"; readonly records: readonly Stocked[]; readonly roomBytes: number }
  | { readonly kind: "receipt"; readonly signature: Uint8Array }
  | { readonly kind: "done" };

/** The answer of one kind. */
export type Answered<Kind> = Extract<RecordsAnswer, { kind: Kind }>;

const CARRIED = plain(bytes(0, MAX_RECORDS_MESSAGE_BYTES));

const QUESTION = kindsOf<RecordsQuestion>({
  request: { signed: SIGNED_REQUEST },
  block: { ticket: TICKET, digest: DIGEST },
  stock: { owner: MEMBER },
  hold: { slips: SLIPS, block: CARRIED },
  lost: { gateway: MEMBER },
  receipt: { owner: MEMBER, span: SPAN },
  pass: { to: MEMBER, question: CARRIED },
});

const ANSWER = kindsOf<RecordsAnswer>({
  refused: { code: plain(text(64, /^[A-Z_]+$/)) },
  allowed: {
    rule: plain(oneOf(ACCESS_RULES)),
    ticket: TICKET,
    slips: listOf(SLIP, RECORDS_PER_REQUEST),
    lacking: plain(count(RECORDS_PER_REQUEST)),
    next: INSTANT,
  },
  block: { block: CARRIED },
  stock: {
    records: listOf(fieldsOf<Stocked>({ span: SPAN, mark: hexOf(MARK_BYTES) }), MAX_RECORDS_OF_OWNER),
    roomBytes: plain(count()),
  },
  receipt: { signature: plain(bytes(SIGNATURE_BYTES)) },
  done: {},
});

/** @returns its bytes */
export function encodeQuestion(question: RecordsQuestion): Uint8Array {
  return encode(QUESTION.write(question));
}

/** @param encoded untrusted */
export function readQuestion(encoded: Uint8Array): Verdict<RecordsQuestion, DecodeRefusal> {
  return decode(encoded, QUESTION.read, MAX_RECORDS_MESSAGE_BYTES);
}

/** @returns its bytes */
export function encodeRecordsAnswer(answer: RecordsAnswer): Uint8Array {
  return encode(ANSWER.write(answer));
}

/** @param encoded untrusted @returns the answer; what is none is a refusal */
export function readRecordsAnswer(encoded: Uint8Array): RecordsAnswer {
  const read = decode(encoded, ANSWER.read, MAX_RECORDS_MESSAGE_BYTES);
  return read.kind === "accept" ? read.value : refusedWith(read.code);
}

/** @returns an answer that refuses */
export function refusedWith(code: string): Answered<"refused"> {
  return { kind: "refused", code };
}
