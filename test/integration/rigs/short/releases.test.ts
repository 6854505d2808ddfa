/** A short run of the rig that mixes two builds, with this build on both sides. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "releases",
    does: "records a payment and agrees on a block",
    prints: [/ recorded a payment on /, /^dep1, dep2, dep3, home4 agree on blocks/m, / proposed 1 of them /],
  },
]);
