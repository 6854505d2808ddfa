/** Logins, sessions, and the checks that every route gets. */
import * as assert from "uvu/assert";
import { loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";

export function loginTests(test: RegionTest): void {
  test("a command shows the login of its token, and refuses another token", async (region) => {
    const regulator = await loginAs(region, "regulator", ["north", "south"]);
    assert.is(
      (await regionCommand(region, regulator, ["whoami"])).out,
      "region  Test region (Europe/Berlin, EUR)\nlogin   regulator\nrole    regulator\nareas   north, south\n",
    );
    const refused = await regionCommand(region, { token: `${regulator.token}0` }, ["whoami"]);
    assert.equal([refused.exit, refused.code], [77, "REGION_LOGIN_NEEDED"]);
    assert.is((await regulator.get("/session?x=1")).code, "REGION_BAD_REQUEST");
  });
}
