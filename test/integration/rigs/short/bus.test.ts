/** A short run of the benchmark of the Modbus driver. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "bench-bus", does: "measures a polling cycle", prints: [/^\| default pauses \| 0.01 \| \d/m] },
]);
