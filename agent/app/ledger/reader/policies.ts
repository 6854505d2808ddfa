/** Finds earlier policies, which a state drops once their intervals can no longer be corrected. */

import { snapshotAbove } from "../../../core/ledger/chain/snapshotPlan.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import type { Policy } from "../../../core/membership/policy.ts";
import { height } from "../../../core/units.ts";
import { readBlocks } from "./blocks.ts";
import { keptState, type LedgerStates, snapshotBefore } from "./states.ts";

/** Says whether the caller needs the policies between two others. `last` is undefined before the first policy. */
type IsNeeded = (last: Policy | undefined, next: Policy) => boolean;

/**
 * Returns the policies of the first and the newest state and the needed ones between them, in the order of their
 * versions.
 *
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function policiesHeld(ledger: LedgerStates, isNeeded: IsNeeded): Promise<readonly Policy[]> {
  const { base, head } = ledger;
  const found = [...policiesOf(base), ...(await between(ledger, isNeeded, base, head)), ...policiesOf(head)];
  return [...new Map(found.map((policy) => [policy.version, policy])).values()].sort(byVersion);
}

/** Returns the policy that began last by an interval, or else the first one. */
export async function policyOfInterval(ledger: LedgerStates, interval: number): Promise<Policy | undefined> {
  const held = await policiesHeld(
    ledger,
    (last, next) => (last?.from ?? 0) <= interval && interval < next.from,
  );
  return held.findLast(({ from }) => from <= interval) ?? held[0];
}

/** Halves the distance between two states with snapshots, and reads the blocks where no snapshot is left. */
async function between(
  ledger: LedgerStates,
  isNeeded: IsNeeded,
  earlier: LedgerState,
  later: LedgerState,
): Promise<readonly Policy[]> {
  const last = policiesOf(earlier).at(-1);
  const [next] = policiesOf(later);
  if (next === undefined || next.version <= (last?.version ?? 0) + 1 || !isNeeded(last, next)) return [];
  const above = snapshotAbove(height(Math.floor((earlier.height + later.height) / 2)));
  const middle = await (above < later.height
    ? keptState(ledger, above)
    : snapshotBefore(ledger, later.height, earlier));
  if (middle === null) return deployedIn(ledger, earlier.height + 1, later.height, next.version);
  return [
    ...(await between(ledger, isNeeded, earlier, middle)),
    ...policiesOf(middle),
    ...(await between(ledger, isNeeded, middle, later)),
  ];
}

/** Returns the policies that the blocks deploy before a version. */
async function deployedIn(
  { source }: LedgerStates,
  from: number,
  to: number,
  version: number,
): Promise<readonly Policy[]> {
  const policies: Policy[] = [];
  for await (const { block } of readBlocks(source, from, to)) {
    for (const { signed, refusal } of block.body.transactions) {
      const { content } = signed.transaction;
      if (refusal === null && content.kind === "policy") policies.push(content.signed.policy);
    }
    if ((policies.at(-1)?.version ?? 0) + 1 >= version) break;
  }
  return policies;
}

function policiesOf({ policies }: LedgerState): readonly Policy[] {
  return policies.map(({ policy }) => policy).sort(byVersion);
}

function byVersion(one: Policy, other: Policy): number {
  return one.version - other.version;
}
