/** Passes, but leaves a variable in the environment. */
import { test } from "uvu";

test("sets a variable", () => void Object.assign(process.env, { EDSO_TEST_LEFT_OVER: "1" }));
test.run();
