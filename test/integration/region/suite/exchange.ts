/** The exchange between streets, from the Regulator's terms to closed and corrected statements. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { StatementFile } from "../../../../agent/core/exchange/statementFile.ts";
import type { Queries } from "../../../../agent/region/database/database.ts";
import type { AreaStatementPage, MonthList } from "../../../../agent/region/exchange/exchangeApi.ts";
import { noteChanges } from "../../../../agent/region/exchange/members.ts";
import { EXCHANGE_JOB, settleExchange } from "../../../../agent/region/exchange/settleExchange.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { rewind } from "../../../../agent/region/ingest/rewind.ts";
import { streetIdOf, streetIdText } from "../../../../agent/region/region.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import { type StreetPlan, simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { changeStreet, removeStreet } from "../../../../agent/region/streets/changeStreet.ts";
import { lockStreet, saveStreet } from "../../../../agent/region/streets/storedStreet.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { addedStreet, runUntil, syncStreet } from "../../../support/region/addedStreet.ts";
import { BERLIN, checkWithBlocks, MARCH_TERMS, settledFor } from "../../../support/region/exchangeSteps.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import { regionCommand } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { TEST_SETTINGS, type TestRegion } from "../../../support/region/testRegion.ts";

const NORTH = "/exchange/areas/north";
const START_MS = BERLIN.instantOf("2027-03-31 18:00");
const END_MS = BERLIN.instantOf("2027-04-01 02:00");
const HOMES = { households: 20, solarW: 0, windW: 0, hydroW: 0, biogasW: 0, reserveW: 0 };

const idOf = ({ chainId }: SimulatedStreet) => streetIdOf(chainId);

function rewindTo(region: TestRegion, street: SimulatedStreet, height: number): Promise<void> {
  return region.database.transaction(async (queries) => {
    const stored = await lockStreet(queries, idOf(street));
    if (stored !== null) await saveStreet(queries, await rewind(region, queries, stored, height));
  });
}

/** A mill that always feeds in too little for two streets without generators. They begin on the last evening of March. */
async function northOf(region: TestRegion) {
  region.clock.nowMs = START_MS;
  const add = (
    name: string,
    hydroW: number,
    { intervalMs = 900_000, ...more }: Partial<StreetPlan> = {},
    area = "north",
  ) => {
    const policy = simulatedPolicy(TEST_SETTINGS, START_MS, intervalMs);
    return addedStreet(region, name, area, { assets: { ...HOMES, hydroW }, intervalMs, policy, ...more });
  };
  const mill = await add("mill", 24_000);
  const oak = await add("oak", 0);
  const elm = await add("elm", 0, { intervalMs: 3_600_000 });
  const regulator = await loginAs(region, "regulator");
  assert.is((await regulator.post(`${NORTH}/terms`, MARCH_TERMS)).status, 200);
  const statement = async (month: string, area = "north") =>
    (await regulator.get<AreaStatementPage>(`/exchange/areas/${area}/months/${month}`)).body;
  const file = (street: SimulatedStreet, month: string) =>
    regulator.get<StatementFile>(`${NORTH}/months/${month}/streets/${streetIdText(idOf(street))}/file`);
  const settleAt = (localTime: string) => {
    region.clock.nowMs = BERLIN.instantOf(localTime);
    return settleExchange(region);
  };
  return { add, mill, oak, elm, regulator, statement, file, settleAt };
}

export function exchangeTests(test: RegionTest): void {
  test("a late street is settled in the next month, and the closed statement and its file stay", async (region) => {
    const { mill, oak, elm, add, statement, file, settleAt } = await northOf(region);
    await runUntil(region, END_MS, mill, oak, await add("isle", 50_000, { mode: "islanded" }));
    await settleAt("2027-04-04 23:59");
    assert.is((await statement("2027-03")).state, "provisional");
    await settleAt("2027-04-05");
    const march = await statement("2027-03");
    const oakFile = (await file(oak, "2027-03")).text;
    assert.equal([march.state, march.streets.map(({ name }) => name)], ["closed", ["elm", "mill", "oak"]]);
    assert.is(march.streets[0]?.lines[0]?.missingQuarterHours, 24);
    elm.settleUntil(END_MS);
    await syncStreet(region, elm);
    await settleAt("2027-04-10");
    await settleAt("2027-05-05");
    const april = await statement("2027-04");
    assert.equal([await statement("2027-03"), (await file(oak, "2027-03")).text], [march, oakFile]);
    for (const { givenByFuelWh, takenByFuelWh } of [...march.lines, ...april.lines])
      assert.equal(givenByFuelWh, takenByFuelWh);
    const [ofElm, , ofOak] = april.streets.map(({ lines }) => lines[0]);
    assert.ok(ofElm?.kind === "correction" && ofElm.takenWh > 0 && (ofOak?.takenWh ?? 0) < 0);
    for (const street of [mill, oak, elm]) {
      const { differences, confirmed } = checkWithBlocks((await file(street, "2027-04")).body, street);
      assert.equal([differences, confirmed], [[], 32]);
    }
    assert.is(checkWithBlocks((await file(elm, "2027-03")).body, elm).notUploaded, 24);
    assert.equal(
      (await statement("2027-05")).lines.map(({ kind }) => kind),
      ["month"],
    );
  });

  test("after a restore or an outage, a month stays open until uploads and terms can be repeated", async (region) => {
    const { mill, oak, regulator, statement } = await northOf(region);
    const stateAt = async (localTime: string, month = "2027-03") => {
      region.clock.nowMs = BERLIN.instantOf(localTime);
      await EXCHANGE_JOB.run(region, new AbortController().signal);
      return (await statement(month)).state;
    };
    assert.is(await stateAt("2027-04-05 10:00"), "provisional");
    for (const street of [mill, oak]) {
      street.settleUntil(END_MS);
      await syncStreet(region, street);
    }
    const lost = { ...MARCH_TERMS, exchangeMicroCoinsPerKwh: "200000" };
    assert.is((await regulator.post(`${NORTH}/terms`, lost)).code, null);
    assert.equal(
      [await stateAt("2027-04-05 11:59"), await stateAt("2027-04-05 12:00")],
      ["provisional", "closed"],
    );
    const { lines, terms } = await statement("2027-03");
    assert.equal([lines[0]?.includedQuarterHours, terms.exchangeMicroCoinsPerKwh], [48, "200000"]);
    assert.is(await stateAt("2027-05-05", "2027-04"), "provisional");
  });

  test("a new or recovered street has only the days matched again that it changes", async (region) => {
    const { mill, oak, add, settleAt } = await northOf(region);
    const staleDays = async () => {
      await noteChanges(region);
      const rows = await region.database.query<{ day: string }>(
        "select day from exchange_stale_day order by day",
      );
      await settleExchange(region);
      return rows.map(({ day }) => day);
    };
    await runUntil(region, END_MS, mill, oak);
    await settleAt("2027-04-01 02:00");
    await rewindTo(region, mill, 28);
    assert.equal(await staleDays(), ["2027-04-01"]);
    await runUntil(region, END_MS, await add("ash", 0));
    assert.equal(await staleDays(), ["2027-03-31", "2027-04-01"]);
  });

  test("discarded blocks count for nothing, also from before the street's first whole day", async (region) => {
    const { mill, oak, statement, settleAt } = await northOf(region);
    await runUntil(region, END_MS, mill, oak);
    await settleAt("2027-04-02");
    await rewindTo(region, mill, 0);
    await settleAt("2027-04-05");
    assert.is((await statement("2027-03")).streetsMicroCoins, "0");
  });

  test("a month closes once, although the job fails after any statement and runs twice at a time", async (region) => {
    const { mill, oak, elm, statement } = await northOf(region);
    await runUntil(region, BERLIN.instantOf("2027-03-31 20:00"), mill, oak, elm);
    region.clock.nowMs = BERLIN.instantOf("2027-04-05");
    const { database } = region;
    const failingAt = (text: string) => ({
      ...database,
      transaction: <Result>(work: (queries: Queries) => Promise<Result>) =>
        database.transaction((queries) =>
          work({
            query: (sql, values) =>
              sql.includes(text) ? Promise.reject(new Error(text)) : queries.query(sql, values),
          }),
        ),
    });
    for (const text of [
      "into exchange_street select",
      "into exchange_street_day",
      "into exchange_statement",
      "set open_month",
    ]) {
      assert.match(await settleExchange({ ...region, database: failingAt(text) }).then(String, String), text);
      assert.is((await statement("2027-03")).state, "provisional");
    }
    const provisional = await statement("2027-03");
    await database.query("insert into exchange_stale_day values ('north', '2027-03-31', 0)");
    await Promise.all([1, 2, 3].map(() => settleExchange(region)));
    const closed = await statement("2027-03");
    assert.equal([closed.state, closed.streets], ["closed", provisional.streets]);
    assert.ok(BigInt(closed.streetsMicroCoins) > 0n);
    assert.equal(await database.query("select count(*) from exchange_line"), [{ count: 3 }]);
  });

  test("a day that changes while it is matched is matched again before the month closes", async (region) => {
    const { mill, oak, statement, settleAt } = await northOf(region);
    await runUntil(region, END_MS, mill);
    region.clock.nowMs = BERLIN.instantOf("2027-04-05");
    oak.settleUntil(END_MS);
    const { database } = region;
    let hasRead = false;
    const query: Queries["query"] = async (sql, values) => {
      hasRead ||= sql.includes("from street_interval") && Number(values?.[2]) > START_MS;
      return database.query(sql, values);
    };
    const transaction = async <Result>(work: (queries: Queries) => Promise<Result>) => {
      if (hasRead) await syncStreet(region, oak).then(() => noteChanges(region));
      return database.transaction(work);
    };
    await settleExchange({ ...region, database: { ...database, query, transaction } });
    assert.is((await statement("2027-03")).state, "provisional");
    await settleAt("2027-04-05");
    const { state, lines } = await statement("2027-03");
    assert.equal([state, lines[0]?.includedQuarterHours], ["closed", 48]);
  });

  test("replaced rows are corrected, and withheld ones take no part", async (region) => {
    const { mill, oak, elm, regulator, statement, file, settleAt } = await northOf(region);
    const recovered = mill.fork();
    await runUntil(region, END_MS, mill, oak);
    elm.settleUntil(END_MS);
    const upload = await elm.uploadFrom(1);
    await receiveUpload(
      region,
      await elm.sign({ ...upload, blocks: upload.blocks.map(({ header }) => ({ header, proof: null })) }),
    );
    await settleAt("2027-04-05");
    const march = await statement("2027-03");
    const text = await regionCommand(
      region,
      regulator,
      "exchange statement --area north --month 2027-03 --street elm".split(" "),
    );
    assert.match(text.out, /Withheld quarter hours.*: 24\n[\s\S]*pays the street 0.00 EUR/);
    await rewindTo(region, mill, 0);
    recovered.settleUntil(END_MS);
    await syncStreet(region, recovered);
    await settleAt("2027-05-05");
    const fedIn = recovered.blocks
      .slice(0, 24)
      .reduce((sum, { proof }) => sum + Number(proof?.intervals[0]?.totals.fedIn), 0);
    assert.is.not(settledFor("2027-03", march)[mill.chainId]?.fedInWh, fedIn);
    assert.is(settledFor("2027-03", march, await statement("2027-04"))[mill.chainId]?.fedInWh, fedIn);
    assert.equal(checkWithBlocks((await file(mill, "2027-04")).body, recovered).differences, []);
  });

  test("a street that moves or is removed keeps its earlier months, and a new one leaves closed months alone", async (region) => {
    const { mill, oak, elm, add, regulator, statement, settleAt } = await northOf(region);
    const { login } = await loginAs(region, "grid-admin");
    await runUntil(region, END_MS, mill, oak);
    await settleAt("2027-04-05");
    await changeStreet(region, login, idOf(oak), { area: "south" });
    await regulator.post("/exchange/areas/south/terms", { ...MARCH_TERMS, fromMonth: "2027-04" });
    await removeStreet(region, login, idOf(mill));
    for (const street of [elm, await add("ash", 0)]) {
      street.settleUntil(END_MS);
      await syncStreet(region, street);
    }
    await settleAt("2027-04-06");
    const linesOf = async (month: string, area?: string) =>
      (await statement(month, area)).streets.flatMap(({ name, lines }) =>
        lines.map((line) => `${name} ${line.month}`),
      );
    const april = (await linesOf("2027-04")).filter((line) => line !== "mill 2027-03");
    assert.equal(april, ["ash 2027-04", "elm 2027-03", "elm 2027-04", "mill 2027-04", "oak 2027-03"]);
    assert.equal(await linesOf("2027-04", "south"), ["oak 2027-04"]);
    const settled = settledFor("2027-03", await statement("2027-03"), await statement("2027-04"))[
      mill.chainId
    ];
    assert.ok(settled?.includedQuarterHours === 24 && settled.givenWh > 0);
    await settleAt("2027-05-01");
    assert.equal(await linesOf("2027-05"), ["ash 2027-05", "elm 2027-05"]);
  });

  test("a statement outlives its rows and its file", async (region) => {
    const { mill, oak, regulator, statement, file, settleAt } = await northOf(region);
    await runUntil(region, END_MS, mill, oak);
    await settleAt("2027-04-05");
    const march = await statement("2027-03");
    await region.database.query("delete from street_interval where at < '2027-03-31T22:00Z'");
    await region.database.query("update street set revision = revision + 1");
    await settleAt("2028-04-01");
    assert.equal(
      (await statement("2027-04")).lines.map(({ kind }) => kind),
      ["month"],
    );
    await settleAt("2028-07-04");
    assert.is((await file(oak, "2027-03")).status, 200);
    await settleAt("2028-07-05");
    assert.equal(
      [(await file(oak, "2027-03")).code, await statement("2027-03")],
      ["EXCHANGE_FILE_EXPIRED", march],
    );
    assert.is((await regulator.get<MonthList>(`${NORTH}/months`)).body.months.length, 17);
  });

  test("terms are refused if they are invalid, too late or from another party", async (region) => {
    const { oak, regulator, settleAt } = await northOf(region);
    const supplier = await loginAs(region, "supplier");
    const other = await loginAs(region, "regulator", ["south"]);
    const refusal = async (changes: object, party = regulator, path = NORTH) =>
      (await party.post(`${path}/terms`, { ...MARCH_TERMS, ...changes })).code;
    for (const changes of [
      { supplierBuysMicroCoinsPerKwh: null },
      { networkChargeMicroCoinsPerKwh: "118201" },
      { exchangeMicroCoinsPerKwh: "301701" },
      { exchangeMicroCoinsPerKwh: "79299" },
      { fromMonth: "2030-01" },
    ])
      assert.is(await refusal(changes), "EXCHANGE_TERMS_INVALID");
    assert.is(await refusal({}, regulator, "/exchange/areas/nroth"), "EXCHANGE_TERMS_INVALID");
    for (const changes of [
      { closingDay: 29 },
      { exchangeMicroCoinsPerKwh: "0.18" },
      { fromMonth: "2027-13" },
      { networkChargeMicroCoinsPerKwh: "-1" },
      { fee: 1 },
    ])
      assert.is(await refusal(changes), "REGION_BAD_REQUEST");
    assert.equal(
      [await refusal({}, supplier), await refusal({}, other)],
      ["REGION_ROLE_FORBIDDEN", "REGION_AREA_FORBIDDEN"],
    );
    assert.equal(
      [await refusal({ fromMonth: "2027-02" }), await refusal({ closingDay: 4 })],
      ["EXCHANGE_MONTH_CLOSED", null],
    );
    await settleAt("2027-04-04");
    assert.equal(
      [await refusal({ closingDay: 20 }), await refusal({ fromMonth: "2027-04" })],
      ["EXCHANGE_MONTH_CLOSED", null],
    );
    const street = `/months/2027-03/streets/${streetIdText(idOf(oak))}`;
    for (const path of ["/terms", "/months", "/months/2027-03", street, `${street}/file`])
      assert.is((await other.get(NORTH + path)).code, "REGION_AREA_FORBIDDEN");
    assert.is((await supplier.get(`${NORTH}${street}/file`)).code, "REGION_ROLE_FORBIDDEN");
    for (const path of ["2027-02", "2027-05", "2027-03/streets/0000000000000"])
      assert.is((await regulator.get(`${NORTH}/months/${path}`)).code, "EXCHANGE_NO_STATEMENT");
    await supplier.get(`${NORTH}/months/2027-03?search=OA`);
    await (await loginAs(region, "grid-admin")).get(`${NORTH}${street}/file`);
    assert.equal(await region.database.query("select login, street_name from access order by login"), [
      { login: "grid-admin", street_name: "oak" },
      { login: "supplier", street_name: "oak" },
    ]);
  });

  test("the commands show a month, and recompute it from the streets' files", (region) =>
    withTemporaryDirectory(async (directory) => {
      const { mill, oak, elm, regulator, settleAt } = await northOf(region);
      const run = (line: string, ...files: readonly string[]) =>
        regionCommand(region, regulator, ["exchange", ...line.split(" "), ...files]);
      const saved = (name: string, content: string | Uint8Array) =>
        writeFile(join(directory, name), content).then(() => join(directory, name));
      const terms =
        "set-terms --area north --from 2027-03 --supplier-sells 0,30 --supplier-buys 8ct --closing-day 5 --price";
      assert.is((await run(`${terms} 18`)).code, "CLI_USAGE");
      assert.match((await run(`${terms} 0.18`)).out, /2027-03 +regulator +0.18 +0.30 +0.08 +5/);
      await runUntil(region, END_MS, mill, oak, elm);
      await settleAt("2027-04-05");
      assert.match((await run("months --area north")).out, /2027-03 +closed on 2027-04-05 +3/);
      const march = "statement --area north --month 2027-03";
      assert.match((await run(march)).out, /the supplier +-\d.*\nsum +0.00/);
      const csv = (await run(`${march} --csv`)).out;
      assert.is((await regulator.get(`${NORTH}/months/2027-03?format=csv`)).text, `\ufeff${csv}`);
      const [headings = [], ...rows] = csv
        .trim()
        .split("\r\n")
        .map((row) => row.split(","));
      const amounts = rows.map((row) =>
        BigInt(String(row[headings.indexOf("amount (EUR)")]).replace(".", "")),
      );
      assert.equal([amounts.length, amounts.reduce((sum, one) => sum + one)], [4, 0n]);
      const files: string[] = [];
      for (const street of [mill, oak, elm])
        files.push(
          await saved(`${files.length}`, street.genesisFile),
          await saved(`${files.length}u`, await street.sign(await street.uploadFrom(1))),
        );
      const json = (await run(`${march} --json`)).out;
      const recompute = async (text: string, given = files) =>
        run("recompute --statement", await saved("march.json", text), ...given);
      assert.match((await recompute(json, [...files, ...files])).out, "every street equal the statements");
      assert.is((await recompute(json, files.slice(0, -1))).code, "EXCHANGE_DIFFERS");
      assert.is((await recompute(json.replaceAll('"hydro"', '"wind"'))).code, "EXCHANGE_DIFFERS");
      assert.is(
        (await recompute(json.replace('"supplierMicroCoins":"-', '"supplierMicroCoins":"-1'))).code,
        "EXCHANGE_DIFFERS",
      );
      assert.is((await recompute(json.replace('"givenWh":', '"givenWh":1'))).code, "EXCHANGE_DIFFERS");
      const forked = await mill.uploadFrom(1);
      const forged = await saved(
        "forged",
        await mill.sign({ ...forked, blocks: forked.blocks.slice(0, -1) }),
      );
      for (const given of [files.slice(1), [...files, forged], [...files, await saved("text", "hello")]])
        assert.is((await recompute(json, given)).code, "EXCHANGE_FILE_INVALID");
    }));
}
