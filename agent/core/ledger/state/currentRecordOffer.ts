/** Determines what a running street tells a new home about its terms for records. */
import type { GenesisBody } from "../../membership/genesis.ts";
import { type RecordOffer, recordOfferOf } from "../../membership/recordOffer.ts";
import { registerOf } from "../../records/register.ts";
import type { LedgerState } from "./state.ts";
import { holderOf } from "./successions.ts";

/**
 * Returns the offer for the current terms, or null if there are none. It names the right of inquiry even while the
 * Regulator's key is the GridAdmin's, because a successor key could use it.
 */
export function currentRecordOffer(genesis: GenesisBody, state: LedgerState): RecordOffer | null {
  return recordOfferOf(registerOf(genesis, state)?.terms, holderOf(genesis, state, "regulator"));
}
