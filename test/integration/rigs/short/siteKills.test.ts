/** A short run of the rig that kills a site's agent. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "site-kills",
    does: "sees the flat reconnected after a kill",
    prints: [/^1 kills; on after \d+ ms/m],
  },
]);
