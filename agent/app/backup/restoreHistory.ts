/**
 * Restores the parts that only a full backup contains: the ledger, whose blocks are all recomputed, and the
 * related files.
 */

import { rm } from "node:fs/promises";
import { join } from "node:path";
import { GENESIS_FILE_NAME } from "../../config/settings/selfContainedConfig.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { onlyGatewayOf } from "../../core/ledger/state/onlyGateway.ts";
import type { Verify } from "../../core/signature.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { ExportItem } from "../ledger/exportFormat.ts";
import { fillLedger } from "../ledger/fillLedger.ts";
import { LEDGER_EXPORT } from "./fullContents.ts";

export type HistoryTools = {
  readonly verify: Verify;
  createVoteJournal(dataDirectory: string, key: "new" | "restored"): Promise<void>;
  openStore(dataDirectory: string): Promise<LedgerStore>;
  /** Reads the items of an export, and may show the progress. */
  readExport(path: string): AsyncIterable<ExportItem>;
};

/** The ledger that was restored. */
export type RestoredLedger = {
  readonly height: number;
  /** True if no other gateway was on the roster at the time of the backup. */
  readonly isOnlyGateway: boolean;
};

/** Journals that are created while the ledger is filled. They would allow the gateway to vote. */
const JOURNALS = ["votes.journal", "outbox.journal"];

/**
 * Fills the ledger from its export, and leaves no journal.
 *
 * @param directory the new data directory, which has the genesis and the export but no keys yet
 * @throws AppError `BACKUP_DAMAGED`; StoreError
 */
export async function restoreHistory(
  directory: string,
  tools: HistoryTools,
  interrupted: AbortSignal,
): Promise<RestoredLedger> {
  const context = await readGenesisFile(join(directory, GENESIS_FILE_NAME), tools.verify);
  await tools.createVoteJournal(directory, "new");
  const store = await tools.openStore(directory);
  const path = join(directory, LEDGER_EXPORT);
  const file = { path, items: tools.readExport(path), failure: "BACKUP_DAMAGED" } as const;
  const state = await fillLedger(store, context, file, interrupted).finally(() => store.close());
  await rm(path);
  for (const name of JOURNALS) await rm(join(directory, name), { force: true });
  return { height: state.height, isOnlyGateway: onlyGatewayOf(context, state) !== null };
}
