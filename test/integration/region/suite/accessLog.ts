/** Every route that shows the energy of a single street logs that first, and the log stays short. */
import * as assert from "uvu/assert";
import type { Database } from "../../../../agent/region/database/database.ts";
import { ROUTES } from "../../../../agent/region/http/routes.ts";
import { type Role, streetIdOf, streetIdText } from "../../../../agent/region/region.ts";
import { logDeploymentAccess } from "../../../../agent/region/reports/accessLog.ts";
import type { AccessLog, SupplierReport } from "../../../../agent/region/reports/reportsApi.ts";
import { recomputePending } from "../../../../agent/region/reports/sums/recompute.ts";
import type { DeliveryReport } from "../../../../agent/region/steering/api.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import { appOf, type Caller, callerOf, loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { type SteeredRegion, withSteeredRegion } from "../../../support/region/steeredRegion.ts";
import { TEST_START_MS } from "../../../support/region/testRegion.ts";

const HOUR_MS = 3_600_000;
const ASSETS = { households: 20, solarW: 0, windW: 0, hydroW: 30_000, biogasW: 0, reserveW: 0 };
const ALL_STREETS = { selection: { areas: [], streets: [] }, after: null };

/** The routes that show no energy of a single street. */
// biome-ignore format: a line a subject
const WITHOUT_ENERGY = [
  "get /", "get /region.js", "get /region.css",
  "post /session", "get /session", "delete /session",
  "post /uploads",
  "get /identity", "put /identity",
  "get /streets", "get /street-names", "get /streets/:id", "get /streets/:id/fork", "get /reports/streets.csv",
  "post /streets", "patch /streets/:id", "delete /streets/:id", "post /streets/:id/fork",
  "get /deployments", "post /deployments", "post /deployments/:id/streets", "post /deployments/:id/cancel",
  "post /deployments/transactions",
  "get /exchange/areas/:area/terms", "post /exchange/areas/:area/terms",
  "get /reports/access", "get /reports/access.csv",
];

/** The routes that log a street's statement. The tests of the exchange call them. */
const OF_EXCHANGE = [
  "post /exchange/areas/:area/terms/preview",
  "get /exchange/areas/:area/months",
  "get /exchange/areas/:area/months/:month",
  "get /exchange/areas/:area/months/:month/streets/:streetId",
  "get /exchange/areas/:area/months/:month/streets/:streetId/file",
  "post /exchange/areas/:area/months/:month/streets/:streetId/file",
];

/** The other routes that show one, each with a role that may call it and with the kind of its entry. */
const LOGGED: Readonly<Record<string, readonly [Role, string]>> = {
  "get /reports/regulator": ["regulator", "regulator"],
  "get /reports/regulator.csv": ["regulator", "regulator"],
  "post /reports/street": ["regulator", "street-days"],
  "post /reports/street.csv": ["regulator", "street-days"],
  "get /reports/supplier": ["supplier", "supplier"],
  "get /reports/supplier.csv": ["supplier", "supplier"],
  "post /deployments/candidates": ["regulator", "estimate"],
  "post /deployments/undeployed": ["grid-admin", "shares"],
  "get /deployments/:id": ["supplier", "shares"],
  "get /deployments/:id/delivery": ["supplier", "delivery"],
  "get /deployments/:id/delivery.csv": ["grid-admin", "delivery"],
};

/** Each of the streets has delivered for deployment 1. */
async function delivered(world: SteeredRegion, ...names: readonly string[]): Promise<void> {
  for (const name of names) await world.add(name, { assets: ASSETS });
  await world.pass(1);
  await world.sign(
    "regulator",
    `request-feed-in --area north --price 0.35 --energy 4kWh ${world.period(6, 8)} --keys @regulator --admin-keys @grid-admin`,
  );
  await world.pass(8);
  await recomputePending(world.region);
}

/** Returns the entries that a call has added. */
async function addedBy({ region, logins }: SteeredRegion, call: () => Promise<unknown>) {
  await region.database.query("delete from access");
  await call();
  const { entries } = (await logins.regulator.get<AccessLog>("/reports/access")).body;
  return entries.map(({ login, report, street, streetCount }) => [
    login,
    report,
    streetCount > 1 ? streetCount : street.name,
  ]);
}

export function accessLogTests(test: RegionTest): void {
  test("every route is known to show a single street's energy or not", async (region) => {
    const routes = ROUTES.flatMap((routesOf) => routesOf(region));
    assert.equal(
      routes.map(({ method, path }) => `${method} ${path.replace("/api/v1", "")}`).sort(),
      [...WITHOUT_ENERGY, ...OF_EXCHANGE, ...Object.keys(LOGGED)].sort(),
    );
  });

  test("such a route logs the street, and does not answer if it cannot", (region) =>
    withSteeredRegion(region, async (world) => {
      await delivered(world, "mill");
      await world.sign(
        "regulator",
        `request-feed-in --area north --price 0.35 --energy 1kWh ${world.period(6, 8)} --keys @regulator`,
      );
      const [, from, , to] = world.period(12, 16).split(" ");
      const bodyOf = (path: string) => {
        if (path.startsWith("/reports"))
          return { street: streetIdText(streetIdOf(world.streets[0]!.chainId)), reason: "A routine look" };
        const terms = { kind: "feed-in", from, to, energyWh: 1, priceMicroPerKwh: "1" };
        return path.endsWith("candidates") ? { ...ALL_STREETS, terms } : ALL_STREETS;
      };
      const query: Database["query"] = (text, values) =>
        text.startsWith("insert into access")
          ? Promise.reject(new RangeError("planted"))
          : region.database.query(text, values);
      const broken = appOf({ ...region, database: { ...region.database, query } });
      for (const [route, [role, report]] of Object.entries(LOGGED)) {
        const [method, path = ""] = route.replace(":id", "1").split(" ");
        const call = (caller: Caller) =>
          method === "get" ? caller.get(path) : caller.post(path, bodyOf(path));
        assert.equal(await addedBy(world, () => call(world.logins[role])), [[role, report, "mill"]], route);
        assert.is(
          (await call(callerOf(broken, { authorization: `Bearer ${world.logins[role].token}` }))).status,
          500,
          route,
        );
      }
    }));

  test("a delivery's sums are logged only if they are those of one street, and older rewards are hidden", (region) =>
    withSteeredRegion(region, async (world) => {
      await delivered(world, "mill", "weir");
      const get = (query: string) =>
        world.logins.supplier.get<DeliveryReport>(`/deployments/1/delivery?${query}`);
      assert.equal(await addedBy(world, () => get("limit=0")), []);
      assert.equal(await addedBy(world, () => get("limit=1").then(() => get("offset=1"))), [
        ["supplier", "delivery", 2],
      ]);
      const [mill = 0, weir = 0] = world.streets.map(({ chainId }) => streetIdOf(chainId));
      await region.database.query("update street_interval set is_public = null where street_id = $1", [mill]);
      const { sum, streets } = (await get("")).body;
      assert.equal(
        [streets[0]?.rewardsMicro, sum.rewardsMicro, sum.rewardsHiddenWh],
        ["0", streets[1]?.rewardsMicro, streets[0]?.deliveredWh],
      );
      assert.match(
        (await world.run("supplier", "delivery 1")).out,
        /mill .* hidden\n[\s\S]*north .* at least 0\.\d+\n.*kWh are hidden to protect households/,
      );
      assert.match((await world.run("supplier", "delivery 1 --csv")).out, /mill,.*,0,0,0,,[1-9]\d*,0\r\n/);
      await region.database.query("delete from street_interval where street_id = $1 and at >= $2", [
        weir,
        new Date(region.now() - 900_000),
      ]);
      assert.equal(await addedBy(world, () => get("limit=0")), [["supplier", "delivery", "mill"]]);
    }));

  test("a street is logged if it is alone in a quarter hour of the supplier's report", async (region) => {
    const streets = [await addedStreet(region, "a"), await addedStreet(region, "b")];
    const supplier = await loginAs(region, "supplier");
    const logged = async (hours: number, uploading: number) => {
      await runUntil(region, TEST_START_MS + hours * HOUR_MS, ...streets.slice(0, uploading));
      await recomputePending(region);
      return (await supplier.get<SupplierReport>("/reports/supplier")).body.loggedAreas;
    };
    assert.equal([await logged(1, 2), await logged(2, 1), await logged(3, 2)], [[], ["north"], []]);
  });

  test("a deployment for 10,000 streets is one entry, whose streets can be listed", async (region) => {
    const first = streetIdOf((await addedStreet(region, "first")).chainId);
    await region.database.query(
      `insert into street (street_id, chain_id, name, area, mode, interval_ms, started_at, genesis, epoch, added_at, grid_admin_key, regulator_key)
       select id, chain_id, 'street-' || id, 'area-' || id % 100, mode, interval_ms, started_at, '', epoch, added_at, '', ''
       from street, generate_series(1, 10000) as id`,
    );
    const supplier = await loginAs(region, "supplier");
    const admin = await loginAs(region, "grid-admin");
    const times = { from: "2027-03-02T16:00:00.000Z", to: "2027-03-02T17:00:00.000Z" };
    for (const page of [0, 1, 0, 2, 3, 4])
      await logDeploymentAccess(
        region,
        supplier.login,
        "estimate",
        times,
        Array.from({ length: 2_000 }, (_, at) => 2_000 * page + at + 1),
      );
    await logDeploymentAccess(
      region,
      supplier.login,
      "estimate",
      { ...times, to: "2027-03-02T18:00:00.000Z" },
      [first],
    );
    const entriesOf = async (caller: Caller, query = "") =>
      (await caller.get<AccessLog>(`/reports/access?${query}`)).body.entries;
    const counts = async (caller: Caller, query = "") =>
      (await entriesOf(caller, query)).map(({ streetCount }) => streetCount);
    const [newest, { id } = { id: 0 }] = await entriesOf(admin);
    assert.equal([await counts(admin), await counts(admin, `before=${newest?.id}`)], [[1, 10_000], [10_000]]);
    assert.equal(await counts(admin, `street=${streetIdText(7)}`), [1]);
    const local = await loginAs(region, "grid-admin", ["area-7"]);
    assert.equal([await counts(local), (await counts(local, `entry=${id}&limit=500`)).length], [[100], 100]);
    assert.match(
      (await regionCommand(region, admin, ["report", "access"])).out,
      `read 10000 streets\n  report  estimate, 2027-03-02 17:00:00 to 2027-03-02 18:00:00\n  add --entry ${id} to list`,
    );
    assert.match(
      (await regionCommand(region, local, ["report", "access", "--entry", `${id}`])).out,
      /read street-\d*7 /,
    );
  });
}
