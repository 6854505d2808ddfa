/**
 * Downloads records over one connection to a gateway. The gateway is not trusted, so every key envelope and
 * every block is checked here.
 */

import { randomBytes } from "node:crypto";
import type { Hash } from "../../core/hash.ts";
import type { AccessRule } from "../../core/records/decision.ts";
import { cidOf, validateRecordBlock } from "../../core/records/entry.ts";
import { isKeyEnvelopeOf, type KeyEnvelope, keyEnvelopeOwner } from "../../core/records/keyEnvelope.ts";
import {
  type Answered,
  encodeQuestion,
  MAX_RECORDS_OF_OWNER,
  RECORDS_PER_REQUEST,
  type RecordsAnswer,
  type RecordsQuestion,
  readRecordsAnswer,
  refusedWith,
} from "../../core/records/message.ts";
import { RECORDS_ERROR_CODES, RecordsError } from "../../core/records/recordsError.ts";
import { REQUEST_NONCE_BYTES, requestSignBytes } from "../../core/records/request.ts";
import { covers } from "../../core/records/timeRange.ts";
import type { ReaderConnection } from "../../ports/records.ts";
import { type ReaderContext, recordInquiry } from "./recordInquiry.ts";

/** The result of a request that was allowed. */
export type AllowedRecords = {
  readonly rule: AccessRule;
  /** Set if the request is an inquiry, and the gateway refused to put it on the ledger. */
  readonly inquiryRefusal?: string;
  /** The key envelopes of the records, oldest first. */
  readonly keyEnvelopes: readonly KeyEnvelope[];
  /** Downloads the block of a record. Returns an empty block if it is unavailable. */
  readonly blockOf: (keyEnvelope: KeyEnvelope) => Promise<Uint8Array>;
};

/**
 * Connects, requests the records, passes all available ones to `use`, and closes the connection.
 *
 * @throws RecordsError with the gateway's error code; `RECORD_UNAVAILABLE` after `use` has run, if some
 *   records were unavailable
 */
export async function downloadRecords(
  readerContext: ReaderContext,
  use: (allowed: AllowedRecords) => Promise<void>,
): Promise<void> {
  const connection = await readerContext.connect();
  try {
    const client = new RecordsClient(readerContext, connection);
    const listed = await client.list();
    const refusal = listed.rule === "inquiry" ? await recordInquiry(readerContext, connection) : null;
    await use({
      ...listed,
      ...(refusal !== null && { inquiryRefusal: refusal }),
      blockOf: (keyEnvelope) => client.block(keyEnvelope),
    });
    const isPointedMissing = readerContext.digest !== null && listed.keyEnvelopes.length === 0;
    throwIfUnavailable(isPointedMissing ? 1 : client.lacking);
  } finally {
    await connection.end();
  }
}

/** Throws RecordsError `RECORD_UNAVAILABLE` unless the number of missing records is 0. */
export function throwIfUnavailable(records: number): void {
  if (records > 0)
    throw new RecordsError("RECORD_UNAVAILABLE", {
      records,
      why: `records whose block or key is missing: ${records}; all others were delivered`,
    });
}

/**
 * Throws RecordsError `RECORD_FORGED` unless the requested owner signed the key envelope for this street, and
 * `RECORD_WRONG_CID` if a light node has a pointer to another record for these days.
 */
export function throwIfForged({ asked, street, digest }: ReaderContext, keyEnvelope: KeyEnvelope): void {
  const { entry } = keyEnvelope.body;
  if (digest !== null && entry.digest !== digest && covers(asked.span, entry.span))
    throw new RecordsError("RECORD_WRONG_CID", { cid: `${cidOf(entry.digest)}` });
  if (!isKeyEnvelopeOf(asked.owner, keyEnvelope, street))
    throw new RecordsError("RECORD_FORGED", {
      why: `expected records of ${asked.owner} in this street, but received one that names ${keyEnvelopeOwner(keyEnvelope)}`,
    });
}

/** Returns the error to throw for an unexpected response. */
export function failureOfAnswer(answer: RecordsAnswer): RecordsError {
  const reported = answer.kind === "refused" ? answer.code : answer.kind;
  return new RecordsError(RECORDS_ERROR_CODES.find((code) => code === reported) ?? "RECORDS_UNREACHABLE", {
    why: `the gateway responded with ${reported}`,
  });
}

/** Sends the requests of one connection and keeps the download tickets that it receives. */
class RecordsClient {
  lacking = 0;
  readonly #readerContext: ReaderContext;
  readonly #connection: ReaderConnection;
  readonly #tickets = new Map<Hash, string>();

  constructor(readerContext: ReaderContext, connection: ReaderConnection) {
    this.#readerContext = readerContext;
    this.#connection = connection;
  }

  async list(): Promise<Omit<AllowedRecords, "blockOf">> {
    const { span } = this.#readerContext.asked;
    const keyEnvelopes: KeyEnvelope[] = [];
    for (let from = span.from, listed = 0; ; listed += RECORDS_PER_REQUEST) {
      const { rule, next, ...part } = await this.#request(from);
      keyEnvelopes.push(...part.keyEnvelopes);
      this.lacking += part.lacking;
      if (next >= span.to || listed >= MAX_RECORDS_OF_OWNER) return { rule, keyEnvelopes };
      from = next;
    }
  }

  async block(keyEnvelope: KeyEnvelope): Promise<Uint8Array> {
    const { entry } = keyEnvelope.body;
    if (!this.#tickets.has(entry.digest)) await this.#request(entry.span.from);
    const ticket = this.#tickets.get(entry.digest);
    const answer =
      ticket === undefined
        ? refusedWith("RECORD_UNAVAILABLE")
        : await this.#ask({ kind: "block", ticket, digest: entry.digest });
    if (answer.kind === "refused" && answer.code === "RECORD_UNAVAILABLE") {
      this.lacking += 1;
      return new Uint8Array();
    }
    if (answer.kind !== "block") throw failureOfAnswer(answer);
    const verdict = validateRecordBlock(entry, answer.block);
    if (verdict.kind === "accept") return verdict.value;
    if (this.#takeOther()) return this.block(keyEnvelope);
    throw new RecordsError(verdict.code, { cid: `${cidOf(entry.digest)}` });
  }

  async #request(from: number): Promise<Answered<"allowed">> {
    const { asked, identity, nowMs } = this.#readerContext;
    const request = {
      ...asked,
      span: { ...asked.span, from },
      atSeconds: Math.floor(nowMs() / 1_000),
      nonce: randomBytes(REQUEST_NONCE_BYTES),
    };
    const answer = await this.#ask({
      kind: "request",
      signed: { request, signature: await identity.sign(requestSignBytes(request)) },
    });
    if (answer.kind === "refused" && answer.code === "ACCESS_NOT_NOW" && this.#takeOther())
      return this.#request(from);
    if (answer.kind !== "allowed") throw failureOfAnswer(answer);
    const keyEnvelopes: KeyEnvelope[] = [];
    for (const keyEnvelope of answer.keyEnvelopes) {
      throwIfForged(this.#readerContext, keyEnvelope);
      const { span, digest } = keyEnvelope.body.entry;
      // Skip days that were already listed or were not requested.
      if (!covers({ ...asked.span, from: keyEnvelopes.at(-1)?.body.entry.span.to ?? from }, span)) continue;
      keyEnvelopes.push(keyEnvelope);
      this.#tickets.set(digest, answer.ticket);
    }
    return {
      ...answer,
      keyEnvelopes,
      next: Math.max(answer.next, keyEnvelopes.at(-1)?.body.entry.span.to ?? from),
    };
  }

  #takeOther(): boolean {
    this.#tickets.clear();
    return this.#connection.tryNextGateway();
  }

  async #ask(question: RecordsQuestion): Promise<RecordsAnswer> {
    return readRecordsAnswer(await this.#connection.ask(encodeQuestion(question)));
  }
}
