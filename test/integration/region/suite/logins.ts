/** Logins, sessions, and the checks that every route gets. */
import * as assert from "uvu/assert";
import * as z from "zod";
import { regionApp } from "../../../../agent/region/http/app.ts";
import { route } from "../../../../agent/region/http/route.ts";
import { ROUTES } from "../../../../agent/region/http/routes.ts";
import { areaName, coveredAreas } from "../../../../agent/region/logins/areas.ts";
import { addLogin, removeLogin, renewLogin } from "../../../../agent/region/logins/logins.ts";
import { type Region, ROLES } from "../../../../agent/region/region.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { appOf, callerOf, loginAs, stranger, TEST_ORIGIN } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";

export function loginTests(test: RegionTest): void {
  tokenTests(test);
  sessionTests(test);
  routeTests(test);
}

function tokenTests(test: RegionTest): void {
  test("a command shows the login of its token, and refuses another token", async (region) => {
    const regulator = await loginAs(region, "regulator", ["north", "south"]);
    assert.is(
      (await regionCommand(region, regulator, ["whoami"])).out,
      "region  Test region (Europe/Berlin, EUR)\nlogin   regulator\nrole    regulator\nareas   north, south\n",
    );
    const refused = await regionCommand(region, { token: `${regulator.token}0` }, ["whoami"]);
    assert.equal([refused.exit, refused.code], [77, "REGION_LOGIN_NEEDED"]);
  });

  test("neither the database nor the log holds a token or a session's secret", async (region) => {
    const { token } = await loginAs(region, "supplier");
    const { cookie } = await signIn(region, token);
    const rows = await region.database.query(
      "select one::text from login one union all select one::text from login_session one",
    );
    assert.is(rows.length, 2);
    for (const secret of [token, cookie].map((text) => text.slice(-32)))
      for (const form of [secret, Buffer.from(secret).toString("hex")])
        assert.not.match(JSON.stringify([rows, region.log.events]), form);
  });

  test("ten invalid tokens lock one address out for a minute, but not its session", async (region) => {
    const { token } = await loginAs(region, "regulator");
    const { browser } = await signIn(region, token);
    const statuses: number[] = [];
    for (let count = 0; count < 11; count++)
      statuses.push((await stranger(region).post("/session", { token: "guess" })).status);
    assert.equal(statuses, [...Array(10).fill(401), 429]);
    region.clock.nowMs += 45_000;
    const locked = await stranger(region).post("/session", { token });
    assert.equal([locked.code, locked.headers.get("retry-after")], ["REGION_LOGIN_LOCKED", "15"]);
    assert.is((await stranger(region, "192.0.2.2").post("/session", { token })).status, 200);
    assert.is((await browser.get("/session")).status, 200);
    region.clock.nowMs += 15_000;
    assert.is((await stranger(region).post("/session", { token })).status, 200);
  });
}

function sessionTests(test: RegionTest): void {
  test("a session ends on sign-out, after 12 hours, and when its login is renewed or removed", async (region) => {
    const ends = [
      (cookie: string) => callerOf(appOf(region), { cookie }).delete("/session"),
      () => Object.assign(region.clock, { nowMs: region.now() + 12 * 3_600_000 }),
      (_: string, name: string) => renewLogin(region, name),
      (_: string, name: string) => removeLogin(region, name),
    ];
    for (const [place, end] of ends.entries()) {
      const { login, token } = await loginAs(region, "supplier");
      const { browser, cookie } = await signIn(region, token);
      assert.is((await browser.get("/session")).status, 200);
      await end(cookie, login.name);
      assert.is((await browser.get("/session")).code, "REGION_LOGIN_NEEDED");
      assert.is((await stranger(region).post("/session", { token })).status, place < 2 ? 200 : 401);
    }
    await failsWith(() => removeLogin(region, "nobody"), "REGION_LOGIN_UNKNOWN");
    await failsWith(
      () => addLogin(region, { name: "supplier", role: "regulator", areas: null }),
      "REGION_LOGIN_EXISTS",
    );
  });

  test("the 21st session of a login ends its oldest", async (region) => {
    const { token } = await loginAs(region, "supplier");
    const sessions = [];
    for (; sessions.length < 21; region.clock.nowMs += 1) sessions.push(await signIn(region, token));
    const oldest = await Promise.all(sessions.slice(0, 2).map(({ browser }) => browser.get("/session")));
    assert.equal(
      oldest.map(({ status }) => status),
      [401, 200],
    );
  });

  test("another site can neither read the cookie nor use it", async (region) => {
    const { token } = await loginAs(region, "grid-admin");
    const { cookie, headers } = await signIn(region, token);
    assert.match(
      headers.get("set-cookie") ?? "",
      /^__Host-edso_region=\w+; Max-Age=43200; Path=\/; HttpOnly; Secure; SameSite=Strict$/,
    );
    assert.match(headers.get("content-security-policy") ?? "", /^default-src 'none'; script-src 'self';/);
    for (const from of [{ "sec-fetch-site": "same-site" }, { origin: "https://other.example.org" }]) {
      const page = callerOf(appOf(region), { cookie, ...from });
      const replies = [
        await page.get("/session"),
        await page.post("/session", { token }),
        await page.delete("/session"),
      ];
      assert.equal(
        replies.map(({ code }) => code),
        Array(3).fill("REGION_FOREIGN_ORIGIN"),
      );
    }
    assert.is((await callerOf(appOf(region), { cookie, origin: TEST_ORIGIN }).get("/session")).status, 200);
  });
}

function routeTests(test: RegionTest): void {
  test("every route refuses a stranger and each role that it does not name", async (region) => {
    const routes = ROUTES.flatMap((routesOf) => routesOf(region));
    const open = routes.filter(({ roles, path }) => roles === null && path.startsWith("/api/"));
    assert.equal([...new Set(open.map(({ path }) => path))].sort(), [
      "/api/v1/identity",
      "/api/v1/session",
      "/api/v1/uploads",
    ]);
    const parties = await Promise.all(ROLES.map((role) => loginAs(region, role)));
    for (const { method, path, roles } of routes.filter((one) => one.roles !== null)) {
      const called = path.replace("/api/v1", "").replace(/:\w+/g, "x");
      assert.is((await stranger(region)[method](called, {})).status, 401, path);
      for (const party of parties.filter(({ login }) => !roles?.includes(login.role)))
        assert.is((await party[method](called, {})).code, "REGION_ROLE_FORBIDDEN", path);
    }
    assert.is((await stranger(region).get("/logins")).code, "REGION_NOT_FOUND");
  });

  test("a route gets only bounded and valid input, and its bugs stay in the log", async (region) => {
    const body = z.strictObject({ area: areaName.optional(), note: z.string().optional() });
    const routes = [
      route({ method: "post", path: "/echo", roles: ROLES, body }, async ({ login, body }) =>
        body.note === "bug"
          ? Promise.reject(new Error("planted"))
          : { areas: coveredAreas(login, body.area) },
      ),
    ];
    const { token } = await loginAs(region, "supplier", ["north"]);
    const supplier = callerOf(regionApp(region, { routes }), { authorization: `Bearer ${token}` });
    assert.equal((await supplier.post("/echo", {})).body, { areas: ["north"] });
    for (const [path, given, status, code] of [
      ["/echo", { area: "south" }, 403, "REGION_AREA_FORBIDDEN"],
      ["/echo?area=north", {}, 400, "REGION_BAD_REQUEST"],
      ["/echo", { aera: "north" }, 400, "REGION_BAD_REQUEST"],
      ["/echo", { note: "\0" }, 400, "REGION_BAD_REQUEST"],
      ["/echo", { note: "\ud800" }, 400, "REGION_BAD_REQUEST"],
      ["/echo", Buffer.from("{}"), 400, "REGION_BAD_REQUEST"],
      ["/echo", { note: "x".repeat(65_536) }, 413, "REGION_REQUEST_TOO_LARGE"],
      ["/echo", { note: "bug" }, 500, "UNEXPECTED"],
    ] as const) {
      const reply = await supplier.post(path, given);
      assert.equal([reply.status, reply.code, reply.text.includes("planted")], [status, code, false]);
    }
    assert.is(region.log.events.at(-1)?.event, "region.request.failed");
  });
}

async function signIn(region: Region, token: string) {
  const { headers } = await stranger(region).post("/session", { token });
  const cookie = headers.get("set-cookie")?.split(";")[0] ?? "";
  return { headers, cookie, browser: callerOf(appOf(region), { cookie, "sec-fetch-site": "same-origin" }) };
}
