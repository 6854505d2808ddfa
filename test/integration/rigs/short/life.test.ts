/** Short runs of the whole-life test and the administration test. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "life", does: "finds no violation in a few seeded days", prints: [/^kWh traded: \d+/m] },
  { rig: "administration", does: "loses no change in a short street", prints: [/^change: applied: \d+/m] },
]);
