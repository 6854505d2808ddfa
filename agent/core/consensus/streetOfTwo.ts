/**
 * The vote with which a gateway that has forgotten its votes returns to a street of two voters.
 *
 * Both voters are in every quorum of such a street. The other voter therefore holds every block that may have been
 * decided, and its memory alone prevents a second block at a height.
 *
 * @source docs/reference/protocol/recovery.md, "Rejoining in a street of two"
 */
import { round as roundOf } from "../units.ts";
import { dsoOf, type VoterId } from "./candidates.ts";
import type { InstanceState } from "./instanceState.ts";
import { senderOf, type UnsignedMessage } from "./message.ts";
import { ROUNDS_KEPT, votesOf } from "./voteKeeper.ts";

/**
 * Returns a ROUND_CHANGE for a round above all in which this gateway may have voted, or null if it must still abstain.
 *
 * @param instance an observer's state, which has taken all votes that `other` holds
 */
export function roundChangeAfterAmnesia(instance: InstanceState, other: VoterId): UnsignedMessage | null {
  const { height, self, voters, candidates } = instance.config;
  if (voters.length !== 2 || !voters.includes(self) || other === self) return null;
  // A gateway that has also forgotten its votes casts none, so two restored gateways never start a second chain.
  if (!votesOf(instance.keeper).some((vote) => senderOf(vote) === other)) return null;
  // A voter leaves a round above 0 only after the other has entered it.
  const highestForgotten = instance.round + 1;
  // The other voter may still send the forgotten votes. That far below, they do not count as those of a cloned key.
  const round = roundOf(highestForgotten + ROUNDS_KEPT);
  return {
    kind: "round-change",
    height,
    round,
    candidate: dsoOf(candidates, round),
    preparedRound: null,
    preparedHash: null,
    named: instance.named,
    voter: self,
    prepared: null,
  };
}
