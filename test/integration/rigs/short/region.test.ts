/** The short runs of the rigs that start a regional service. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "region-faults", does: "finds every row as it must be", prints: [/^6 passed, 0 failed$/m] },
  {
    rig: "region-scale",
    does: "finds the reports equal to the blocks",
    prints: [/^4 checks passed, 0 failed$/m],
  },
  {
    rig: "sender-memory",
    does: "measures the sender",
    prints: [/^the sender adds \S+ MiB in steady state/m],
  },
]);
