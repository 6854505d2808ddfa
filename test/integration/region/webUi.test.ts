/** Signs in to the region's web UI as each role in Chromium, and compares the screens with the API. */
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { enclose } from "../../../agent/core/membership/enclosure.ts";
import { migrate } from "../../../agent/region/database/migrate.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import type { AreaStatementPage } from "../../../agent/region/exchange/exchangeApi.ts";
import { SESSION_MS } from "../../../agent/region/logins/sessions.ts";
import { ROLES } from "../../../agent/region/region.ts";
import type { AccessLog, RegulatorReport, SupplierReport } from "../../../agent/region/reports/reportsApi.ts";
import type { DeliveryReport } from "../../../agent/region/steering/api.ts";
import type { ForkEvidence, StreetList } from "../../../agent/region/streets/streetsApi.ts";
import { Chromium, type Tab } from "../../support/browser/chromium.ts";
import { DESK, PHONE, pageFlaws } from "../../support/browser/pageFlaws.ts";
import { edsoArguments, usageFault } from "../../support/commands/commandLines.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { loginAs } from "../../support/region/regionApi.ts";
import { type SteeredRegion, steeredRegion } from "../../support/region/steeredRegion.ts";
import { emptyRegion, testStreet } from "../../support/region/testRegion.ts";
import { fillRegion, MARKUP_NAME, type ServedUi, serveUi } from "../../support/region/uiRegion.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const WHAT = "the region's web UI";
const MARCH = "from=2027-03-01&to=2027-04-01";
const PREFIXES: Readonly<Record<string, number>> = { k: 1e3, M: 1e6 };

let world: SteeredRegion;
let served: ServedUi;
let browser: Chromium;
const closers: (() => Promise<unknown>)[] = [];
const test = suite(WHAT);

test.before(async () => {
  const cluster = await new PostgresCluster().start();
  closers.push(() => cluster.remove());
  const database = await openPostgres(cluster.url);
  closers.push(() => database.close());
  await migrate(database);
  world = await steeredRegion(await emptyRegion(database), await mkdtemp(join(cluster.directory, "files-")));
  await fillRegion(world);
  [served, browser] = [await serveUi(world), await Chromium.start()];
  closers.push(served.close, () => browser.close());
});
test.after(async () => {
  for (const close of closers.reverse()) await close();
});

test("the GridAdmin sees what needs attention, pages and searches the streets, and a name stays text", async () => {
  const { token, get } = world.logins["grid-admin"];
  const tab = await signedIn(token);
  await tab.sees("1–25 of 27");
  await tab.sees("Show all 25");
  const { counts, streets } = (await get<StreetList>("/streets?filter=attention")).body;
  const shown = await Promise.all(
    ["Streets", "Running", "Stopped", "Forked", "Never uploaded"].map((name) => tile(tab, name)),
  );
  assert.equal(shown.map(Number), [27, 2, 1, 1, counts["never-uploaded"]]);
  assert.match(await textOf(tab, "#attention"), /Forked: 1\s+Stopped: 1\s+Never uploaded: 23/);
  assert.equal(await tileRows(tab), [3, 3]);
  const forked = streets.find(({ name }) => name === "twins")!;
  assert.match(await textOf(tab, "#attention"), `edso region street fork ${forked.id}`);
  await tab.evaluate(`document.querySelector('[aria-label="Next page"]').click()`);
  await tab.sees("26–27 of 27");
  assert.is((await saved(tab, "#streets")).trim().split("\r\n").length, 1 + 27);
  await tab.fill("Search for a street", "<b>co");
  await settled(tab, `document.querySelectorAll("#streets tbody tr").length === 1`);
  // The browser is in New York. The street ended at noon in Berlin.
  assert.match(
    await textOf(tab, "#streets tbody"),
    `${MARKUP_NAME}\tsouth\t\nStopped\n\t48\t1\t1 Mar 2027, 12:00`,
  );
  assert.equal(await tab.evaluate(`[document.images.length, window.ran ?? null]`), [0, null]);
  assert.equal(await pageFlaws(tab), []);
  await tab.press("twins", "#attention a");
  const { forks } = (await get<ForkEvidence>(`/streets/${forked.id}/fork`)).body;
  await tab.sees(forks[0]!.otherHash);
  assert.equal(JSON.parse(await saved(tab, "#forks")).forks, forks);
  await tab.press("Streets", ".tabs a");
  await tab.sees("1–25 of 27");
  await tab.press("Deployments", ".tabs a");
  await tab.press("1 · Supplier's key");
  await settled(tab, `document.querySelectorAll("#deployment .badge.well").length === 2`);
  await leave(tab);
});

test("the browser removes the members' names from a genesis file, and sends no other file", async () => {
  const tab = await signedIn(world.logins["grid-admin"].token, "streets/add?area=east");
  const { genesisFile } = await testStreet("added");
  const path = join(world.directory, "genesis.cbor");
  await writeFile(path, "a list of households");
  await tab.selectFile("genesis.cbor", path);
  const sent = served.posted.length;
  await tab.press("Add the street");
  await tab.sees("This is not a valid genesis file");
  assert.is(served.posted.length, sent);
  await writeFile(`${path}.2`, enclose(genesisFile, new TextEncoder().encode("the encrypted names")));
  await tab.selectFile("genesis.cbor", `${path}.2`);
  await tab.press("Add the street");
  await tab.sees("The street was added.");
  await tab.sees("added · east");
  assert.is(
    JSON.parse(served.posted.at(-1)!).streets[0].genesis,
    Buffer.from(genesisFile).toString("base64"),
  );
  await leave(tab);
});

test("the Regulator's figures and CSV files equal the API, and days without totals are gaps", async () => {
  const { token, get } = world.logins.regulator;
  const tab = await signedIn(token, "energy?area=north");
  await tab.sees("Energy mix against target");
  const { total, days } = (await get<RegulatorReport>(`/reports/regulator?area=north&${MARCH}`)).body;
  const figures = total.figures!;
  isShownAs(await tile(tab, "Consumed"), figures.consumedWh);
  isShownAs(await tile(tab, "Traded locally"), figures.tradedWh);
  isShownAs(await tile(tab, "Mean price"), Number(figures.prices!.meanMicroPerKwh) / 1e6);
  const solar = figures.mix.find(({ fuel }) => fuel === "solar")!;
  assert.match(await textOf(tab, "#mix tbody tr"), `\t${(solar.permille / 10).toFixed(1)}%\t45.0%`);
  const rows = (await saved(tab, "#co2")).split("\r\n").map((line) => line.split(","));
  assert.equal(rows[2], [
    "2027-03-02T00:00:00+01:00",
    "2027-03-03T00:00:00+01:00",
    `${days[1]!.figures!.co2.grams}`,
    "1.000000",
  ]);
  assert.equal(rows[28], ["2027-03-28T00:00:00+01:00", "2027-03-29T00:00:00+02:00", "", ""]);
  assert.equal(await pageFlaws(tab), []);
  await tab.choose("Area", "south");
  await settled(tab, `document.querySelector(".legend .gap") !== null`);
  const pieces = (name: string) =>
    `document.querySelector("#co2 path.${name}").getAttribute("d").split("M").length - 1`;
  assert.equal(await tab.evaluate(`[${pieces("area")}, ${pieces("gap")}]`), [1, 2]);
  await leave(tab);
});

test("one street is shown only after a reason, and each confirmed request is logged once", async () => {
  const { token, get } = world.logins.regulator;
  const logged = async () =>
    (await get<AccessLog>("/reports/access")).body.entries.flatMap(({ reason }) => reason ?? []);
  const tab = await signedIn(token, "energy/streets?search=mill");
  await tab.press("mill");
  await tab.fill("Reason", "short");
  await tab.press("Log and show");
  await tab.sees("at least 10 characters");
  await tab.fill("Reason", "Complaint <i>17</i>");
  await tab.press("Log and show");
  await tab.sees("This request was logged.");
  await tab.evaluate(`document.dispatchEvent(new Event("visibilitychange"))`);
  // The key redraws the page before the browser announces the new URL.
  await tab.evaluate(`location.hash += "?period=week";
    document.querySelector(".plot").dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" }))`);
  await tab.sees("Log and show the figures");
  await tab.press("Access log");
  await tab.sees("Complaint <i>17</i>");
  assert.equal(await logged(), ["Complaint <i>17</i>"]);
  await leave(tab);
});

test("the supplier reads the load with the keyboard, and sees its deficit, the delivery and the exchange", async () => {
  const { token, get } = world.logins.supplier;
  const tab = await signedIn(token, "load?area=north");
  await tab.sees("Mean power by quarter hour");
  const query = "area=north&from=2027-03-03&to=2027-03-05";
  const { quarterHours } = (await get<SupplierReport>(`/reports/supplier?${query}`)).body;
  isShownAs(
    await tile(tab, "Feed-in"),
    quarterHours.reduce((sum, { feedIn }) => sum + (feedIn.estimatedWh ?? 0), 0),
  );
  // The quarter hours that lie ahead are not missing.
  assert.is(await tile(tab, "Coverage"), "100.0%");
  assert.not.match(await textOf(tab, ".legend"), "No data");
  await tab.evaluate(
    `document.querySelector(".plot").dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight" }))`,
  );
  const said: string = await tab.evaluate(`document.querySelector(".plot").ariaValueText`);
  assert.match(said, /^3 Mar, 00?:00\s?–\s?00?:15 · Coverage 100.0%/);
  isShownAs(/Residual load (\S+\s\w+)/.exec(said)![1]!, 4 * quarterHours[0]!.residualLoad.estimatedWh!);
  await tab.press("Show as a table");
  await settled(tab, `document.querySelectorAll("#load tbody tr").length === 192`);
  assert.is(await saved(tab, "#load"), (await get(`/reports/supplier.csv?${query}`)).text);
  await tab.press("Deficits");
  await settled(tab, `document.querySelector("#deficit td") !== null`);
  const { sum } = (await get<DeliveryReport>("/deployments/3/delivery")).body;
  assert.ok(sum.deliveredWh > 0);
  isShownAs(await textOf(tab, "#deficit td:last-child"), sum.deliveredWh);
  await tab.press("2 Mar", "#feed-in a");
  await tab.sees("By quarter hour");
  isShownAs(await tile(tab, "Delivered"), sum.deliveredWh);
  await tab.press("Exchange");
  await tab.sees("The streets receive");
  const statement = (await get<AreaStatementPage>("/exchange/areas/north/months/2027-03")).body;
  assert.is(
    await tile(tab, "The streets receive"),
    `€${(Number(statement.streetsMicroCoins) / 1e6).toFixed(2)}`,
  );
  await leave(tab);
});

test("every command that a screen shows is valid", async () => {
  const { streets } = (await world.logins["grid-admin"].get<StreetList>("/streets?search=mill")).body;
  const views = {
    "grid-admin": [
      "streets",
      "streets/add",
      "deployments",
      `exchange/${streets[0]!.id}?area=north&month=2027-03`,
    ],
    regulator: ["deployments", "requests", "exchange"],
    supplier: ["requests"],
  };
  for (const role of ROLES) {
    const tab = await signedIn(world.logins[role].token, "none");
    for (const view of views[role]) {
      await tab.sees("Page not found");
      await tab.evaluate(`location.hash = "#/${view}"`);
      await settled(tab, `document.querySelector("code") !== null`);
      const shown = `[...document.querySelectorAll("code")].map((code) => code.textContent).join("\\n")`;
      for (const words of edsoArguments(await tab.evaluate(shown)))
        assert.is(await usageFault(words), null, words.join(" "));
      await tab.evaluate(`location.hash = "#/none"`);
    }
    await leave(tab);
  }
});

test("another area starts at its own month and first page, and a way back keeps the month", async () => {
  const tab = await signedIn(world.logins["grid-admin"].token, "exchange?area=north");
  await tab.press("mill");
  await tab.press("Exchange", ".back");
  await tab.sees("The streets receive");
  assert.is(await tab.evaluate("location.hash"), "#/exchange?area=north&month=2027-03");
  await tab.choose("Area", "south");
  await tab.sees("This area has no exchange");
  assert.is(await tab.evaluate("location.hash"), "#/exchange?area=south");
  await tab.evaluate(`location.hash = "#/requests?deficitsPage=2"`);
  await tab.sees("Feed-in requests");
  await tab.choose("Area", "north");
  assert.is(await tab.evaluate("location.hash"), "#/requests?area=north");
  await leave(tab);
});

test("a German phone in dark mode has no flaw, and gets CSV files with semicolons", async () => {
  const tab = await signedIn(world.logins.regulator.token, "energy", { ...PHONE, scheme: "dark" }, "de-DE");
  await tab.sees("Energiemix und Ziel");
  assert.match(await saved(tab, "#prices", "edso-prices-2027-03-01-2027-04-01.csv"), /\+01:00;0,\d+;/);
  assert.equal(await pageFlaws(tab), []);
  await leave(tab);
});

test("a wrong token, another's area, an outage and an expired session are each explained", async () => {
  const { token } = await loginAs(world.region, "supplier", ["north"]);
  const tab = await signedIn("wrong", "load?area=south&period=week");
  await tab.sees("This token is not valid");
  await tab.fill("Token", token);
  await tab.type("Enter");
  await tab.sees("Your login may not see this area");
  await tab.choose("Area", "north");
  await tab.sees("Mean power by quarter hour");
  served.isDown = true;
  await tab.evaluate(`document.dispatchEvent(new Event("visibilitychange"))`);
  await tab.sees("The service does not answer. Check your connection. The figures below may be out of date.");
  served.isDown = false;
  world.region.clock.nowMs += SESSION_MS + 1;
  await tab.press("Try again");
  await tab.sees("Your session has ended");
  assert.not.match(await textOf(tab, "body"), "Residual load");
  await tab.type(token, "Enter");
  await tab.sees("Mean power by quarter hour");
  assert.is(await tab.evaluate("location.hash"), "#/load?area=north&period=week");
  await tab.press("Sign out");
  await tab.sees("Your login decides");
  assert.is(await tab.evaluate(`fetch("/api/v1/session").then(({ status }) => status)`), 401);
  await tab.close();
});

async function signedIn(token: string, view = "", look = DESK, locale = "en-GB"): Promise<Tab> {
  const tab = await browser.open(`${served.url}/#/${view}`, look, { locale, timezoneId: "America/New_York" });
  await tab.fill("Token", token);
  await tab.type("Enter");
  return tab;
}

/** Checks that the tab has used only the service, and that only its first request, without a session, has failed. */
async function leave(tab: Tab): Promise<void> {
  assert.equal(
    tab.faults.filter((fault) => !/401.*\/session$/.test(fault)),
    [],
  );
  assert.equal(
    [...tab.requested].filter((origin) => origin !== "null"),
    [served.url],
  );
  await tab.close();
}

function textOf(tab: Tab, selector: string): Promise<string> {
  return tab.evaluate(`document.querySelector(${JSON.stringify(selector)}).innerText`);
}

function tile(tab: Tab, name: string): Promise<string> {
  return tab.evaluate(
    `[...document.querySelectorAll(".tiles dt")].find((each) => each.innerText === "${name}").nextSibling.innerText`,
  );
}

/** Returns the number of tiles in each row of a window that is 1,200 pixels wide. */
async function tileRows(tab: Tab): Promise<readonly number[]> {
  await tab.look({ width: 1_200, height: 900 });
  const rows = await tab.evaluate(
    `Object.values(Object.groupBy(document.querySelector(".tiles").children, (one) => one.offsetTop)).map((row) => row.length)`,
  );
  await tab.look(DESK);
  return rows;
}

/** Waits until a condition holds and nothing is loading. */
function settled(tab: Tab, condition: string): Promise<void> {
  return tab.waitsFor(`${condition} && document.querySelector('[aria-busy="true"]') === null`);
}

/** Presses the download button of a section, and returns the text of the saved file. */
async function saved(tab: Tab, section: string, expectedName?: string): Promise<string> {
  await tab.press("", `${section} .download`);
  const path = await tab.saveDownload(world.directory);
  if (expectedName !== undefined) assert.is(basename(path), expectedName);
  return readFile(path, "utf8");
}

/** Checks that a figure such as "1.25 MWh" is a value in the base unit, rounded to the digits that it shows. */
function isShownAs(text: string, value: number): void {
  const [, whole = "", decimals = "", prefix = ""] = /(\d+)\.?(\d*)\s?([kM]?)/.exec(text) ?? [];
  assert.is(
    `${whole}${decimals && "."}${decimals}`,
    (value / (PREFIXES[prefix] ?? 1)).toFixed(decimals.length),
    `${text} for ${value}`,
  );
  assert.ok(whole.length + decimals.length >= 3, `${text} has too few digits`);
}

if (hasPostgres(WHAT) && hasPrograms(WHAT, "chromium")) test.run();
