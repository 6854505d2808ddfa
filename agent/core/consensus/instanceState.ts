/**
 * The inputs, outputs and state of the consensus instance for one height. This file contains only data.
 *
 * @source docs/reference/protocol/consensus.md, "Deciding a block"
 */
import type { Hash } from "../hash.ts";
import type { Height, Round } from "../units.ts";
import type { VoterId } from "./candidates.ts";
import type { Holding, Item, ItemList } from "./item.ts";
import type {
  CommitCertificate,
  Justification,
  Message,
  PreparedCertificate,
  UnsignedMessage,
  Vote,
} from "./message.ts";
import type { CommitBasis } from "./ownVote.ts";
import type { VoteKeeper } from "./voteKeeper.ts";

/** The parameters that are fixed for one height. */
export type InstanceConfig = {
  readonly height: Height;
  readonly self: VoterId;
  /** False for an observer, which neither votes nor builds blocks, but still follows and decides. */
  readonly isVoter: boolean;
  /** The voters in roster order, which is also the order used in certificates. */
  readonly voters: readonly VoterId[];
  /** The DSO candidates, as ordered by `candidates`. */
  readonly candidates: readonly VoterId[];
};

/**
 * An input from the service to the instance. The service must have verified the signatures of each message
 * and of the certificates inside it (`verifyMessage`), and that each body matches its block hash.
 */
export type InstanceInput =
  /** Round 0 begins: the parent is committed, the interval has ended and the grace period has passed. */
  | {
      readonly kind: "begin";
      /**
       * The items that this gateway held at the cut-off; none by default. Every later ROUND_CHANGE names
       * them.
       */
      readonly named?: ItemList;
    }
  /** A verified message, either from a peer or this instance's own after it was signed and stored durably. */
  | { readonly kind: "message"; readonly message: Message }
  /** The result of `build`. */
  | {
      readonly kind: "built";
      readonly round: Round;
      readonly blockHash: Hash;
      readonly body: Uint8Array;
      /** The items that this gateway holds and its block does not contain; none by default. */
      readonly holding?: Holding;
    }
  /**
   * The result of `judge`. After "early", the service sends another result once its clock has caught up with
   * the block.
   */
  | {
      readonly kind: "judged";
      readonly round: Round;
      readonly blockHash: Hash;
      readonly verdict: "valid" | "invalid" | "early";
      readonly reason?: string;
      /**
       * The items that this gateway holds and the valid block does not contain; none by default. The COMMIT
       * lists them.
       */
      readonly holding?: Holding;
    }
  /**
   * Sent, possibly repeatedly, instead of a result of `build` while the block would have to include items
   * that this gateway does not have.
   */
  | { readonly kind: "lacking"; readonly round: Round; readonly items: readonly Item[] }
  /** The timer of a round expired. */
  | { readonly kind: "timeout"; readonly round: Round }
  /** This gateway may have cast votes below this round, and has forgotten them. */
  | { readonly kind: "skip"; readonly round: Round }
  /** The result of `need-body`. */
  | { readonly kind: "body"; readonly blockHash: Hash; readonly body: Uint8Array };

/**
 * The reason for leaving a round: a timeout, an invalid block, or proof that other voters are in a later
 * round.
 */
export type RecallReason = "timeout" | "invalid-proposal" | "jump";

/** The codes with which a message is refused. None of them blames a voter that is merely late. */
export type MessageRefusal =
  | "WRONG_HEIGHT"
  | "UNKNOWN_VOTER"
  | "NOT_IN_OFFICE"
  | "UNJUSTIFIED_PROPOSAL"
  | "WRONG_CANDIDATE"
  | "BAD_ROUND_CHANGE"
  | "OUTDATED_VOTE";

/** An action for the service to perform. Actions are performed in order. */
export type InstanceOutput =
  /**
   * Build a block as the DSO of this round. The justification is the mandate that the block carries, or null
   * in round 0. A later request replaces an earlier one.
   */
  | { readonly kind: "build"; readonly round: Round; readonly justification: Justification | null }
  /**
   * Validate a block by recomputing it. A block that is not fresh was prepared in an earlier round and is
   * being proposed again unchanged.
   */
  | {
      readonly kind: "judge";
      readonly round: Round;
      readonly blockHash: Hash;
      readonly body: Uint8Array;
      readonly proposer: VoterId;
      readonly fresh: boolean;
      readonly justification: Justification | null;
    }
  /**
   * Sign the message and store it durably. Only then publish it and feed it back to the instance. `rest` is
   * the basis of a COMMIT and must be stored in the same write.
   */
  | {
      readonly kind: "sign-and-send";
      readonly message: UnsignedMessage;
      readonly rest: CommitBasis | null;
    }
  /** Start the timer of this round, replacing any running timer. */
  | { readonly kind: "set-timer"; readonly round: Round }
  | { readonly kind: "cancel-timer" }
  /** The block of this height is final. This is emitted only once. */
  | {
      readonly kind: "decide";
      readonly blockHash: Hash;
      readonly body: Uint8Array;
      readonly certificate: CommitCertificate;
    }
  /** This gateway left a round. The candidate is the DSO of the new round. */
  | {
      readonly kind: "recall";
      readonly fromRound: Round;
      readonly toRound: Round;
      readonly reason: RecallReason;
      readonly candidate: VoterId;
      readonly detail?: string;
    }
  /**
   * A voter signed two different votes of the same kind, height and round. The pair is evidence against it.
   */
  | { readonly kind: "equivocation"; readonly first: Vote; readonly second: Vote }
  /** Fetch the body of a block that a quorum has voted for, and return it with a `body` input. */
  | { readonly kind: "need-body"; readonly blockHash: Hash }
  /** A message was refused. This is emitted so that the service can count it. */
  | { readonly kind: "refused"; readonly code: MessageRefusal; readonly from: VoterId };

/** The proposal that this gateway is processing in its current round. */
export type CurrentProposal = {
  readonly blockHash: Hash;
  readonly proposer: VoterId;
  readonly isFresh: boolean;
  readonly justification: Justification | null;
  readonly judgement: "unasked" | "asked" | "early" | "valid" | "invalid";
  /** The items that this gateway holds and the block does not contain. */
  readonly holding: Holding;
};

/** The part of the state that is reset for each round. */
export type RoundState = {
  /** The kinds of vote that this gateway has sent in this round (S1). */
  readonly sentInRound: ReadonlySet<"proposal" | "prepare" | "commit">;
  readonly isTimerSet: boolean;
  readonly proposal: CurrentProposal | null;
  /** Set while this gateway is the DSO of the round and is waiting for its block to be built. */
  readonly building: { readonly justification: Justification | null } | null;
  /** The block that this gateway built and proposed in this round. It needs no validation. */
  readonly ownBlock: { readonly blockHash: Hash; readonly holding: Holding } | null;
  /**
   * The items that this gateway's proposal in this round would have to include, but that it does not have.
   */
  readonly lacked: readonly Item[];
};

/** The state of a round that has just been entered. */
export const NEW_ROUND: RoundState = {
  sentInRound: new Set(),
  isTimerSet: false,
  proposal: null,
  building: null,
  ownBlock: null,
  lacked: [],
};

/** One gateway's consensus state for one height. It is immutable: every input produces a new state. */
export type InstanceState = RoundState & {
  readonly config: InstanceConfig;
  readonly hasBegun: boolean;
  /** The items that this gateway held at the cut-off. Empty before the cut-off. */
  readonly named: ItemList;
  /**
   * The current round, which never decreases (S2). Every vote is sent in this round, and a ROUND_CHANGE was
   * sent on entering it.
   */
  readonly round: Round;
  readonly prepared: PreparedCertificate | null;
  readonly keeper: VoteKeeper;
  /**
   * The highest round for which each voter's ROUND_CHANGE has been seen, in a message or in a justification.
   */
  readonly roundOfVoter: ReadonlyMap<VoterId, Round>;
  /** A bounded cache of bodies by block hash, oldest first. */
  readonly bodies: ReadonlyMap<Hash, Uint8Array>;
  /**
   * The bodies that have not arrived yet and were requested in this round, or after a quorum committed them.
   */
  readonly bodiesWanted: ReadonlySet<Hash>;
  /** Set once a quorum of COMMITs has been received. The block is decided when its body is available too. */
  readonly certificate: CommitCertificate | null;
  readonly isDecided: boolean;
};
