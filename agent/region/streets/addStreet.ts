/** Adds a street to the region. Its genesis is the only thing that the region trusts about it. */
import { hashBytes } from "../../core/hash.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { type GenesisFile, openGenesisFile } from "../../core/membership/genesisFile.ts";
import { publicGenesisFile } from "../../core/region/upload.ts";
import type { Queries } from "../database/database.ts";
import { intervalStartMs } from "../ingest/intervalRows.ts";
import { applyRecovery, recoveryIn } from "../ingest/recovery.ts";
import { requireArea } from "../logins/areas.ts";
import { type Login, type Region, streetIdOf, streetIdText } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { otherCurrency, storePolicies } from "./storedPolicies.ts";
import { lockStreet, type StoredStreet, saveStreet } from "./storedStreet.ts";
import { newVotersTag, votersOf } from "./storedVoters.ts";
import type { AddedStreet } from "./streetsApi.ts";

/** A street to add. Without a name, it is named after its microgrid id. */
export type NewStreet = {
  /** The content of its `genesis.cbor`. */
  readonly genesis: Uint8Array;
  readonly area: string;
  readonly name?: string | undefined;
};

/**
 * Adds a street. Adding it again changes nothing, unless the file has a later epoch, which then applies.
 *
 * @param login limits the areas; without it, all are allowed
 * @throws RegionError `REGION_STREET_EXISTS`, `REGION_AREA_FORBIDDEN`, and the codes of a genesis file
 */
export async function addStreet(region: Region, given: NewStreet, login?: Login): Promise<AddedStreet> {
  if (login !== undefined) requireArea(login, given.area);
  const opened = openGenesisFile(given.genesis, region.verify);
  if (opened.kind !== "accept") throw new RegionError(opened.code, { why: opened.detail ?? "" });
  const file = opened.value;
  const chainId = chainIdOf(file.genesis.body);
  const [street, result] = await region.database.transaction(async (queries) => {
    const isNew = await insertStreet(region, queries, given, file);
    const found = await lockStreet(queries, streetIdOf(chainId));
    if (found === null) throw new RegionError("REGION_STREET_UNKNOWN", { why: "it was removed just now" });
    if (login !== undefined) requireArea(login, found.area);
    if (found.chainId !== chainId || found.area !== given.area || found.name !== (given.name ?? found.name))
      throw new RegionError("REGION_STREET_EXISTS", { why: `it is ${found.name} in the area ${found.area}` });
    const changed = isNew
      ? await storePolicies(region, queries, found, file.genesis.body.policies)
      : await recovered(region, queries, found, file);
    if (changed !== found) await saveStreet(queries, changed);
    return [changed, isNew ? "added" : changed === found ? "known" : "recovered"] as const;
  });
  const added = { id: streetIdText(street.streetId), name: street.name, area: street.area, result };
  if (result !== "known")
    region.log.info(result === "added" ? "region.street.added" : "region.street.recovered", {
      street: added.id,
      area: added.area,
      login: login?.name ?? null,
    });
  return { ...added, otherCurrency: otherCurrency(region, street.currency) };
}

/** Returns false if the street exists. The stored file has neither the names nor the readings of the given one. */
async function insertStreet(
  { now }: Region,
  queries: Queries,
  { name, area }: NewStreet,
  file: GenesisFile,
): Promise<boolean> {
  const { body } = file.genesis;
  const chainId = chainIdOf(body);
  const inserted = await queries.query(
    `insert into street (street_id, chain_id, name, area, mode, interval_ms, genesis, epoch, voters_tag, added_at,
       grid_admin_key, regulator_key, started_at)
     values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13) on conflict do nothing returning street_id`,
    [
      ...[
        streetIdOf(chainId),
        hashBytes(chainId),
        name ?? body.microgridId,
        area,
        body.mode,
        body.intervalMs,
      ],
      ...[publicGenesisFile(file), file.recoveries.length, newVotersTag(), new Date(now())],
      ...[body.gridAdminKey, body.regulatorKey, new Date(intervalStartMs(body, body.firstInterval))],
    ],
  );
  return inserted.length > 0;
}

/** A login decides which genesis the region trusts, so the key that signed the recovery is not compared. */
async function recovered(
  region: Region,
  queries: Queries,
  street: StoredStreet,
  file: GenesisFile,
): Promise<StoredStreet> {
  const { context } = await votersOf(region, queries, street);
  const recovery = await recoveryIn(queries, street, context, file);
  if (recovery.kind !== "accept") throw new RegionError(recovery.code, { why: recovery.detail ?? "" });
  return recovery.value === null ? street : applyRecovery(region, queries, street, recovery.value);
}
