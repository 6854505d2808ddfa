/** The reports' routes and commands: the forecast, roles and areas, the access log, and CSV. */
import * as assert from "uvu/assert";
import { streetIdOf, streetIdText } from "../../../../agent/region/region.ts";
import type {
  AccessLog,
  RegulatorReport,
  SupplierReport,
} from "../../../../agent/region/reports/reportsApi.ts";
import { recomputePending } from "../../../../agent/region/reports/sums/recompute.ts";
import { simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { TEST_SETTINGS, TEST_START_MS, type TestRegion } from "../../../support/region/testRegion.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;
const HOURLY = { intervalMs: HOUR_MS, policy: simulatedPolicy(TEST_SETTINGS, TEST_START_MS, HOUR_MS) };
const REASON = "Complaint 17 about prices";

/** Two streets in the north and one in the south have run until noon of the first day. */
async function threeStreets(region: TestRegion) {
  const streets = [];
  for (const [name, area] of [
    ["oak", "north"],
    ["elm", "north"],
    ["ash", "south"],
  ] as const)
    streets.push(await addedStreet(region, name, area, HOURLY));
  await runUntil(region, TEST_START_MS + 12 * HOUR_MS, ...streets);
  await recomputePending(region);
  const [oak = "", , ash = ""] = streets.map(({ chainId }) => streetIdText(streetIdOf(chainId)));
  return { streets, oak, ash };
}

export function reportTests(test: RegionTest): void {
  test("a missing street is estimated, and too many make the load unknown", async (region) => {
    const { streets } = await threeStreets(region);
    await runUntil(region, region.now() + HOUR_MS, ...streets.slice(1));
    await runUntil(region, region.now() + HOUR_MS, ...streets.slice(2));
    await recomputePending(region);
    const { quarterHours } = (
      await (await loginAs(region, "supplier")).get<SupplierReport>("/reports/supplier")
    ).body;
    const [three, two, one, none] = [44, 48, 52, 56].map((place) => quarterHours[place]!);
    assert.is(quarterHours.length, 192);
    assert.equal(
      [three, two, one, none].map((load) => load?.coverage.coveredPermille),
      [1_000, 666, 333, 0],
    );
    assert.ok(two!.feedIn.provenWh! > 0 && one!.feedIn.provenWh! > 0);
    assert.equal(
      [three, two, one, none].map((load) => load?.feedIn.estimatedWh),
      [three?.feedIn.provenWh, Math.round(1.5 * two!.feedIn.provenWh!), null, null],
    );
    assert.equal(none?.residualLoad, { provenWh: null, estimatedWh: null, forecastWh: null });
  });

  test("a forecast uses only earlier days, and its stated error is that of the forecasts that were shown", async (region) => {
    const street = await addedStreet(region, "oak", "north", HOURLY);
    const supplier = await loginAs(region, "supplier");
    const get = async (query = "") => (await supplier.get<SupplierReport>(`/reports/supplier${query}`)).body;
    const shown = { sameDay: [] as number[], nextDay: [] as number[] };
    for (let day = 3; day <= 11; day++) {
      await runUntil(region, TEST_START_MS + day * DAY_MS, street);
      await recomputePending(region);
      const forecasts = (await get()).quarterHours.map(({ residualLoad }) => residualLoad.forecastWh!);
      if (day >= 4 && day <= 10) shown.sameDay.push(...forecasts.slice(0, 96));
      if (day <= 9) shown.nextDay.push(...forecasts.slice(96));
    }
    const past = (await get("?from=2027-03-03&to=2027-03-12")).quarterHours.map(
      ({ residualLoad }) => residualLoad,
    );
    assert.equal(
      past.slice(192).map(({ forecastWh }) => forecastWh),
      shown.sameDay,
    );
    const came = past.map(({ provenWh }) => provenWh!);
    const error = (values: readonly number[]) =>
      Math.round(came.slice(192).reduce((sum, wh, place) => sum + Math.abs(wh - values[place]!), 0) / 672);
    const { forecastError } = await get();
    assert.equal([forecastError.from, forecastError.to], ["2027-03-05", "2027-03-12"]);
    for (const [lead, naive] of [
      ["sameDay", came.slice(96)],
      ["nextDay", came],
    ] as const)
      assert.equal(forecastError[lead].residualLoad, {
        quarterHours: 672,
        meanWh: error(came.map(() => 0)),
        meanAbsoluteErrorWh: error(shown[lead]),
        naiveMeanAbsoluteErrorWh: error(naive),
      });
    const { meanWh, meanAbsoluteErrorWh } = forecastError.sameDay.residualLoad!;
    assert.ok(meanAbsoluteErrorWh > 0 && meanAbsoluteErrorWh < meanWh / 4);
  });

  test("a login gets only its own reports and areas, and bad input is named", async (region) => {
    const { oak, ash } = await threeStreets(region);
    const north = await loginAs(region, "regulator", ["north"]);
    const all = await loginAs(region, "regulator");
    const supplier = await loginAs(region, "supplier", ["north"]);
    const admin = await loginAs(region, "grid-admin");
    assert.equal((await north.get<RegulatorReport>("/reports/regulator")).body.areas, ["north"]);
    for (const [caller, path, code] of [
      [north, "regulator.csv?area=north,south", "REGION_AREA_FORBIDDEN"],
      [north, "access?area=south", "REGION_AREA_FORBIDDEN"],
      [supplier, "supplier?area=south", "REGION_AREA_FORBIDDEN"],
      [supplier, "regulator", "REGION_ROLE_FORBIDDEN"],
      [supplier, "access", "REGION_ROLE_FORBIDDEN"],
      [admin, "supplier.csv", "REGION_ROLE_FORBIDDEN"],
      [all, "streets.csv", "REGION_ROLE_FORBIDDEN"],
      [all, "regulator?area=nort", "REGION_AREA_UNKNOWN"],
      [all, "regulator?from=2027-02-30", "REGION_BAD_REQUEST"],
      [all, "regulator?from=2027-03-01&to=2027-03-01", "REGION_BAD_REQUEST"],
      [all, "regulator?from=2025-01", "REGION_BAD_REQUEST"],
      [supplier, "supplier?from=2027-01&to=2027-03", "REGION_BAD_REQUEST"],
      [supplier, "supplier?from=2027-03-03", "REGION_BAD_REQUEST"],
    ] as const)
      assert.is((await caller.get(`/reports/${path}`)).code, code, path);
    for (const [caller, street, reason, code] of [
      [north, ash, REASON, "REGION_AREA_FORBIDDEN"],
      [north, "0".repeat(13), REASON, "REGION_STREET_UNKNOWN"],
      [north, oak, "x           ", "REGION_BAD_REQUEST"],
      [admin, oak, REASON, "REGION_ROLE_FORBIDDEN"],
    ] as const)
      assert.is((await caller.post("/reports/street", { street, reason })).code, code);
    assert.equal((await admin.get<AccessLog>("/reports/access")).body.entries, []);
  });

  test("every look at one street is logged, also through an area that has no other", async (region) => {
    const { oak } = await threeStreets(region);
    const regulator = await loginAs(region, "regulator");
    const supplier = await loginAs(region, "supplier");
    const admin = await loginAs(region, "grid-admin");
    const north = await loginAs(region, "grid-admin", ["north"]);
    const logged = async (query = "") =>
      (await regulator.get<RegulatorReport>(`/reports/regulator${query}`)).body.loggedAreas;
    assert.equal(
      [await logged("?area=north"), await logged(), await logged("?area=south")],
      [[], ["south"], ["south"]],
    );
    await supplier.get("/reports/supplier.csv");
    await regulator.post("/reports/street", { street: oak, reason: REASON });
    await regulator.post("/reports/street.csv", { street: oak, reason: REASON, by: "interval" });
    const first = (await admin.get<AccessLog>("/reports/access?limit=3")).body;
    const second = (await regulator.get<AccessLog>(`/reports/access?before=${first.next}`)).body;
    assert.equal(
      [...first.entries, ...second.entries].map(({ login, report, street, reason }) => [
        login,
        report,
        street.name,
        reason,
      ]),
      [
        ["regulator", "street-intervals", "oak", REASON],
        ["regulator", "street-days", "oak", REASON],
        ["supplier", "supplier", "ash", null],
        ["regulator", "regulator", "ash", null],
      ],
    );
    await admin.delete(`/streets/${oak}`);
    assert.equal((await north.get<AccessLog>("/reports/access")).body.entries, first.entries.slice(0, 2));
  });

  test("the commands print what the routes send, and users' text stays text", async (region) => {
    const { oak } = await threeStreets(region);
    const regulator = await loginAs(region, "regulator");
    const supplier = await loginAs(region, "supplier");
    const admin = await loginAs(region, "grid-admin");
    await admin.patch(`/streets/${oak}`, { name: "=1+1" });
    await regionCommand(region, regulator, [
      "report",
      "street",
      "=1+1",
      "--reason",
      "@SUM(A1) \u001b[2J\nforged",
    ]);
    const csv: Record<string, string> = {};
    for (const [party, name] of [
      [regulator, "regulator"],
      [supplier, "supplier"],
      [admin, "streets"],
      [admin, "access"],
    ] as const) {
      const { out } = await regionCommand(region, party, ["report", name, "--separator", ";"]);
      assert.is((await party.get(`/reports/${name}.csv?separator=semicolon`)).text, `\ufeff${out}`);
      csv[name] = out;
    }
    assert.match(csv.streets!, ";'=1+1;north;running;");
    assert.match(csv.access!, ";'@SUM(A1) \\u{1b}[2J\\u{a}forged;1;;\r\n");
    assert.match(csv.regulator!, /\n2027-03-01;no;3;3;0;100,0;0,0;.*;0,070000;0,260000;/);
    assert.match(csv.supplier!, "\n2027-03-02T22:45:00.000Z;2027-03-02 23:45:00;no;0;3;0;0,0;0,0;;;");
    const { out } = await regionCommand(region, admin, ["report", "access", "--street", oak]);
    assert.match(out, "reason  @SUM(A1) \\u{1b}[2J\\u{a}forged\n");
    const json = await regionCommand(region, regulator, [
      "report",
      "regulator",
      "--area",
      "north",
      "--area",
      "south",
      "--json",
    ]);
    assert.equal(json.json(), (await regulator.get("/reports/regulator")).body);
  });
}
