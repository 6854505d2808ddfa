/** Tries every route of a gateway's web UI in every role. A new route fails until it is in `roles/admitted.ts`. */

import { randomBytes } from "node:crypto";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import type { SiteAccount } from "../../../agent/core/market/siteAccount.ts";
import { storeTenants } from "../../support/accounts/storedTenants.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Browser, ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { allRoutes } from "../../support/web/allRoutes.ts";
import { householdIn, OWN_CODE, withPage } from "../../support/web/pageWorld.ts";
import { ROLES, ROLES_BY_ROUTE, type Role } from "./roles/admitted.ts";

/** Signs in, and returns the headers of that role's requests. */
async function headersOf(role: Role, url: string, directory: string): Promise<Record<string, string>> {
  const browser = new Browser();
  const files = new OwnerFiles(directory, randomBytes);
  if (role === "viewer") await files.choose({ isOpen: true });
  if (role === "setup") await browser.send(url, "session", { code: OWN_CODE });
  if (role === "owner") {
    const code = await ownerCommand(directory, "code");
    await browser.send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
  }
  if (role === "tenant") {
    const tenants = await storeTenants(directory, new Map([["0001" as SiteAccount, {}]]));
    await browser.send(url, "site/sign-in", { password: Object.values(tenants)[0]!.code }, { account: "1" });
  }
  if (role !== "light" && role !== "device" && role !== "home" && role !== "look" && role !== "change")
    return browser.headers(url);
  const key = await files.newKey("program", role === "device" ? { device: "heater" } : role);
  return { ...browser.headers(url), authorization: `Bearer ${key}` };
}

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
