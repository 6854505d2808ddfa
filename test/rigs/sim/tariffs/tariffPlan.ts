/** Adjusts a scenario for mode "tariffs". */
import { drawFor } from "../draw.ts";
import type { Scenario } from "../scenario.ts";

/** Who pays the supplier matters only in a grid-tied street. */
const GRID_TIED_SHARE = 0.8;
/** The share of streets that start with protocol version 4, and upgrade while they run. */
const UPGRADING_SHARE = 0.25;

/** Returns a variant of a "liveness" scenario that is usually grid-tied. */
export function withTariffs(plan: Scenario): Scenario {
  const draw = drawFor(plan.seed, "tariffs");
  const rules = {
    edition: 4,
    newestFromMs: plan.faultsEndMs / 4,
    releases: [],
    installs: [],
    retreating: [],
  };
  return {
    ...plan,
    gridMode: draw.chance(GRID_TIED_SHARE) ? "grid-tied" : "islanded",
    ...(draw.chance(UPGRADING_SHARE) && { rules }),
  };
}
