/**
 * The GridAdmin's signature for the treasurer's gateway, which the state does not record.
 *
 * @source docs/reference/protocol/bill-delivery.md, "The status"
 */

import { encode } from "../../codec.ts";
import { type Hash, hashOf } from "../../hash.ts";
import type { MemberId } from "../../membership/address.ts";
import { chainIdOf } from "../../membership/genesis.ts";
import { SIGNATURE_BYTES, signBytes } from "../../signature.ts";
import type { LedgerContext } from "./context.ts";
import type { LedgerState } from "./state.ts";
import { holderOf } from "./successions.ts";

/** @param chainId that of the genesis, so that a confirmation outlasts a recovery */
export function confirmationSignBytes(chainId: Hash, gateway: MemberId): Uint8Array {
  return signBytes({ type: "treasurer", chainId, epoch: 0, height: 0, round: 0 }, hashOf(encode([gateway])));
}

/** Only the GridAdmin's present key counts, because a former one may have been stolen. */
export function confirms(
  { next, state }: { readonly next: LedgerContext; readonly state: LedgerState },
  gateway: MemberId,
  confirmation: Uint8Array | null,
): boolean {
  if (confirmation?.length !== SIGNATURE_BYTES) return false;
  const signed = confirmationSignBytes(chainIdOf(next.genesis), gateway);
  return next.voters.verify(holderOf(next.genesis, state, "grid-admin"), signed, confirmation);
}
