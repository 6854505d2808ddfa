/**
 * Opens the ledger, journals and ring files in a gateway's data directory, either for its agent or for
 * reading.
 */

import { join } from "node:path";
import { clockNoteFiles } from "../adapters/clock/clockNoteFiles.ts";
import { undatedSampleFile } from "../adapters/clock/undatedSampleFile.ts";
import { countPending, openOutbox, readLastRelease } from "../adapters/journal/fileOutbox.ts";
import { readJournal } from "../adapters/journal/journalFile.ts";
import { OUTBOX_JOURNAL } from "../adapters/journal/outboxRecord.ts";
import { voteJournalAtStart } from "../adapters/journal/voteJournalAtStart.ts";
import { VOTE_JOURNAL } from "../adapters/journal/voteRecord.ts";
import { allowedProfile } from "../adapters/rings/allowedProfile.ts";
import { bufferedRings } from "../adapters/rings/bufferedRings.ts";
import { frameRing } from "../adapters/rings/frameRing.ts";
import { profileRing } from "../adapters/rings/profileRing.ts";
import { openDamagedLedgers } from "../adapters/store/damagedLedgers.ts";
import { dataDisk } from "../adapters/store/dataDisk.ts";
import { existingStore } from "../adapters/store/existingStore.ts";
import { refuseNewerLedger } from "../adapters/store/ledgerFormat.ts";
import { openStore } from "../adapters/store/levelStore.ts";
import { completeRewind } from "../adapters/store/rewindFiles.ts";
import { statementFiles } from "../adapters/store/statementFiles.ts";
import { updateReport } from "../adapters/systemd/updateReport.ts";
import { addressFile } from "../adapters/transport/addressFile.ts";
import type { LedgerReader } from "../app/dependencies.ts";
import { refuseOtherRecovery } from "../app/recovery/knownRecovery.ts";
import type { Config } from "../config/settings/schema.ts";
import { changeFile } from "../config/stored/changeFile.ts";
import { mismatchReportsFile } from "../config/stored/mismatchReportsFile.ts";
import { neighboursNoteFile } from "../config/stored/neighboursNoteFile.ts";
import { keepsProfile } from "../config/stored/ownerFiles.ts";
import { METER_SERIES_FILE } from "../config/stored/seriesFiles.ts";
import { isAgentError } from "../core/errors.ts";
import { replaceDurably } from "../files/durableFile.ts";
import { blockRun } from "../history/storedBlocks.ts";
import { differenceFiles } from "../history/totals/differenceFiles.ts";
import type { ArchiveStore } from "../ports/archiveStore.ts";
import type { LedgerStore } from "../ports/ledgerStore.ts";
import type { Closers } from "../services/base/closers.ts";
import { ledgerHistory } from "../services/ledger/ledgerHistory.ts";
import { type DiskStart, ledgerAtStart } from "../services/ledgerAtStart.ts";

/** The largest site needs a quarter of this. */
const MAX_METER_RECORDS_BYTES = 1_048_576;

/** The outbox is small, because only a few of this gateway's transactions wait for a block at a time. */
const TRANSACTION_OUTBOX = { capacityBytes: 262_144, maxPending: 64 };

/** Returns the path of the vote journal. */
export function voteJournalIn(dataDirectory: string): string {
  return join(dataDirectory, "votes.journal");
}

export function ledgerDirectory(dataDirectory: string): string {
  return join(dataDirectory, "ledger");
}

/**
 * Throws if a newer release wrote the ledger or a journal. Call it before anything is opened for writing, so
 * that a release that is too old leaves every file unchanged.
 */
export async function refuseNewerDisk(dataDirectory: string): Promise<void> {
  // Any other problem with a journal is reported when it is opened.
  const refuseNewer = (error: unknown) => {
    if (isAgentError(error) && error.code === "JOURNAL_FORMAT") throw error;
  };
  await refuseNewerLedger(ledgerDirectory(dataDirectory));
  await readJournal(voteJournalIn(dataDirectory), VOTE_JOURNAL).catch(refuseNewer);
  for (const name of ["outbox.journal", "transactions.journal"])
    await readJournal(join(dataDirectory, name), OUTBOX_JOURNAL).catch(refuseNewer);
}

/**
 * Opens everything in the data directory for the agent. The store is opened first, because its lock protects
 * the whole directory. The vote journal is opened before the outbox, because it must count every start.
 */
export async function openDisk({ dataDirectory, profile }: Config, closers: Closers, start: DiskStart) {
  const { isProved } = updateReport();
  await completeRewind(dataDirectory);
  let store = await openStore(ledgerDirectory(dataDirectory), isProved, start.progress);
  closers.push(() => store.close());
  const voteJournal = await voteJournalAtStart(voteJournalIn(dataDirectory));
  closers.push(() => voteJournal.close());
  refuseOtherRecovery({ dataDirectory, context: start.context }, voteJournal.epoch());
  const outboxPath = join(dataDirectory, "outbox.journal");
  const damagedLedgers = openDamagedLedgers(ledgerDirectory(dataDirectory), isProved);
  const released = await readLastRelease(outboxPath);
  store = await ledgerAtStart({ ...start, store, voteJournal, released, damagedLedgers });
  const outbox = await openOutbox(outboxPath, { mayGroup: isProved });
  closers.push(() => outbox.close());
  const transactionOutbox = await openOutbox(join(dataDirectory, "transactions.journal"), TRANSACTION_OUTBOX);
  closers.push(() => transactionOutbox.close());
  const beside = {
    changeStore: changeFile(dataDirectory),
    disk: dataDisk(dataDirectory),
    clockNotes: clockNoteFiles(dataDirectory),
    statements: statementsIn(dataDirectory),
    differences: differenceFiles(dataDirectory),
    counterSeriesStore: addressFile(join(dataDirectory, METER_SERIES_FILE)),
    meterRecordStore: durableFile(join(dataDirectory, "meter-records.json"), MAX_METER_RECORDS_BYTES),
    counterCheckStore: durableFile(join(dataDirectory, "counter-checks.json")),
    mismatchReportStore: mismatchReportsFile(dataDirectory),
    neighboursNote: neighboursNoteFile(dataDirectory),
    uploadNoticeStore: uploadNoticeFiles(dataDirectory),
    baselineStore: durableFile(join(dataDirectory, "baselines.cbor")),
    undatedSampleStore: undatedSampleFile(join(dataDirectory, "undated-samples")),
    ...openRings(dataDirectory, profile, closers),
  };
  return {
    store,
    voteJournal,
    outbox,
    transactionOutbox,
    ledgersMovedAside: await damagedLedgers.count(),
    ...beside,
  };
}

/**
 * Opens the ledger store for a command. Filling a new gateway's ledger counts as its first start, because
 * blocks that are older than its journals would indicate lost votes.
 */
export async function storeIn(dataDirectory: string): Promise<LedgerStore> {
  const store = await openStore(ledgerDirectory(dataDirectory));
  if ((await store.head()) === null) {
    const votes = await voteJournalAtStart(voteJournalIn(dataDirectory));
    await votes.close();
    if (votes.epoch() === null) await (await openOutbox(join(dataDirectory, "outbox.journal"))).close();
  }
  return store;
}

/** Opens an existing ledger, with its statement archives and frames, for reading. */
export async function openLedger(dataDirectory: string): Promise<LedgerReader> {
  const store = await existingStore(ledgerDirectory(dataDirectory));
  return {
    base: store.base,
    head: () => store.head(),
    block: (height) => store.block(height),
    blockRun: (range) => blockRun(store, range),
    history: ledgerHistory(store, statementsIn(dataDirectory)),
    frames: (framesHash) => frameRing(join(dataDirectory, "frames")).find(framesHash),
    lastRelease: () => readLastRelease(join(dataDirectory, "outbox.journal")),
    unsentReadings: () => countPending(join(dataDirectory, "outbox.journal")),
    close: () => store.close(),
  };
}

function openRings(dataDirectory: string, settings: Config["profile"], closers: Closers) {
  const { frames, profile, write } = bufferedRings(
    frameRing(join(dataDirectory, "frames")),
    profileRing(join(dataDirectory, "profile"), settings),
  );
  closers.push(write);
  const isAllowed = async () => keepsProfile(dataDirectory);
  return {
    frames,
    profile: { store: allowedProfile(profile, isAllowed), everySeconds: settings.everySeconds },
  };
}

export function durableFile(path: string, maxBytes?: number) {
  return { ...addressFile(path, maxBytes), keep: (bytes: Uint8Array) => replaceDurably(path, bytes) };
}

function uploadNoticeFiles(dataDirectory: string) {
  return {
    notices: durableFile(join(dataDirectory, "upload-notices.cbor")),
    choices: durableFile(join(dataDirectory, "upload-choices.cbor")),
  };
}

function statementsIn(dataDirectory: string): ArchiveStore {
  return statementFiles(join(dataDirectory, "statements"));
}
