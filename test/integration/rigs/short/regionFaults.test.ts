/** A short run of the rig that causes faults in a regional service. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "region-faults", does: "finds every row as it must be", prints: [/^6 passed, 0 failed$/m] },
]);
