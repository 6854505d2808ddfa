/** A short run of the benchmark of an idle gateway. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "bench",
    does: "measures an idle gateway's memory and wake-ups",
    prints: [/^\| `memory` .* PSS [1-9]\d+/m, /^\| `wake-ups` /m],
    args: ["--only", "memory,wake-ups"],
  },
  {
    rig: "bench",
    does: "measures the CPU time of an idle minute",
    prints: [/^\| `idle` .* dashboard.*\d ms and /m, /^\| `idle-auto` /m, /^\| `idle-crowd` .*\d ms/m],
    args: ["--only", "idle,idle-auto,idle-crowd"],
  },
]);
