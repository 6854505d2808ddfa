/** Assembles a block once for the same parent state and inputs, so that all gateways share the resulting state. */
import * as original from "../../../../../../agent/core/ledger/blocks/assemble.ts";
import { shared } from "../../sharedWork.ts";

export * from "../../../../../../agent/core/ledger/blocks/assemble.ts";
export const assembleBlock: typeof original.assembleBlock = shared(
  original.assembleBlock,
  (context, state, facts) => {
    const { parentCertificate, claim, late, intervals, transactions, ...others } = facts;
    // A new input of blocks must become part of the cache key. This line fails to compile until it does.
    others satisfies Record<string, never>;
    const { dso, term, mandate } = claim;
    const certificate = mandate.kind === "recall" ? mandate.certificate : null;
    const office = [dso, term, mandate.kind, certificate];
    const lists = [
      late.length,
      ...late,
      intervals.length,
      ...intervals,
      transactions.length,
      ...transactions,
    ];
    return [context, state, parentCertificate, ...office, ...lists];
  },
);
