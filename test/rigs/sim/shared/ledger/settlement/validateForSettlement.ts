/** Validates the same reading against the same state only once. */
import * as original from "../../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { shared } from "../../sharedWork.ts";

export * from "../../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
export const validateForSettlement: typeof original.validateForSettlement = shared(
  original.validateForSettlement,
);
