/**
 * What steering does when a street uploads, is recovered or is removed. Each function runs in the caller's
 * transaction, which has locked the street's row. For a street for which nothing waits, each costs one index lookup.
 */
import { MAX_WAITING_PER_SIGNER, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import type { TransactionOutcome } from "../../core/region/streetStatus.ts";
import type { Queries } from "../database/database.ts";
import { transactionOf } from "./deployable.ts";
import { readEntries, readPosition, updateQueue, writeState } from "./storedQueue.ts";
import { decidedBy } from "./streetQueue.ts";

/**
 * An SQL condition on a row of `street`. It is true if the street lacks a policy that was signed for it, and that has
 * started or failed. `$1` must be the current time.
 */
export const LAGS_BEHIND_POLICY = `exists (
  select from deployment_street lacking
  where lacking.street_id = street.street_id and lacking.kind = 'prices' and not lacking.is_dismissed
    and lacking.state not in ('taken', 'left-out') and (lacking.state <> 'cancelled' or lacking.reason is not null)
    and (lacking.starts_at <= $1 or lacking.state not in ('signed', 'waiting', 'fetched'))
    and not exists (
      select from street_policy held where held.street_id = lacking.street_id and held.version >= lacking.number))`;

/** Notes the outcomes in a verified upload. The street's row and its policies must already include that upload. */
export async function noteOutcomes(
  queries: Queries,
  streetId: number,
  outcomes: readonly TransactionOutcome[],
): Promise<void> {
  if (outcomes.length === 0) return;
  const entries = await readEntries(
    queries,
    streetId,
    outcomes.map(({ transaction }) => transaction),
  );
  if (entries.length === 0) return;
  const position = await readPosition(queries, streetId);
  for (const entry of decidedBy(outcomes, entries, position)) await writeState(queries, streetId, entry);
}

/** Returns the transactions for the answer to an upload, and marks them as fetched. Call {@link noteOutcomes} first. */
export async function waitingTransactions(
  queries: Queries,
  streetId: number,
  nowMs: number,
): Promise<readonly SignedTransaction[]> {
  const open = await readEntries(queries, streetId);
  if (open.length === 0) return [];
  const { offered } = await updateQueue(
    queries,
    streetId,
    open,
    await readPosition(queries, streetId),
    nowMs,
  );
  const sent = offered.slice(0, MAX_WAITING_PER_SIGNER);
  for (const entry of sent)
    if (entry.state === "waiting") await writeState(queries, streetId, { ...entry, state: "fetched" });
  return sent.flatMap(({ content, admin, isDelegated }) =>
    admin === null
      ? []
      : [
          {
            transaction: transactionOf(content, admin.sequence, { isDelegated }),
            signature: admin.signature,
          },
        ],
  );
}

/** Returns to the GridAdmin what a street had taken or refused in the blocks that a recovery discards. */
export async function reopenDeployments(
  queries: Queries,
  streetId: number,
  baseHeight: number,
): Promise<void> {
  await queries.query(
    `update deployment_street set state = 'signed', is_open = true, reason = 'recovered', code = null, height = null,
       sequence = null, epoch = null, admin_key = null, signature = null, transaction_id = null
     where street_id = $1 and height > $2`,
    [streetId, baseHeight],
  );
}

/** Deletes what the deployments hold for a street that is removed. */
export async function removeDeployments(queries: Queries, streetId: number): Promise<void> {
  await queries.query("delete from deployment_street where street_id = $1", [streetId]);
}
