/** The second test blocks the event loop far beyond any limit. It ends eventually, in case the runner has crashed. */
import { suite } from "uvu";
import * as assert from "uvu/assert";

const SPIN_MS = 600_000;

const sums = suite("sums");
sums("adds", () => assert.is(1 + 1, 2));
sums("spins", () => {
  const endMs = performance.now() + SPIN_MS;
  while (performance.now() < endMs);
});
sums.run();
