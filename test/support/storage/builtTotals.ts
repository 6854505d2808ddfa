/** Builds the daily totals of a stopped gateway at full speed. */
import { join } from "node:path";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { existingStore } from "../../../agent/adapters/store/existingStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { loadGatewayPaths, loadName } from "../../../agent/config/settings/partialLoad.ts";
import { readOwnStreet } from "../../../agent/config/stored/directoryFiles.ts";
import { readState } from "../../../agent/core/ledger/state/state.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { type UpdateReport, updateTotals } from "../../../agent/history/totals/updateTotals.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";

/** Builds the totals in a data directory, which must contain its `edso.yaml`. */
export async function buildTotals(dataDirectory: string): Promise<UpdateReport> {
  const config = join(dataDirectory, "edso.yaml");
  const context = await readOwnStreet(
    { ...loadGatewayPaths(config, {}), dataDirectory },
    nodeVerifier().verify,
  );
  const store = await existingStore(join(dataDirectory, "ledger"));
  const history = ledgerHistory(store, statementFiles(join(dataDirectory, "statements")));
  try {
    const state = readState((await store.head())?.state ?? new Uint8Array());
    if (state.kind !== "accept") throw new Error(`${dataDirectory} has no head: ${state.code}`);
    const { height, nextInterval, records } = state.value;
    const own = { files: new TotalsFiles(dataDirectory), self: loadName(config, {}), pace: async () => {} };
    return await updateTotals({
      context,
      head: { height, base: store.base },
      nextInterval,
      hasRecords: records !== null,
      block: (at) => store.block(at),
      blocks: ({ from }) => store.blocks(from, 32),
      history,
      ...own,
    });
  } finally {
    await store.close();
  }
}
