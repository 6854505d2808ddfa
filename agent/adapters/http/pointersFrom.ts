/** Builds the response to a light node's request for pointers to records. */

import type { AgentView } from "../../api/agentView.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { RUN_HEADERS } from "../../core/ledger/proofs/headerRun.ts";
import {
  encodePointerRun,
  type ProvenTransaction,
  pointersIn,
  RUN_POINTERS,
} from "../../core/ledger/proofs/recordPointers.ts";
import { type Height, height } from "../../core/units.ts";

/**
 * Returns the encoded pointers and erasures of up to {@link RUN_HEADERS} blocks. They start at `from`, or at the
 * oldest stored block if that is higher.
 */
export async function pointersFrom(
  view: Pick<AgentView, "status" | "block">,
  from: Height,
): Promise<Uint8Array> {
  const { ledger } = await view.status();
  const first = Math.max(1, ledger.base, from);
  const transactions: ProvenTransaction[] = [];
  let next = first;
  for (; next < first + RUN_HEADERS && transactions.length < RUN_POINTERS; next += 1) {
    const stored = await view.block(height(next));
    const read = stored && readBlock(stored.block);
    if (read?.kind !== "accept") break;
    transactions.push(...pointersIn(read.value));
  }
  return encodePointerRun({ first, next, transactions });
}
