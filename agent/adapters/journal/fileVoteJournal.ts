/**
 * Stores this gateway's consensus votes in a journal file. A vote is appended durably before it is published.
 * The file also counts the gateway's starts and records when the gateway must abstain. Votes of decided
 * heights are dropped when the file is full and is rewritten, or when their blocks are pruned.
 *
 * A damaged file is left unchanged and accepts no more records, because the votes that it held can no longer
 * be determined.
 *
 * The journal takes no lock. The ledger store's lock protects the whole data directory, so open the store
 * first.
 */
import type { VoterId } from "../../core/consensus/candidates.ts";
import type { OwnVote } from "../../core/consensus/ownVote.ts";
import type { Height } from "../../core/units.ts";
import type { Abstention, EnteredEpoch, FirstVote, VoteJournal } from "../../ports/voteJournal.ts";
import { JournalError } from "./journalError.ts";
import { type JournalFile, openJournal, readJournal } from "./journalFile.ts";
import type { JournalRecord } from "./journalFormat.ts";
import { SerialQueue } from "./serialQueue.ts";
import {
  EMPTY_VOTE_JOURNAL,
  followVoteRecord,
  oldestBlockIn,
  summariseVotes,
  type VoteJournalState,
  withoutBlocksBelow,
} from "./voteJournalState.ts";
import { decodeVoteRecord, encodeVoteRecord, VOTE_JOURNAL, type VoteRecord } from "./voteRecord.ts";

/** Twice the space that one height needs with 8 rounds and the largest bodies and certificates. */
const CAPACITY_BYTES = 8_388_608;
/** Enough for a day and a half in a street of seven homes. */
const USUAL_BYTES = 524_288;
const JOURNAL = { ...VOTE_JOURNAL, usualBytes: USUAL_BYTES };
/** Maximum number of queued calls. The only callers are the consensus service, the guard of the key and the pruning. */
const MAX_WAITING = 16;
const NOTHING_REPLAYED: Replayed = { state: EMPTY_VOTE_JOURNAL, oldestBlock: Infinity };

/** The state after a file's records, and the lowest height of which any of them has a block. */
type Replayed = { readonly state: VoteJournalState; readonly oldestBlock: number };

/** Options of {@link openVoteJournal}. */
export type VoteJournalOptions = {
  /** Maximum size of the file. */
  readonly capacityBytes?: number;
};

/**
 * Opens or creates a vote journal, and durably counts this start before anything else is written. A damaged
 * journal is returned with `damage` set and refuses all writes.
 *
 * @throws JournalError `JOURNAL_WRITE`
 */
export async function openVoteJournal(path: string, options: VoteJournalOptions = {}): Promise<VoteJournal> {
  const { capacityBytes = CAPACITY_BYTES } = options;
  const { journal, records, damage } = await openJournal(path, { ...JOURNAL, capacityBytes });
  if (damage !== null) return new FileVoteJournal(journal, `${damage.reason} damaged`);
  const replayed = replay(records);
  if (replayed === null) return new FileVoteJournal(journal, "content damaged");
  const opened = new FileVoteJournal(journal, null, replayed);
  try {
    await opened.countStart();
    return opened;
  } catch (error) {
    await journal.close();
    throw error;
  }
}

/**
 * Creates an empty journal without counting a start. There must be no journal at `path` yet.
 *
 * @throws JournalError `JOURNAL_WRITE`
 */
export async function openEmptyVoteJournal(path: string): Promise<void> {
  const { journal } = await openJournal(path, { ...JOURNAL, capacityBytes: CAPACITY_BYTES });
  await journal.close();
}

/**
 * Writes a copy of the journal without votes, so that a sole voter whose ledger was rewound may vote at those
 * heights again. The count of starts, the epoch and any reason to abstain are kept.
 *
 * @param path the existing journal, which is only read; if it is missing, nothing is written and the gateway
 *   abstains
 * @param to the path of the new file
 * @param head the height of the ledger after the rewind
 * @throws JournalError `JOURNAL_DAMAGED`, `JOURNAL_READ`, `JOURNAL_WRITE`
 */
export async function copyWithoutVotes(path: string, to: string, head: Height): Promise<void> {
  const content = await readJournal(path, VOTE_JOURNAL);
  if (content === null) return;
  const state = content.damage === null ? replay(content.records)?.state : undefined;
  if (state === undefined) throw new JournalError("JOURNAL_DAMAGED", { path });
  const returnedAt = state.returnedAt !== null && state.returnedAt > head ? null : state.returnedAt;
  const records = summariseVotes({ ...state, returnedAt, votes: [], held: null });
  const { journal } = await openJournal(to, { ...JOURNAL, capacityBytes: CAPACITY_BYTES });
  await journal
    .rewrite(records.map((record) => encodeVoteRecord(record, state.electors)))
    .finally(() => journal.close());
}

class FileVoteJournal implements VoteJournal {
  readonly damage: string | null;
  readonly #journal: JournalFile;
  readonly #queue = new SerialQueue(MAX_WAITING);
  #state: VoteJournalState;
  #oldestBlock: number;

  constructor(journal: JournalFile, damage: string | null, { state, oldestBlock } = NOTHING_REPLAYED) {
    this.#journal = journal;
    this.damage = damage;
    this.#state = state;
    this.#oldestBlock = oldestBlock;
  }

  get starts(): number {
    return this.#state.starts;
  }

  /** Counts this start. {@link openVoteJournal} calls it once. */
  async countStart(): Promise<void> {
    await this.#write({ kind: "start", starts: this.#state.starts + 1 });
  }

  abstention(): Abstention | null {
    return this.#state.abstention;
  }

  returnedAt(): Height | null {
    return this.#state.returnedAt;
  }

  epoch(): EnteredEpoch | null {
    return this.#state.epoch;
  }

  renounced(): number | null {
    const { epoch, isRenounced } = this.#state;
    return isRenounced ? (epoch?.number ?? null) : null;
  }

  votes(): readonly OwnVote[] {
    return this.#state.votes;
  }

  held(): readonly Uint8Array[] {
    return this.#state.held?.items ?? [];
  }

  async append(vote: OwnVote, electors: readonly VoterId[]): Promise<void> {
    await this.#queue.run(() => this.#write({ kind: "vote", vote, electors }));
  }

  async abstain(abstention: Abstention): Promise<void> {
    await this.#queue.run(async () => {
      if (this.#state.abstention === null) await this.#write({ kind: "abstain", abstention });
    });
  }

  async resume(height: Height, starts: number, first?: FirstVote): Promise<void> {
    const resumed = { kind: "resume", height, starts } as const;
    await this.#queue.run(async () => {
      if (first === undefined) return this.#write(resumed);
      const { message, electors } = first;
      const vote = { kind: "vote", vote: { message, basis: null }, electors } as const;
      // A power cut could fall between two appended records, but a new file replaces the old one as a whole.
      await this.#rewrite(this.#after(vote, this.#after(resumed)), 0);
    });
  }

  async renounce(starts: number): Promise<void> {
    await this.#queue.run(() => this.#write({ kind: "renounce", starts }));
  }

  async enter(epoch: EnteredEpoch, forgiven: number | null): Promise<void> {
    await this.#queue.run(() => this.#write({ kind: "epoch", epoch, forgiven }));
  }

  async forgetBlocksBelow(height: Height): Promise<void> {
    await this.#queue.run(async () => {
      if (this.#oldestBlock < height) await this.#rewrite(withoutBlocksBelow(this.#state, height), 0);
    });
  }

  async close(): Promise<void> {
    await this.#queue.run(() => this.#journal.close());
  }

  async #write(record: VoteRecord): Promise<void> {
    const next = this.#after(record);
    const payload = encodeVoteRecord(record, this.#state.electors);
    // Votes that the record makes obsolete are kept, because it is not durable yet.
    if (!this.#journal.fits(payload.length)) await this.#rewrite(this.#state, payload.length);
    await this.#journal.append(payload);
    this.#state = next;
    this.#oldestBlock = Math.min(this.#oldestBlock, oldestBlockIn(next));
  }

  #after(record: VoteRecord, state = this.#state): VoteJournalState {
    if (this.damage !== null) throw new JournalError("JOURNAL_DAMAGED", { reason: this.damage });
    const next = followVoteRecord(state, record, false);
    if (next === null) throw new JournalError("JOURNAL_SEQUENCE", placeOf(record));
    return next;
  }

  /** Replaces the file with one that holds `state`. */
  async #rewrite(state: VoteJournalState, nextBytes: number): Promise<void> {
    const records = summariseVotes(state).map((kept) => encodeVoteRecord(kept, state.electors));
    await this.#journal.rewrite(records, nextBytes);
    this.#state = state;
    this.#oldestBlock = oldestBlockIn(state);
  }
}

/**
 * Replays the records. Returns null if a record has a valid checksum but does not follow from the earlier
 * ones, because no known code writes such a record.
 */
function replay(records: readonly JournalRecord[]): Replayed | null {
  let oldestBlock = Infinity;
  let state: VoteJournalState | null = EMPTY_VOTE_JOURNAL;
  for (const [position, { payload }] of records.entries()) {
    const record = decodeVoteRecord(payload, state.electors);
    state = record.kind === "accept" ? followVoteRecord(state, record.value, position === 0) : null;
    if (state === null) return null;
    oldestBlock = Math.min(oldestBlock, oldestBlockIn(state));
  }
  return { state, oldestBlock };
}

function placeOf(record: VoteRecord) {
  if (record.kind !== "vote") return { record: record.kind };
  const { kind, height, round } = record.vote.message;
  return { record: kind, height, round };
}
