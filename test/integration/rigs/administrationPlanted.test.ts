/** The administration test must find each planted fault of a treasurer, a delegation and a restore. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { migrate } from "../../../agent/region/database/migrate.ts";
import { openPglite } from "../../../agent/region/database/pglite.ts";
import { FAULTS, type Fault, withFaults } from "../../rigs/administration/plantedFaults.ts";
import { runStreet, type StreetRun } from "../../rigs/administration/runStreet.ts";
import { HANDOVERS, LATE_RESTORE, PRICE_RACES } from "../../rigs/administration/scriptedRuns.ts";

test("each check finds its planted fault, and the races for prices pass without one", async () => {
  const database = await openPglite(null);
  const races = { ...PRICE_RACES, database };
  try {
    await migrate(database);
    // One bundle has all faults, because bundling and loading the product takes longer than a run.
    const found = await withFaults(Object.keys(FAULTS) as Fault[], async (runPlanted) => {
      const checksOf = async (run: StreetRun) =>
        [...new Set((await runPlanted(run)).map(({ check }) => check))].sort();
      return [await checksOf(HANDOVERS), await checksOf(races), await checksOf(LATE_RESTORE)];
    });
    assert.equal(found, [
      ["member-gained", "ordered-twice", "unconfirmed-treasurer", "unseen-payee", "write-lost"],
      ["delegate-refused", "prices-undone"],
      ["fork"],
    ]);
    assert.equal(await runStreet(races), []);
  } finally {
    await database.close();
  }
});

test.run();
