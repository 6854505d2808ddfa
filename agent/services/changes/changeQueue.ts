/**
 * Owns every signed change from its acceptance to its outcome. Begin here to read this folder.
 *
 * A person signs a change once and then leaves, but a block may not take it for hours: blocks have limited room,
 * the power can fail, and another gateway can use the same sequence number. The change must then apply exactly
 * once, or be reported as refused.
 *
 * 1. A change is checked (`validateSubmitted.ts`), and stored before it is acknowledged or sent.
 * 2. The waiting changes are applied to predicted blocks (`forecast.ts`). One that would have no effect is
 *    refused at once. The others are held back until the next block can take them (`schedule.ts`), and are
 *    offered again after every start.
 * 3. The outcome is read from the ledger (`outcomes.ts`). A change counts as refused only when no block can
 *    apply it any more, so that signing it again never applies it twice.
 *
 * @source docs/reference/changes.md
 */

import type { Submitted } from "../../api/changes.ts";
import { Turns } from "../../base/turns.ts";
import { encode } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import { isFormerMember } from "../../core/ledger/state/movedOut.ts";
import {
  GRID_ADMIN,
  isSameTransaction,
  MAX_QUEUED_CHANGES,
  type SignedTransaction,
} from "../../core/ledger/state/transaction.ts";
import {
  isByGridAdmin,
  lastSequence,
  validateTransaction,
} from "../../core/ledger/transactions/validateTransaction.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { learnSealed, sealPlainNamesOf } from "../../core/membership/sealedDirectory.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Change, ChangeStore } from "../../ports/changeStore.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import { ServiceError } from "../base/serviceError.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import {
  canSignAgain,
  isOfGridAdmin,
  isOpen,
  isReported,
  isUnsent,
  refusedAs,
  stateOf,
  withoutOld,
  withoutOvertaken,
  withoutPruned,
  withoutUncompared,
  withRepeats,
  withReplaced,
} from "./changeRules.ts";
import type { Forecast } from "./forecast.ts";
import { withOutcomes } from "./outcomes.ts";
import { withRepeatsInBlocks } from "./repeats.ts";
import { Schedule, type ScheduleModules } from "./schedule.ts";
import { type SubmissionModules, validateSubmitted, withoutEffect } from "./validateSubmitted.ts";

/** The transactions of a neighbour's batch arrive one by one, and are stored together after this time. */
const STORE_HEARD_AFTER_MS = 1_000;

/** The dependencies of {@link ChangeQueue}. */
export type ChangeQueueModules = SubmissionModules &
  ScheduleModules & {
    readonly enrolled: Pick<RosterMember, "id">;
    readonly ledger: Pick<LedgerService, "onHeight">;
    readonly store: Pick<LedgerStore, "block" | "base">;
    /** If absent, the changes are kept in memory. */
    readonly changeStore?: ChangeStore;
    readonly transactionPool: Pick<TransactionPool, "add" | "next" | "held" | "onAdded">;
    readonly publish: (signed: SignedTransaction) => void;
    readonly clock: Pick<Clock, "nowMs" | "after">;
    readonly logger: Logger;
  };

export type SubmitOptions = {
  /** Pass `taken` to accept a transaction that will have no effect, because later ones need its number to be used. */
  readonly inVain?: "refused" | "taken";
  /** The ids of the refused changes that are being signed again, in the order of the batch. */
  readonly replaces?: readonly string[];
};

/** The queue of a running gateway. The methods that write throw ServiceError `TRANSACTION_NOT_DURABLE`. */
export class ChangeQueue {
  readonly #modules: ChangeQueueModules;
  readonly #turns = new Turns();
  #changes: readonly Change[] = [];
  /** Differs from the changes while the disk cannot be written. */
  #stored: readonly Change[] = [];
  /** The network is not up during the start. Neighbours fetch what is offered then when they connect. */
  #isStarted = false;
  #storingHeard: Cancel | null = null;
  #stopListening: Cancel = () => {};
  readonly #schedule: Schedule;

  constructor(modules: ChangeQueueModules) {
    this.#modules = modules;
    this.#schedule = new Schedule(modules);
  }

  async start(): Promise<void> {
    const { changeStore, ledger, transactionPool } = this.#modules;
    this.#changes = this.#stored = (await changeStore?.load()) ?? [];
    for (const { enclosure } of this.#changes.filter(isOpen)) learnSealed(ledger.next.genesis, enclosure);
    this.#stopListening = ledger.onHeight(() => void this.#update());
    await this.#update();
    this.#isStarted = true;
    transactionPool.onAdded((signed) => this.#storeSoon(signed));
  }

  async stop(): Promise<void> {
    this.#isStarted = false;
    this.#storingHeard?.();
    this.#stopListening();
    await this.settled();
  }

  /** Resolves once the outcomes of all committed blocks are recorded. */
  settled(): Promise<void> {
    return this.#turns.ended();
  }

  /** Follows the ledger after it was pruned, because a former member's gateway gets no block that would cause this. */
  forgetPruned(): Promise<void> {
    return this.#update();
  }

  /** Returns the changes that this gateway has accepted, oldest first. */
  accepted(): readonly Change[] {
    return this.#changes.filter(({ origin }) => origin !== "heard");
  }

  /** Returns the GridAdmin's waiting transactions from any gateway, consecutive from its next sequence number. */
  waitingOfGridAdmin(): readonly SignedTransaction[] {
    return this.#schedule.consecutive(this.#changes);
  }

  /** Predicts the blocks of {@link waitingOfGridAdmin}. */
  forecast(): Forecast {
    return this.#schedule.forecastOf(this.#changes);
  }

  /** Stores all of the transactions or none. Those that the next block can take are then sent. */
  submit(batch: readonly Submitted[], options: SubmitOptions = {}): Promise<Verdict<readonly Change[]>> {
    return this.#turns.take(() => this.#submit(batch, options));
  }

  /**
   * Lets `sign` make the GridAdmin's next transaction, and submits it before anything else can take its number.
   * `sign` may instead return a transaction that is already in the queue.
   */
  submitNext<Made extends Submitted>(
    sign: (sequence: number, waiting: readonly SignedTransaction[]) => Verdict<Made>,
  ): Promise<Verdict<Made>> {
    return this.#turns.take(async () => {
      const waiting = this.waitingOfGridAdmin();
      const made = sign(lastSequence(this.#modules.ledger.state, GRID_ADMIN) + waiting.length + 1, waiting);
      if (made.kind !== "accept" || this.#changes.some(({ signed }) => signed === made.value.signed))
        return made;
      const stored = await this.#submit([made.value], { inVain: "taken" });
      return stored.kind === "accept" ? made : stored;
    });
  }

  /**
   * Lists a transaction that this gateway has signed for a person. It is already in the gateway's journal and will
   * reach a block, so a failed write is only logged.
   */
  async follow(signed: SignedTransaction): Promise<void> {
    await this.#update(() => {
      const own = this.#newChanges([signed], "own");
      return [...withReplaced(this.#changes, [signed]), ...own];
    });
  }

  /**
   * Adds the GridAdmin's transactions that were acknowledged outside the queue, unless it knows them. Returns those
   * whose signature is valid in no epoch.
   */
  adopt(found: readonly SignedTransaction[]): Promise<readonly SignedTransaction[]> {
    return this.#turns.take(async () => {
      const { next, state } = this.#modules.ledger;
      const epochOf = (signed: SignedTransaction) =>
        next.epochs.find(({ chainId, number: epoch }) =>
          isByGridAdmin({ ...next, voters: { ...next.voters, chainId, epoch } }, state, signed),
        )?.number;
      const adopted = this.#newChanges(found, "adopted").flatMap((change) => {
        const epoch = epochOf(change.signed);
        const isKnown = this.#changes.some(
          (one) => one.epoch === epoch && isSameTransaction(one.signed, change.signed),
        );
        return epoch === undefined || isKnown ? [] : { ...change, epoch };
      });
      await this.#record([...this.#changes, ...adopted]);
      // The second pass compares those that were refused with the blocks since.
      await this.#record(this.#changes);
      return found.filter((signed) => epochOf(signed) === undefined);
    });
  }

  /** Dismisses refused or doubled changes, and returns them. */
  markSeen(ids: readonly string[]): Promise<Verdict<readonly Change[]>> {
    return this.#turns.take(async () => {
      const unknown = ids.find((id) => !this.#changes.some((one) => one.id === id && isReported(one)));
      if (unknown !== undefined) return reject("CHANGE_NOT_REFUSED", `change ${unknown}`);
      const changes = this.#changes.map((one) => (ids.includes(one.id) ? { ...one, isSeen: true } : one));
      await this.#keep(changes);
      return accept(changes.filter(({ id }) => ids.includes(id)));
    });
  }

  /** Withdraws the changes that have not been sent, and returns them. */
  withdraw(): Promise<readonly Change[]> {
    return this.#turns.take(async () => {
      const changes = this.#changes.map((one) => (isUnsent(one) ? refusedAs(one, "CHANGE_WITHDRAWN") : one));
      const withdrawn = changes.filter((one, at) => one !== this.#changes[at]);
      await this.#keep(changes);
      for (const change of withdrawn) this.#modules.logger.info("change.withdrawn", fieldsOf(change));
      return withdrawn;
    });
  }

  async #submit(
    batch: readonly Submitted[],
    { inVain = "refused", replaces = [] }: SubmitOptions,
  ): Promise<Verdict<readonly Change[]>> {
    const { ledger, enrolled, logger } = this.#modules;

    // No neighbour listens to a former member, so the change would wait forever.
    if (isFormerMember(ledger, enrolled.id))
      return reject("MEMBERSHIP_ENDED", "submit the change on the gateway of a member");

    const repeatable = this.#validateReplaced(replaces);
    if (repeatable.kind !== "accept") return repeatable;
    for (const { enclosure } of batch) learnSealed(ledger.next.genesis, enclosure);
    const submitted = batch.map(({ signed }) => signed);
    const valid = validateSubmitted(this.#modules, submitted, this.#schedule.waitingByPlace(this.#changes));
    if (valid.kind !== "accept") return valid;
    const added = this.#newChanges(submitted, "submitted");
    const changes = [...withReplaced(this.#changes, submitted, replaces), ...this.#heard(), ...added];
    if (changes.filter(isOpen).length > MAX_QUEUED_CHANGES)
      return reject("CHANGES_TOO_MANY", `the limit is ${MAX_QUEUED_CHANGES}`);
    const futile =
      inVain === "refused" && withoutEffect(ledger, this.#schedule.forecastOf(changes), submitted, replaces);
    if (futile) return futile;
    await this.#keep(changes);
    for (const change of added) logger.info("change.accepted", fieldsOf(change));
    return accept(added);
  }

  /** Checks that each change can be signed again, and that no other gateway's transaction is about to repeat it. */
  #validateReplaced(ids: readonly string[]): Verdict<null> {
    const own = new Set(this.accepted().map(({ signed }) => signed));
    const foreign = this.waitingOfGridAdmin().filter((signed) => !own.has(signed));
    const marked = withRepeats(this.#changes, foreign, ({ id }) => ids.includes(id));
    const wrong = ids.find((id) => !marked.some((one) => one.id === id && canSignAgain(one)));
    if (wrong === undefined) return accept(null);
    const isRepeated = marked.some(({ id, isSignedAgain }) => id === wrong && isSignedAgain);
    return reject(
      "CHANGE_NOT_REPEATABLE",
      `change ${wrong}${isRepeated ? " is repeated by another transaction, which may still be waiting" : ""}`,
    );
  }

  /** Stores a neighbour's transaction, so that it outlasts the loss of the gateway that accepted it. */
  #storeSoon(signed: SignedTransaction): void {
    if (!this.#isStarted || !isOfGridAdmin({ signed })) return;
    this.#storingHeard ??= this.#modules.clock.after(STORE_HEARD_AFTER_MS, () => {
      this.#storingHeard = null;
      void this.#update(() => [...this.#changes, ...this.#heard()]);
    });
  }

  #heard(): readonly Change[] {
    const stored = new Set(this.#changes.map(({ signed }) => signed));
    return this.#newChanges(
      this.waitingOfGridAdmin().filter((one) => !stored.has(one)),
      "heard",
    );
  }

  /** Records what the ledger shows. If that fails, the next block repeats the attempt. */
  #update(changes: () => readonly Change[] = () => this.#changes): Promise<void> {
    return this.#turns
      .take(() => this.#record(changes()))
      .catch((error: unknown) => this.#modules.logger.error("changes.not-updated", error));
  }

  async #record(before: readonly Change[]): Promise<void> {
    const { ledger, store, logger } = this.#modules;
    const { next, state } = ledger;
    const { marked, uncompared } = await withRepeatsInBlocks(before, state, store);
    const decided = await withOutcomes(marked, { next, state }, store);
    const after = withoutOvertaken(withoutUncompared(decided, uncompared));
    // The ledger gives the same outcomes after a restart, so they are shown even if the write fails.
    this.#changes = withoutOld(withoutPruned(after, store.base));
    for (const [at, change] of after.entries()) {
      if (change.origin === "heard" || change.outcome === before[at]?.outcome) continue;
      if (stateOf(change) === "applied") logger.info("change.applied", fieldsOf(change));
      else if (this.#changes.includes(change)) logger.warn("change.refused", fieldsOf(change));
    }
    await this.#keep(this.#changes);
  }

  /** Stores the changes, and then sends those that the next block can take. */
  async #keep(wanted: readonly Change[]): Promise<void> {
    const { changeStore, ledger, transactionPool, publish } = this.#modules;
    const due = this.#schedule.dueAmong(wanted);
    const changes = withoutOld(
      wanted.map((one) => (due.has(one) && !one.isSent ? { ...one, isSent: true } : one)),
    );
    if (changes.length !== this.#stored.length || changes.some((one, at) => one !== this.#stored[at]))
      await changeStore?.keep(changes).catch((cause: unknown) => {
        throw new ServiceError("TRANSACTION_NOT_DURABLE", {}, cause);
      });
    this.#changes = this.#stored = changes;
    for (const { signed } of due) {
      const isValid = validateTransaction(ledger.next, ledger.state, signed).kind === "accept";
      if (isValid && transactionPool.add(signed).kind === "accept" && this.#isStarted) publish(signed);
    }
  }

  #newChanges(batch: readonly SignedTransaction[], origin: Change["origin"]): readonly Change[] {
    const { ledger, clock } = this.#modules;
    const acceptedAtMs = Math.floor(clock.nowMs());
    const ids = batch.map(({ signature }) => hashOf(encode([signature, acceptedAtMs])).slice(-8));
    return batch.map((signed, at) => ({
      id: ids[at] ?? "",
      batch: ids[0] ?? "",
      signed,
      origin,
      acceptedAtMs,
      enclosure: sealPlainNamesOf(ledger.next.genesis, signed.transaction.content),
      epoch: ledger.next.roster.epoch,
      afterHeight: ledger.state.height,
      comparedUpTo: lastSequence(ledger.state, GRID_ADMIN),
      isSent: origin !== "submitted",
      outcome: null,
      isSeen: false,
      isSignedAgain: false,
    }));
  }
}

function fieldsOf({ id, outcome, signed: { transaction } }: Change): Record<string, string | number | null> {
  return { id, content: transaction.content.kind, sequence: transaction.sequence, ...outcome };
}
