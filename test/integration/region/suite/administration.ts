/** A short run of the administration test for a street in a region. */
import * as assert from "uvu/assert";
import { NEWEST_PROTOCOL_VERSION } from "../../../../agent/core/membership/contracts.ts";
import { runStreet } from "../../../rigs/administration/runStreet.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

export function administrationTests(test: RegionTest): void {
  test("every deployment is applied once, or the region shows why not", async ({ database }) => {
    const run = {
      seed: propertySeed("administration"),
      operations: 20,
      protocolVersion: NEWEST_PROTOCOL_VERSION,
    };
    assert.equal(await runStreet({ ...run, kind: "region", database }), []);
  });
}
