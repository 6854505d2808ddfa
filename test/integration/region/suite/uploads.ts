/** What the region does with each kind of upload. */
import * as assert from "uvu/assert";
import { addedStreet } from "../../../support/region/addedStreet.ts";
import { stranger } from "../../../support/region/regionApi.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { TEST_START_MS } from "../../../support/region/testRegion.ts";

export function uploadTests(test: RegionTest): void {
  test("the same blocks are stored once", async (region) => {
    const street = await addedStreet(region, "birch-road");
    street.settleUntil(TEST_START_MS + 7_200_000);
    const bytes = await street.sign(await street.uploadFrom(1));
    for (const _ of [1, 2]) assert.is((await stranger(region).post("/uploads", bytes)).status, 200);
    assert.is((await region.database.query("select from street_interval")).length, 8);
  });
}
