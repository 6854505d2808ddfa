/**
 * Passes the Regulator's inquiries on to the ledger, and answers those about this household.
 *
 * @source docs/reference/protocol/records.md, "Inquiries"
 */

import { Turns } from "../../base/turns.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { MAX_WAITING_PER_SIGNER } from "../../core/ledger/state/transaction.ts";
import { inquirerKeyOf, isSignedByRegulator } from "../../core/ledger/transactions/applyInquiry.ts";
import { applyRecords } from "../../core/ledger/transactions/applyRecords.ts";
import { listOf } from "../../core/records/form.ts";
import {
  inquiryListSignBytes,
  isOpenToInquiry,
  isWithinTerms,
  keptInquiries,
  SIGNED_INQUIRY,
  type SignedInquiry,
} from "../../core/records/inquiry.ts";
import { type RecordsAnswer, refusedWith } from "../../core/records/message.ts";
import { REQUEST_SECONDS } from "../../core/records/request.ts";
import { covers } from "../../core/records/timeRange.ts";
import type { Holdings } from "./holdings.ts";
import {
  isCurrent,
  ledgerSeconds,
  nowSeconds,
  ownPage,
  type RecordsModules,
  settledRegister,
  stateAfterActs,
} from "./recordsContext.ts";
import { StoredValue } from "./storedValue.ts";

/** With 15-minute intervals, this many reach the ledger well before they are too old for it. */
const MAX_QUEUED = 64;

/** One of a signer's pending transactions is always left for its ballots, bids and revocations. */
const MAX_WAITING = MAX_WAITING_PER_SIGNER - 1;

/** Keeps the inquiries that wait for a transaction, and submits them and this gateway's answers. */
export class Inquiries {
  readonly #modules: RecordsModules;
  readonly #holdings: Holdings;
  readonly #queue: StoredValue<readonly SignedInquiry[]>;
  readonly #turns = new Turns();

  constructor(modules: RecordsModules, holdings: Holdings) {
    this.#modules = modules;
    this.#holdings = holdings;
    this.#queue = new StoredValue(modules, "inquiries", listOf(SIGNED_INQUIRY, MAX_QUEUED), []);
  }

  open(): Promise<void> {
    return this.#queue.open();
  }

  /** Stores an untrusted inquiry for the ledger. One that repeats an earlier inquiry is not listed again. */
  take(signed: SignedInquiry): Promise<RecordsAnswer> {
    return this.#turns.take(async () => {
      const { ledger, self } = this.#modules;
      const { atSeconds } = signed.inquiry;
      if (!isInForce("inquiries", ledger.next.genesis, ledger.state))
        return refusedWith("TRANSACTION_NEEDS_RULES");
      const fault = this.#timeFault(atSeconds);
      if (fault !== null) return refusedWith(fault);
      const state = this.#pendingState();
      if (!isSignedByRegulator(ledger.next, state, signed)) return refusedWith("INQUIRY_NOT_PERMITTED");
      if (this.#isRepeated(signed, state)) return { kind: "done" };
      const tried = applyRecords(ledger.next, state, self, { kind: "inquiry", signed });
      if (tried.kind !== "accept") return refusedWith(tried.code);
      if (this.#queue.value.length >= MAX_QUEUED) return refusedWith("ACCESS_TOO_MANY");
      await this.#queue.set([...this.#queue.value, signed]);
      await this.#submitQueued();
      return { kind: "done" };
    });
  }

  /** Returns the inquiries on the ledger, if the Regulator has signed the request. */
  list(atSeconds: number, signature: Uint8Array): RecordsAnswer {
    const { ledger, street } = this.#modules;
    const key = inquirerKeyOf(ledger.next.genesis, ledger.state);
    if (key === null || !street.verify(key, inquiryListSignBytes(atSeconds, street.chainId), signature))
      return refusedWith("INQUIRY_NOT_PERMITTED");
    const fault = this.#timeFault(atSeconds);
    if (fault !== null) return refusedWith(fault);
    const now = ledgerSeconds(this.#modules);
    return { kind: "inquiries", ledgerSeconds: now, inquiries: keptInquiries(ledger.state, now) };
  }

  /** Answers the open inquiries about this household, and then submits the queued ones. */
  submit(): Promise<void> {
    return this.#turns.take(async () => {
      const { self, duties } = this.#modules;
      const { recordedTo } = ownPage(this.#modules);
      for (const { owner, span, atSeconds, answer } of this.#modules.ledger.state.inquiries ?? []) {
        if (owner !== self || answer !== null || !this.#hasCapacity() || this.#isAnswered(atSeconds))
          continue;
        const records = this.#holdings.recordStore
          .all(self)
          .filter(({ entry }) => covers(span, entry.span) && entry.span.to <= recordedTo).length;
        await duties.submit({ kind: "records", act: { kind: "answer", askedSeconds: atSeconds, records } });
      }
      await this.#submitQueued();
    });
  }

  /** A power cut between the two writes submits an inquiry twice. The ledger refuses the second. */
  async #submitQueued(): Promise<void> {
    for (const signed of this.#queue.value) {
      if (!this.#hasCapacity()) return;
      await this.#modules.duties.submit({ kind: "records", act: { kind: "inquiry", signed } });
      await this.#queue.set(this.#queue.value.slice(1));
    }
  }

  /** Returns true if an inquiry without an answer covers these days, or only an earlier one keeps them readable. */
  #isRepeated({ inquiry }: SignedInquiry, state: LedgerState): boolean {
    const register = settledRegister(this.#modules, state);
    const listed = state.inquiries ?? [];
    const isCovering = ({ owner, span }: SignedInquiry["inquiry"]) =>
      owner === inquiry.owner && covers(span, inquiry.span);
    if (!isWithinTerms(inquiry, register))
      return isOpenToInquiry(inquiry, register, listed.filter(isCovering));
    const queued = this.#queue.value.map((one) => one.inquiry);
    return [...listed.filter(({ answer }) => answer === null), ...queued].some(isCovering);
  }

  #timeFault(atSeconds: number): "ACCESS_NOT_NOW" | "ACCESS_EXPIRED" | null {
    if (!isCurrent(this.#modules)) return "ACCESS_NOT_NOW";
    return Math.abs(nowSeconds(this.#modules) - atSeconds) > REQUEST_SECONDS ? "ACCESS_EXPIRED" : null;
  }

  #isAnswered(askedSeconds: number): boolean {
    return (this.#pendingState().inquiries ?? []).some(
      ({ owner, atSeconds, answer }) =>
        owner === this.#modules.self && atSeconds === askedSeconds && answer !== null,
    );
  }

  #hasCapacity(): boolean {
    return this.#modules.duties.waiting().length < MAX_WAITING;
  }

  #pendingState(): LedgerState {
    return stateAfterActs(this.#modules, this.#modules.duties.waiting());
  }
}
