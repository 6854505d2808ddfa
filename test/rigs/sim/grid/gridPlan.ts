/** Adjusts the faults for mode "grid", because a dispatch plan only counts if blocks arrive in time. */
import { drawFor } from "../draw.ts";
import type { Scenario } from "../scenario.ts";

const GRID_TIED_SHARE = 0.8;
const CALM_SHARE = 0.8;
/** The share of streets that upgrade to protocol version 4 while running, and whose Regulator has successors. */
const BORN_THIRD_SHARE = 0.25;

/** Returns a variant of a "liveness" scenario that is usually grid-tied and has few network partitions. */
export function withGrid(plan: Scenario): Scenario {
  const draw = drawFor(plan.seed, "grid");
  const calm = { cuts: plan.cuts.slice(0, 1), network: { ...plan.network, dropShare: 0 }, clockSteps: [] };
  const rules = {
    edition: 3,
    newestFromMs: plan.faultsEndMs / 4,
    releases: [],
    installs: [],
    retreating: [],
  };
  return {
    ...plan,
    gridMode: draw.chance(GRID_TIED_SHARE) ? "grid-tied" : "islanded",
    ...(draw.chance(CALM_SHARE) && calm),
    ...(draw.chance(BORN_THIRD_SHARE) && { rules }),
  };
}
