/**
 * Who is asked to hold a record: rendezvous hashing, so that a gateway that comes or goes changes no other's rank.
 *
 * @source docs/records.md, "Holders"
 */

import { joinBytes } from "../bytes.ts";
import { type Hash, hashBytes, hashOf } from "../hash.ts";
import { type MemberId, memberIdBytes } from "../membership/address.ts";

/** @param digest of a record @returns those gateways, the first to ask first */
export function rankedFor(digest: Hash, gateways: readonly MemberId[]): readonly MemberId[] {
  return gateways
    .map((id) => ({ id, weight: hashOf(joinBytes(hashBytes(digest), memberIdBytes(id))) }))
    .sort((one, other) => (one.weight > other.weight ? -1 : 1))
    .map(({ id }) => id);
}
