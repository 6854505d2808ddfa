// time limit: 600 s
/** The short run of the rig in which real gateways upload to a regional service. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "uploads",
    does: "finds a site's rows equal to its report, after a price change and a feed-in request",
    prints: [/^3 checks passed, 0 failed$/m],
  },
]);
