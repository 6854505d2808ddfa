/** Seeds that have shown a fault in the product or in the simulator. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { specOf } from "../../../rigs/sim/chunk.ts";
import { runSeed } from "../../../rigs/sim/runSeed.ts";

for (const [mode, seed, shows] of [
  ["votes", 700000633, "a gateway with a stopped key signs only one catch-up reading for a gap"],
  ["votes", 700000374, "a forwarded message does not circulate for ever"],
  ["votes", 700000397, "a new member has the time to fetch the chain"],
  ["liveness", 700000435, "a twin may receive the other twin's vote"],
  ["liveness", 55450080, "a new key compares its first sample with the registers that it inherits"],
  ["liveness", 808953875, "a gateway that leaves a round first does not wait again as the next DSO"],
  ["liveness", 127128602, "a home without readings does not postpone a round in every interval"],
] as const)
  test(shows, () => assert.equal(runSeed(specOf({ mode, members: null, byzantine: null }, seed)).faults, []));

test.run();
