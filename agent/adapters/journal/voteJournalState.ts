/**
 * Computes the state of a vote journal from its records. The functions are pure, so a file gives the same
 * state at every start.
 */
import {
  checkOwnVote,
  type HeldWithCommit,
  keepHeld,
  keepOwnVote,
  type OwnVote,
} from "../../core/consensus/ownVote.ts";
import type { VoteRecord, VoteSummary } from "./voteRecord.ts";

/** The state of a vote journal after some of its records. */
export type VoteJournalState = VoteSummary & {
  /** The votes of the last height at which this gateway voted. */
  readonly votes: readonly OwnVote[];
  /**
   * The items that the last COMMIT lists as held. They are kept as long as the next block may have to include
   * them.
   */
  readonly held: HeldWithCommit | null;
};

/** The state of a new journal. */
export const EMPTY_VOTE_JOURNAL: VoteJournalState = {
  starts: 0,
  abstention: null,
  electors: [],
  returnedAt: null,
  epoch: null,
  isRenounced: false,
  votes: [],
  held: null,
};

/** Returns the records of a new file that replays to `state`. */
export function summariseVotes(state: VoteJournalState): readonly VoteRecord[] {
  const { votes, held, ...rest } = state;
  return [
    { kind: "summary", ...rest },
    ...votes.map((vote): VoteRecord => ({ kind: "kept", vote })),
    ...(held === null ? [] : [{ kind: "held", held } as const]),
  ];
}

/** Removes the neighbours' data from the votes and items of the heights below one, but keeps what was signed. */
export function withoutBlocksBelow<State extends Pick<VoteJournalState, "votes" | "held">>(
  state: State,
  height: number,
): State {
  const votes = state.votes.map(({ message, basis }): OwnVote => {
    if (message.height >= height) return { message, basis };
    return { message: message.kind === "proposal" ? { ...message, body: null } : message, basis: null };
  });
  return { ...state, votes, held: state.held !== null && state.held.height >= height ? state.held : null };
}

/** Returns the lowest height of which a state has a block or held items, or infinity if it has none. */
export function oldestBlockIn({ votes, held }: VoteJournalState): number {
  const withBlock = votes.find(
    ({ message, basis }) => basis !== null || (message.kind === "proposal" && message.body !== null),
  );
  return Math.min(withBlock?.message.height ?? Infinity, held?.height ?? Infinity);
}

/**
 * Applies one record to the state of the records before it.
 *
 * @param isFirst true if this is the first record of the file
 * @returns the new state, or null if the record is not valid at this position
 */
export function followVoteRecord(
  state: VoteJournalState,
  record: VoteRecord,
  isFirst: boolean,
): VoteJournalState | null {
  // Each record must follow from those before it, so a record that was lost or repeated shows as damage.
  switch (record.kind) {
    case "start":
      return record.starts === state.starts + 1 ? { ...state, starts: record.starts } : null;
    case "vote": {
      const { message, basis } = record.vote;
      // The rules that allowed the vote are applied again, so a journal that contradicts itself counts as
      // damaged.
      if (state.abstention !== null || state.isRenounced || message.height <= floorOf(state)) return null;
      if (checkOwnVote(state.votes, message, basis).kind !== "new") return null;
      return {
        ...state,
        electors: record.electors,
        votes: keepOwnVote(state.votes, record.vote),
        held: keepHeld(state.held, record.vote),
      };
    }
    case "kept": {
      const height = record.vote.message.height;
      const isOfOneHeight = state.votes.every(({ message }) => message.height === height);
      return isOfOneHeight ? { ...state, votes: [...state.votes, record.vote] } : null;
    }
    case "held":
      return state.held === null ? { ...state, held: record.held } : null;
    case "abstain":
      return { ...state, abstention: state.abstention ?? record.abstention };
    case "resume": {
      const { height: returnedAt, starts } = record;
      return state.abstention === null
        ? null
        : { ...state, abstention: null, returnedAt, starts, votes: [], held: null };
    }
    case "renounce":
      return state.epoch === null ? null : { ...state, isRenounced: true, starts: record.starts };
    case "epoch":
      return entered(state, record);
    case "summary":
      return isFirst ? summarised(record) : null;
    default:
      return record satisfies never;
  }
}

/** Returns the height at or below which no vote may be signed. */
function floorOf({ returnedAt, epoch }: VoteJournalState): number {
  return Math.max(returnedAt ?? 0, epoch?.base ?? 0);
}

/**
 * Applies an `epoch` record. Only `AMNESIA` can be forgiven, because forgotten votes belong to an epoch in
 * which they no longer count. A stolen key remains compromised in the new epoch.
 */
function entered(
  state: VoteJournalState,
  { epoch, forgiven }: Extract<VoteRecord, { kind: "epoch" }>,
): VoteJournalState | null {
  if (state.epoch !== null && epoch.number <= state.epoch.number) return null;
  if (forgiven !== null && !state.isRenounced) return null;
  const isForgiven = forgiven !== null && state.abstention?.code === "AMNESIA";
  return {
    ...state,
    epoch,
    isRenounced: false,
    returnedAt: null,
    votes: [],
    held: null,
    starts: forgiven ?? state.starts,
    abstention: isForgiven ? null : state.abstention,
  };
}

function summarised({ kind: _kind, ...state }: Extract<VoteRecord, { kind: "summary" }>): VoteJournalState {
  return { ...state, votes: [], held: null };
}
