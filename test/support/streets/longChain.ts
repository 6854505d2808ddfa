/** Chains of hundreds of blocks on the disks of a street, as if it had run for days. */
import { isSnapshotHeight } from "../../../agent/core/ledger/chain/snapshotPlan.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import type { StoredSnapshot } from "../../../agent/ports/ledgerStore.ts";
import type { StoreDisk } from "../fakes/memoryStore.ts";
import { ChainBuilder, type Did } from "../ledger/chainBuilder.ts";
import { INTERVAL_MS, type MemoryStreet } from "./memoryStreet.ts";

/**
 * Returns a disk with a chain of one interval per block, and the snapshots that a store would have kept.
 * @param did What each member did in every interval. If it is empty, the blocks have no readings.
 */
export function longChain(
  street: MemoryStreet,
  blocks: number,
  did: Readonly<Record<string, Did>> = {},
): StoreDisk & { readonly snapshots: readonly StoredSnapshot[] } {
  const chain = new ChainBuilder(street.context);
  let snapshots: readonly StoredSnapshot[] = [];
  while (chain.entries.length < blocks) {
    const { height: at, blockHash } = chain.settle([did]);
    if (!isSnapshotHeight(at)) continue;
    snapshots = [{ height: at, blockHash, state: encodeState(chain.state) }, ...snapshots];
  }
  return { blocks: [...chain.entries], state: encodeState(chain.state), snapshots };
}

/** Makes the disk the ledger of the named gateway. No gateway of the street may have started. */
export function giveLedger(street: MemoryStreet, name: string, disk: StoreDisk): void {
  Object.assign(street.gateway(name).storeDisk, { ...disk, blocks: [...disk.blocks], isSound: true });
}

/** Lets the time of that many blocks pass, and then starts every gateway on its disks. */
export async function startAfter(street: MemoryStreet, blocks: number): Promise<void> {
  await street.clock.advance((blocks + 1) * INTERVAL_MS);
  for (const { name } of street.gateways) await street.restart(name);
}
