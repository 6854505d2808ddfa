/**
 * Stores this gateway's signed readings in a journal file. A reading is appended durably before it is
 * published, and is kept until a block contains it. The file also counts the gateway's starts and records the
 * last block that included one of its readings.
 *
 * The outbox takes no lock. The ledger store's lock protects the whole data directory, so open the store
 * first.
 */
import { MAX_PENDING_BYTES, MAX_PENDING_READINGS } from "../../core/metering/outboxLimits.ts";
import type { Outbox, OutboxEntry, Release } from "../../ports/outbox.ts";
import { JournalError } from "./journalError.ts";
import { damageError, type JournalFile, openJournal, readJournal, recordBytes } from "./journalFile.ts";
import type { JournalRecord } from "./journalFormat.ts";
import { decodeOutboxRecord, encodeOutboxRecord, OUTBOX_JOURNAL, type OutboxRecord } from "./outboxRecord.ts";
import { type OutboxState, replayOutbox, summariseOutbox } from "./outboxState.ts";
import { SerialQueue } from "./serialQueue.ts";

/** Enough for a month of readings and their releases. */
const USUAL_BYTES = 1_048_576;
/** Size of an outbox without entries. It grows to its usual size when it is first full. */
const EMPTIED_BYTES = 65_536;
/**
 * The fraction of the file that pending readings may fill, so that every rewrite frees at least the
 * remainder.
 */
const MAX_KEPT_FRACTION = 0.75;
const CAPACITY_BYTES = MAX_PENDING_BYTES / MAX_KEPT_FRACTION;
/** Upper bound for the bytes that a reading's kind, sequence number and length take in its record. */
const ENTRY_FIELDS_BYTES = 24;
/** Maximum number of queued calls. The only callers are one metering service and one ledger. */
const MAX_WAITING = 64;
/** Maximum number of releases that are held back. It is above the number of a site's metering points. */
const MAX_UNWRITTEN = 256;

/** Options of an outbox. The default limits are enough for 35 days. */
export type OutboxOptions = {
  /** Maximum size of the file. */
  readonly capacityBytes?: number;
  /** Maximum number of readings that are not yet in a block. */
  readonly maxPending?: number;
  /**
   * Whether simultaneous appends, or the releases of one block, may be written as one group, with one sync. Until the
   * outbox is closed, a release that predates groups refuses the file. The default is false.
   */
  readonly mayGroup?: () => Promise<boolean>;
};

type StoredOutbox = OutboxState & { readonly hasGroups: boolean };

/** For each of several entries, why it was not stored, or null if it was. */
type Refusals = readonly (JournalError | null)[];

/**
 * Opens or creates an outbox, and durably counts this start before anything else is written. The first
 * reading of a new outbox has sequence number 1.
 *
 * @throws JournalError `JOURNAL_DAMAGED` if acknowledged records are lost or altered, `JOURNAL_WRITE`
 */
export async function openOutbox(path: string, options: OutboxOptions = {}): Promise<Outbox> {
  const {
    capacityBytes = CAPACITY_BYTES,
    maxPending = MAX_PENDING_READINGS,
    mayGroup = async () => false,
  } = options;
  const { journal, records, damage } = await openJournal(path, {
    ...OUTBOX_JOURNAL,
    capacityBytes,
    usualBytes: USUAL_BYTES,
  });

  // A damaged outbox is refused, because a forgotten reading could be signed a second time with other content.
  try {
    if (damage !== null) throw damageError(path, damage);
    const outbox = new FileOutbox(journal, readState(path, records), { capacityBytes, maxPending, mayGroup });
    await outbox.countBoot();
    return outbox;
  } catch (error) {
    await journal.close();
    throw error;
  }
}

/**
 * Reads the newest release without opening the outbox, so no start is counted and nothing is written.
 *
 * @returns null if the file does not exist or no reading has been released
 * @throws JournalError `JOURNAL_DAMAGED`, `JOURNAL_READ`
 */
export async function readLastRelease(path: string): Promise<Release | null> {
  return (await readStored(path))?.lastRelease ?? null;
}

/** Like {@link readLastRelease}, but counts the entries that are not released. */
export async function countPending(path: string): Promise<number> {
  return (await readStored(path))?.pending.size ?? 0;
}

/**
 * Writes a copy of the outbox for a rewound ledger. The copy keeps the counters, but has no entries and no
 * release.
 *
 * @param path the existing outbox, which is only read; if it is missing, nothing is written
 * @param to the path of the new file
 * @throws JournalError `JOURNAL_DAMAGED`, `JOURNAL_READ`, `JOURNAL_WRITE`
 */
export async function copyOutboxEmptied(path: string, to: string): Promise<void> {
  const content = await readJournal(path, OUTBOX_JOURNAL);
  if (content === null) return;
  if (content.damage !== null) throw damageError(path, content.damage);
  const state = { ...readState(path, content.records), lastRelease: null, pending: new Map() };
  const { journal } = await openJournal(to, { ...OUTBOX_JOURNAL, capacityBytes: EMPTIED_BYTES });
  await journal.rewrite(summariseOutbox(state).map(encodeOutboxRecord)).finally(() => journal.close());
}

class FileOutbox implements Outbox {
  readonly #journal: JournalFile;
  readonly #options: Required<OutboxOptions>;
  readonly #queue = new SerialQueue(MAX_WAITING);
  readonly #pending: Map<number, OutboxEntry>;
  #boot: number;
  #nextSequence: number;
  #lastRelease: Release | null;
  #keptBytes: number;
  /**
   * The newest releases, which are held back and written with the next record. Losing them is harmless, because
   * the ledger reports them again. There are several only if groups may be written.
   */
  #unwritten: OutboxRecord[] = [];
  /** The appends at the end of the queue, which a further append can still join. */
  #batch: { readonly entries: OutboxEntry[]; readonly done: Promise<Refusals> } | null = null;
  #hasGroups: boolean;

  constructor(journal: JournalFile, state: StoredOutbox, options: Required<OutboxOptions>) {
    this.#journal = journal;
    this.#options = options;
    this.#pending = new Map(state.pending);
    this.#boot = state.boot;
    this.#nextSequence = state.nextSequence;
    this.#lastRelease = state.lastRelease;
    this.#hasGroups = state.hasGroups;
    this.#keptBytes = [...this.#pending.values()].reduce((sum, entry) => sum + entryBytes(entry), 0);
  }

  get boot(): number {
    return this.#boot;
  }

  /** Counts this start. {@link openOutbox} calls it once. */
  async countBoot(): Promise<void> {
    await this.#write([{ kind: "boot", boot: this.#boot + 1 }]);
    this.#boot += 1;
  }

  nextSequence(): number {
    return this.#nextSequence;
  }

  async append(entry: OutboxEntry): Promise<void> {
    const { entries, done } = this.#batch ?? this.#beginBatch();
    const count = entries.push({ sequence: entry.sequence, bytes: Uint8Array.from(entry.bytes) });
    const refusal = (await done)[count - 1];
    if (refusal) throw refusal;
  }

  skipTo(sequence: number): Promise<void> {
    return this.#inTurn(async () => {
      if (sequence <= this.#nextSequence) return;
      await this.#write([{ kind: "skip", nextSequence: sequence }]);
      this.#nextSequence = sequence;
    });
  }

  release(release: Release): Promise<void> {
    return this.#inTurn(() => this.#release(release));
  }

  pending(): readonly OutboxEntry[] {
    return [...this.#pending.values()];
  }

  lastRelease(): Release | null {
    return this.#lastRelease;
  }

  /** Leaves a file without groups, which every release can read. */
  close(): Promise<void> {
    return this.#inTurn(async () => {
      const [held, ...more] = this.#unwritten;
      if (this.#hasGroups || more.length > 0) await this.#rewrite(0).catch(() => {});
      else if (held !== undefined) await this.#journal.append(encodeOutboxRecord(held)).catch(() => {});
      this.#unwritten = [];
      await this.#journal.close();
    });
  }

  #inTurn<Result>(task: () => Promise<Result>): Promise<Result> {
    this.#batch = null;
    return this.#queue.run(task);
  }

  #beginBatch() {
    const entries: OutboxEntry[] = [];
    const end = () => {
      if (this.#batch?.entries === entries) this.#batch = null;
    };
    const done = this.#inTurn(() => {
      end();
      return this.#appendAll(entries);
    }).finally(end);
    this.#batch = { entries, done };
    return this.#batch;
  }

  async #appendAll(entries: readonly OutboxEntry[]): Promise<Refusals> {
    const isGroup = entries.length > 1 && (await this.#options.mayGroup());
    const refusals: (JournalError | null)[] = [];
    const accepted: OutboxEntry[] = [];
    for (const entry of entries) {
      const refusal = this.#refusalOf(entry, accepted);
      refusals.push(refusal);
      if (refusal === null) accepted.push(entry);
      if (!isGroup) await this.#store(accepted.splice(0));
    }
    await this.#store(accepted);
    return refusals;
  }

  /** Returns why an entry cannot follow the `accepted` ones, which are not stored yet, or null if it can. */
  #refusalOf(entry: OutboxEntry, accepted: readonly OutboxEntry[]): JournalError | null {
    const { sequence } = entry;
    const nextSequence = this.#nextSequence + accepted.length;
    if (sequence !== nextSequence) return new JournalError("JOURNAL_SEQUENCE", { sequence, nextSequence });
    const { capacityBytes, maxPending } = this.#options;
    const pendingReadings = this.#pending.size + accepted.length;
    const keptBytes = [...accepted, entry].reduce((sum, one) => sum + entryBytes(one), this.#keptBytes);
    if (pendingReadings < maxPending && keptBytes <= capacityBytes * MAX_KEPT_FRACTION) return null;
    const fix =
      "readings stay in the outbox until a block contains them; find out why the ledger does not include them";
    return new JournalError("JOURNAL_FULL", { pendingReadings, keptBytes, fix });
  }

  async #store(entries: readonly OutboxEntry[]): Promise<void> {
    if (entries.length === 0) return;
    await this.#write(entries.map((entry) => ({ kind: "entry", entry })));
    for (const entry of entries) {
      this.#keptBytes += entryBytes(entry);
      this.#pending.set(entry.sequence, entry);
      this.#nextSequence = entry.sequence + 1;
    }
  }

  async #release(release: Release): Promise<void> {
    const { sequence } = release;
    const nextSequence = this.#nextSequence;
    if (sequence >= nextSequence) throw new JournalError("JOURNAL_SEQUENCE", { sequence, nextSequence });

    const entry = this.#pending.get(sequence);
    // The reading was already released. A block is applied again if the agent stopped between writing the
    // outbox and writing the ledger.
    if (entry === undefined) return;

    // A lost release does no harm, because the ledger shows that the reading is settled. It can therefore share a
    // later write, which spares the SD card.
    const record = { kind: "release", release } as const;
    const canWait =
      (await this.#mayHoldBack(release)) &&
      this.#journal.isWritable &&
      this.#journal.fits(encodeOutboxRecord(record).length);
    if (canWait) this.#unwritten.push(record);
    else await this.#write([record]);

    this.#keptBytes -= entryBytes(entry);
    this.#pending.delete(sequence);
    this.#lastRelease = release;
  }

  /**
   * The releases of one block may wait together, because a block of a catch-up has up to 96 of them. Those of
   * another block may not join them, so that the stored release is at most one block old.
   */
  async #mayHoldBack({ height }: Release): Promise<boolean> {
    if (this.#unwritten.length === 0) return true;
    if (this.#unwritten.length >= MAX_UNWRITTEN || height !== this.#lastRelease?.height) return false;
    return this.#hasGroups || this.#options.mayGroup();
  }

  /** Writes the records after the releases that were held back. */
  async #write(records: readonly OutboxRecord[]): Promise<void> {
    const [payload, earlier] = payloadsOf(this.#unwritten, records);
    if (this.#unwritten.length > 1 || records.length > 1) this.#hasGroups = true;
    if (this.#journal.fits(payload.length, earlier)) await this.#journal.append(payload, earlier);
    else {
      await this.#rewrite(payload.length);
      await this.#journal.append(...payloadsOf([], records));
    }
    this.#unwritten = [];
  }

  async #rewrite(nextBytes: number): Promise<void> {
    const state = {
      boot: this.#boot,
      nextSequence: this.#nextSequence,
      lastRelease: this.#lastRelease,
      pending: this.#pending,
    };
    await this.#journal.rewrite(summariseOutbox(state).map(encodeOutboxRecord), nextBytes);
    this.#unwritten = [];
  }
}

/** Returns the arguments of {@link JournalFile.append}. They are a group if there are several of either kind. */
function payloadsOf(
  held: readonly OutboxRecord[],
  records: readonly OutboxRecord[],
): readonly [payload: Uint8Array, earlier: Uint8Array | null] {
  const [earlier] = held;
  const [only] = records;
  if (only === undefined || held.length > 1 || records.length > 1)
    return [encodeOutboxRecord({ kind: "group", records: [...held, ...records] }), null];
  return [encodeOutboxRecord(only), earlier === undefined ? null : encodeOutboxRecord(earlier)];
}

function entryBytes(entry: OutboxEntry): number {
  return recordBytes(ENTRY_FIELDS_BYTES + entry.bytes.length);
}

/**
 * Replays the records. A record with a valid checksum that does not follow from the earlier ones was not
 * written by any known code, so this fails closed.
 */
function readState(path: string, records: readonly JournalRecord[]): StoredOutbox {
  const decoded: OutboxRecord[] = [];
  for (const { payload } of records) {
    const verdict = decodeOutboxRecord(payload);
    if (verdict.kind !== "accept") break;
    decoded.push(verdict.value);
  }
  const replayed = replayOutbox(decoded);
  if (replayed.kind === "state" && decoded.length === records.length)
    return { ...replayed.state, hasGroups: decoded.some(({ kind }) => kind === "group") };
  const position = replayed.kind === "broken" ? replayed.position : decoded.length;
  const recordNumber = records[position]?.number ?? null;
  const fix = "keep a copy of the file, then remove it and let the agent catch up before it signs again";
  throw new JournalError("JOURNAL_DAMAGED", { path, reason: "content", recordNumber, fix });
}

async function readStored(path: string): Promise<OutboxState | null> {
  const content = await readJournal(path, OUTBOX_JOURNAL);
  if (content === null) return null;
  const { records, damage } = content;
  if (damage !== null) throw damageError(path, damage);
  return readState(path, records);
}
