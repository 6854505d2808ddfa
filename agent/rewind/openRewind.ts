/** Rewinds the ledger of a stopped gateway, together with the files that refer to its blocks. */

import { join } from "node:path";
import { copyOutboxEmptied } from "../adapters/journal/fileOutbox.ts";
import { copyWithoutVotes } from "../adapters/journal/fileVoteJournal.ts";
import { existingStore } from "../adapters/store/existingStore.ts";
import { openStore } from "../adapters/store/levelStore.ts";
import { commitRewind, completeRewind } from "../adapters/store/rewindFiles.ts";
import { archiveFileName, statementFiles } from "../adapters/store/statementFiles.ts";
import { storedWaiting } from "../app/admin/readQueue.ts";
import { rewound } from "../app/admin/stoppedQueue.ts";
import { noteUsedNumber } from "../config/stored/billNumberFiles.ts";
import { CHANGES_FILE_NAME, changeFile } from "../config/stored/changeFile.ts";
import { noteLedgerRewound } from "../config/stored/copyLineageFile.ts";
import { PENDING_DIRECTORY, storePendingTransaction } from "../config/stored/pendingTransactions.ts";
import type { CertifiedState } from "../core/ledger/chain/certifiedState.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import { encodeTransaction } from "../core/ledger/state/transaction.ts";
import { height, type UnixMs } from "../core/units.ts";
import type { LedgerStore } from "../ports/ledgerStore.ts";
import type { Rewind, RewindPlan } from "../ports/rewind.ts";
import { copyChain } from "../services/ledger/copyChain.ts";
import { refuseOtherGenesis } from "../services/ledger/epochStart.ts";
import { planRewind } from "../services/ledger/rewindPlan.ts";

const LEDGER = "ledger";
const VOTES = "votes.journal";
const STATEMENTS = "statements";
const OUTBOXES = ["outbox.journal", "transactions.journal"];

/**
 * Locks the ledger and plans a rewind. Nothing changes until the rewind is applied.
 *
 * @param nowMs the correct current time
 * @throws StoreError `STORE_LOCKED` while the agent is running, and the ServiceError of {@link planRewind}
 */
export async function openRewind(
  dataDirectory: string,
  context: LedgerContext,
  nowMs: UnixMs,
): Promise<Rewind> {
  await completeRewind(dataDirectory);
  const store = await existingStore(join(dataDirectory, LEDGER));
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= store.close());
  try {
    await refuseOtherGenesis({ store, entered: null }, context);
    const statements = statementFiles(join(dataDirectory, STATEMENTS));
    const waiting = await storedWaiting(dataDirectory);
    const { plan, head, lastBill } = await planRewind({ context, store, statements, waiting }, nowMs);
    const archives = (await statements.ranges())
      .filter(({ last }) => last > plan.to.height)
      .map((range) => join(STATEMENTS, archiveFileName(range)));
    const paths = [LEDGER, VOTES, ...OUTBOXES, PENDING_DIRECTORY, CHANGES_FILE_NAME, ...archives];
    const apply = async () => {
      await noteUsedNumber(dataDirectory, lastBill);
      await noteLedgerRewound(dataDirectory);
      await commitRewind(dataDirectory, { paths, nowMs }, async (staged) => {
        await writeLedger(store, join(staged, LEDGER), head);
        await writeJournals(dataDirectory, staged, plan);
        await changeFile(staged).keep(rewound(await changeFile(dataDirectory).load(), plan));
      });
      await close();
      return (await completeRewind(dataDirectory)) ?? dataDirectory;
    };
    return { plan, apply, close };
  } catch (error) {
    await close();
    throw error;
  }
}

async function writeLedger(from: LedgerStore, directory: string, head: CertifiedState | null): Promise<void> {
  const to = await openStore(directory);
  try {
    if (head !== null) await copyChain(from, to, head);
  } finally {
    await to.close();
  }
}

async function writeJournals(
  dataDirectory: string,
  staged: string,
  { to, repeated }: RewindPlan,
): Promise<void> {
  await copyWithoutVotes(join(dataDirectory, VOTES), join(staged, VOTES), height(to.height));
  for (const name of OUTBOXES) await copyOutboxEmptied(join(dataDirectory, name), join(staged, name));
  for (const signed of repeated)
    await storePendingTransaction(staged, signed.transaction.sequence, encodeTransaction(signed));
}
