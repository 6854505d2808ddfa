/** Computes a street's genesis state, and the voters of each state, only once. */
import * as original from "../../../../../../agent/core/ledger/state/context.ts";
import { shared } from "../../sharedWork.ts";

export * from "../../../../../../agent/core/ledger/state/context.ts";
export const genesisState: typeof original.genesisState = shared(original.genesisState);
export const seatingOf: typeof original.seatingOf = shared(original.seatingOf);
export const beginBlock: typeof original.beginBlock = shared(original.beginBlock);
