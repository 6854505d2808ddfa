import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { type DemoView, demoRoutes } from "../../../agent/web/demo/demoRoutes.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const TOKEN = "copper-lantern-meadow-river";
const QUERY = `?demo=${TOKEN}`;
const POSTED = [
  "sign-in",
  "password",
  "view",
  "watch",
  "pause",
  "resume",
  "next-interval",
  "cheat",
  "unplug-meter",
  "plug-meter",
  "stop-dso",
  "start-gateway",
  "cut-internet",
  "restore-internet",
];
const test = suite("the demo's shortcuts");

function withDemo(use: (page: PageWorld) => Promise<void>): Promise<void> {
  return withTemporaryDirectory((directory) => {
    const routes = demoRoutes({
      token: TOKEN,
      sealedKey: new Uint8Array(3),
      files: new OwnerFiles(directory, randomBytes),
      street: { view: () => ({}) as DemoView, watch: () => {}, pause: () => {}, act: async () => {} },
      bankStatement: async () => "",
    });
    return withPage({ directory, demoRoutes: routes }, use);
  });
}

async function assertShortcuts({ ask }: PageWorld, query: string, status: number): Promise<void> {
  for (const route of POSTED) assert.is((await ask(`/demo/${route}${query}`, {})).status, status, route);
  assert.is((await ask(`/demo/bank-statement.csv${query}`)).status, status);
  assert.is((await ask(`/${query}`)).body.includes("/demo.js"), status === 200);
  assert.is((await ask("/page/v1/owner")).body.right === "change", status === 200);
}

test("work only with the link's token", () =>
  withDemo(async (page) => {
    for (const query of ["", "?demo=", QUERY.slice(0, -1)]) await assertShortcuts(page, query, 401);
    await assertShortcuts(page, QUERY, 200);
  }));

test("come back at the plain address, but only in a browser that has signed in", () =>
  withDemo(async ({ ask }) => {
    assert.not.match((await ask("/")).body, /demo/);
    await ask(`/demo/sign-in${QUERY}`, {});
    assert.match((await ask("/")).body, "/demo.js");
  }));

test("refuse another origin", () =>
  withDemo(async ({ ask }) => {
    for (const route of POSTED) {
      const { body } = await ask(`/demo/${route}${QUERY}`, {}, { origin: "http://other.example" });
      assert.is(body.code, "PAGE_FOREIGN_ORIGIN");
    }
  }));

test("refuse another host name", () =>
  withDemo(async ({ url }) => {
    const sent = request(`${url}/demo/bank-statement.csv${QUERY}`, { headers: { host: "other.example" } });
    const [response] = await once(sent.end(), "response");
    assert.is(response.resume().statusCode, 421);
  }));

test("do not exist on a real gateway", () =>
  withPage({}, async (page) => {
    await assertShortcuts(page, QUERY, 404);
    assert.is((await page.ask("/demo.js")).status, 404);
  }));

test.run();
