/**
 * `npm run rig -- exchange` lets simulated streets upload March 2027, in which the clocks change. One street uploads
 * the second half only after the month has closed. The rig compares the statements with statements.py.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { StatementFile } from "../../../agent/core/exchange/statementFile.ts";
import { migrate } from "../../../agent/region/database/migrate.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import type { AreaStatement } from "../../../agent/region/exchange/exchangeApi.ts";
import { settleExchange } from "../../../agent/region/exchange/settleExchange.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { BERLIN, checkWithBlocks, MARCH_TERMS, settledFor } from "../../support/region/exchangeSteps.ts";
import { type IndependentMonth, independentMonth } from "../../support/region/independentMonth.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { loginAs, type Party } from "../../support/region/regionApi.ts";
import { regionCommand } from "../../support/region/regionCli.ts";
import { emptyRegion, type TestRegion } from "../../support/region/testRegion.ts";
import { leftOut, oneOf, parseFlags, runRig, type Totals, valueFlag, whole } from "../rig.ts";
import { lackingForSecond } from "../secondMarket/settleSecond.ts";
import { addStreets, ownBlocks, type RigStreet, uploadAll } from "./streets.ts";

type Options = { readonly streets: number; readonly days: number; readonly plant: string | undefined };
type Check = readonly [what: string, isMet: boolean];
type World = Pick<Options, "plant"> & {
  readonly region: TestRegion;
  readonly regulator: Party;
  readonly streets: readonly RigStreet[];
  readonly directory: string;
};

/** The faults that statements.py can plant, to show that the comparison depends on each hard case. */
const FAULTS = ["one-offset", "no-lot", "with-itself", "one-tariff"] as const;
const USAGE = `npm run rig -- exchange [--streets 20] [--days 31] [--plant ${FAULTS.join("|")}]`;
const MARCH = "2027-03";
const NORTH = "/exchange/areas/north";

process.exitCode = await runRig({ name: "exchange", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const { streets, days, plant } = parseFlags({
    args: [...args],
    options: { streets: valueFlag(20), days: valueFlag(31), plant: { type: "string" } },
  }).values;
  return {
    streets: whole("streets", streets, 6, 200),
    days: whole("days", days, 1, 31),
    plant: plant && oneOf("plant", plant, FAULTS),
  };
}

async function run({ streets: count, days, plant }: Options): Promise<Totals | number> {
  const lacking = lackingForSecond();
  if (lacking !== null) return leftOut("the calculation in Python", lacking);
  if (!hasPostgres("the exchange between streets")) return 0;
  console.log(
    `exchange: ${count} grid-tied streets and an island upload the last ${days} days of March 2027`,
  );
  const cluster = await new PostgresCluster().start();
  const checks = await withTemporaryDirectory(async (directory) => {
    const database = await openPostgres(cluster.url);
    await migrate(database);
    const region = await emptyRegion(database);
    region.clock.nowMs = BERLIN.instantOf(`${MARCH}-${String(32 - days).padStart(2, "0")}`);
    const streets = await addStreets(region, count, directory);
    const regulator = await loginAs(region, "regulator");
    await regulator.post(`${NORTH}/terms`, MARCH_TERMS);
    return settleMarch({ region, regulator, streets, directory, plant }).finally(() => database.close());
  }).finally(() => cluster.remove());
  for (const [what, isMet] of checks) console.log(`${isMet ? "ok    " : "FAILED"}  ${what}`);
  const passed = checks.filter(([, isMet]) => isMet).length;
  return { passed, failed: checks.length - passed, what: "checks" };
}

async function settleMarch(world: World): Promise<readonly Check[]> {
  const { region, streets } = world;
  const endMs = BERLIN.instantOf("2027-04-01 03:00");
  const timely = streets.filter(({ street }) => street.plan.name !== "wind-2");
  const advance = async (nowMs: number, uploading: readonly RigStreet[]) => {
    region.clock.nowMs = nowMs;
    for (const { street } of streets) street.settleUntil(Math.min(nowMs, endMs));
    for (const one of uploading) await uploadAll(region, one);
    await settleExchange(region);
  };
  await advance((region.now() + endMs) / 2, streets);
  await advance(endMs, timely);
  await advance(BERLIN.instantOf("2027-04-05"), timely);
  const march = await statementOf(world, MARCH);
  const isTimelyEqual = isDeepStrictEqual(settledFor(MARCH, march), expectedOf(world).streets);
  await advance(BERLIN.instantOf("2027-04-10"), streets);
  await advance(BERLIN.instantOf("2027-05-05"), streets);
  const april = await statementOf(world, "2027-04");
  const expected = expectedOf(world);
  const recomputed = await recompute(world, [march, april]);
  for (const [what, seen] of Object.entries(expected.seen))
    console.log(`${String(seen).padStart(7)}  ${what}`);
  console.log(
    `\n${(await commandOutput(world, "statement --area north --month 2027-03")).out}\n${recomputed.out}`,
  );
  return [
    ["both months are closed", [march, april].every(({ state }) => state === "closed")],
    ["March, as it closed, equals Python without the late blocks", isTimelyEqual],
    ["March has not changed since", isDeepStrictEqual(await statementOf(world, MARCH), march)],
    [`April corrects March by ${april.lines[0]?.givenWh} Wh`, april.lines[0]?.kind === "correction"],
    [
      "March with its correction equals Python with all blocks",
      isDeepStrictEqual(settledFor(MARCH, march, april), expected.streets),
    ],
    ["each fuel is given and taken equally, and the amounts add up to zero", [march, april].every(addsUp)],
    ["every street's two files match its own blocks", await areFilesRight(world, [march, april])],
    ["`edso region exchange recompute` gets the same from the upload files", recomputed.exit === 0],
  ];
}

async function statementOf({ regulator }: World, month: string): Promise<AreaStatement> {
  return (await regulator.get<AreaStatement>(`${NORTH}/months/${month}`)).body;
}

function commandOutput({ region, regulator }: World, line: string, files: readonly string[] = []) {
  return regionCommand(region, regulator, ["exchange", ...line.split(" "), ...files]);
}

function addsUp({ streets, supplierMicroCoins }: AreaStatement): boolean {
  const open = new Map<string, number>();
  let money = BigInt(supplierMicroCoins);
  for (const { month, givenByFuelWh, takenByFuelWh, amountMicroCoins } of streets.flatMap(
    ({ lines }) => lines,
  )) {
    money += BigInt(amountMicroCoins);
    for (const [byFuel, sign] of [[givenByFuelWh, 1] as const, [takenByFuelWh, -1] as const])
      for (const [fuel, energyWh] of Object.entries(byFuel))
        open.set(month + fuel, (open.get(month + fuel) ?? 0) + sign * energyWh);
  }
  return money === 0n && open.size > 0 && [...open.values()].every((energyWh) => energyWh === 0);
}

async function areFilesRight(
  { regulator, streets }: World,
  statements: readonly AreaStatement[],
): Promise<boolean> {
  for (const { month, streets: listed } of statements)
    for (const { streetId, chainId } of listed) {
      const { body } = await regulator.get<StatementFile>(
        `${NORTH}/months/${month}/streets/${streetId}/file`,
      );
      const own = streets.find(({ street }) => street.chainId === chainId);
      const check = own && checkWithBlocks(body, own.street);
      if (check === undefined || check.differences.length > 0 || check.confirmed === 0) return false;
    }
  return true;
}

async function recompute(world: World, statements: readonly AreaStatement[]) {
  const words = world.streets.flatMap(({ street, files }) => (street.plan.mode === "islanded" ? [] : files));
  for (const statement of statements) {
    const path = join(world.directory, `${statement.month}.json`);
    await writeFile(path, JSON.stringify(statement));
    words.push("--statement", path);
  }
  return commandOutput(world, "recompute", words);
}

function expectedOf({ streets, plant }: World): IndependentMonth {
  const terms = [{ fromMs: 0, price: Number(MARCH_TERMS.exchangeMicroCoinsPerKwh), charge: 0 }];
  return independentMonth({ month: MARCH, streets: streets.map(ownBlocks), terms, deficits: [], plant });
}
