/**
 * Checks the height at which a gateway that lost its votes rejoins. It may vote again above that height, so none of its
 * forgotten votes may be higher. The check does not wait for a conflicting vote, which needs much rarer timing.
 *
 * @source docs/reference/protocol/recovery.md, "Rejoining"
 */
import { newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import type { Height } from "../../../agent/core/units.ts";
import type { Gateway } from "./gateway.ts";

/** Remembers the highest vote of each honest gateway, across restarts and lost disks. */
export class RejoinWatch {
  readonly faults: string[] = [];
  readonly #highestVotes = new Map<string, number>();

  sawVote(at: Gateway, height: Height): void {
    const voter = voterInEpoch(at);
    this.#highestVotes.set(voter, Math.max(height, this.#highestVotes.get(voter) ?? 0));
  }

  /** Checks a gateway that has just decided to vote again above `height`. */
  sawRejoin(at: Gateway, height: Height): void {
    const highest = this.#highestVotes.get(voterInEpoch(at)) ?? 0;
    if (highest > height)
      this.faults.push(
        `REJOIN: ${at.options.name} may vote above height ${height}, but has forgotten a vote at height ${highest}`,
      );
  }
}

/** A vote counts only in its own epoch, and a new epoch may use the same height again. */
function voterInEpoch({ context, options }: Gateway): string {
  return `${newestEpoch(context).chainId}/${options.member.id}`;
}
