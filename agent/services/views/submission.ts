/**
 * A transaction that a person hands to this gateway. What is sure to have no effect is refused while they are there
 * to read why; its number stays free.
 */

import { quorum } from "../../core/consensus/quorum.ts";
import { beginBlock, contextAt, type LedgerContext, settledRoster } from "../../core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type Transaction,
  type TransactionContent,
} from "../../core/ledger/state/transaction.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import { applyTransactions, effectOf } from "../../core/ledger/transactions/applyTransactions.ts";
import { judgeTransaction, lastSequence } from "../../core/ledger/transactions/judgeTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import { rosterOf } from "../../core/membership/roster.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { height } from "../../core/units.ts";
import { ignore, type Refusal, reject, type Verdict } from "../../core/verdict.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { Releases } from "../ledger/releases.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";

/** What it is judged by, and where it waits. */
export type SubmissionModules = {
  readonly context: LedgerContext;
  readonly ledger: LedgerService;
  readonly releases: Releases;
  readonly transactionPool: TransactionPool;
};

/** @param modules of the agent @param signed as decoded @param inVain as of `GovernanceApi.take` @returns it, waiting for a block, or why not, in words */
export function takeSubmitted(
  modules: SubmissionModules,
  signed: SignedTransaction,
  inVain: "refused" | "taken",
): Verdict<SignedTransaction> {
  const { context, ledger, releases, transactionPool } = modules;
  const judged = judgeTransaction(context, ledger.state, signed);
  if (judged.kind !== "accept")
    return judged.code === "BAD_SIGNATURE" && signed.transaction.signer === GRID_ADMIN
      ? reject(judged.code, "it is not signed by this street's GridAdmin, or with another street's genesis")
      : judged;
  const futile = formerKey(ledger, signed.transaction.content) ?? withoutEffect(modules, signed.transaction);
  if (futile !== null && inVain === "refused") return futile;
  return releases.isReadable(signed)
    ? transactionPool.add(signed)
    : ignore("RULES_NOT_READY", unready(modules));
}

/** No key comes back, so whatever names one that has left can never have an effect. */
function formerKey({ state, next }: LedgerService, content: TransactionContent): Refusal | null {
  const member = memberNamedBy(content);
  const now = contextAt(next, state, height(state.height + ACTIVE_AFTER)).roster;
  const first = rosterOf(next.genesis).byId;
  if (member === null || now.byId.has(member)) return null;
  if (!first.has(member) && !settledRoster(state).removed.includes(member)) return null;
  const name = first.get(member)?.name;
  const bearer = now.members.find((one) => one.name === name);
  const why =
    bearer === undefined
      ? `${name ?? member} is no member any more`
      : `it names a former key of ${name}, who is ${bearer.id} now`;
  return reject(content.kind === "issue" ? "ISSUE_NOT_MEMBER" : "ROSTER_UNKNOWN_MEMBER", why);
}

function memberNamedBy(content: TransactionContent): MemberId | null {
  if (content.kind === "issue") return content.to;
  return content.kind === "roster" && "member" in content.change ? content.change.member : null;
}

/** Tried as the next block would, after those of the GridAdmin that wait before it. */
function withoutEffect(
  { ledger, transactionPool }: SubmissionModules,
  transaction: Transaction,
): Refusal | null {
  if (transaction.signer !== GRID_ADMIN) return null;
  const { context, state } = beginBlock(ledger.next, ledger.state);
  const earlier = transactionPool
    .next(ledger.state)
    .filter(
      ({ transaction: { signer, sequence } }) => signer === GRID_ADMIN && sequence < transaction.sequence,
    );
  const before = applyTransactions(
    context,
    { ...state, nextInterval: laterInterval(state.nextInterval, 1) },
    earlier,
  ).state;
  if (transaction.sequence !== lastSequence(before, GRID_ADMIN) + 1) return null;
  const effect = effectOf(context, before, transaction);
  return effect.kind === "accept" ? null : effect;
}

function unready({ ledger, releases }: SubmissionModules): string {
  if (releases.own < releases.newest) return "the update of this gateway has not proved itself yet";
  const stated = releases.stated();
  const voters = ledger.next.roster.members.filter(({ isVoter }) => isVoter);
  const lacking = voters.filter(({ id }) => (stated.get(id) ?? FIRST_RELEASE) === FIRST_RELEASE);
  const names = lacking
    .map(({ name }) => name)
    .sort()
    .join(", ");
  return `${quorum(voters.length)} of ${voters.length} voters must be able to read a change of rules; no recent reading says so of ${names}`;
}
