/**
 * Hands the GridAdmin's transactions that wait in files to the agent's queue. Commands write such files while the
 * agent is stopped, and earlier releases kept their waiting transactions in them.
 */

import { join } from "node:path";
import { PENDING_DIRECTORY, readPendingTransactions } from "../../config/stored/pendingTransactions.ts";
import { readStoredMeteringPoints } from "../../config/stored/siteFiles.ts";
import { GRID_ADMIN, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { removeDurably } from "../../files/durableFile.ts";
import type { Logger } from "../../ports/logger.ts";
import type { StartedAgent } from "../../services/startAgent.ts";

/** Adopts the waiting files, and the `admissions` that the stored invitations contain. */
export async function adoptWaiting(
  dataDirectory: string,
  { changes, ledger }: Pick<StartedAgent, "changes" | "ledger">,
  admissions: readonly SignedTransaction[],
  logger: Logger,
): Promise<void> {
  const last = lastSequence(ledger.state, GRID_ADMIN);
  const isUnused = ({ transaction }: SignedTransaction) => transaction.sequence > last;
  const files = await readPendingTransactions(dataDirectory);
  const points = await readStoredMeteringPoints(dataDirectory);
  const invalid = await changes
    .adopt([
      ...[...(points === null ? [] : [points]), ...admissions].filter(isUnused),
      ...files.flatMap(({ read }) => (read.kind === "accept" ? read.value : [])),
    ])
    .catch((error: unknown) => void logger.error("changes.not-updated", error));
  // A full disk must not prevent the start. The files stay until the queue has been stored.
  if (!invalid) return;
  if (points !== null && invalid.includes(points)) logger.warn("points.not-taken", { code: "BAD_SIGNATURE" });
  for (const { name, read } of files) {
    if (read.kind !== "accept") logger.warn("accounts.not-taken", { file: name, code: read.code });
    // A file stays until its number is used, because an update may still be rolled back to the release that wrote it.
    else if (!isUnused(read.value)) await removeDurably(join(dataDirectory, PENDING_DIRECTORY, name));
    else if (invalid.includes(read.value))
      logger.warn("accounts.not-taken", { file: name, code: "BAD_SIGNATURE" });
  }
}
