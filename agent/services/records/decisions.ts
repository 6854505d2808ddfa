/**
 * What this gateway has decided, on its way to the ledger: on the disk before anything is served.
 *
 * @source docs/consent.md, "Requests"
 */

import type { Hash } from "../../core/hash.ts";
import { MAX_WAITING_PER_SIGNER } from "../../core/ledger/state/transaction.ts";
import { MAX_DECISIONS } from "../../core/records/act.ts";
import {
  type AccessRefusal,
  DECISION,
  type Decision,
  isAllowed,
  type Outcome,
} from "../../core/records/decision.ts";
import { DIGEST, fieldsOf, listOf } from "../../core/records/form.ts";
import {
  type AccessRequest,
  decisionOn,
  REQUEST_SECONDS,
  requestDigest,
} from "../../core/records/request.ts";
import { INSTANT } from "../../core/records/span.ts";
import { Turns } from "../../turns.ts";
import { Note } from "./note.ts";
import { nowSeconds, type RecordsModules } from "./standing.ts";

/** Of one known key, and of all strangers together: five years of records. */
export const REQUESTS_AN_HOUR = 30;

/** Refusals of one code under one key that go to the ledger; anybody can send a bad request in another's name. */
const REFUSALS_AN_HOUR = 4;

/** That wait for a transaction. Refusals fill half of it at most, and so keep nobody from reading. */
const MAX_UNLOGGED = 10 * MAX_DECISIONS;

/** That have not expired. */
const MAX_SEEN = 1_024;

/** The others of a signer's waiting transactions are left to its ballots, bids and revocations. */
const MAX_WAITING = MAX_WAITING_PER_SIGNER / 2;

const HOUR_MS = 3_600_000;

type Seen = { readonly digest: Hash; readonly atSeconds: number };
type Kept = { readonly seen: readonly Seen[]; readonly unlogged: readonly Decision[] };

const KEPT = fieldsOf<Kept>({
  seen: listOf(fieldsOf<Seen>({ digest: DIGEST, atSeconds: INSTANT }), MAX_SEEN),
  unlogged: listOf(DECISION, MAX_UNLOGGED),
});

/** Owns the requests that were seen, and the counts of this hour. */
export class Decisions {
  readonly #modules: RecordsModules;
  readonly #kept: Note<Kept>;
  readonly #turns = new Turns();
  readonly #counts = new Map<string, number>();
  #countedSinceMs = Number.NEGATIVE_INFINITY;
  #seen: readonly Seen[] = [];

  constructor(modules: RecordsModules) {
    this.#modules = modules;
    this.#kept = new Note(modules, "decisions", KEPT, { seen: [], unlogged: [] });
  }

  async open(): Promise<void> {
    await this.#kept.open();
    this.#seen = this.#kept.value.seen;
  }

  /** @param request without a fault, so that only its signer uses up its count @returns null when it is to be judged */
  admit(request: AccessRequest, isKnown: boolean): AccessRefusal | null {
    const digest = requestDigest(request);
    const now = nowSeconds(this.#modules);
    const seen = this.#seen.filter(({ atSeconds }) => atSeconds + REQUEST_SECONDS >= now);
    if (seen.some((one) => one.digest === digest)) return "ACCESS_REPLAYED";
    if (seen.length >= MAX_SEEN || this.#count(isKnown ? request.reader.key : "strangers") > REQUESTS_AN_HOUR)
      return "ACCESS_TOO_MANY";
    this.#seen = [...seen, { digest, atSeconds: request.atSeconds }];
    return null;
  }

  /** @param request under a known key @returns false when the ledger will not have it */
  async log(request: AccessRequest, outcome: Outcome): Promise<boolean> {
    const { unlogged } = this.#kept.value;
    const hasRoom = isAllowed(outcome)
      ? unlogged.length < MAX_UNLOGGED
      : unlogged.length < MAX_UNLOGGED / 2 &&
        this.#count(`${outcome} ${request.reader.key}`) <= REFUSALS_AN_HOUR;
    if (!hasRoom) return false;
    await this.#kept.set({
      seen: this.#seen,
      unlogged: [...unlogged, decisionOn(request, outcome, nowSeconds(this.#modules))],
    });
    await this.submit();
    return true;
  }

  /** A power cut between the two writes enters a decision twice, and never not at all. */
  submit(): Promise<void> {
    const { duties } = this.#modules;
    return this.#turns.take(async () => {
      while (this.#kept.value.unlogged.length > 0 && duties.waiting().length < MAX_WAITING) {
        const decisions = this.#kept.value.unlogged.slice(0, MAX_DECISIONS);
        await duties.submit({ kind: "records", act: { kind: "decisions", decisions } });
        await this.#kept.set({
          seen: this.#seen,
          unlogged: this.#kept.value.unlogged.slice(decisions.length),
        });
      }
    });
  }

  /** @returns how often in this hour, with this time */
  #count(what: string): number {
    const nowMs = this.#modules.clock.monotonicMs();
    if (nowMs - this.#countedSinceMs >= HOUR_MS) {
      this.#counts.clear();
      this.#countedSinceMs = nowMs;
    }
    const times = (this.#counts.get(what) ?? 0) + 1;
    this.#counts.set(what, times);
    return times;
  }
}
