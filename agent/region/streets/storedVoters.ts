/** Stores a street's genesis and rosters, from which its voters follow. */
import { randomUUID } from "node:crypto";
import { count, decode, encode, tuple } from "../../core/codec.ts";
import type { KnownVoters } from "../../core/ledger/chain/knownVoters.ts";
import type { KnownRosters } from "../../core/ledger/proofs/knownRosters.ts";
import { chainContext, type LedgerContext } from "../../core/ledger/state/context.ts";
import { PENDING_CHANGE } from "../../core/ledger/state/pendingChange.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import { cborRosterDelta, rosterDeltaDecoder } from "../../core/membership/rosterDelta.ts";
import { height } from "../../core/units.ts";
import type { Verdict } from "../../core/verdict.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import type { StoredStreet } from "./storedStreet.ts";

/** A street's context, with its newest roster. `rosters` is empty if the membership has never changed. */
export type StreetVoters = { readonly context: LedgerContext; readonly rosters: KnownRosters };

/** Returns a value for `votersTag`. It is random, because a counter would repeat after a backup is restored. */
export function newVotersTag(): string {
  return randomUUID();
}

/** Reads and decodes the voters of a street that exists. */
export async function votersOf(
  { verify }: Region,
  queries: Queries,
  { streetId }: Pick<StoredStreet, "streetId">,
): Promise<StreetVoters> {
  const [row] = await queries.query<{ genesis: Uint8Array; voters: Uint8Array | null }>(
    `select genesis, (select voters from street_roster where street_id = $1 order by height desc limit 1) as voters
     from street where street_id = $1`,
    [streetId],
  );
  if (row === undefined) throw new RangeError("the street's row must be locked");
  // The signatures were verified before the file was stored.
  const context = chainContext(stored(openGenesisFile(new Uint8Array(row.genesis), () => true)), verify);
  return { context, rosters: row.voters === null ? [] : [decodeVoters(row.voters)] };
}

/** Returns the newest stored roster at or below a height, as a list of at most one. */
export async function rosterUpTo(queries: Queries, streetId: number, at: number): Promise<KnownRosters> {
  const rows = await queries.query<{ voters: Uint8Array }>(
    "select voters from street_roster where street_id = $1 and height <= $2 order by height desc limit 1",
    [streetId, at],
  );
  return rows.map(({ voters }) => decodeVoters(voters));
}

/** Stores verified rosters that follow the stored ones, and returns the street to save. */
export async function storeRosters(
  queries: Queries,
  street: StoredStreet,
  rosters: KnownRosters,
): Promise<StoredStreet> {
  for (const { height: at, roster, pendingChange, rosterChanges } of rosters)
    await queries.query("insert into street_roster (street_id, height, voters) values ($1, $2, $3)", [
      street.streetId,
      at,
      encode([at, cborRosterDelta(roster), PENDING_CHANGE.write(pendingChange), rosterChanges]),
    ]);
  return rosters.length === 0 ? street : { ...street, votersTag: newVotersTag() };
}

function decodeVoters(bytes: Uint8Array): KnownVoters {
  const decoder = tuple(count(), rosterDeltaDecoder, PENDING_CHANGE.read, count());
  const [at, roster, pendingChange, rosterChanges] = stored(
    decode(new Uint8Array(bytes), decoder, bytes.length),
  );
  return { height: height(at), roster, pendingChange, rosterChanges };
}

function stored<Value>(verdict: Verdict<Value>): Value {
  if (verdict.kind !== "accept")
    throw new RangeError(`a stored genesis or roster is damaged: ${verdict.code}`);
  return verdict.value;
}
