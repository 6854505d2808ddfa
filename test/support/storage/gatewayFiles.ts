/** Moves a gateway's disks between memory and a real data directory, so that a command can work on them between runs. */
import { join } from "node:path";
import { openOutbox } from "../../../agent/adapters/journal/fileOutbox.ts";
import { openVoteJournal } from "../../../agent/adapters/journal/fileVoteJournal.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import { copyChain } from "../../../agent/services/ledger/copyChain.ts";
import { storedBlock } from "../../../agent/services/ledger/ledgerOpening.ts";
import type { OutboxDisk } from "../fakes/memoryOutbox.ts";
import { emptyStoreDisk, memoryStore, type StoreDisk } from "../fakes/memoryStore.ts";
import type { VoteJournalDisk } from "../fakes/memoryVoteJournal.ts";

/** The disks of a gateway that is its own quorum. */
export type GatewayDisks = { store: StoreDisk; readonly outbox: OutboxDisk; readonly votes: VoteJournalDisk };

/** Writes the ledger into an empty data directory. */
export async function writeLedger(disk: StoreDisk, directory: string): Promise<void> {
  const store = await openStore(join(directory, "ledger"));
  await copyAll(memoryStore(disk), store).finally(() => store.close());
}

/** Reads the ledger of a data directory. */
export async function readLedger(directory: string): Promise<StoreDisk> {
  const store = await openStore(join(directory, "ledger"));
  const disk = emptyStoreDisk();
  await copyAll(store, memoryStore(disk)).finally(() => store.close());
  return disk;
}

/** Writes the ledger, the last votes and the outbox into an empty data directory. */
export async function writeDisks({ store, outbox, votes }: GatewayDisks, directory: string): Promise<void> {
  await writeLedger(store, directory);
  const journal = await openVoteJournal(join(directory, "votes.journal"));
  if (votes.epoch !== null) await journal.enter(votes.epoch, null);
  const electors = votes.votes.flatMap(({ message }) => (message.kind === "commit" ? message.voter : []));
  for (const vote of votes.votes) await journal.append(vote, electors);
  await journal.close();
  const file = await openOutbox(join(directory, "outbox.journal"));
  const released = outbox.lastRelease === null ? [] : [{ ...outbox.lastRelease, bytes: new Uint8Array(1) }];
  const entries = [...released, ...outbox.pending.values()].sort(
    (one, other) => one.sequence - other.sequence,
  );
  for (const entry of entries) {
    await file.skipTo(entry.sequence);
    await file.append(entry);
  }
  if (outbox.lastRelease !== null) await file.release(outbox.lastRelease);
  await file.skipTo(outbox.nextSequence);
  await file.close();
}

/** Replaces the disks by what the data directory holds. */
export async function readDisks(disks: GatewayDisks, directory: string): Promise<void> {
  disks.store = await readLedger(directory);
  const journal = await openVoteJournal(join(directory, "votes.journal"));
  const { starts, damage } = journal;
  const votes = journal.votes();
  const epoch = journal.epoch();
  const abstention = journal.abstention();
  Object.assign(disks.votes, { starts, damage, votes, epoch, abstention, held: null });
  await journal.close();
  const file = await openOutbox(join(directory, "outbox.journal"));
  const pending = new Map(file.pending().map((entry) => [entry.sequence, entry]));
  Object.assign(disks.outbox, {
    boot: file.boot,
    nextSequence: file.nextSequence(),
    lastRelease: file.lastRelease(),
    pending,
  });
  await file.close();
}

async function copyAll(from: LedgerStore, to: LedgerStore): Promise<void> {
  const head = await from.head();
  if (head !== null)
    await copyChain(from, to, { ...(await storedBlock(from, head.height)), state: head.state });
}
