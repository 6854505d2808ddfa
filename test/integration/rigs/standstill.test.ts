/** A standstill changes no balance, and the simulation notices a street that does not wait for its readings. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { resultText, runHonest } from "../../rigs/standstill/cases.ts";
import { withPlantedBug } from "../../support/sources/plantedBug.ts";

const SEED = 3;
const SHORT = { homes: 4, length: 8, dsoOutage: "cut-off" } as const;

test("every balance is as without the standstill, although the DSO changes during the catch-up", async () => {
  const result = await runHonest("short", SEED, SHORT);
  assert.equal(result.violations, [], resultText(result));
  assert.ok(result.tradedWh > 0n);
});

test("the same street loses trades if its DSO closes the intervals at once", async () => {
  const noWait = {
    file: "agent/core/consensus/timing.ts",
    from: "const MAX_STANDSTILL_WAIT_MS = 600_000;",
    to: "const MAX_STANDSTILL_WAIT_MS = 0;",
  };
  const result = await withPlantedBug(
    "test/rigs/standstill/cases.ts",
    [noWait],
    (planted: { runHonest: typeof runHonest }) => planted.runHonest("short", SEED, SHORT),
  );
  assert.ok(result.tradedWh < result.expectedTradedWh);
  assert.match(result.violations.join("\n"), /^the balance of dep\d is /m);
});

test.run();
