/** The prices of the exchange between streets: signed tariffs, deficits, rewards, and changes of the terms. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { StatementFile } from "../../../../agent/core/exchange/statementFile.ts";
import { pricePerKwh } from "../../../../agent/core/units.ts";
import type {
  AreaStatement,
  TermsList,
  TermsPreview,
} from "../../../../agent/region/exchange/exchangeApi.ts";
import { settleExchange } from "../../../../agent/region/exchange/settleExchange.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { streetIdOf, streetIdText } from "../../../../agent/region/region.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import { type PolicyTemplate, simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { removeStreet } from "../../../../agent/region/streets/changeStreet.ts";
import { runUntil } from "../../../support/region/addedStreet.ts";
import { BERLIN, checkWithBlocks, settledFor } from "../../../support/region/exchangeSteps.ts";
import { independentMonth, type MonthFacts } from "../../../support/region/independentMonth.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import {
  type SteeredRegion,
  SUPPLIER_KEY,
  withSteeredRegion,
} from "../../../support/region/steeredRegion.ts";
import { TEST_SETTINGS } from "../../../support/region/testRegion.ts";
import { hasPrograms } from "../../../support/runner/hasPrograms.ts";

const HOUR_MS = 3_600_000;
const NORTH = "/exchange/areas/north";
const ADMIN = "--admin-keys @grid-admin";
const SET = "exchange set-terms --area north --closing-day 5";
const HOMES = { households: 20, solarW: 0, windW: 0, hydroW: 0, biogasW: 0, reserveW: 0 };

type Tariff = Partial<NonNullable<PolicyTemplate["tariff"]>>;

/** Returns a tariff with the same supplier's prices at all times, in cents. */
function flat(sells: number, buys: number): Tariff {
  const cents = (amount: number) => pricePerKwh(BigInt(amount * 10_000));
  return { week: [{ minute: 0, trade: cents(15), supplierSells: cents(sells), supplierBuys: cents(buys) }] };
}

/** Adds a street that begins now. Without a tariff, it has one by time of day. */
function add(world: SteeredRegion, name: string, assets: object, minutes: number, tariff: Tariff = {}) {
  const intervalMs = minutes * 60_000;
  const usual = simulatedPolicy(TEST_SETTINGS, world.region.now(), intervalMs);
  const policy = { ...usual, tariff: { ...usual.tariff!, ...tariff } };
  return world.add(name, { gateways: 1, assets: { ...HOMES, ...assets }, intervalMs, policy });
}

async function settleAt({ region, streets }: SteeredRegion, localTime: string, uploading = streets) {
  await runUntil(region, BERLIN.instantOf(localTime), ...uploading);
  await settleExchange(region);
}

async function statementOf({ logins }: SteeredRegion, month = "2027-03"): Promise<AreaStatement> {
  return (await logins.supplier.get<AreaStatement>(`${NORTH}/months/${month}`)).body;
}

/** Saves a street's genesis and all its blocks as files, and returns their names. */
async function savedFiles({ directory }: SteeredRegion, street: SimulatedStreet): Promise<readonly string[]> {
  const contents = [street.genesisFile];
  for (let from = 1; from <= street.state.height;) {
    const upload = await street.uploadFrom(from);
    contents.push(await street.sign(upload));
    from += upload.blocks.length;
  }
  const names = contents.map((_, place) => `${street.plan.name}.${place}`);
  for (const [place, name] of names.entries()) await writeFile(join(directory, name), contents[place]!);
  return names.map((name) => `@${name}`);
}

/** Plays March with five streets, a deficit, a feed-in request and a change of terms, and closes it. */
async function playMarch(world: SteeredRegion): Promise<MonthFacts> {
  const mill = await add(world, "mill", { hydroW: 22_000, reserveW: 20_000 }, 60, flat(30, 8));
  await add(world, "roofs", { solarW: 90_000 }, 15);
  await add(world, "flats", {}, 60, { ...flat(22, 7), supplierPaidBy: "homes" });
  await world.sign("regulator", `${SET} --from 2027-03 --price 0.18 --network-charge 0.025`);
  await world.pass(4);
  await world.sign("regulator", `name-supplier ${SUPPLIER_KEY} --area north --keys @regulator ${ADMIN}`);
  await world.pass(8);
  await settleAt(world, "2027-03-10 06:00");
  const period = world.period(4, 8, HOUR_MS);
  const fromMs = BERLIN.instantOf("2027-03-10 10:00");
  const prices = "--sells 0.21 --buys 0.12";
  await world.sign(
    "supplier",
    `deficit --area north ${period} --energy 90kWh ${prices} --keys @supplier ${ADMIN}`,
  );
  await world.sign(
    "regulator",
    `request-feed-in --area north ${period} --energy 30kWh --price 0.35 --keys @regulator ${ADMIN}`,
  );
  await world.pass(12);
  await runUntil(world.region, BERLIN.instantOf("2027-03-10 15:00"), ...world.streets);
  // The mill's rows become those of a street before protocol version 6, which do not state a deficit's prices.
  await world.region.database.query(
    "update street_interval set is_public = null, supplier_sells = null, supplier_buys = null where street_id = $1",
    [streetIdOf(mill.chainId)],
  );
  await settleAt(world, "2027-03-17 12:20");
  await world.sign(
    "regulator",
    `${SET} --price 0.20 --network-charge 0.03 --supplier-sells 0.33 --supplier-buys 0.06`,
  );
  await settleAt(world, "2027-03-27");
  await add(world, "late", { windW: 9_000 }, 10);
  await add(world, "abroad", {}, 60, { currency: "CHF" });
  await settleAt(world, "2027-04-01");
  await settleAt(world, "2027-04-05", []);
  return {
    month: "2027-03",
    streets: world.streets.map((street) => ({ street, blocks: street.blocks })),
    terms: [
      { fromMs: 0, price: 180_000, charge: 25_000 },
      {
        fromMs: BERLIN.instantOf("2027-03-17 12:30"),
        price: 200_000,
        charge: 30_000,
        sells: 330_000,
        buys: 60_000,
      },
    ],
    deficits: [{ fromMs, toMs: fromMs + 4 * HOUR_MS, sells: 210_000, buys: 120_000 }],
  };
}

export function exchangeTermsTests(register: RegionTest): void {
  const test = (name: string, run: (world: SteeredRegion) => Promise<void>) =>
    register(name, (region) => withSteeredRegion(region, run));

  test("a month with rewards, a deficit, four tariffs and a change of terms equals statements.py", async (world) => {
    if (!hasPrograms("the independent month of the exchange", "/usr/bin/python3")) return;
    const facts = await playMarch(world);
    const march = await statementOf(world);
    const expected = independentMonth(facts);
    assert.equal(
      [march.state, settledFor("2027-03", march), march.gridOperatorMicroCoins, march.supplierMicroCoins],
      ["closed", expected.streets, expected.gridOperator, expected.supplier],
    );
    for (const plant of ["paid-twice", "no-deficit", "one-tariff", "last-terms"])
      assert.is.not(independentMonth({ ...facts, plant }).supplier, expected.supplier, plant);
    assert.ok(Number(expected.seen["wants outside the prices"]) > 0);
    for (const street of world.streets) {
      const path = `${NORTH}/months/2027-03/streets/${streetIdText(streetIdOf(street.chainId))}/file`;
      const { body } = await world.logins.regulator.get<StatementFile>(path);
      assert.equal(checkWithBlocks(body, street).differences, []);
    }
    await writeFile(join(world.directory, "march.json"), JSON.stringify(march));
    const files = (await Promise.all(world.streets.map((street) => savedFiles(world, street)))).flat();
    const recomputed = await world.run(
      "supplier",
      `exchange recompute --statement @march.json ${files.join(" ")}`,
    );
    assert.is(recomputed.exit, 0, recomputed.out + recomputed.error);
    const textOf = async (name: string) =>
      (await world.run("supplier", `exchange statement --area north --month 2027-03 --street ${name}`)).out;
    assert.match(await textOf("flats"), /Each home pays its own supplier[\s\S]*on to the grid operator/);
    assert.match(await textOf("mill"), /not offered: rewarded[\s\S]*one supplier contract/);
  });

  test("a change of terms shows its effect, asks, is logged, and reaches back only with --from", async (world) => {
    await add(world, "mill", { hydroW: 22_000 }, 60);
    await add(world, "homes", {}, 60);
    await runUntil(world.region, BERLIN.instantOf("2027-03-01 12:05"), ...world.streets);
    const set = (options: string, answers?: readonly string[]) =>
      world.run("regulator", `${SET} ${options}`, answers && { answers });
    const effectOf = async (options: string) =>
      (await set(`${options} --dry-run --json`)).json<TermsPreview>().months;
    assert.ok(Number((await effectOf("--from 2027-03 --price 0.18"))[0]?.after.exchangedWh) > 0);
    await set("--price 0.18");
    await settleAt(world, "2027-03-01 12:10");
    assert.is((await statementOf(world)).streetsMicroCoins, "0");
    await settleAt(world, "2027-03-02 12:05");
    const before = await statementOf(world);
    const later = await set("--price 0.10 --network-charge 0.05 --supplier-sells 0.90 --supplier-buys 0.08");
    assert.match(later.out, "The amounts of 2027-03 so far do not change.");
    assert.match(later.error, /^warning: .* do not apply to streets with signed prices: homes, mill\./);
    assert.equal((await statementOf(world)).streets, before.streets);
    const back = "--from 2027-03 --price 0.12 --network-charge 0.04";
    const [effect] = await effectOf(back);
    const declined = await set(back, ["n"]);
    assert.match(declined.out, /homes( +-?\d+\.\d\d){3}\n[\s\S]*the grid operator +0\.00 +[1-9]/);
    assert.equal([declined.code, (await statementOf(world)).streets], ["CLI_USAGE", before.streets]);
    assert.is((await set(back, ["y"])).exit, 0);
    const after = await statementOf(world);
    assert.equal(
      effect?.streets.map((one) => [one.beforeMicroCoins, one.afterMicroCoins]),
      before.streets.map((one, place) => [one.amountMicroCoins, after.streets[place]?.amountMicroCoins]),
    );
    assert.equal(
      [effect?.before.supplierMicroCoins, effect?.after.supplierMicroCoins, after.termsOfMonth?.length],
      [before.supplierMicroCoins, after.supplierMicroCoins, 1],
    );
    const { changes } = (await world.logins.supplier.get<TermsList>(`${NORTH}/terms`)).body;
    assert.equal(
      changes.map((one) => [...one.before, one.after].map((terms) => terms.exchangeMicroCoinsPerKwh)),
      [["180000"], ["180000", "100000"], ["180000", "100000", "120000"]],
    );
    assert.match(
      (await world.run("supplier", "exchange terms --area north")).out,
      /regulator changed the terms on 2027-03-02 12:05\n +before +from 2027-03-01 12:15: 0.18/,
    );
    await settleAt(world, "2027-04-05", []);
    assert.is((await set(`${back} --dry-run`)).code, "EXCHANGE_MONTH_CLOSED");
  });

  test("a policy that arrives after its month has closed corrects the month", async (world) => {
    const { region } = world;
    region.clock.nowMs = BERLIN.instantOf("2027-03-31 18:00");
    const mill = await add(world, "mill", { hydroW: 22_000 }, 60);
    const homes = await add(world, "homes", {}, 60);
    await region.database.query("delete from street_policy where street_id = $1", [
      streetIdOf(homes.chainId),
    ]);
    await region.database.query("update street set policy_versions = '{}' where name = 'homes'");
    assert.match(
      (await world.run("regulator", `${SET} --from 2027-03 --price 0.18`)).error,
      /take no part.*: homes\./,
    );
    await settleAt(world, "2027-04-01", [mill]);
    homes.settleUntil(region.now());
    const upload = await homes.uploadFrom(1);
    await receiveUpload(region, await homes.sign({ ...upload, status: { ...upload.status, policies: [] } }));
    await settleAt(world, "2027-04-05", []);
    const [closed] = (await statementOf(world)).lines;
    assert.equal([closed?.unsignedQuarterHours, closed?.givenWh], [24, 0]);
    await receiveUpload(region, await homes.sign(upload));
    await settleAt(world, "2027-04-06", []);
    const [correction] = (await statementOf(world, "2027-04")).lines;
    assert.equal([correction?.month, correction?.unsignedQuarterHours], ["2027-03", -24]);
    assert.ok(Number(correction?.amountMicroCoins) > 0);
  });

  test("the totals of an area in which only one street has uploaded are logged", async (world) => {
    const homes = await add(world, "homes", {}, 60);
    await add(world, "silent", {}, 60);
    await world.sign("regulator", `${SET} --from 2027-03 --price 0.18`);
    await settleAt(world, "2027-03-01 02:00", [homes]);
    await world.run("supplier", "exchange months --area north");
    const logged = await world.region.database.query(
      "select street_name from access where login = 'supplier'",
    );
    assert.equal(logged, [{ street_name: "homes" }]);
  });

  test("the file of a street is logged with its reason, and warns without one", async (world) => {
    await add(world, "homes", {}, 60);
    await world.sign("regulator", `${SET} --from 2027-03 --price 0.18`);
    await settleAt(world, "2027-03-01 02:00");
    const save = (options: string) =>
      world.run("grid-admin", `exchange file --area north --month 2027-03 --street homes ${options}`);
    assert.is((await save("--out @a --reason why")).code, "REGION_BAD_REQUEST");
    assert.match((await save("--out @b")).error, /^warning: .*add --reason/);
    assert.is((await save("--out @a --reason asked-by-the-treasurer")).error, "");
    const { region, logins, streets } = world;
    await removeStreet(region, logins["grid-admin"].login, streetIdOf(streets[0]!.chainId));
    await world.run("supplier", "exchange months --area north");
    assert.equal(
      await world.region.database.query("select login, report, reason from access order by access_id"),
      [
        { login: "regulator", report: "exchange", reason: null },
        { login: "grid-admin", report: "exchange", reason: null },
        { login: "grid-admin", report: "exchange-file", reason: null },
        { login: "grid-admin", report: "exchange-file", reason: "asked-by-the-treasurer" },
        { login: "supplier", report: "exchange", reason: null },
      ],
    );
  });
}
