/** Opens everything in a data directory in the same order as the composition root, which tests may not import. */
import { join } from "node:path";
import { openOutbox } from "../../../agent/adapters/journal/fileOutbox.ts";
import { openVoteJournal } from "../../../agent/adapters/journal/fileVoteJournal.ts";
import { dataDisk } from "../../../agent/adapters/store/dataDisk.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { ledgersMovedAside } from "../../../agent/adapters/store/quarantine.ts";
import type { AgentModules } from "../../../agent/services/agentModules.ts";
import { memoryFrames } from "../fakes/memoryFrames.ts";

/** What an agent keeps on disk. */
export type GatewayDisk = Pick<
  AgentModules,
  "store" | "voteJournal" | "outbox" | "transactionOutbox" | "ledgersMovedAside" | "disk" | "frames"
>;

/** The same limits as in the composition root. */
const TRANSACTION_OUTBOX = { capacityBytes: 262_144, maxPending: 64 };

/**
 * Opens a gateway's files, and throws whatever the product throws.
 * @param closers Receives what must be closed, in the order of opening, even if opening fails.
 */
export async function openGatewayDisk(
  directory: string,
  closers: (() => Promise<void>)[],
): Promise<GatewayDisk> {
  const ledger = join(directory, "ledger");
  const store = await openStore(ledger);
  closers.push(() => store.close());
  const voteJournal = await openVoteJournal(join(directory, "votes.journal"));
  closers.push(() => voteJournal.close());
  const outbox = await openOutbox(join(directory, "outbox.journal"));
  closers.push(() => outbox.close());
  const transactionOutbox = await openOutbox(join(directory, "transactions.journal"), TRANSACTION_OUTBOX);
  closers.push(() => transactionOutbox.close());
  const { length } = await ledgersMovedAside(ledger);
  const disk = dataDisk(directory);
  return {
    store,
    voteJournal,
    outbox,
    transactionOutbox,
    ledgersMovedAside: length,
    disk,
    frames: memoryFrames(),
  };
}
