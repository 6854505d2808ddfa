/** The GridAdmin adds, lists, changes and removes streets. */
import * as assert from "uvu/assert";
import type { StreetList } from "../../../../agent/region/streets/streetsApi.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { TEST_START_MS } from "../../../support/region/testRegion.ts";

export function streetTests(test: RegionTest): void {
  test("a street that uploads is running", async (region) => {
    await runUntil(region, TEST_START_MS + 7_200_000, await addedStreet(region, "birch-road"));
    const { body } = await (await loginAs(region, "grid-admin")).get<StreetList>("/streets");
    assert.equal([body.streets[0]?.height, body.counts.running], [8, 1]);
  });
}
