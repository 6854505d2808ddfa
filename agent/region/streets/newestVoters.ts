/**
 * Keeps in memory what an ordinary upload needs of its street's membership. The streets upload in turn, so a cache
 * helps only if it holds all of them. An entry therefore has only the id and the key of each gateway.
 */

import { LruCache } from "../../base/lruCache.ts";
import { joinBytes } from "../../core/bytes.ts";
import type { VerifyContext } from "../../core/consensus/certificate.ts";
import { contextFromRosters } from "../../core/ledger/proofs/knownRosters.ts";
import { scheduledChanges } from "../../core/ledger/state/pendingChange.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import type { ChainFacts } from "../../core/region/verifyUpload.ts";
import { PUBLIC_KEY_BYTES } from "../../core/signature.ts";
import { height } from "../../core/units.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import type { StoredStreet } from "./storedStreet.ts";
import { type StreetVoters, votersOf } from "./storedVoters.ts";

/** Enough for 100,000 streets of 20 members. */
const MAX_CACHED_BYTES = 335_544_320;
/** The estimated memory of an entry without its gateways, and of each enrolment or metering point that a recovery lists. */
const OBJECT_BYTES = 1_500;

/** A street's chain and its newest roster. */
export type NewestVoters = {
  readonly tag: string;
  readonly chain: ChainFacts;
  /** The height of the newest entry of the membership history, or 0 if there is none. */
  readonly rosterHeight: number;
  /** The first height that these voters certify. */
  readonly fromHeight: number;
  /** The ids of all gateways, separated by spaces. The voters come first, in their order. */
  readonly gateways: string;
  readonly voterKeys: Uint8Array;
};

const caches = new WeakMap<Region["verify"], LruCache<number, NewestVoters>>();

/** Returns the newest voters of a street whose row is locked. Call it before changing them. */
export async function newestVotersOf(
  region: Region,
  queries: Queries,
  street: StoredStreet,
): Promise<NewestVoters> {
  const cached = cachedVotersOf(region, street);
  if (cached !== null) return cached;
  const cache = caches.get(region.verify) ?? new LruCache(MAX_CACHED_BYTES);
  caches.set(region.verify, cache);
  const newest = packed(await votersOf(region, queries, street), street.votersTag);
  cache.set(street.streetId, newest, bytesOf(newest));
  return newest;
}

/** Returns the voters that belong to a street's row, or null if they are not in memory. It needs no lock. */
export function cachedVotersOf(
  { verify }: Region,
  { streetId, votersTag }: StoredStreet,
): NewestVoters | null {
  const cached = caches.get(verify)?.get(streetId);
  return cached?.tag === votersTag ? cached : null;
}

/** Returns true if a member is a gateway of the newest roster, with or without a vote. */
export function hasGateway({ gateways }: NewestVoters, member: MemberId): boolean {
  return gateways.split(" ").includes(member);
}

/** Returns what verifies the certificate of a block from `fromHeight` on. */
export function verifyContextOf({ chain, gateways, voterKeys }: NewestVoters): VerifyContext {
  const voters = gateways.split(" ", voterKeys.length / PUBLIC_KEY_BYTES).map((id, place) => ({
    id,
    publicKey: voterKeys.subarray(place * PUBLIC_KEY_BYTES, (place + 1) * PUBLIC_KEY_BYTES),
  }));
  return { ...chain.voters, epoch: chain.epoch.number, voters };
}

function packed({ context, rosters }: StreetVoters, tag: string): NewestVoters {
  const { genesis, epochs, epoch, roster, voters } = contextFromRosters(
    context,
    rosters,
    height(Number.MAX_SAFE_INTEGER),
  );
  const { microgridId, firstInterval } = genesis;
  // A decoded key may be a view that keeps the whole genesis in memory.
  const gridAdminKey = genesis.gridAdminKey.slice();
  const regulatorKey = genesis.regulatorKey.slice();
  const { height: rosterHeight = 0, pendingChange = null } = rosters.at(-1) ?? {};
  return {
    tag,
    chain: {
      genesis: { microgridId, firstInterval, gridAdminKey, regulatorKey },
      epochs,
      epoch,
      voters: { chainId: voters.chainId, verify: voters.verify },
    },
    rosterHeight,
    fromHeight: Math.max(
      baseHeight(epoch) + 1,
      scheduledChanges(pendingChange).at(-1)?.activeAt ?? rosterHeight + 1,
    ),
    gateways: [...voters.voters, ...gatewaysOf(roster).filter(({ isVoter }) => !isVoter)]
      .map(({ id }) => id)
      .join(" "),
    voterKeys: joinBytes(...voters.voters.map(({ publicKey }) => publicKey)),
  };
}

function bytesOf({ chain, gateways, voterKeys }: NewestVoters): number {
  const objects = chain.epochs.reduce(
    (sum, { recovery }) =>
      sum + 1 + (recovery?.roster.added.length ?? 0) + (recovery?.roster.points?.length ?? 0),
    0,
  );
  return objects * OBJECT_BYTES + gateways.length + voterKeys.length;
}
