/**
 * Passes recovery documents between neighbours. A gateway fetches what it lacks, so a neighbour cannot push anything
 * to it. A street that settles and has no documents sends nothing.
 *
 * @source docs/reference/protocol/recovery-requests.md, "Distribution"
 */

import { joinBytes } from "../../core/bytes.ts";
import { isAgentError } from "../../core/errors.ts";
import { type Hash, hashOf } from "../../core/hash.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import { MAX_DOCUMENT_BYTES } from "../../core/wire/recoveryDocuments.ts";
import {
  encodeDocumentList,
  encodePiece,
  encodeQuery,
  PIECE_BYTES,
  type RecoveryQuery,
  readDocumentList,
  readPiece,
  readQuery,
} from "../../core/wire/recoveryQuery.ts";
import type { Clock } from "../../ports/clock.ts";
import type { PeerRequest, RequestChannel } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** Encoded documents by their hashes, in the order in which a neighbour must take them. */
export type Documents = ReadonlyMap<Hash, Uint8Array>;

export type ExchangeModules = {
  readonly channel: RequestChannel;
  readonly epoch: number;
  readonly ledger: Pick<LedgerService, "state">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly refusals: Pick<Refusals, "note">;
  /** Returns the documents about the end of this gateway's epoch. */
  readonly current: () => Documents;
  /** Returns the documents for a gateway that is in an earlier epoch. */
  readonly forEarlier: () => Promise<Documents>;
  readonly take: (document: Uint8Array) => Promise<Verdict<unknown>>;
};

type Neighbour = {
  /** The digest of this gateway's list in its last query. */
  told: string;
  /** The digest in the neighbour's last query, and the one that has been acted on. */
  announced: string;
  fetched: string;
  /** The neighbour's documents that were of no use when this gateway had the list `told` and this `height`. */
  useless: ReadonlySet<Hash>;
  height: number;
  askedAtMs: number;
  isBusy: boolean;
  hasFailed: boolean;
};

/** A gateway that waits for a recovery asks this often, and any gateway leaves a neighbour that failed for this long. */
const REPEAT_MS = 15_000;
const LIMITS = { timeoutMs: 15_000, maxAnswerBytes: PIECE_BYTES + 16 } as const;
/** One exchange fetches no further document after this many bytes. The rest follows in a later one. */
const MAX_EXCHANGE_BYTES = MAX_DOCUMENT_BYTES;
/** This many documents of one piece stay within the burst of requests that a neighbour allows. */
const MAX_EXCHANGE_DOCUMENTS = 24;
const NO_DIGEST = hashOf(encodeDocumentList([]));

export class DocumentExchange {
  readonly #modules: ExchangeModules;
  /** Only gateways on the roster are asked or can ask, which bounds this map. */
  readonly #neighbours = new Map<string, Neighbour>();

  constructor(modules: ExchangeModules) {
    this.#modules = modules;
  }

  async answer({ peerId, bytes }: PeerRequest): Promise<Uint8Array | null> {
    const { epoch, current, forEarlier, refusals } = this.#modules;
    const read = readQuery(bytes);
    if (read.kind !== "accept") {
      refusals.note(read.code, "recovery", peerId);
      return null;
    }

    const query = read.value;
    if (query.kind === "piece") {
      const document = current().get(query.document) ?? (await forEarlier()).get(query.document);
      return encodePiece(document ?? new Uint8Array(), query.offset);
    }

    if (query.epoch < epoch) return encodeDocumentList([...(await forEarlier()).keys()]);
    this.#neighbour(peerId).announced = query.digest;
    return encodeDocumentList(query.epoch === epoch ? [...current().keys()] : []);
  }

  /**
   * Fetches from a neighbour if either side has news. It sends nothing otherwise.
   *
   * @param isWaiting true if this gateway should also ask from time to time without news
   */
  async askIfDue(peerId: string, isWaiting: boolean): Promise<void> {
    const { clock, current, ledger } = this.#modules;
    const neighbour = this.#neighbour(peerId);
    const digest = hashOf(encodeDocumentList([...current().keys()]));
    const hasNews = neighbour.told !== digest || neighbour.announced !== neighbour.fetched;
    const isRested = clock.monotonicMs() - neighbour.askedAtMs >= REPEAT_MS;
    const isDue = isRested ? hasNews || isWaiting : hasNews && !neighbour.hasFailed;
    if (neighbour.isBusy || !isDue) return;

    // A document that was of no use may be of use now that this gateway has others, or more blocks.
    const { height } = ledger.state;
    if (neighbour.told !== digest || neighbour.height !== height) neighbour.useless = new Set();
    neighbour.height = height;
    neighbour.isBusy = true;
    neighbour.told = digest;
    neighbour.fetched = neighbour.announced;
    try {
      neighbour.hasFailed = !(await this.#fetchAll(peerId, neighbour, digest));
    } catch (error) {
      if (!isAgentError(error) || !error.code.startsWith("TRANSPORT_")) throw error;
      // An offline neighbour has cost nothing, and is asked once it is back.
      neighbour.hasFailed = error.code !== "TRANSPORT_NOT_CONNECTED";
      if (!neighbour.hasFailed) neighbour.told = "";
    } finally {
      neighbour.isBusy = false;
      neighbour.askedAtMs = clock.monotonicMs();
    }
  }

  /** Returns false if the neighbour has sent something invalid, or has more than one exchange may fetch. */
  async #fetchAll(peerId: string, neighbour: Neighbour, digest: Hash): Promise<boolean> {
    const { epoch, current, take, refusals } = this.#modules;
    const listed = readDocumentList(await this.#ask(peerId, { kind: "list", epoch, digest }));
    if (listed.kind !== "accept") {
      refusals.note(listed.code, "recovery", peerId);
      return false;
    }

    const useless = new Set(listed.value.filter((id) => neighbour.useless.has(id)));
    neighbour.useless = useless;
    const wanted = listed.value.filter((id) => !useless.has(id) && !current().has(id));
    let fetchedBytes = 0;
    for (const [index, id] of wanted.entries()) {
      if (index >= MAX_EXCHANGE_DOCUMENTS || fetchedBytes >= MAX_EXCHANGE_BYTES) return false;

      const document = await this.#fetch(peerId, id);
      if (document.kind === "accept") fetchedBytes += document.value.length;
      // The neighbour sends nothing for a document that it has replaced since it made the list.
      if (document.kind === "accept" && document.value.length === 0) continue;

      const verdict = document.kind === "accept" ? await take(document.value) : document;
      if (verdict.kind === "ignore") useless.add(id);
      if (verdict.kind === "reject") {
        refusals.note(verdict.code, "recovery", peerId);
        return false;
      }
    }
    return true;
  }

  async #fetch(peerId: string, document: Hash): Promise<Verdict<Uint8Array>> {
    const pieces: Uint8Array[] = [];
    for (let offset = 0; offset <= MAX_DOCUMENT_BYTES; offset += PIECE_BYTES) {
      const piece = readPiece(await this.#ask(peerId, { kind: "piece", document, offset }));
      if (piece.kind !== "accept") return piece;

      pieces.push(piece.value);
      if (piece.value.length < PIECE_BYTES) return accept(joinBytes(...pieces));
    }
    return reject("MESSAGE_TOO_LONG");
  }

  #ask(peerId: string, query: RecoveryQuery): Promise<Uint8Array> {
    return this.#modules.channel.ask(peerId, encodeQuery(query), LIMITS);
  }

  #neighbour(peerId: string): Neighbour {
    const neighbour = this.#neighbours.get(peerId) ?? {
      told: NO_DIGEST,
      announced: NO_DIGEST,
      fetched: NO_DIGEST,
      useless: new Set(),
      height: 0,
      askedAtMs: Number.NEGATIVE_INFINITY,
      isBusy: false,
      hasFailed: false,
    };
    this.#neighbours.set(peerId, neighbour);
    return neighbour;
  }
}
