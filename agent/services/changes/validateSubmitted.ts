/** Checks the transactions that a person submits to this gateway, and explains a refusal. */

import { quorum } from "../../core/consensus/quorum.ts";
import { contextAt, rosterWithPendingChange } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  isSameTransaction,
  placeOf,
  type SignedTransaction,
  type TransactionContent,
} from "../../core/ledger/state/transaction.ts";
import { isKnownToQuorum } from "../../core/ledger/transactions/applyProtocolVersion.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import {
  lastSequence,
  validateSignature,
  validateTransaction,
} from "../../core/ledger/transactions/validateTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import { rosterOf } from "../../core/membership/roster.ts";
import { height } from "../../core/units.ts";
import { accept, ignore, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import type { Releases } from "../ledger/releases.ts";
import { overtakenAmong } from "../pools/overtakenPolicies.ts";
import { withComingKeys } from "./comingKeys.ts";
import { withNeededVersion } from "./comingVersion.ts";
import type { Forecast } from "./forecast.ts";
import type { LedgerHead } from "./outcomes.ts";

/** The services that validate a transaction. */
export type SubmissionModules = { readonly ledger: LedgerHead; readonly releases: Releases };

/**
 * Checks the signatures and sequence numbers of a batch. The GridAdmin's numbers may go beyond what the next block
 * takes, as long as they leave no gap.
 *
 * @param waiting the waiting transactions by their {@link placeOf}
 */
export function validateSubmitted(
  modules: SubmissionModules,
  batch: readonly SignedTransaction[],
  waiting: ReadonlyMap<string, SignedTransaction>,
): Verdict<null> {
  const { next, state } = modules.ledger;
  const taken = new Map(waiting);
  for (const signed of batch) {
    const { signer, sequence } = signed.transaction;
    const before = placeOf({ ...signed, transaction: { ...signed.transaction, sequence: sequence - 1 } });
    const follows = signer === GRID_ADMIN && sequence > lastSequence(state, signer) && taken.has(before);
    const verdict = (follows ? validateSignature : validateTransaction)(
      next,
      expectedState(modules, signed, taken),
      signed,
    );
    if (verdict.kind !== "accept") return explained(verdict, signed);
    if (!modules.releases.isReadable(signed)) return ignore("RULES_NOT_READY", unready(modules));
    if (overtakenAmong([signed], state)(signed))
      return reject("POLICY_VERSION", "the street has used this version for prices of its own");
    const known = taken.get(placeOf(signed));
    if (signed !== batch[0] && waiting.has(placeOf(signed)))
      return reject(
        "CHANGE_STUCK",
        `transaction ${sequence} waits for an earlier number, and these do not fit before it`,
      );
    if (known !== undefined)
      return isSameTransaction(known, signed)
        ? ignore("TRANSACTION_DUPLICATE")
        : ignore("TRANSACTION_CONTRADICTED", signer);
    taken.set(placeOf(signed), signed);
  }
  return accept(null);
}

/**
 * Refuses a batch with a transaction that would have no effect, and says which one that is.
 *
 * @param replaces the ids of the refused changes that the batch signs again
 */
export function withoutEffect(
  ledger: LedgerHead,
  { bySequence }: Forecast,
  batch: readonly SignedTransaction[],
  replaces: readonly string[],
): Refusal | null {
  for (const [at, { transaction }] of batch.entries()) {
    const predicted = transaction.signer === GRID_ADMIN ? bySequence.get(transaction.sequence) : undefined;
    const futile = formerKey(ledger, transaction.content) ?? predicted?.refusal;
    if (!futile) continue;
    if (batch.length === 1) return futile;
    const which =
      at in replaces
        ? `change ${replaces[at]}, which you can dismiss,`
        : `entry ${at + 1} of ${batch.length}`;
    return reject(
      futile.code,
      `nothing was stored, because ${which} would have no effect${futile.detail ? ` (${futile.detail})` : ""}`,
    );
  }
  return null;
}

/** Returns the head's state, with the keys and the upgrade that apply before a transaction of the GridAdmin. */
function expectedState(
  { ledger, releases }: SubmissionModules,
  signed: SignedTransaction,
  waiting: ReadonlyMap<string, SignedTransaction>,
): LedgerState {
  const { signer, sequence } = signed.transaction;
  if (signer !== GRID_ADMIN) return ledger.state;
  const { next } = ledger;
  const state = withComingKeys(next, ledger.state, waiting.values(), sequence);

  // A later upgrade replaces an earlier one.
  const upgrades = [...waiting.values()]
    .map(({ transaction }) => transaction)
    .filter((one) => one.content.kind === "rules" && one.sequence < sequence)
    .sort((one, other) => one.sequence - other.sequence);
  const last = upgrades.at(-1)?.content;
  const coming = last?.kind === "rules" ? { edition: last.edition, from: last.from } : state.rules?.coming;

  // Without a quorum, the transaction would wait indefinitely, and so would all later ones.
  if (!coming || !isKnownToQuorum(next.roster, releases.stated(), coming.edition)) return state;
  return withNeededVersion(next, state, signed, coming) ?? state;
}

/**
 * Refuses a transaction that names a removed key. A removed key never returns, so the transaction can never
 * have an effect.
 */
function formerKey({ state, next }: LedgerHead, content: TransactionContent): Refusal | null {
  const member = memberNamedBy(content);
  const now = contextAt(next, state, height(state.height + ACTIVE_AFTER)).roster;
  const first = rosterOf(next.genesis).byId;
  if (member === null || now.byId.has(member)) return null;
  if (!first.has(member) && !rosterWithPendingChange(state).removed.includes(member)) return null;
  const name = first.get(member)?.name;
  const bearer = now.members.find((one) => one.name === name);
  const why =
    bearer === undefined
      ? `${name ?? member} is no longer a member`
      : `it names a former key of ${name}, whose address is now ${bearer.id}`;
  return reject(content.kind === "issue" ? "ISSUE_NOT_MEMBER" : "ROSTER_UNKNOWN_MEMBER", why);
}

function memberNamedBy(content: TransactionContent): MemberId | null {
  if (content.kind === "issue") return content.to;
  return content.kind === "roster" && "member" in content.change ? content.change.member : null;
}

function explained(refusal: Refusal, { transaction }: SignedTransaction): Refusal {
  const why = "it was not signed by this street's GridAdmin, or it was signed with another street's genesis";
  return refusal.code === "BAD_SIGNATURE" && transaction.signer === GRID_ADMIN
    ? reject(refusal.code, why)
    : refusal;
}

function unready({ ledger, releases }: SubmissionModules): string {
  if (releases.own < releases.newest) return "this gateway's update has not passed its health check yet";
  const stated = releases.stated();
  const voters = ledger.next.roster.members.filter(({ isVoter }) => isVoter);
  const lacking = voters.filter(({ id }) => (stated.get(id) ?? FIRST_RELEASE) === FIRST_RELEASE);
  const names = lacking
    .map(({ name }) => name)
    .sort()
    .join(", ");
  return `${quorum(voters.length)} of ${voters.length} voters must support a change of protocol version; no recent reading shows that support for ${names}`;
}
