import { test } from "uvu";
import * as assert from "uvu/assert";
import { meanOf, slopeOf } from "../../../rigs/soak/slope.ts";

test("slope and mean have the standard errors of a worked example", () => {
  // Deviations from y = 2x + 1 are −1, 2, −1.
  assert.equal(slopeOf([0, 5, 4].map((y, x) => [x, y])), { value: 2, error: Math.sqrt(3) });
  assert.equal(meanOf([1, 3]), { value: 2, error: 1 });
});

test.run();
