/**
 * The plan of mode "votes", in addition to its faults. It decides how households vote, and whose keys may be stopped.
 */

import type { Constitution, Majority } from "../../../../agent/core/membership/constitution.ts";
import { type Draw, drawFor } from "../draw.ts";
import { isBearable } from "../rosterPlan.ts";
import { withRules } from "../rules/rulesPlan.ts";
import type { Scenario } from "../scenario.ts";

export type VotesPlan = {
  readonly constitution: Constitution;
  /** If false, the GridAdmin enables member voting during the run. */
  readonly isInGenesis: boolean;
  /** The indexes of the voters that the street can do without. */
  readonly stoppable: readonly number[];
  /** The probabilities that a household approves, and that it votes at all. */
  readonly yesShare: number;
  readonly turnout: number;
};

const MIXED_RELEASES_SHARE = 0.2;
/** The share of seeds with few faults. A stalled street has no blocks in which to vote. */
const CALM_SHARE = 0.7;

/** Adds member voting, and sometimes older releases, to a "liveness" or "recovery" scenario. */
export function withVotes(faulty: Scenario): Scenario {
  const draw = drawFor(faulty.seed, `votes ${faulty.members}`);
  const plan = draw.chance(MIXED_RELEASES_SHARE) ? amongOlder(faulty) : faulty;
  const calm = { cuts: plan.cuts.slice(0, 1), network: { ...plan.network, dropShare: 0 }, clockSteps: [] };
  const votes: VotesPlan = {
    constitution: drawnConstitution(draw),
    isInGenesis: plan.rules === null && draw.chance(0.7),
    stoppable: stoppable(plan, draw),
    yesShare: draw.one([0.6, 0.9, 1]),
    turnout: draw.one([0.3, 1, 1]),
  };
  return { ...plan, ...(draw.chance(CALM_SHARE) ? calm : {}), votes };
}

export function drawnConstitution(draw: Draw): Constitution {
  return {
    share: draw.one<Majority>([
      [1, 2],
      [1, 2],
      [2, 3],
      [1, 1],
    ]),
    period: draw.integer(4, 6),
  };
}

/** Half of these streets begin with the last protocol version that has no member voting. */
function amongOlder(plan: Scenario): Scenario {
  if (plan.seed % 2 === 1) return withRules(plan);
  return {
    ...plan,
    rules: { edition: 3, newestFromMs: plan.faultsEndMs / 4, releases: [], installs: [], retreating: [] },
  };
}

/** With fewer than five voters, a stopped key remains a voter. */
function stoppable(plan: Scenario, draw: Draw): readonly number[] {
  const wanted = draw.some([...Array(plan.members).keys()], Math.min(2, plan.members));
  if (plan.members <= 4 && plan.roster === null) return wanted;
  const isSpared = (places: readonly number[]) =>
    isBearable(plan, [...new Set([...places, ...(plan.roster?.leavers ?? [])])]);
  return plan.recovery === null ? ([wanted, wanted.slice(1)].find(isSpared) ?? []) : [];
}
