/**
 * The messages that gateways and readers exchange about records. Each request gets one response.
 *
 * @source docs/reference/protocol/records.md, "Holders"
 */

import { bytes, count, type DecodeRefusal, decode, encode, oneOf, text } from "../codec.ts";
import type { Hash } from "../hash.ts";
import type { MemberId } from "../membership/address.ts";
import { RECORD_DAYS } from "../membership/recordTerms.ts";
import { SIGNATURE_BYTES } from "../signature.ts";
import type { Verdict } from "../verdict.ts";
import { BACKUP_REQUEST, BACKUP_RESPONSE, type BackupRequest, type BackupResponse } from "./backupMessage.ts";
import { BILLS_REQUEST, type BillsRequest } from "./billDelivery.ts";
import { ACCESS_RULES, type AccessRule } from "./decision.ts";
import { MAX_RECORD_BYTES } from "./entry.ts";
import { DIGEST, fieldsOf, hexOf, kindsOf, listOf, MEMBER, plain } from "./form.ts";
import { INQUIRIES, type ListedInquiry, SIGNED_INQUIRY, type SignedInquiry } from "./inquiry.ts";
import { KEY_ENVELOPE, KEY_ENVELOPES, type KeyEnvelope } from "./keyEnvelope.ts";
import { SIGNED_REQUEST, type SignedRequest } from "./request.ts";
import { INSTANT, TIME_RANGE, type TimeRange } from "./timeRange.ts";

/** The maximum size of a message, which fits a block and all its key envelopes. */
export const MAX_RECORDS_MESSAGE_BYTES = MAX_RECORD_BYTES + 8_192;

/**
 * The most records in the response to one request, which is two months. A reader that wants more sends
 * another request.
 */
export const RECORDS_PER_REQUEST = 62;

/** The most records of one owner on one gateway: ten for each day of the retention period. */
export const MAX_RECORDS_OF_OWNER = 10 * RECORD_DAYS;

/**
 * The length of the checksum over a record's key envelopes. It detects accidental differences, but not
 * deliberate ones.
 */
export const MARK_BYTES = 4;

const TICKET = hexOf(32);

/** A record that a gateway stores. `mark` is a checksum over its key envelopes. */
export type StoredRecordSummary = { readonly span: TimeRange; readonly mark: string };

/** A request about records. Readers may send only the first four kinds. */
export type RecordsQuestion =
  | { readonly kind: "request"; readonly signed: SignedRequest }
  | { readonly kind: "block"; readonly ticket: string; readonly digest: Hash }
  /** Asks the gateway to put the Regulator's inquiry on the ledger. */
  | { readonly kind: "inquiry"; readonly signed: SignedInquiry }
  /** The Regulator asks for the inquiries on the ledger. */
  | { readonly kind: "inquiries"; readonly atSeconds: number; readonly signature: Uint8Array }
  /** Asks which of an owner's records the gateway stores. */
  | { readonly kind: "stock"; readonly owner: MemberId }
  /** Asks the gateway to store a record. The block is empty if only the key envelopes are new. */
  | { readonly kind: "hold"; readonly keyEnvelopes: readonly KeyEnvelope[]; readonly block: Uint8Array }
  /** Reports that a gateway has lost records. */
  | { readonly kind: "lost"; readonly gateway: MemberId }
  | { readonly kind: "receipt"; readonly owner: MemberId; readonly span: TimeRange }
  /** Asks for an index or a block of the copy of the street's accounts. It has a channel of its own. */
  | { readonly kind: "copy"; readonly digest: Hash }
  /** Asks the treasurer's gateway for the sender's own bills, on the channel of the copy. */
  | { readonly kind: "bills"; readonly request: BillsRequest; readonly signature: Uint8Array }
  /** Concerns the copy of a gateway's backup, and has a channel of its own too. */
  | { readonly kind: "backup"; readonly request: BackupRequest }
  /**
   * Asks the gateway to forward a request. Behind NAT, most gateways are connected only to a publicly
   * reachable one.
   */
  | { readonly kind: "pass"; readonly to: MemberId; readonly question: Uint8Array };

/** A response to a request about records. */
export type RecordsAnswer =
  | { readonly kind: "refused"; readonly code: string }
  /**
   * `lacking` counts the records for which no key envelope for this reader is available. `next` is where the
   * next request should start.
   */
  | {
      readonly kind: "allowed";
      readonly rule: AccessRule;
      readonly ticket: string;
      readonly keyEnvelopes: readonly KeyEnvelope[];
      readonly lacking: number;
      readonly next: number;
    }
  | { readonly kind: "block"; readonly block: Uint8Array }
  | { readonly kind: "stock"; readonly records: readonly StoredRecordSummary[]; readonly roomBytes: number }
  | { readonly kind: "receipt"; readonly signature: Uint8Array }
  | {
      readonly kind: "inquiries";
      readonly ledgerSeconds: number;
      readonly inquiries: readonly ListedInquiry[];
    }
  | { readonly kind: "bills"; readonly wrapped: Uint8Array; readonly signature: Uint8Array }
  | { readonly kind: "backup"; readonly response: BackupResponse }
  | { readonly kind: "done" };

/** The response of one kind. */
export type Answered<Kind> = Extract<RecordsAnswer, { kind: Kind }>;

const CARRIED = plain(bytes(0, MAX_RECORDS_MESSAGE_BYTES));

const QUESTION = kindsOf<RecordsQuestion>({
  request: { signed: SIGNED_REQUEST },
  block: { ticket: TICKET, digest: DIGEST },
  inquiry: { signed: SIGNED_INQUIRY },
  inquiries: { atSeconds: INSTANT, signature: plain(bytes(SIGNATURE_BYTES)) },
  stock: { owner: MEMBER },
  hold: { keyEnvelopes: KEY_ENVELOPES, block: CARRIED },
  lost: { gateway: MEMBER },
  receipt: { owner: MEMBER, span: TIME_RANGE },
  copy: { digest: DIGEST },
  bills: { request: BILLS_REQUEST, signature: plain(bytes(SIGNATURE_BYTES)) },
  backup: { request: BACKUP_REQUEST },
  pass: { to: MEMBER, question: CARRIED },
});

const ANSWER = kindsOf<RecordsAnswer>({
  refused: { code: plain(text(64, /^[A-Z_]+$/)) },
  allowed: {
    rule: plain(oneOf(ACCESS_RULES)),
    ticket: TICKET,
    keyEnvelopes: listOf(KEY_ENVELOPE, RECORDS_PER_REQUEST),
    lacking: plain(count(RECORDS_PER_REQUEST)),
    next: INSTANT,
  },
  block: { block: CARRIED },
  stock: {
    records: listOf(
      fieldsOf<StoredRecordSummary>({ span: TIME_RANGE, mark: hexOf(MARK_BYTES) }),
      MAX_RECORDS_OF_OWNER,
    ),
    roomBytes: plain(count()),
  },
  receipt: { signature: plain(bytes(SIGNATURE_BYTES)) },
  inquiries: { ledgerSeconds: INSTANT, inquiries: INQUIRIES },
  bills: { wrapped: CARRIED, signature: plain(bytes(SIGNATURE_BYTES)) },
  backup: { response: BACKUP_RESPONSE },
  done: {},
});

/** Encodes a request. */
export function encodeQuestion(question: RecordsQuestion): Uint8Array {
  return encode(QUESTION.write(question));
}

/** Decodes an untrusted request. */
export function readQuestion(encoded: Uint8Array): Verdict<RecordsQuestion, DecodeRefusal> {
  return decode(encoded, QUESTION.read, MAX_RECORDS_MESSAGE_BYTES);
}

/** Encodes a response. */
export function encodeRecordsAnswer(answer: RecordsAnswer): Uint8Array {
  return encode(ANSWER.write(answer));
}

/** Decodes an untrusted response. A malformed one is returned as a refusal. */
export function readRecordsAnswer(encoded: Uint8Array): RecordsAnswer {
  const read = decode(encoded, ANSWER.read, MAX_RECORDS_MESSAGE_BYTES);
  return read.kind === "accept" ? read.value : refusedWith(read.code);
}

/** Builds a refusal with an error code. */
export function refusedWith(code: string): Answered<"refused"> {
  return { kind: "refused", code };
}
