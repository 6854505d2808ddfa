/**
 * The signed documents that gateways pass on during a recovery: the GridAdmin's request, each gateway's answer and the
 * genesis of the next epoch.
 *
 * @source docs/reference/protocol/recovery-requests.md
 */

import {
  bytes,
  type Cbor,
  cborHash,
  count,
  type DecodeRefusal,
  type Decoder,
  decode,
  encode,
  hash,
  list,
  nullable,
  oneOf,
  tuple,
} from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { MAX_REPORT_BYTES } from "../ledger/chain/recoveryReport.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import type { Epoch } from "../membership/epoch.ts";
import { MAX_MEMBERS } from "../membership/genesis.ts";
import { SIGNATURE_BYTES, signBytes } from "../signature.ts";
import type { Verdict } from "../verdict.ts";

/** A genesis with one recovery and one adopted block of the largest size fits. */
export const MAX_DOCUMENT_BYTES = 4 * 1_048_576;

/** The GridAdmin asks the voters to renounce their epoch. */
export type RecoveryRequest = {
  /** A request replaces those with lower numbers. */
  readonly number: number;
  /** The gateway on which the GridAdmin will sign the recovery. Null withdraws the earlier requests. */
  readonly coordinator: MemberId | null;
  /** The voters that the recovery will declare lost. */
  readonly lost: readonly MemberId[];
  /** The other voters that were offline when the request was made. Nobody waits for their answers. */
  readonly absent: readonly MemberId[];
  /** A block above this height ends the request. Null if no block does. */
  readonly height: number | null;
};

/** A voter's encoded recovery report, and the only gateway on which it may be used. */
export type BoundReport = { readonly coordinator: MemberId; readonly encoded: Uint8Array };

/** What a member's gateway says about a request. */
export type RecoveryAnswer = {
  readonly member: MemberId;
  /** The id of the request. */
  readonly request: Hash;
  /** An answer replaces those with lower counters. */
  readonly counter: number;
  /** True if the gateway can renounce the epoch and install a new genesis. */
  readonly isAble: boolean;
  /** False if the gateway may have forgotten votes. */
  readonly isSound: boolean;
  readonly isConfirmed: boolean;
  readonly hasRenounced: boolean;
  readonly report: BoundReport | null;
};

export type SignedRequest = {
  readonly kind: "request";
  readonly request: RecoveryRequest;
  readonly signature: Uint8Array;
};

export type SignedAnswer = {
  readonly kind: "answer";
  readonly answer: RecoveryAnswer;
  readonly signature: Uint8Array;
};

export type RecoveryDocument =
  SignedRequest | SignedAnswer | { readonly kind: "genesis"; readonly file: Uint8Array };

const TAGS = { request: 0, answer: 1, genesis: 2 } as const;
const flag = oneOf([true, false]);

export function encodeDocument(document: RecoveryDocument): Uint8Array {
  switch (document.kind) {
    case "request":
      return encode([TAGS.request, cborRequest(document.request), document.signature]);
    case "answer":
      return encode([TAGS.answer, cborAnswer(document.answer), document.signature]);
    case "genesis":
      return encode([TAGS.genesis, document.file]);
    default:
      return document satisfies never;
  }
}

/** Decodes an untrusted document without verifying it. */
export function readDocument(encoded: Uint8Array): Verdict<RecoveryDocument, DecodeRefusal> {
  return decode(encoded, documentDecoder, MAX_DOCUMENT_BYTES);
}

/** Returns the hash to which answers and confirmations refer. It does not depend on the signature. */
export function requestId(request: RecoveryRequest): Hash {
  return hashOf(encode(cborRequest(request)));
}

/** Returns true if a request replaces another. Of two with the same number, all gateways choose the same one. */
export function isNewerRequest(request: RecoveryRequest, known: RecoveryRequest | null): boolean {
  if (known === null) return true;
  return request.number === known.number
    ? requestId(request) > requestId(known)
    : request.number > known.number;
}

export function requestSignBytes(request: RecoveryRequest, { chainId, number }: Epoch): Uint8Array {
  const domain = { type: "recovery-request", chainId, epoch: number, height: 0, round: 0 } as const;
  return signBytes(domain, requestId(request));
}

export function answerSignBytes(answer: RecoveryAnswer, { chainId, number }: Epoch): Uint8Array {
  const domain = { type: "recovery-answer", chainId, epoch: number, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode(cborAnswer(answer))));
}

export function cborBoundReport(report: BoundReport | null): Cbor {
  return report && [memberIdBytes(report.coordinator), report.encoded];
}

export const boundReportDecoder: Decoder<BoundReport> = (value) => {
  const [coordinator, encoded] = tuple(memberDecoder, bytes(1, MAX_REPORT_BYTES))(value);
  return { coordinator, encoded };
};

function cborRequest({ number, coordinator, lost, absent, height }: RecoveryRequest): Cbor {
  const members = [lost.map(memberIdBytes), absent.map(memberIdBytes)];
  return [number, coordinator && memberIdBytes(coordinator), ...members, height];
}

function cborAnswer(answer: RecoveryAnswer): Cbor {
  const { member, request, counter, isAble, isSound, isConfirmed, hasRenounced, report } = answer;
  const flags = [isAble, isSound, isConfirmed, hasRenounced];
  return [memberIdBytes(member), cborHash(request), counter, ...flags, cborBoundReport(report)];
}

const requestDecoder: Decoder<RecoveryRequest> = (value) => {
  const [number, coordinator, lost, absent, height] = tuple(
    count(),
    nullable(memberDecoder),
    list(memberDecoder, MAX_MEMBERS),
    list(memberDecoder, MAX_MEMBERS),
    nullable(count()),
  )(value);
  return { number, coordinator, lost, absent, height };
};

const answerDecoder: Decoder<RecoveryAnswer> = (value) => {
  const [member, request, counter, isAble, isSound, isConfirmed, hasRenounced, report] = tuple(
    memberDecoder,
    hash,
    count(),
    flag,
    flag,
    flag,
    flag,
    nullable(boundReportDecoder),
  )(value);
  return { member, request, counter, isAble, isSound, isConfirmed, hasRenounced, report };
};

const documentDecoder: Decoder<RecoveryDocument> = (value) => {
  const tag: unknown = Array.isArray(value) ? value[0] : null;

  if (tag === TAGS.request) {
    const [, request, signature] = tuple(count(), requestDecoder, bytes(SIGNATURE_BYTES))(value);
    return { kind: "request", request, signature };
  }

  if (tag === TAGS.answer) {
    const [, answer, signature] = tuple(count(), answerDecoder, bytes(SIGNATURE_BYTES))(value);
    return { kind: "answer", answer, signature };
  }

  const [, file] = tuple(oneOf([TAGS.genesis]), bytes(1, MAX_DOCUMENT_BYTES))(value);
  return { kind: "genesis", file };
};
