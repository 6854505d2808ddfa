// time limit: 600 s
/** Simulated sites keep their books, and the books show what is planted. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { SITE_BUGS } from "../../../rigs/site/siteBugs.ts";
import { runSite } from "../../../rigs/site/siteLife.ts";
import { withPlantedBug } from "../../../support/plantedBug.ts";

const test = suite("a simulated site");

test("keeps its books through a lost gateway", async () => {
  const { faults, events } = await runSite(2);
  assert.equal([faults, events.includes("lost gateways")], [[], true]);
});

for (const bug of SITE_BUGS)
  test(`shows "${bug.to}"`, async () => {
    const { faults } = await withPlantedBug(
      "test/rigs/site/siteLife.ts",
      [bug],
      (rig: { runSite: typeof runSite }) => rig.runSite(bug.seed, 1),
    );
    assert.match(faults[0] ?? "nothing", /^(?!thrown).*, not /);
  });

test.run();
