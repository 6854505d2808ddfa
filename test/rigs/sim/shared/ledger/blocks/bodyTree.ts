/** Computes the root of each body only once. */
import * as tree from "../../../../../../agent/core/ledger/blocks/bodyTree.ts";
import { shared } from "../../sharedWork.ts";

export * from "../../../../../../agent/core/ledger/blocks/bodyTree.ts";
export const bodyRoot: typeof tree.bodyRoot = shared(tree.bodyRoot);
export const isBound: typeof tree.isBound = shared(tree.isBound);
