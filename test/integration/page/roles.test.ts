/** Tries every route of a gateway's web UI in every role. A new route fails until it is in `roles/admitted.ts`. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { allRoutes } from "../../support/web/allRoutes.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";
import { ROLES, ROLES_BY_ROUTE, type Role } from "./roles/admitted.ts";
import { headersOf } from "./roles/signIn.ts";

test("each route admits exactly its roles", async () => {
  const admitted = new Map<string, Role[]>();
  for (const role of ROLES)
    await withTemporaryDirectory((directory) => {
      const household = { ...householdIn(directory), hasFlats: async () => false };
      return withPage({ directory, household }, async ({ url }) => {
        const routes = await allRoutes(url);
        const headers = await headersOf(role, url, directory);
        const isLast = (route: string) => Number(route.endsWith("/sign-out"));
        for (const route of routes.toSorted((one, other) => isLast(one) - isLast(other))) {
          const [method = "", path = ""] = route.replace(/:\w+|\{\w+\}/g, "1").split(" ");
          const response = await fetch(url + path, {
            method,
            headers,
            ...(method !== "GET" && { body: "{}" }),
          });
          await response.body?.cancel();
          assert.is.not(response.status, 429);
          admitted.set(route, [
            ...(admitted.get(route) ?? []),
            ...([401, 403].includes(response.status) ? [] : [role]),
          ]);
        }
      });
    });
  assert.equal(
    Object.fromEntries([...admitted].map(([route, roles]) => [route, roles.join(" ")])),
    Object.fromEntries(ROLES_BY_ROUTE),
  );
});

test.run();
