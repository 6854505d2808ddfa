/**
 * The time that the other voters supply to a gateway that cannot trust its own clock. It is accurate enough
 * for voting and for confirming a jump. Readings need a more exact time: see `metering/peerTime.ts`.
 *
 * @source docs/reference/clock.md, "Voting without a trusted clock"
 */
import { maxFaulty } from "../../core/consensus/quorum.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { unixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { NeighbourClocks } from "../network/neighbourClocks.ts";

/** The roster and the clock offsets from which the time is derived. */
export type NeighboursTimeModules = {
  readonly self: MemberId;
  readonly ledger: { readonly next: Pick<LedgerContext, "roster"> };
  readonly clock: Pick<Clock, "nowMs">;
  readonly clocks: Pick<NeighbourClocks, "aheadMs">;
};

/**
 * Returns the lower median of the other voters' trusted clocks, or null if too few have reported one. More
 * voters than may be faulty must have reached the returned time.
 */
export function neighboursNowMs({ self, ledger, clock, clocks }: NeighboursTimeModules): number | null {
  const voters = ledger.next.roster.members.filter(({ isVoter }) => isVoter);
  const latestFirst = voters
    .flatMap(({ id, peerId }) => (id === self ? [] : (clocks.aheadMs(peerId) ?? [])))
    .sort((left, right) => right - left);
  if (latestFirst.length === 0) return null;
  const aheadMs = latestFirst[Math.max(maxFaulty(voters.length), Math.floor(latestFirst.length / 2))];
  return aheadMs === undefined ? null : clock.nowMs() + aheadMs;
}

/**
 * Returns a clock that uses the local time while that is trusted, and otherwise the neighbours' time if there
 * is one.
 */
export function ownOrNeighboursClock(modules: NeighboursTimeModules & { readonly clock: Clock }): Clock {
  const { clock } = modules;
  const suppliedMs = () => (clock.trust() === "unsynchronised" ? neighboursNowMs(modules) : null);
  return {
    nowMs: () => unixMs(suppliedMs() ?? clock.nowMs()),
    monotonicMs: () => clock.monotonicMs(),
    trust: () => (suppliedMs() === null ? clock.trust() : "peers"),
    after: (delayMs, callback) => clock.after(delayMs, callback),
  };
}
