/** The files of one simulated gateway, and the effects of power cuts and disk faults on them. */
import {
  EMPTY_VOTE_JOURNAL,
  followVoteRecord,
  type VoteJournalState,
} from "../../../agent/adapters/journal/voteJournalState.ts";
import type { VoteRecord } from "../../../agent/adapters/journal/voteRecord.ts";
import { keepOwnVote, type OwnVote } from "../../../agent/core/consensus/ownVote.ts";
import type { ChainEntry } from "../../../agent/core/ledger/chain/chain.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { Height } from "../../../agent/core/units.ts";
import type { EnteredEpoch } from "../../../agent/ports/voteJournal.ts";
import { SimFile } from "./disk.ts";
import type { Draw } from "./draw.ts";
import type { DiskFault } from "./scenario.ts";

const FORGOTTEN = { code: "AMNESIA", reason: "amnesia: the journal is lost" } as const;

/** Holds the journal, the ledger and the outbox. */
export class GatewayDisk {
  readonly votes: SimFile<OwnVote>;
  readonly blocks: SimFile<ChainEntry>;
  readonly outbox: SimFile<SignedReading>;
  /** The journal's records other than votes: amnesia, rejoining, and entered and renounced epochs. */
  readonly standing: SimFile<VoteRecord>;
  /** True once the disk has been wiped, which restarts the sequence numbers. */
  wasWiped = false;
  #boots = 0;
  /** The number of starts that the outbox has counted. */
  #outboxStarts = 0;

  /** Setting `hasFsync` to false plants a bug: the disk acknowledges data that it has only cached. */
  constructor(hasFsync: boolean) {
    this.votes = new SimFile(hasFsync);
    this.blocks = new SimFile(hasFsync);
    this.outbox = new SimFile(hasFsync);
    this.standing = new SimFile(hasFsync);
  }

  /**
   * Reads the files and counts the start.
   * @returns the number of starts so far
   */
  open(): number {
    this.#boots += 1;
    this.#outboxStarts += 1;
    const isDamaged = this.votes.read().isDamaged || this.blocks.read().isDamaged;
    if (isDamaged) {
      // Damaged blocks are discarded and fetched again. Votes cannot be fetched, so the gateway becomes an observer.
      this.blocks.wipe();
      this.#loseVotes();
    }
    this.#record({ kind: "start", starts: this.journal.starts + 1 });
    return this.#boots;
  }

  get outboxStarts(): number {
    return this.#outboxStarts;
  }

  /** The journal's state without its votes, as the production code derives it. */
  get journal(): VoteJournalState {
    const { records } = this.standing.read();
    return records.reduce<VoteJournalState>(
      (state, record) => followVoteRecord(state, record, false) ?? state,
      EMPTY_VOTE_JOURNAL,
    );
  }

  /** The gateway's own votes at the height in progress, as stored in the journal. */
  get ownVotes(): readonly OwnVote[] {
    return this.votes.read().records.reduce<readonly OwnVote[]>(keepOwnVote, []);
  }

  /** Renounces the epoch. The record is not durable until the file is synced. */
  renounce(): void {
    this.standing.append({ kind: "renounce", starts: this.#outboxStarts });
  }

  /** Resumes voting above this height. The record is not durable until the file is synced. */
  resume(height: Height): void {
    this.standing.append({ kind: "resume", height, starts: this.#outboxStarts });
  }

  /**
   * Returns true if the journal accepts a vote that `checkOwnVote` found to be new. It refuses a vote for an epoch or
   * height that the gateway has given up.
   */
  takes(vote: OwnVote): boolean {
    return followVoteRecord(this.journal, { kind: "vote", vote, electors: [] }, false) !== null;
  }

  /** Durably enters an epoch if the journal allows it, and drops the votes of the previous epoch. */
  enter(epoch: EnteredEpoch, forgiven: number | null): void {
    const record: VoteRecord = { kind: "epoch", epoch, forgiven };
    if (followVoteRecord(this.journal, record, false) === null) return;
    this.#record(record);
    this.votes.wipe();
  }

  cutPower(fault: DiskFault, draw: Draw): void {
    this.votes.cutPower(draw);
    this.blocks.cutPower(draw);
    this.outbox.cutPower(draw);
    this.standing.cutPower(draw);
    if (fault === "rot") draw.one<SimFile<unknown>>([this.votes, this.blocks]).rot();
    if (fault !== "wipe") return;
    this.blocks.wipe();
    this.outbox.wipe();
    this.#outboxStarts = 0;
    this.wasWiped = true;
    this.#loseVotes();
  }

  /** Loses the votes, together with the entered epoch and any earlier rejoining. */
  #loseVotes(): void {
    this.votes.wipe();
    this.standing.wipe();
    this.#record({ kind: "abstain", abstention: FORGOTTEN });
  }

  #record(record: VoteRecord): void {
    this.standing.append(record);
    this.standing.sync();
  }

  /** The number of fsyncs of all files so far. */
  get syncs(): number {
    return this.votes.syncs + this.blocks.syncs + this.outbox.syncs + this.standing.syncs;
  }

  /** Votes of committed heights are no longer needed once the block is durable. */
  forgetVotesBelow(height: Height): void {
    this.votes.prune(({ message }) => message.height >= height);
  }
}
