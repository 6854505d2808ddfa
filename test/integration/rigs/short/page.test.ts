/** Short runs of the rigs that photograph the setup wizard, load the dashboard and measure its forecast. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "page-pictures",
    does: "takes a screenshot of each step",
    prints: [/^page-code.png \d+ bytes/m, /^page-settled.png \d+ bytes/m],
  },
  { rig: "page-setup", does: "loads and prints its usage", prints: [/^npm run rig -- page-setup/] },
  { rig: "page-joining", does: "loads and prints its usage", prints: [/^npm run rig -- page-joining/] },
  { rig: "forecast", does: "compares it with yesterday", prints: [/^all 24 hours +\d+ +\d+ +[\d.]+ %/m] },
  { rig: "page-best-time", does: "loads and prints its usage", prints: [/^npm run rig -- page-best-time/] },
  { rig: "page-load", does: "measures commits while phones ask", prints: [/^and a flood\n +commit after/m] },
]);
