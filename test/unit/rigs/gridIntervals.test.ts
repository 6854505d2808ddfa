import { suite } from "uvu";
import * as assert from "uvu/assert";
import { checkRandomIntervals } from "../../rigs/grid/randomIntervals.ts";
import { withPlantedBug } from "../../support/sources/plantedBug.ts";

const test = suite("random intervals with a grid");
const INTERVALS = 120;
const SEED = 1;

test("keep every source restriction, and their energy and money add up", () => {
  const seen = checkRandomIntervals(INTERVALS, SEED);
  for (const what of [
    "trades under a condition, auction",
    "trades under a condition, schedule",
    "calls paid",
    "islands that pay for all that was drawn",
    "net flows within the feed-in limit",
  ])
    assert.ok(seen[what], what);
});

test("detect a source restriction that checks only the area", () =>
  withPlantedBug(
    "test/rigs/grid/randomIntervals.ts",
    [{ file: "agent/core/grid/restriction.ts", from: "return isOfFuel &&", to: "return" }],
    (planted: { checkRandomIntervals: typeof checkRandomIntervals }) =>
      assert.throws(() => planted.checkRandomIntervals(INTERVALS, SEED), /^conditions: interval/),
  ));

test.run();
