/**
 * This gateway's consensus votes. Each is made durable before it is published, and is kept while its height
 * is in progress.
 */
import type { VoterId } from "../core/consensus/candidates.ts";
import type { Message } from "../core/consensus/message.ts";
import type { OwnVote } from "../core/consensus/ownVote.ts";
import type { Hash } from "../core/hash.ts";
import type { Height } from "../core/units.ts";

/** A reason why a gateway must not vote, which persists across restarts. */
export type Abstention = {
  /**
   * `AMNESIA` means that it may have forgotten votes. `KEY_CLONED` means that another gateway votes with its
   * key.
   */
  readonly code: "AMNESIA" | "KEY_CLONED";
  /** A short explanation for display. */
  readonly reason: string;
};

/**
 * The epoch in which a gateway votes. It enters at most one epoch with each number, and never enters an epoch
 * twice.
 */
export type EnteredEpoch = {
  readonly number: number;
  /** The chain id to which the epoch's signatures are bound. */
  readonly chainId: Hash;
  /** The height from which the epoch continues. No vote is signed at or below it. */
  readonly base: Height;
};

/** A vote that is stored in the same write as the return to voting, with the voters of its height. */
export type FirstVote = { readonly message: Message; readonly electors: readonly VoterId[] };

/** A durable record of what this gateway voted for. */
export interface VoteJournal {
  /**
   * Number of starts of this gateway with this journal, including this one. It is 1 on the first start, and 0
   * if the journal is damaged.
   */
  readonly starts: number;
  /** A description of the journal's damage, or null if it holds everything that was written to it. */
  readonly damage: string | null;
  /**
   * Returns the reason why this gateway must not vote, as recorded in this run or an earlier one, or null if
   * there is none.
   */
  abstention(): Abstention | null;
  /**
   * Returns the height above which this gateway may vote again after it may have forgotten votes, or null if
   * that has not happened.
   */
  returnedAt(): Height | null;
  /** Returns the most recently entered epoch, or null before the first start. */
  epoch(): EnteredEpoch | null;
  /**
   * Returns the number of the most recently entered epoch if it was renounced, and null otherwise. Nothing
   * more is signed in a renounced epoch.
   */
  renounced(): number | null;
  /**
   * Returns the votes of the last height at which this gateway voted, as `keepOwnVote` retains them. A
   * damaged journal returns none.
   */
  votes(): readonly OwnVote[];
  /**
   * Returns the items that the last COMMIT lists as held, as long as the next block may have to include them.
   * A damaged journal returns none.
   */
  held(): readonly Uint8Array[];
  /**
   * Appends a vote. It resolves once the vote, and for a COMMIT also the data that justifies it, would
   * survive a power cut.
   *
   * @param vote a signed vote that `checkOwnVote` classifies as new
   * @param electors the voters of the vote's height, in roster order
   * @throws JournalError `JOURNAL_SEQUENCE` if the vote is not new, `JOURNAL_FULL`, `JOURNAL_WRITE`,
   *   `JOURNAL_DAMAGED`, `JOURNAL_CLOSED`
   */
  append(vote: OwnVote, electors: readonly VoterId[]): Promise<void>;
  /**
   * Durably records that this gateway must not vote. If a reason is already recorded, that one is kept.
   *
   * @throws JournalError in the same cases as `append`
   */
  abstain(abstention: Abstention): Promise<void>;
  /**
   * Durably records that this gateway votes again, and resets its count of starts to the outbox's.
   *
   * @param height the block that contains its rejoin request; no vote is signed at or below it
   * @param starts the outbox's count of starts
   * @throws JournalError in the same cases as `append`
   */
  resume(height: Height, starts: number, first?: FirstVote): Promise<void>;
  /**
   * Durably records that nothing more is signed in the current epoch, and resets the count of starts to the
   * outbox's.
   *
   * @param starts the outbox's count of starts
   * @throws JournalError in the same cases as `append`
   */
  renounce(starts: number): Promise<void>;
  /**
   * Durably records that this gateway has entered a later epoch. The votes of the previous epoch are dropped.
   * Votes that were forgotten in it are forgiven if that epoch was renounced and no start is missing from
   * this journal.
   *
   * @param epoch must have a higher number than the current epoch
   * @param forgiven the outbox's count of starts if forgotten votes are forgiven, and null otherwise
   * @throws JournalError in the same cases as `append`
   */
  enter(epoch: EnteredEpoch, forgiven: number | null): Promise<void>;
  /**
   * Erases the blocks and the held items of the heights below this one, which must be decided. The last votes stay.
   * Nothing is written if the file has no such data, or is damaged.
   *
   * @throws JournalError in the same cases as `append`
   */
  forgetBlocksBelow(height: Height): Promise<void>;
  close(): Promise<void>;
}
