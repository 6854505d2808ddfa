/** Which areas the navigation offers to each person. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { areasFor } from "../../../../agent/ui/frame/areas.ts";
import { owner } from "../../../../agent/ui/frame/session.ts";

for (const [who, person, areas] of [
  ["a viewer without the password", { right: "look" }, "home"],
  ["a household", { right: "change" }, "home settings"],
  ["a street's founder", { right: "change", hasMadeAdminKey: true }, "home settings admin"],
  ["a street's treasurer", { right: "change", keepsAccounts: true }, "home settings admin accounts"],
  ["an installer", { isInstaller: true }, "setup settings admin"],
  ["a site's manager", { right: "change", isSite: true }, "settings admin accounts"],
  ["a community's treasurer", { right: "change", isCommunity: true }, "accounts"],
] as const)
  test(`${who} is offered ${areas}`, () =>
    assert.is(areasFor({ ...owner.value, ...person }).join(" "), areas));

test("the area into which a link has led is listed as well", () =>
  assert.equal(areasFor(owner.value, "admin"), ["home", "admin"]));

test.run();
