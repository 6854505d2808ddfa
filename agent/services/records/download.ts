/**
 * Serves one allowed request from the local store and, for a reader, from the other holders as well. Each
 * holder receives the signed request and validates it independently.
 */

import type { Hash } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { AccessRule } from "../../core/records/decision.ts";
import type { RecordEntry } from "../../core/records/entry.ts";
import { isKeyEnvelopeOf, type KeyEnvelope } from "../../core/records/keyEnvelope.ts";
import { type Answered, RECORDS_PER_REQUEST, type RecordsAnswer } from "../../core/records/message.ts";
import { registerEntryOf } from "../../core/records/register.ts";
import type { SignedRequest } from "../../core/records/request.ts";
import { covers, type TimeRange } from "../../core/records/timeRange.ts";
import type { ExternalCopy } from "./externalCopy.ts";
import type { Holdings } from "./holdings.ts";
import { askGateway, holdersIn, type Stocks } from "./peerRequests.ts";
import type { StoredRecord } from "./recordStore.ts";
import { accessFacts, isErased, type RecordsModules, verifiedBlock } from "./recordsContext.ts";
import type { Sealer } from "./sealer.ts";

/** The places on this gateway where records can be found. */
export type Sources = {
  readonly holdings: Holdings;
  readonly sealer: Sealer;
  readonly copies: readonly ExternalCopy[];
};

/** One running download, with the tickets that other gateways have issued for its request. */
export class Download {
  readonly signed: SignedRequest;
  readonly #modules: RecordsModules;
  readonly #sources: Sources;
  readonly #answers = new Map<MemberId, Promise<RecordsAnswer>>();
  /** The records that may be fetched, and their holders. */
  readonly #listed = new Map<Hash, { readonly entry: RecordEntry; readonly holders: readonly MemberId[] }>();

  constructor(modules: RecordsModules, sources: Sources, signed: SignedRequest) {
    this.#modules = modules;
    this.#sources = sources;
    this.signed = signed;
  }

  /**
   * Lists the requested records with their key envelopes, one page at a time.
   *
   * @param stocks the other gateways' inventories; empty to use only the local store
   */
  async list(
    rule: AccessRule,
    stocks: Stocks,
  ): Promise<Pick<Answered<"allowed">, "keyEnvelopes" | "lacking" | "next">> {
    const { owner, span: wanted } = this.signed.request;
    const page = registerEntryOf(accessFacts(this.#modules).register, owner);
    const here = this.#sources.holdings.recordStore.all(owner);
    const known = [
      ...[...stocks.values()].flatMap(({ records }) => records),
      ...here.map(({ entry }) => entry),
    ]
      .map(({ span }) => span)
      .filter(
        (span) =>
          covers(wanted, span) && !isErased(page, span) && (rule === "owner" || span.to <= page.recordedTo),
      );
    const spans = [...new Map(known.map((span) => [span.from, span])).values()].sort(
      (one, other) => one.from - other.from,
    );
    const keyEnvelopes: KeyEnvelope[] = [];
    for (const span of spans.slice(0, RECORDS_PER_REQUEST)) {
      const holders = [
        ...new Set([...(stocks.has(owner) ? [owner] : []), ...holdersIn(stocks, span).keys()]),
      ];
      const own = here.find(({ entry }) => entry.span.from === span.from);
      const keyEnvelope =
        (own && (await this.#localKeyEnvelope(own, rule))) ?? (await this.#keyEnvelopeFrom(holders, span));
      if (keyEnvelope === null) continue;
      keyEnvelopes.push(keyEnvelope);
      this.#listed.set(keyEnvelope.body.entry.digest, { entry: keyEnvelope.body.entry, holders });
    }
    return {
      keyEnvelopes,
      lacking: Math.min(spans.length, RECORDS_PER_REQUEST) - keyEnvelopes.length,
      next: spans[RECORDS_PER_REQUEST]?.from ?? wanted.to,
    };
  }

  /** Returns the first valid copy of a listed record, or null if there is none. */
  async block(digest: Hash): Promise<Uint8Array | null> {
    const {
      holdings: { recordStore },
      copies,
    } = this.#sources;
    const { owner } = this.signed.request;
    const { entry, holders = [] } = this.#listed.get(digest) ?? {};
    if (
      entry === undefined ||
      isErased(registerEntryOf(accessFacts(this.#modules).register, owner), entry.span)
    )
      return null;
    const here = recordStore.find(digest);
    // Check the owner, because anybody can sign a key envelope that names a neighbour's CID.
    let block = here?.owner === owner ? await recordStore.block(here) : null;
    for (const holder of holders) block ??= await this.#blockOf(holder, entry);
    if (owner === this.#modules.self) for (const copy of copies) block ??= await copy.block(entry);
    return block;
  }

  /**
   * Finds or creates the reader's key envelope locally. The Regulator's envelopes are created for each read
   * and never stored, so it cannot get one without the owner being notified.
   */
  async #localKeyEnvelope(record: StoredRecord, rule: AccessRule): Promise<KeyEnvelope | null> {
    const { holdings, sealer } = this.#sources;
    const { wrapTo } = this.signed.request.reader;
    const kept = (await holdings.recordStore.keyEnvelopes(record)).find(({ body }) => body.wrapTo === wrapTo);
    return (
      kept ??
      (record.owner === this.#modules.self && rule !== "owner" ? sealer.keyEnvelopeFor(record, wrapTo) : null)
    );
  }

  async #keyEnvelopeFrom(holders: readonly MemberId[], { from }: TimeRange): Promise<KeyEnvelope | null> {
    const { owner, reader, span } = this.signed.request;
    const fits = ({ body }: KeyEnvelope) =>
      body.entry.span.from === from && covers(span, body.entry.span) && body.wrapTo === reader.wrapTo;
    for (const holder of holders) {
      const answer = await this.#show(holder);
      const keyEnvelope = answer.kind === "allowed" ? answer.keyEnvelopes.find(fits) : undefined;
      if (keyEnvelope !== undefined && isKeyEnvelopeOf(owner, keyEnvelope, this.#modules.street))
        return keyEnvelope;
    }
    return null;
  }

  async #blockOf(holder: MemberId, entry: RecordEntry): Promise<Uint8Array | null> {
    const shown = await this.#show(holder);
    if (shown.kind !== "allowed") return null;
    const answer = await askGateway(this.#modules, holder, {
      kind: "block",
      ticket: shown.ticket,
      digest: entry.digest,
    });
    return answer.kind === "block" ? verifiedBlock(this.#modules, entry, answer.block, holder) : null;
  }

  /**
   * Sends the request to a holder and caches the response, because sending it again would count as a replay.
   */
  #show(holder: MemberId): Promise<RecordsAnswer> {
    const answer =
      this.#answers.get(holder) ??
      askGateway(this.#modules, holder, { kind: "request", signed: this.signed });
    this.#answers.set(holder, answer);
    return answer;
  }
}
