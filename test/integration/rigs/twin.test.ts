/** A bill is what flowed, whichever gateways were offline. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { HOUR_MS } from "../../rigs/twin/plan.ts";
import { check, type Work } from "../../rigs/twin/properties.ts";

const WORKS: Readonly<Record<string, Work>> = {
  "outages give the bills of a punctual twin in an auction": { property: "bills", seed: 20 },
  "outages give the bills of a punctual twin with quarter hours": {
    property: "bills",
    seed: 21,
    fixed: { days: 1, intervalMs: HOUR_MS / 4 },
  },
  "every Wh is settled once after a meter swap that is reported late": { property: "energy", seed: 9 },
  "every Wh is settled once after a wrong clock and restarts": { property: "energy", seed: 16 },
  "a home gains nothing by holding readings back": { property: "gain", seed: 3 },
};

for (const [claim, work] of Object.entries(WORKS))
  test(claim, async () => {
    const { violations, lateWh } = await check(work);
    assert.equal(violations, []);
    assert.ok(lateWh > 0);
  });

test.run();
