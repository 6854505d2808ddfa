/**
 * Judges requests for records and serves those that are allowed.
 *
 * @source docs/consent.md, "Requests"
 */

import { toHex } from "../../core/bytes.ts";
import type { Hash } from "../../core/hash.ts";
import { isAllowed, type Outcome } from "../../core/records/decision.ts";
import { type RecordsAnswer, refusedWith } from "../../core/records/message.ts";
import {
  type AccessRequest,
  isKnownKey,
  requestFault,
  ruleFor,
  type SignedRequest,
} from "../../core/records/request.ts";
import { type Decisions, REQUESTS_AN_HOUR } from "./decisions.ts";
import { Errand, type Sources } from "./errand.ts";
import type { Letterbox } from "./letterbox.ts";
import { askGateway, stocksOf } from "./neighbours.ts";
import { accessFacts, isCurrent, type RecordsModules, settledRegister, stateAfterActs } from "./standing.ts";

/** A year of records over a slow line. */
const TICKET_MS = 3_600_000;

/** Beyond them the oldest ends. */
const MAX_TICKETS = 2 * REQUESTS_AN_HOUR;

/** Who asks: the household over its socket, a reader from outside, or another gateway on a reader's errand. */
export type Asker = "home" | "reader" | "gateway";

type DeskParts = Sources & { readonly decisions: Decisions; readonly letterbox: Letterbox };

/** Owns the errands. */
export class Desk {
  readonly #modules: RecordsModules;
  readonly #parts: DeskParts;
  readonly #tickets = new Map<string, { readonly errand: Errand; readonly untilMs: number }>();

  constructor(modules: RecordsModules, parts: DeskParts) {
    this.#modules = modules;
    this.#parts = parts;
  }

  async request(signed: SignedRequest, asker: Asker): Promise<RecordsAnswer> {
    const { self, clock, drawNonce } = this.#modules;
    const { request } = signed;
    if (!isCurrent(this.#modules) && !this.#isAtHome(request, asker)) return refusedWith("ACCESS_NOT_NOW");
    const rule = await this.#decide(signed, asker);
    if (!isAllowed(rule)) return refusedWith(rule);
    if (rule === "inquiry" && request.owner === self) await this.#parts.letterbox.noteInquiry(request);
    const errand = new Errand(this.#modules, this.#parts, signed);
    const listed = await errand.list(
      rule,
      asker === "gateway" ? new Map() : await stocksOf(this.#modules, request.owner),
    );
    const ticket = toHex(drawNonce());
    this.#tickets.set(ticket, { errand, untilMs: clock.monotonicMs() + TICKET_MS });
    this.forgetOld();
    return { kind: "allowed", rule, ticket, ...listed };
  }

  /** Judged anew for each block: a revocation ends a download. */
  async block(ticket: string, digest: Hash, asker: Asker): Promise<RecordsAnswer> {
    this.forgetOld();
    const errand = this.#tickets.get(ticket)?.errand;
    if (errand === undefined) return refusedWith("ACCESS_EXPIRED");
    const rule = this.#ruleFor(errand.signed.request, asker);
    if (!isAllowed(rule)) return refusedWith(rule);
    const block = await errand.block(digest);
    return block === null ? refusedWith("RECORD_UNAVAILABLE") : { kind: "block", block };
  }

  forgetOld(): void {
    const nowMs = this.#modules.clock.monotonicMs();
    for (const [ticket, { untilMs }] of this.#tickets)
      if (untilMs <= nowMs || this.#tickets.size > MAX_TICKETS) this.#tickets.delete(ticket);
  }

  async #decide(signed: SignedRequest, asker: Asker): Promise<Outcome> {
    const { decisions } = this.#parts;
    const { request } = signed;
    const facts = accessFacts(this.#modules);
    const isKnown = isKnownKey(request.reader.key, facts);
    const judged =
      requestFault(signed, facts) ?? decisions.admit(request, isKnown) ?? this.#ruleFor(request, asker);
    const outcome =
      judged === "ACCESS_NOT_GRANTED" && (await this.#lodge(signed, asker, isKnown))
        ? "ACCESS_WAITS"
        : judged;
    if (!isKnown) return outcome;
    const logged = decisions.log(request, outcome);
    // Also from a card that takes no more writes.
    if (this.#isAtHome(request, asker)) return logged.catch(() => false).then(() => outcome);
    return (await logged) || !isAllowed(outcome) ? outcome : "ACCESS_TOO_MANY";
  }

  /** @returns true when the request waits for the owner, or for the block with the owner's answer */
  async #lodge(signed: SignedRequest, asker: Asker, isKnown: boolean): Promise<boolean> {
    const { self, duties } = this.#modules;
    const { request } = signed;
    if (request.owner === self) {
      const register = settledRegister(this.#modules, stateAfterActs(this.#modules, duties.waiting()));
      return (
        ruleFor(request, { ...accessFacts(this.#modules), register }) === "grant" ||
        this.#parts.letterbox.lodge(request, isKnown)
      );
    }
    if (asker === "gateway") return false;
    const answer = await askGateway(this.#modules, request.owner, { kind: "request", signed });
    return answer.kind === "refused" && answer.code === "ACCESS_WAITS";
  }

  #ruleFor(request: AccessRequest, asker: Asker): Outcome {
    return this.#isAtHome(request, asker) ? "owner" : ruleFor(request, accessFacts(this.#modules));
  }

  /** A household gets at its own records whatever has become of the street. */
  #isAtHome({ owner, reader }: AccessRequest, asker: Asker): boolean {
    const { self, signer } = this.#modules;
    return asker === "home" && owner === self && reader.key === toHex(signer.publicKey);
  }
}
