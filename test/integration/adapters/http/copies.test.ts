/** The routes of the local API that name a home's encrypted copy. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { testMember } from "../../../support/market/marketCases.ts";
import { fetchBare, withServer } from "../../../support/web/apiWorld.ts";

test("a malformed home or hash is answered with 400", () =>
  withTemporaryDirectory((directory) =>
    withServer(directory, { head: 1 }, async ({ socketPath }) => {
      for (const path of ["oak-1", "..%2fkeys", `${testMember(1)}/..%2findex`, `${testMember(1)}/index`]) {
        const { status, body } = await fetchBare(socketPath, "GET", `/api/v1/copies/homes/${path}`);
        assert.equal([status, JSON.parse(body).code], [400, "API_BAD_HOME"], path);
      }
    }),
  ));

test.run();
