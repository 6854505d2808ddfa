/** Short runs of the rigs that bill a site and measure its agent. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "site-year",
    does: "issues bills that match the ledger and the main meter",
    prints: [/^[1-9]\d* bills: /m, /^[1-9]\d* checks passed, 0 failed$/m],
  },
  { rig: "health", does: "loads and prints its usage", prints: [/^npm run rig -- health/m] },
  { rig: "busy-demo", does: "loads and prints its usage", prints: [/^npm run rig -- busy-demo/m] },
  { rig: "page-proxy", does: "loads and prints its usage", prints: [/^npm run rig -- page-proxy$/m] },
  { rig: "sepa", does: "loads and prints its usage", prints: [/^npm run rig -- sepa --schemas DIR/] },
  {
    rig: "site-load",
    does: "measures one block",
    prints: [/^1 blocks of 4 points/m, /^memory +[1-9]\d* MiB/m],
  },
]);
