/** Short runs of the administration test for a treasurer and for restores. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { runStreet } from "../../rigs/administration/runStreet.ts";
import { HANDOVERS, LATE_RESTORE } from "../../rigs/administration/scriptedRuns.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";

const test = suite("administration with a treasurer or with restores");

test("households pay only a confirmed treasurer, a member gains nothing, and a handover loses nothing", async () => {
  assert.equal(await runStreet(HANDOVERS), []);
});

test("restores from old backups leave one block at each height", async () => {
  assert.equal(
    await runStreet({ ...LATE_RESTORE, seed: propertySeed("administration"), operations: 15 }),
    [],
  );
});

test.run();
