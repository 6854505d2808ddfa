/** Determines how removing a member affects the street's tolerance of offline or malicious gateways. */

import { maxFaulty, quorum } from "../../core/consensus/quorum.ts";
import { scheduledChanges } from "../../core/ledger/state/pendingChange.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Transaction } from "../../core/ledger/state/transaction.ts";

/** The present number of voters, and how many faulty gateways are tolerated with them and with one fewer. */
export type LowerTolerance = Readonly<Record<"voters" | "before" | "after", number>> & {
  /** Set if the numbers are those of gateways that are merely offline. One departure never lowers both. */
  readonly isOffline?: true;
};

/** Returns the members whose removal waits for its block, or is in a block and not active yet. */
export function leavingMembers(
  state: LedgerState | null,
  waiting: readonly Transaction[],
): readonly string[] {
  return [
    ...scheduledChanges(state?.pendingChange ?? null).map(({ change }) => change),
    ...waiting.flatMap(({ content }) => (content.kind === "roster" ? content.change : [])),
  ].flatMap((change) => (change.kind === "revoke" ? change.member : []));
}

/** Returns null if the tolerance stays the same. A member that is not listed counts as a voter. */
export function toleranceWithout(
  members: readonly { readonly address: string; readonly isVoter: boolean }[],
  member: string,
  leaving: readonly string[] = [],
): LowerTolerance | null {
  const voters = members.filter(
    ({ address, isVoter }) => isVoter && (address === member || !leaving.includes(address)),
  ).length;
  if (voters < 2 || members.some(({ address, isVoter }) => address === member && !isVoter)) return null;
  const before = maxFaulty(voters);
  const after = maxFaulty(voters - 1);
  if (after < before) return { voters, before, after };
  const offline = { before: voters - quorum(voters), after: voters - 1 - quorum(voters - 1) };
  return offline.after < offline.before ? { voters, ...offline, isOffline: true } : null;
}
