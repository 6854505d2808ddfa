/** Short runs of the rigs that read simulated meters. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "fuzz", does: "finds no fault in a few inputs", prints: [/^[1-9]\d* .*passed, 0 failed$/m] },
  { rig: "meter-defects", does: "settles or names all energy", prints: [/^2 homes passed, 0 failed/m] },
  { rig: "page-meters", does: "loads and prints its usage", prints: [/^npm run rig -- page-meters/] },
  { rig: "site-meters", does: "starts its meters", prints: [/^24 meters answer at 9600 baud/] },
]);
