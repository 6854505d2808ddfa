/**
 * The number of Byzantine voters that a street tolerates (f), and the number of votes needed to decide (q).
 * The same formulas apply to every number of voters. Any two quorums have more than f voters in common, and a
 * quorum remains when f voters are silent.
 *
 * @source Bracha & Toueg 1985 (n ≥ 3f + 1); EEA QBFT v1 §"quorum" (⌈(n + f + 1) / 2⌉); docs/reference/protocol/consensus.md, "Quorum"
 */
import { ConsensusError } from "./consensusError.ts";
import { faultyAmong, quorumAmong } from "./quorumFormulas.ts";

/** The maximum number of voters in a street. */
export const MAX_VOTERS = 200;

/**
 * Returns f, the number of Byzantine voters that can be tolerated.
 *
 * @throws ConsensusError `CONSENSUS_VOTER_COUNT` unless `voterCount` is in 1…200
 */
export function maxFaulty(voterCount: number): number {
  return faultyAmong(checked(voterCount));
}

/**
 * Returns q, the number of votes needed to decide.
 *
 * @throws ConsensusError `CONSENSUS_VOTER_COUNT` unless `voterCount` is in 1…200
 */
export function quorum(voterCount: number): number {
  return quorumAmong(checked(voterCount));
}

function checked(voterCount: number): number {
  if (!Number.isInteger(voterCount) || voterCount < 1 || voterCount > MAX_VOTERS)
    throw new ConsensusError("CONSENSUS_VOTER_COUNT", { voterCount, maxVoters: MAX_VOTERS });
  return voterCount;
}
