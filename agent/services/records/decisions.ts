/**
 * Queues this gateway's access decisions for the ledger. Each decision is stored on disk before any record is
 * served.
 *
 * @source docs/reference/protocol/records.md, "Access requests"
 */

import { Turns } from "../../base/turns.ts";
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
import { INSTANT } from "../../core/records/timeRange.ts";
import { HOUR_MS } from "../../core/units.ts";
import { nowSeconds, type RecordsModules } from "./recordsContext.ts";
import { StoredValue } from "./storedValue.ts";

/**
 * The hourly limit for each known key, and for all unknown keys together. It is enough to fetch five years of
 * records.
 */
export const REQUESTS_AN_HOUR = 30;

/**
 * The number of refusals per key and code that go on the ledger in an hour. It is low because anybody can
 * send an invalid request in someone else's name.
 */
const REFUSALS_AN_HOUR = 4;

/**
 * The maximum number of decisions waiting for a transaction. Refusals may fill only half of the queue, so
 * they cannot block readers.
 */
const MAX_UNLOGGED = 10 * MAX_DECISIONS;

/** The maximum number of unexpired requests remembered to detect replays. */
const MAX_SEEN = 1_024;

/**
 * Decisions use only half of a signer's pending transactions. The rest are left for its ballots, bids and
 * revocations.
 */
const MAX_WAITING = MAX_WAITING_PER_SIGNER / 2;

type Seen = { readonly digest: Hash; readonly atSeconds: number };
type Kept = { readonly seen: readonly Seen[]; readonly unlogged: readonly Decision[] };

const KEPT = fieldsOf<Kept>({
  seen: listOf(fieldsOf<Seen>({ digest: DIGEST, atSeconds: INSTANT }), MAX_SEEN),
  unlogged: listOf(DECISION, MAX_UNLOGGED),
});

/** Detects replayed requests, enforces the hourly limits, and submits decisions to the ledger. */
export class Decisions {
  readonly #modules: RecordsModules;
  readonly #kept: StoredValue<Kept>;
  readonly #turns = new Turns();
  readonly #counts = new Map<string, number>();
  #countedSinceMs = Number.NEGATIVE_INFINITY;
  #seen: readonly Seen[] = [];

  constructor(modules: RecordsModules) {
    this.#modules = modules;
    this.#kept = new StoredValue(modules, "decisions", KEPT, { seen: [], unlogged: [] });
  }

  async open(): Promise<void> {
    await this.#kept.open();
    this.#seen = this.#kept.value.seen;
  }

  /**
   * Checks a request against replay and the hourly limit, and returns null if it may proceed.
   *
   * @param request a request that is already verified, so that only its signer can use up its quota
   */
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

  /**
   * Stores the decision on a request from a known key and queues it for the ledger. Returns false if a limit
   * prevents that.
   */
  async log(request: AccessRequest, outcome: Outcome): Promise<boolean> {
    const { unlogged } = this.#kept.value;
    const hasCapacity = isAllowed(outcome)
      ? unlogged.length < MAX_UNLOGGED
      : unlogged.length < MAX_UNLOGGED / 2 &&
        this.#count(`${outcome} ${request.reader.key}`) <= REFUSALS_AN_HOUR;
    if (!hasCapacity) return false;
    await this.#kept.set({
      seen: this.#seen,
      unlogged: [...unlogged, decisionOn(request, outcome, nowSeconds(this.#modules))],
    });
    await this.submit();
    return true;
  }

  /**
   * Submits the queued decisions. A power cut between the two writes may record a decision twice, but never
   * loses one.
   */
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

  /** Counts one occurrence and returns the total for the current hour. */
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
