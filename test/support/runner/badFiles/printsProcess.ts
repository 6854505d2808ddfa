/** Prints its process id, and fails if an earlier file has left a variable in the environment. */
import { test } from "uvu";
import * as assert from "uvu/assert";

test("starts clean", () => {
  console.log(`process ${process.pid}`);
  assert.is(process.env.EDSO_TEST_LEFT_OVER, undefined);
});
test.run();
