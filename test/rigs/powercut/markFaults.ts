/** Checks that the marks of a ledger survived a power cut, and that they claim only what is true. */

import { openDatabase } from "../../../agent/adapters/store/checksummedDatabase.ts";
import { decodeHeight, HEIGHT_BYTES, VERIFIED_KEY } from "../../../agent/adapters/store/keySpace.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { prepareDirectory } from "../../../agent/adapters/store/storeDirectory.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { checkChain } from "../../../agent/services/ledger/ledgerCheck.ts";

/** The mark is written with each snapshot, except while the audit still checks what the previous cut left. */
const MOST_UNMARKED_SNAPSHOTS = 1;

/**
 * Returns the faults in the marks of a closed ledger.
 *
 * @throws the product's error when a mark is unreadable, or when the blocks at the marks do not verify
 */
export async function markFaults(context: LedgerContext, directory: string): Promise<readonly string[]> {
  const written = await writtenMark(directory);
  const store = await openStore(directory);
  try {
    const { verified } = store;
    const unmarked = store.snapshotHeights().filter((at) => at > verified);
    await checkChain({ context, store });
    return [
      ...(written === verified ? [] : [`its mark names a block ${written} that it does not have`]),
      ...(unmarked.length > MOST_UNMARKED_SNAPSHOTS
        ? [`its mark is at ${verified}, below the snapshots ${unmarked.join(", ")}`]
        : []),
    ];
  } finally {
    await store.close();
  }
}

/** The store ignores a mark that is wrong, so it is read without the store. */
async function writtenMark(directory: string): Promise<number> {
  await prepareDirectory(directory);
  const database = await openDatabase(directory);
  const place = await database.read(VERIFIED_KEY, "mark").finally(() => database.close());
  return place === null ? 0 : decodeHeight(place.subarray(0, HEIGHT_BYTES));
}
