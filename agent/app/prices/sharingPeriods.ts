/** Finds how shared energy left the supplier's bill in a period, according to a street's signed policies. */

import type { Period } from "../../core/ledger/reports/statement.ts";
import { sharingUnder } from "../../core/ledger/state/policyInForce.ts";
import { sortedByStart } from "../../core/market/policy.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { isCommunity, type Sharing } from "../../core/membership/sharing.ts";
import { intervalIndex } from "../../core/units.ts";
import { policiesHeld } from "../ledger/reader/policies.ts";
import type { LedgerStates } from "../ledger/reader/states.ts";

/** The intervals `[from, to)` with one answer. It is null if the street had not answered. */
export type SharingPeriod = Period & { readonly sharing: Sharing | null };

/**
 * Divides a period by the answers in force, oldest first and without gaps. An answer lasts until the next policy
 * starts, and that of the street's first policy also covers the time before it. A time whose policies are pruned
 * counts as unanswered.
 *
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function sharingPeriods(
  { genesis, ledger }: { readonly genesis: GenesisBody; readonly ledger: LedgerStates },
  period: Period,
): Promise<readonly SharingPeriod[]> {
  const held = await policiesHeld(ledger, (_, next) => period.from < next.from);
  const inOrder = sortedByStart(held.map((policy) => ({ policy })));
  const atStart =
    inOrder.findLast(({ from }) => from <= period.from) ?? (held[0]?.version === 1 ? inOrder[0] : undefined);
  const starts = [
    { from: period.from, policy: atStart ?? null },
    ...inOrder.flatMap((policy) =>
      period.from < policy.from && policy.from < period.to ? { from: policy.from, policy } : [],
    ),
  ]
    .map(({ from, policy }) => ({ from, sharing: sharingUnder(genesis, ledger.head, policy) }))
    .filter(({ sharing }, at, all) => at === 0 || sharing !== all[at - 1]?.sharing);
  return starts.map((start, at) => ({ ...start, to: intervalIndex(starts[at + 1]?.from ?? period.to) }));
}

/**
 * Returns the settled times in which the street was a registered or unregistered community. Its ledger has charged
 * for them, but its bills leave them out.
 *
 * @throws AppError as {@link sharingPeriods}
 */
export async function communityPeriods(ledger: LedgerStates): Promise<readonly SharingPeriod[]> {
  const { genesis } = ledger.context;
  const settled = { from: genesis.firstInterval, to: ledger.head.nextInterval };
  const answers = await sharingPeriods({ genesis, ledger }, settled);
  return answers.filter(({ sharing, from, to }) => isCommunity(sharing) && from < to);
}
