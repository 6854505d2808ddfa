/** Builds chains whose voters change, with the membership history that a gateway would have kept. */

import { rosterHistoryEntry } from "../../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import { isSnapshotHeight } from "../../../agent/core/ledger/chain/snapshotPlan.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN, type TransactionSigner } from "../../../agent/core/ledger/state/transaction.ts";
import type { RosterChange } from "../../../agent/core/membership/rosterDelta.ts";
import type { StoredChange, StoredSnapshot } from "../../../agent/ports/ledgerStore.ts";
import type { StoreDisk } from "../fakes/memoryStore.ts";
import { type ChainBuilder, signTransaction } from "./chainBuilder.ts";

/** A roster change in the block of that height. The GridAdmin requests it unless another signer is named. */
export type PlannedChange = {
  readonly at: number;
  readonly change: RosterChange;
  readonly signer?: TransactionSigner;
};

/** What a gateway keeps beside the blocks. */
export type Kept = {
  readonly changes: readonly StoredChange[];
  /** Newest first. */
  readonly snapshots: readonly StoredSnapshot[];
};

/**
 * Extends the chain to height `to` with one interval in each block and no readings.
 * @param plans The changes above the chain's current head.
 * @param kept What a gateway has kept beside the blocks so far.
 * @returns What it keeps afterwards.
 */
export function settleWith(
  chain: ChainBuilder,
  to: number,
  plans: readonly PlannedChange[],
  kept: Kept = { changes: [], snapshots: [] },
): Kept {
  let { changes, snapshots } = kept;
  while (chain.state.height < to) {
    const plan = plans.find(({ at }) => at === chain.state.height + 1);
    const { height: at, blockHash, block, certificate } = settle(chain, plan);
    const entry = rosterHistoryEntry(block, certificate, chain.state);
    if (entry !== null) changes = [...changes, { height: at, entry }];
    if (!isSnapshotHeight(at)) continue;
    snapshots = [{ height: at, blockHash, state: encodeState(chain.state) }, ...snapshots];
  }
  return { changes, snapshots };
}

/** Returns the disk of a gateway that has the whole chain from the genesis on. */
export function diskOf(chain: ChainBuilder, { changes, snapshots }: Kept): StoreDisk {
  return { blocks: [...chain.entries], state: encodeState(chain.state), changes, snapshots };
}

function settle(chain: ChainBuilder, plan: PlannedChange | undefined) {
  if (plan === undefined) return chain.settle([{}]);
  const { signer = GRID_ADMIN, change } = plan;
  const sequence = (chain.state.sequences.get(signer) ?? 0) + 1;
  const content = { kind: "roster", change } as const;
  const signed = signTransaction(chain.context, { signer, sequence, content });
  const entry = chain.append(chain.assembleOf([[]], 0, [signed]));
  const [settled] = chain.blocks.at(-1)?.block.body.transactions ?? [];
  if (settled?.refusal !== null) throw new Error(`${entry.height}: ${settled?.refusal}`);
  return entry;
}
