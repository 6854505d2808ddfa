/** Short runs of the rigs that photograph the setup wizard, load the dashboard and measure its forecast. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "screenshots",
    does: "takes each step of the wizard in both languages",
    prints: [/wizard-settled-de-DE.png$/m, /^21 screens passed, 0 failed/m],
  },
  { rig: "forecast", does: "compares it with yesterday", prints: [/^all 24 hours +\d+ +\d+ +[\d.]+ %/m] },
  { rig: "page-load", does: "measures commits while phones ask", prints: [/^and a flood\n +commit after/m] },
  { rig: "page-memory", does: "loads and prints its usage", prints: [/^npm run rig -- page-memory/m] },
]);
