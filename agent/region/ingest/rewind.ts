/** Takes a street back to an earlier block, after a recovery or when the GridAdmin chooses another branch. */
import type { Hash } from "../../core/hash.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import { markDiscarded } from "../reports/sums/changes.ts";
import { reopenDeployments } from "../steering/streetHooks.ts";
import { dropPoliciesAfter } from "../streets/storedPolicies.ts";
import type { StoredStreet } from "../streets/storedStreet.ts";
import { newVotersTag, votersOf } from "../streets/storedVoters.ts";
import { NO_FAULTS } from "../streets/totalsFaults.ts";

/** A stored interval. */
type Row = { readonly at: Date; readonly height: number; readonly hash: Hash };

/** Returns the newest stored interval whose block is not above a height, or null. */
export async function lastRowUpTo(queries: Queries, streetId: number, height: number): Promise<Row | null> {
  const [row] = await queries.query<Row>(
    `select at, height, encode(block_hash, 'hex') as hash from street_interval
     where street_id = $1 and height <= $2 order by at desc limit 1`,
    [streetId, height],
  );
  return row ?? null;
}

/** Deletes everything that came from blocks above a height, and returns the street to save. */
export async function rewind(
  region: Region,
  queries: Queries,
  street: StoredStreet,
  height: number,
): Promise<StoredStreet> {
  const { streetId } = street;
  const { genesis } = (await votersOf(region, queries, street)).context;
  await queries.query("delete from street_roster where street_id = $1 and height > $2", [streetId, height]);
  await reopenDeployments(queries, streetId, height);
  const rewound = street.height > height ? await withoutRowsAbove(region, queries, street, height) : street;
  // A discarded block may have deployed a policy whose version the street will use again. The street sends the
  // policies that it still has.
  const keptVersion = Math.max(rewound.policyVersion ?? 0, genesis.policies.at(-1)?.policy.version ?? 0);
  return {
    ...(await dropPoliciesAfter(region, queries, rewound, keptVersion)),
    votersTag: newVotersTag(),
    gapUntilHeight: null,
    statedHeight: Math.min(street.statedHeight, rewound.height),
    statedBy: null,
  };
}

async function withoutRowsAbove(
  region: Region,
  queries: Queries,
  street: StoredStreet,
  height: number,
): Promise<StoredStreet> {
  const { streetId, intervalMs } = street;
  const [removed] = await queries.query<{ first: Date | null; last: Date | null }>(
    `with removed as (delete from street_interval where street_id = $1 and height > $2 returning at)
     select min(at) as first, max(at) as last from removed`,
    [streetId, height],
  );
  if (removed?.first && removed.last)
    await markDiscarded(queries, region, {
      streetId,
      fromMs: removed.first.getTime(),
      untilMs: removed.last.getTime() + intervalMs,
    });
  const last = await lastRowUpTo(queries, streetId, height);
  const [used] = await queries.query<{ version: number | null }>(
    "select max(policy_version) as version from street_interval where street_id = $1",
    [streetId],
  );
  return {
    ...street,
    ...NO_FAULTS,
    // Without the rows of that block, the street continues after the newest one that has rows.
    height: last?.height ?? 0,
    head: last?.hash ?? null,
    settledUntil: last && new Date(last.at.getTime() + intervalMs),
    policyVersion: used?.version ?? null,
    revision: street.revision + 1,
  };
}
