/** Implements the local API for the queue of changes, and builds its notices. */

import type { ChangesApi, ChangesView, ChangeView } from "../../api/changes.ts";
import type { NoticeView } from "../../api/status.ts";
import { CODES, type Code, codeText } from "../../codes/codes.ts";
import { toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import { rosterWithPendingChange } from "../../core/ledger/state/context.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  type Transaction,
  transactionId,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { refusalWithPlainNames } from "../../core/membership/aliases.ts";
import { memberNames } from "../../core/membership/memberNames.ts";
import { accept, type Verdict } from "../../core/verdict.ts";
import { datedText } from "../../history/datedText.ts";
import type { Change, ChangeStore } from "../../ports/changeStore.ts";
import type { Clock } from "../../ports/clock.ts";
import type { ChangeQueue } from "../changes/changeQueue.ts";
import { canSignAgain, isDoubled, isUnseenRefusal, stateOf } from "../changes/changeRules.ts";
import type { Forecast } from "../changes/forecast.ts";
import type { LedgerHead } from "../changes/outcomes.ts";
import type { Releases } from "../ledger/releases.ts";
import { namesOf } from "./governanceView.ts";

export type ChangeFacts = {
  readonly changes: ChangeQueue;
  readonly changeStore?: Pick<ChangeStore, "wasDamaged">;
  readonly ledger: LedgerHead;
  readonly releases: Pick<Releases, "isReadable">;
  readonly clock: Pick<Clock, "nowMs">;
};

type ListFacts = ChangeFacts & {
  /** Returns the code for which no block is to be expected, or null while the street is settling. */
  readonly standstill: () => Code | null;
};
type Reason = Pick<ChangeView, "code" | "why" | "next">;

const NO_REASON: Reason = { code: null, why: null, next: null };

export function changesApi(facts: ListFacts): ChangesApi {
  const { changes, ledger } = facts;
  const list = () => changesView(facts, changes.accepted());
  const shown = (verdict: Verdict<readonly Change[]>): Verdict<ChangesView> =>
    verdict.kind === "accept"
      ? accept(changesView(facts, verdict.value))
      : refusalWithPlainNames(ledger.next.genesis, verdict);
  return {
    list,
    settledList: () => changes.settled().then(list),
    submit: (batch, replaces = []) => changes.submit(batch, { replaces }).then(shown),
    withdraw: async () => changesView(facts, await changes.withdraw()),
    markSeen: (ids) => changes.markSeen(ids).then(shown),
  };
}

/**
 * Returns the notices about refused and blocked changes. They name no amount and no vote, because a notification
 * leaves the gateway.
 */
export function changeNotices(facts: ChangeFacts): readonly NoticeView[] {
  const { changes, changeStore, ledger } = facts;
  const notice = (code: Code, says: string = CODES[code].what) => ({
    code,
    says,
    next: CODES[code].next,
  });
  const refused = changes.accepted().filter(isUnseenRefusal);
  const late = changes
    .accepted()
    .filter((one) => one.outcome === null && one.afterHeight < ledger.state.height);
  const predicted = late.length === 0 ? null : changes.forecast();
  const newest = refused.at(-1);
  // A notification is sent for each new subject, so a dismissal must not change it.
  const subject = () =>
    hashOf(encode(changes.accepted().flatMap((one) => (stateOf(one) === "refused" ? one.id : [])))).slice(-8);
  return [
    ...(newest === undefined
      ? []
      : [{ ...notice("CHANGE_REFUSED", refusalsText(newest, refused.length)), subject: subject() }]),
    ...(predicted && late.some((one) => obstacleOf(facts, predicted, one) !== null)
      ? [notice("CHANGE_STUCK")]
      : []),
    ...(changes.accepted().some((one) => isDoubled(one) && !one.isSeen) ? [notice("CHANGE_DOUBLED")] : []),
    ...(changeStore?.wasDamaged() ? [notice("CHANGES_DAMAGED")] : []),
  ];
}

function refusalsText(newest: Change, count: number): string {
  const { kind } = newest.signed.transaction.content;
  const lead =
    count === 1
      ? `A transaction (${kind}) was refused`
      : `${count} transactions were refused. The newest (${kind})`;
  return `${lead}: ${endOf(newest).why}.`;
}

function changesView(facts: ListFacts, changes: readonly Change[]): ChangesView {
  const predicted = facts.changes.forecast();
  const standstill = facts.standstill();
  const { next, state } = facts.ledger;
  const enrolledName = memberNames(next.genesis, rosterWithPendingChange(state));
  const nameOf: typeof enrolledName = (id) => next.roster.byId.get(id)?.name ?? enrolledName(id);
  return {
    schema: "edso.changes/1",
    changes: changes.map((change) => changeView({ ...facts, nameOf }, predicted, standstill, change)),
  };
}

function changeView(
  facts: ChangeFacts & { readonly nameOf: ReturnType<typeof memberNames> },
  predicted: Forecast,
  standstill: Code | null,
  change: Change,
): ChangeView {
  const { id, signed, outcome, isSeen } = change;
  const { transaction } = signed;
  const { next, state } = facts.ledger;
  const reason =
    outcome === null
      ? (obstacleOf(facts, predicted, change) ?? (standstill && reasonOf(standstill)))
      : endOf(change);
  return {
    id,
    transaction: transactionId(transaction),
    signer: namesOf(next)(transaction.signer),
    sequence: transaction.sequence,
    kind: transaction.content.kind,
    what: datedText(next.genesis, state, transaction.content, facts.nameOf),
    signed: toHex(encodeTransaction(signed)),
    acceptedAt: new Date(change.acceptedAtMs).toISOString(),
    state: stateOf(change),
    height: outcome?.height ?? null,
    expectedAt: reason === null ? expectedAt(facts, predicted, transaction) : null,
    ...(reason ?? NO_REASON),
    isSeen,
    canSignAgain: canSignAgain(change),
    isSignedAgain: change.isSignedAgain && stateOf(change) === "refused",
  };
}

function expectedAt(
  { ledger, clock }: ChangeFacts,
  { bySequence }: Forecast,
  { signer, sequence }: Transaction,
): string {
  const { intervalMs } = ledger.next.genesis;
  const blocks = (signer === GRID_ADMIN && bySequence.get(sequence)?.blocks) || 1;
  const running = Math.max(ledger.state.nextInterval, Math.floor(clock.nowMs() / intervalMs));
  return new Date((running + blocks) * intervalMs).toISOString();
}

/** Returns what keeps a waiting change from its block, or null if it only needs time. */
function obstacleOf(
  { ledger, releases }: ChangeFacts,
  { bySequence }: Forecast,
  { signed }: Change,
): Reason | null {
  const { signer, sequence } = signed.transaction;
  if (signer !== GRID_ADMIN) return null;
  if (!releases.isReadable(signed)) return reasonOf("RULES_NOT_READY");
  if (bySequence.get(sequence)?.blocks === Infinity) return reasonOf("PROPOSALS_TOO_MANY");
  const missing = lastSequence(ledger.state, GRID_ADMIN) + bySequence.size + 1;
  if (sequence < missing) return null;
  return {
    code: "CHANGE_STUCK",
    why: `the GridAdmin's transaction ${missing} must come first, and this gateway does not have it`,
    next: `submit transaction ${missing}, or sign any other single change, which takes that number`,
  };
}

function endOf(change: Change): Reason {
  if (isDoubled(change)) return reasonOf("CHANGE_DOUBLED");
  if (change.outcome?.code == null) return NO_REASON;
  const reason = reasonOf(change.outcome.code);
  if (stateOf(change) === "applied")
    return { ...reason, next: "`edso vote list` shows whether the households have approved it" };
  return change.isSignedAgain
    ? {
        ...reason,
        next: "another transaction appears to repeat or replace this or a part of it, so enter only what is still missing",
      }
    : reason;
}

function reasonOf(code: string): Reason {
  const { what, next } = codeText(code) ?? CODES.TRANSACTION_NO_EFFECT;
  return { code, why: what, next };
}
