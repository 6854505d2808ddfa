/** Registers a failing test with uvu's own `test`, and never runs it. */
import { test } from "uvu";
import * as assert from "uvu/assert";

test("would fail", () => assert.is(1 + 1, 3));
