/**
 * The plan of mode "rules", in addition to its faults. It decides when each gateway runs which release, and what the
 * GridAdmin requests. A release is identified by the newest protocol version that it supports. Release 0 is the first
 * one, which cannot read a version change.
 */
import { type Draw, drawFor } from "../draw.ts";
import { expectedQuorum } from "../expectedQuorum.ts";
import { RULES_LIES } from "../lies.ts";
import type { Scenario } from "../scenario.ts";

/** The protocol versions and releases of one seed. */
export type RulesPlan = {
  /** The protocol version of the genesis. */
  readonly edition: number;
  /** Until this time, the GridAdmin requests only protocol version 2. */
  readonly newestFromMs: number;
  /** The initial release of each gateway. Gateways beyond the end of the list run the newest. */
  readonly releases: readonly number[];
  /** Updates, and rollbacks if the data on the disk allows them. */
  readonly installs: readonly { readonly atMs: number; readonly place: number; readonly release: number }[];
  /** The gateways that roll back to the first release just as the first version change is submitted. */
  readonly retreating: readonly number[];
};

/** The newest release and protocol version that the checkers support. */
export const NEWEST = 6;

const BORN_NEWEST_SHARE = 0.1;
const BORN_SECOND_SHARE = 0.3;
const RETREAT_SHARE = 0.15;
/**
 * The share of seeds with few faults. A street that is mostly stalled has too few blocks for a version change and two
 * successors.
 */
const CALM_SHARE = 0.5;

/** Adds mixed releases, and Byzantine members that exploit them, to a "liveness" or "recovery" scenario. */
export function withRules(plan: Scenario): Scenario {
  const draw = drawFor(plan.seed, `rules ${plan.members}`);
  const liars = plan.liars.map((liar) => ({
    ...liar,
    lies: [...draw.some(RULES_LIES, draw.integer(2, 4)), ...liar.lies.slice(0, draw.integer(0, 2))],
  }));
  const calm = { cuts: plan.cuts.slice(0, 1), network: { ...plan.network, dropShare: 0 }, clockSteps: [] };
  return { ...plan, ...(draw.chance(CALM_SHARE) ? calm : {}), liars, rules: rulesPlan(plan, draw) };
}

function rulesPlan({ members, faultsEndMs, roster }: Scenario, draw: Draw): RulesPlan {
  if (draw.chance(BORN_NEWEST_SHARE))
    return { edition: NEWEST, newestFromMs: 0, releases: [], installs: [], retreating: [] };
  const [edition, oldest] = draw.chance(BORN_SECOND_SHARE) ? [2, 2] : [1, 0];
  const newestFromMs = draw.one([0, draw.within(0.3, 1)]) * faultsEndMs;
  const places = Array.from({ length: members + (roster?.newcomers ?? 0) }, (_, place) => place);
  const spared = members - expectedQuorum(members);
  const older = draw.some(places, draw.one([spared, spared, spared + 1, members]));
  const releases = places.map((place) => (older.includes(place) ? draw.integer(oldest, NEWEST - 1) : NEWEST));
  if (edition === 1 && draw.chance(RETREAT_SHARE))
    return {
      edition,
      newestFromMs,
      releases,
      installs: [],
      retreating: draw.some(places, draw.integer(1, 2)),
    };
  const updates = older
    .filter(() => draw.chance(0.7))
    .map((place) => ({ atMs: draw.within(0, 0.7) * faultsEndMs, place, release: NEWEST }));
  const others = Array.from({ length: draw.integer(0, 3) }, () => ({
    atMs: draw.within(0, 1) * faultsEndMs,
    place: draw.one(places),
    release: draw.integer(oldest, NEWEST),
  }));
  return { edition, newestFromMs, releases, installs: [...updates, ...others], retreating: [] };
}
