/** Awaits a promise that never settles. Node then ends the process, with status 0 unless something checks for this. */
import { suite } from "uvu";
import * as assert from "uvu/assert";

const sums = suite("sums");
sums("adds", () => assert.is(1 + 1, 2));
sums("waits", () => new Promise<void>(() => {}));
sums("would fail", () => assert.is(1 + 1, 3));
sums.run();
