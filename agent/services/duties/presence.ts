/**
 * Keeps the list of voters up to date automatically. The gateway reports that it is present when certificates
 * leave it out, and asks for its vote after its admission or a suspension. As DSO, it suspends voters that
 * have been offline for a day's worth of blocks.
 *
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */

import { isStopped } from "../../core/council/council.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import { ABSENT_CERTIFICATES } from "../../core/ledger/transactions/absences.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Roster } from "../../core/membership/roster.ts";
import { entitledToVote } from "../../core/membership/rosterDelta.ts";
import { MIN_VOTERS_AFTER_SUSPENSION } from "../../core/membership/validateRosterChange.ts";
import type { Logger } from "../../ports/logger.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** The dependencies of {@link Presence}. */
export type PresenceModules = {
  readonly self: MemberId;
  readonly ledger: LedgerService;
  /** Returns true while peers report a higher head. */
  readonly isBehind: () => boolean;
  readonly submit: (content: TransactionContent) => Promise<SignedTransaction>;
  /** Returns this gateway's transactions that are not yet in a block. */
  readonly waiting: () => readonly SignedTransaction[];
  readonly logger: Logger;
};

/**
 * After this many certificates without it, the gateway reports that it is present. That is half the number
 * that allows a suspension.
 */
const REPORT_PRESENT_AFTER = ABSENT_CERTIFICATES / 2;

/**
 * Returns the transaction that this gateway should submit now, or null if there is none.
 *
 * @param roster the roster of the next height
 */
export function presenceDue(state: LedgerState, roster: Roster, self: MemberId): TransactionContent | null {
  if (isStopped(state, self)) return null;
  if (entitledToVote(state.roster).includes(self) && state.pendingChange === null)
    return { kind: "roster", change: { kind: "reinstate", member: self } };
  if ((state.absences.get(self) ?? 0) >= REPORT_PRESENT_AFTER) return { kind: "present" };
  const voters = roster.members.filter(({ isVoter }) => isVoter);
  if (state.office?.dso !== self || state.pendingChange !== null) return null;
  if (voters.length <= MIN_VOTERS_AFTER_SUSPENSION) return null;
  const offline = voters.find(({ id }) => (state.absences.get(id) ?? 0) >= ABSENT_CERTIFICATES);
  return offline === undefined ? null : { kind: "roster", change: { kind: "suspend", member: offline.id } };
}

/** Checks after every block whether a presence, reinstatement or suspension transaction is due. */
export class Presence {
  readonly #modules: PresenceModules;
  #isSubmitting = false;
  #stopListening: () => void = () => {};

  constructor(modules: PresenceModules) {
    this.#modules = modules;
  }

  start(): void {
    this.#stopListening = this.#modules.ledger.onCommit(() => this.#check());
  }

  stop(): void {
    this.#stopListening();
  }

  #check(): void {
    const { self, ledger, isBehind, submit, waiting, logger } = this.#modules;
    if (isBehind() || this.#isSubmitting) return;
    const due = presenceDue(ledger.state, ledger.next.roster, self);
    if (due === null || waiting().some(({ transaction }) => transaction.content.kind === due.kind)) return;
    this.#isSubmitting = true;
    submit(due)
      .catch((error: unknown) => logger.error("presence.not-told", error))
      .finally(() => {
        this.#isSubmitting = false;
      });
  }
}
