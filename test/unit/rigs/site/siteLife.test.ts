/** The accounts of simulated sites stay correct, and the checks detect planted bugs. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { SITE_BUGS } from "../../../rigs/site/siteBugs.ts";
import { runSite } from "../../../rigs/site/siteLife.ts";
import { withPlantedBug } from "../../../support/sources/plantedBug.ts";

const test = suite("a simulated site");

test("keeps its accounts correct through the loss of a gateway", async () => {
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
