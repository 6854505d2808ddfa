/** The GridAdmin adds, lists, changes and removes streets. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { MIGRATIONS } from "../../../../agent/region/database/migrations.ts";
import { storedFigures } from "../../../../agent/region/service/storedFigures.ts";
import { simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import type { StreetList } from "../../../../agent/region/streets/streetsApi.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { testEnrolment, testGenesis } from "../../../support/ledger/chainBuilder.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand, sendTo } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { storedRows } from "../../../support/region/storedRows.ts";
import { TEST_SETTINGS, TEST_START_MS, type TestRegion } from "../../../support/region/testRegion.ts";

const HOUR_MS = 3_600_000;

export function streetTests(test: RegionTest): void {
  test("genesis files are added without their names, and a forged one is refused", adds);
  test("each street has a condition, and the list is filtered and paged", lists);
  test("a login changes and removes only the streets of its areas", changes);
}

async function adds(region: TestRegion) {
  const admin = await loginAs(region, "grid-admin");
  const genesis = testGenesis([testEnrolment("dep1")]);
  const full = encodeGenesis({ ...genesis, enclosure: Buffer.from("the encrypted names") });
  const forged = { ...genesis, body: { ...genesis.body, termMax: 5 } };
  const sent: string[] = [];
  const send: ReturnType<typeof sendTo> = (outgoing) => {
    sent.push(JSON.parse(Buffer.from(outgoing.body ?? []).toString()).streets[0].genesis);
    return sendTo(region)(outgoing);
  };
  await withTemporaryDirectory(async (directory) => {
    const good = join(directory, "good");
    const bad = join(directory, "bad");
    await Promise.all([writeFile(good, full), writeFile(bad, encodeGenesis(forged))]);
    const run = await regionCommand(region, admin, ["street", "add", "--area", "north", good, bad, good], {
      send,
    });
    assert.is(run.code, "BAD_SIGNATURE");
    assert.match(run.out, /^Added test-street .*\nRefused .*bad: .*\nAlready added: test-street/);
  });
  assert.equal(sent, [Buffer.from(encodeGenesis(genesis)).toString("base64")]);
  await failsWith(() => addStreet(region, { genesis: full, area: "south" }), "REGION_STREET_EXISTS");
  await regionCommand(region, admin, ["street", "remove", "test-street", "--yes"]);
  await addStreet(region, { genesis: full, area: "south" });
  assert.equal(await region.database.query("select length(genesis) from street"), [
    { length: encodeGenesis(genesis).length },
  ]);
}

async function lists(region: TestRegion) {
  const policy = simulatedPolicy({ ...TEST_SETTINGS, currency: "CHF" }, TEST_START_MS);
  const swiss = await addedStreet(region, "alder", "south", { policy });
  const birch = await addedStreet(region, "birch");
  await runUntil(
    region,
    TEST_START_MS + 10_000,
    await addedStreet(region, "cedar", "north", { intervalMs: 2_000 }),
  );
  await addedStreet(region, "elm");
  const admin = await loginAs(region, "grid-admin");
  const list = async (query = "") => (await admin.get<StreetList>(`/streets?${query}`)).body;
  const conditions = async () => (await list()).streets.map(({ condition }) => condition).join();
  region.clock.nowMs += 6_000;
  assert.is(await conditions(), "never-uploaded,never-uploaded,running,never-uploaded");
  region.clock.nowMs += 1;
  assert.is((await list("filter=stopped")).streets[0]?.name, "cedar");
  await region.database.query(
    "update street set protocol_version = 1, totals_fault = 'old-protocol' where name = 'cedar'",
  );
  assert.match(
    (await regionCommand(region, admin, ["street", "show", "cedar"])).out,
    /edso doctor.*\n.*has no totals/,
  );
  assert.equal((await storedFigures(region)).backlog, { "street-days": 1, "area-days": 0 });
  await runUntil(region, TEST_START_MS + HOUR_MS, swiss, birch);
  assert.is(await conditions(), "running,running,stopped,never-uploaded");
  const { streets, total, counts } = await list("filter=attention&offset=1&limit=1");
  assert.equal([streets.map(({ name }) => name), total, counts.all, counts.running], [["cedar"], 3, 4, 2]);
  assert.equal(
    [(await list("search=IRC")).total, (await list("search=%25")).total, (await list("area=south")).total],
    [1, 0, 1],
  );
  const [row] = await storedRows(region.database, swiss);
  assert.equal([row?.price, row?.measured], [undefined, 20]);
  assert.match(
    (await regionCommand(region, admin, ["street", "list"])).out,
    /alder +south .* running, uses CHF/,
  );
}

async function changes(region: TestRegion) {
  const birch = await addedStreet(region, "birch");
  const elm = await addedStreet(region, "elm", "south");
  await runUntil(region, TEST_START_MS + HOUR_MS, birch, elm);
  const admin = await loginAs(region, "grid-admin");
  const local = await loginAs(region, "grid-admin", ["north"]);
  const street = async (party: typeof admin, ...words: string[]) =>
    (await regionCommand(region, party, ["street", ...words])).code;
  const id = birch.chainId.slice(0, 13);
  const path = `/streets/${elm.chainId.slice(0, 13)}`;
  const refused = [
    local.get(path),
    local.delete(path),
    local.patch(path, { area: "north" }),
    local.get(`${path}/fork`),
    local.post(`${path}/fork`, { keep: "other" }),
    local.get("/streets?area=south"),
  ];
  for (const { code } of await Promise.all(refused)) assert.is(code, "REGION_AREA_FORBIDDEN");
  assert.is((await local.get<StreetList>("/streets")).body.counts.all, 1);
  assert.is((await (await loginAs(region, "regulator")).delete(path)).code, "REGION_ROLE_FORBIDDEN");
  assert.is(await street(local, "change", "birch", "--area", "south"), "REGION_AREA_FORBIDDEN");
  assert.is(await street(admin, "change", "birch", "--name", "a\u001b[2J"), "REGION_BAD_REQUEST");
  assert.is(await street(admin, "change", "birch", "--name", "elm", "--area", "south"), null);
  assert.is(await street(admin, "show", "elm"), "REGION_STREET_AMBIGUOUS");
  assert.is(await street(admin, "remove", id), "CLI_USAGE");
  assert.is(await street(admin, "remove", id, "--yes"), null);
  assert.is(await street(admin, "show", id), "REGION_STREET_UNKNOWN");
  for (const table of MIGRATIONS.flatMap(({ byStreet }) => byStreet).filter((name) =>
    name.startsWith("street"),
  ))
    assert.equal(
      await region.database.query(`select from ${table} where street_id = $1`, [Number.parseInt(id, 16)]),
      [],
      table,
    );
  assert.is((await storedRows(region.database, elm)).length, 4);
}
