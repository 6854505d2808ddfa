/**
 * The rules for the list of changes that need no ledger.
 *
 * @source docs/reference/changes.md
 */

import type { ChangeView } from "../../api/changes.ts";
import { GRID_ADMIN, type SignedTransaction, transactionId } from "../../core/ledger/state/transaction.ts";
import { PUT_TO_VOTE } from "../../core/ledger/transactions/council/applyCouncilAct.ts";
import type { Change } from "../../ports/changeStore.ts";

/**
 * How many finished changes stay in the list. The GridAdmin's cover a month's payments of the largest street. A
 * household's are few, because a script may place a bid in every interval, and each one rewrites the file.
 */
const MAX_FINISHED = { ofGridAdmin: 256, ofHouseholds: 20 } as const;

/** A script whose requests keep being refused must not fill the queue. */
const MAX_REFUSED_OF_HOUSEHOLDS = 100;

/** After these refusals, the same content could apply twice or would be refused again. */
const FINAL_CODES = ["CHANGE_OUTCOME_UNKNOWN", "WORD_PAST", "PRICES_PAST"];

export function stateOf({ outcome }: Change): ChangeView["state"] {
  if (outcome === null) return "waiting";
  return outcome.code === null || outcome.code === PUT_TO_VOTE ? "applied" : "refused";
}

/** Returns true if money was booked although another gateway booked the same while this change was waiting. */
export function isDoubled(change: Change): boolean {
  return change.isSignedAgain && stateOf(change) === "applied" && booksMoney(change);
}

/** Returns true if the outcome raises a notice until somebody dismisses it. */
export function isReported(change: Change): boolean {
  return stateOf(change) === "refused" || isDoubled(change);
}

export function isUnseenRefusal(change: Change): boolean {
  return stateOf(change) === "refused" && !change.isSeen;
}

/** Returns true while a change needs a block or somebody's attention. */
export function isOpen(change: Change): boolean {
  return change.outcome === null || (isReported(change) && !change.isSeen);
}

export function isOfGridAdmin({ signed }: { readonly signed: SignedTransaction }): boolean {
  return signed.transaction.signer === GRID_ADMIN;
}

/**
 * Returns true if the GridAdmin may sign the same content again. A key succession statement is bound to its
 * sequence number, and a bill or a handover to the accounts at its time.
 */
export function canSignAgain(change: Change): boolean {
  const { content } = change.signed.transaction;
  const isBound =
    content.kind === "succession" ||
    content.kind === "treasurer" ||
    (content.kind === "accounts" && content.steps.some(({ kind }) => kind === "bill"));
  const isLost = stateOf(change) === "refused" && !FINAL_CODES.includes(change.outcome?.code ?? "");
  return isLost && isOfGridAdmin(change) && !change.isSignedAgain && !isBound;
}

/**
 * Marks the candidates that `others` repeat, wholly or in part. Signing such a change again could make it twice.
 * Each effect of `others` counts for one candidate, and for an identical one if there is one. New prices count
 * for all refused prices, which would undo them.
 */
export function withRepeats(
  changes: readonly Change[],
  others: readonly SignedTransaction[],
  isCandidate: (change: Change) => boolean,
): readonly Change[] {
  const candidates =
    others.length === 0 ? [] : changes.filter((one) => !one.isSignedAgain && isCandidate(one));
  if (candidates.length === 0) return changes;
  const unmatched = others.flatMap(effectsOf);
  const ids = new Set(others.map(contentId));
  const repeated = new Set(others.some(isPolicy) ? candidates.filter(isRefusedPolicy) : []);
  for (const change of new Set([
    ...candidates.filter(({ signed }) => ids.has(contentId(signed))),
    ...candidates,
  ]))
    for (const effect of effectsOf(change.signed)) {
      if (!unmatched.includes(effect)) continue;
      unmatched.splice(unmatched.indexOf(effect), 1);
      repeated.add(change);
    }
  return changes.map((change) => (repeated.has(change) ? { ...change, isSignedAgain: true } : change));
}

/** Marks the refused changes that `added` makes again. A person who repeats one exactly has seen its refusal. */
export function withReplaced(
  changes: readonly Change[],
  added: readonly SignedTransaction[],
  replaces: readonly string[] = [],
): readonly Change[] {
  if (replaces.length > 0) {
    const newestPrices = changes.findLastIndex((one) => replaces.includes(one.id) && isPolicy(one.signed));
    return changes.map((one, at) =>
      replaces.includes(one.id)
        ? { ...one, isSignedAgain: true, isSeen: true }
        : at < newestPrices && isRefusedPolicy(one)
          ? { ...one, isSignedAgain: true }
          : one,
    );
  }
  const ids = new Set(added.map(contentId));
  return withRepeats(changes, added, (one) => stateOf(one) === "refused").map((one, at) =>
    one !== changes[at] && ids.has(contentId(one.signed)) ? { ...one, isSeen: true } : one,
  );
}

/** Returns true for a waiting change that no other gateway has, so that it can still be withdrawn. */
export function isUnsent({ outcome, isSent }: Change): boolean {
  return outcome === null && !isSent;
}

/** Keeps the changes that a skipped block may repeat from being sent or signed again. */
export function withoutUncompared(changes: readonly Change[], ids: ReadonlySet<string>): readonly Change[] {
  return changes.map((change) =>
    ids.has(change.id) && (isUnsent(change) || canSignAgain(change))
      ? // An adopted change with this code would leave the list.
        { ...refusedAs(change, "CHANGE_OUTCOME_UNKNOWN"), origin: "submitted" }
      : change,
  );
}

/**
 * Withdraws an unsent change that another transaction repeats, and the unsent rest of a batch that has lost a
 * sequence number, because its plan may be obsolete. Later changes would wait for the missing numbers, so they are
 * withdrawn too.
 */
export function withoutOvertaken(changes: readonly Change[]): readonly Change[] {
  const overtaken = new Set(
    changes.flatMap(({ outcome, batch }) => (outcome?.code === "CHANGE_DISPLACED" ? batch : [])),
  );
  const first = changes.findIndex(
    (change) => isUnsent(change) && (change.isSignedAgain || overtaken.has(change.batch)),
  );
  return changes.map((change, at) =>
    first >= 0 && at >= first && isUnsent(change) ? refusedAs(change, "CHANGE_OVERTAKEN") : change,
  );
}

export function refusedAs(change: Change, code: string): Change {
  return { ...change, outcome: { height: null, code } };
}

/** Drops the finished bookings of the blocks up to the ledger's base, because they have the neighbours' amounts. */
export function withoutPruned(changes: readonly Change[], base: number): readonly Change[] {
  const isPruned = ({ outcome, afterHeight }: Change) => (outcome?.height ?? afterHeight + 1) <= base;
  return changes.filter((change) => isOpen(change) || !booksMoney(change) || !isPruned(change));
}

/** Drops the oldest finished changes, and those about which nobody expects a report from this gateway. */
export function withoutOld(changes: readonly Change[]): readonly Change[] {
  const kept = changes.filter(({ origin, outcome }) =>
    origin === "heard"
      ? outcome === null
      : origin !== "adopted" || outcome?.code !== "CHANGE_OUTCOME_UNKNOWN",
  );
  const finished = kept.filter((change) => !isOpen(change));
  const old = new Set([
    ...kept
      .filter((change) => !isOfGridAdmin(change) && isUnseenRefusal(change))
      .slice(0, -MAX_REFUSED_OF_HOUSEHOLDS),
    ...finished.filter(isOfGridAdmin).slice(0, -MAX_FINISHED.ofGridAdmin),
    ...finished.filter((change) => !isOfGridAdmin(change)).slice(0, -MAX_FINISHED.ofHouseholds),
  ]);
  return kept.filter((change) => !old.has(change));
}

function isPolicy({ transaction }: SignedTransaction): boolean {
  return transaction.content.kind === "policy";
}

function isRefusedPolicy(change: Change): boolean {
  return isPolicy(change.signed) && stateOf(change) === "refused";
}

function contentId({ transaction }: SignedTransaction): string {
  return transactionId({ ...transaction, sequence: 1 });
}

/** Names what a transaction does. Money has no date or reason here, because a typed and an imported payment differ in those. */
function effectsOf(signed: SignedTransaction): readonly string[] {
  const { content } = signed.transaction;
  if (content.kind === "payment") return [`${content.account} ${content.amount}`];
  if (content.kind === "policy") return [`policy ${content.signed.policy.version}`];
  const steps = content.kind === "accounts" ? content.steps : [];
  return [
    contentId(signed),
    ...steps.flatMap((step) => (step.kind === "book" ? `${step.from} ${step.to} ${step.amount}` : [])),
    ...steps.flatMap((step) => (step.kind === "bill" ? `bill ${step.account} ${step.from} ${step.to}` : [])),
  ];
}

function booksMoney({ signed }: Change): boolean {
  return ["payment", "issue", "accounts"].includes(signed.transaction.content.kind);
}
