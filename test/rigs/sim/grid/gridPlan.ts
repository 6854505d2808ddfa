/** What a seed of mode "grid" changes of its faults: a plan counts only where blocks come in time. */
import { drawFor } from "../draw.ts";
import type { Scenario } from "../scenario.ts";

const GRID_TIED_SHARE = 0.8;
const CALM_SHARE = 0.8;
/** Streets that take edition 4 while they run, and whose Regulator is followed by others. */
const BORN_THIRD_SHARE = 0.25;

/** @param plan of mode "liveness" @returns the same, mostly grid-tied and with few cuts */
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
