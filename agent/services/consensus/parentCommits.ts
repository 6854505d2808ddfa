/**
 * Keeps the COMMITs for the last decided block, including those that arrive after the decision. The DSO picks
 * from them the certificate that its next block embeds.
 */
import type { VoterId } from "../../core/consensus/candidates.ts";
import { chooseCommitCertificate } from "../../core/consensus/certificate.ts";
import type { Item } from "../../core/consensus/item.ts";
import { type Commit, type CommitCertificate, senderOf } from "../../core/consensus/message.ts";
import { commitsOfBlock, keepVote, type VoteKeeper, votesOf } from "../../core/consensus/voteKeeper.ts";
import type { Hash } from "../../core/hash.ts";

/** The COMMITs for the head block. */
export type ParentCommits = {
  /** Records the votes that decided a block. */
  readonly decided: (blockHash: Hash, keeper: VoteKeeper) => void;
  /** Adds a verified COMMIT that arrived after the next height had begun. */
  readonly late: (commit: Commit) => void;
  /** Returns the voters that have sent a PREPARE or a COMMIT for `head`, if this gateway decided that block itself. */
  readonly supporters: (head: Hash) => readonly VoterId[];
  /**
   * Builds a commit certificate for `head`. Returns null if this gateway did not decide that block itself.
   *
   * @param voters the voters at the height of `head`
   * @param lacked the items that this gateway lacks; voters that claim to hold one are chosen last
   */
  readonly choose: (
    head: Hash,
    voters: readonly VoterId[],
    lacked: readonly Item[],
  ) => CommitCertificate | null;
};

/** Creates an empty collection. It has the same limits as the votes of a height in progress. */
export function parentCommits(): ParentCommits {
  let last: { readonly blockHash: Hash; readonly keeper: VoteKeeper } | null = null;
  return {
    decided: (blockHash, keeper) => {
      last = { blockHash, keeper };
    },
    late: (commit) => {
      if (last?.blockHash === commit.blockHash)
        last = { ...last, keeper: keepVote(last.keeper, commit).keeper };
    },
    supporters: (head) =>
      (last?.blockHash === head ? votesOf(last.keeper) : [])
        .filter((vote) => (vote.kind === "prepare" || vote.kind === "commit") && vote.blockHash === head)
        .map(senderOf),
    choose: (head, voters, lacked) =>
      last?.blockHash === head
        ? chooseCommitCertificate(commitsOfBlock(last.keeper, head), voters, lacked)
        : null,
  };
}
