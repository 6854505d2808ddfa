/**
 * Real gateways of a street and of sites upload over HTTPS to a regional service on PostgreSQL. The Regulator changes
 * the prices and requests feed-in with the product's commands. Every stored row is then compared with the street's
 * own report.
 */
import { rm } from "node:fs/promises";
import type { StreetReportView } from "../../../agent/api/printed/market.ts";
import type { Database } from "../../../agent/region/database/database.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import type { DeliveryReport, Deployment, DeploymentDetail } from "../../../agent/region/steering/api.ts";
import { CommandStreet } from "../../support/commandStreet.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { cheapDirectory, oneOf, parseFlags, runRig, valueFlag, whole } from "../rig.ts";
import { compareRows, rowsOf } from "./compareRows.ts";
import { command, eventually, type RegionalService, withRegionalService } from "./processes.ts";
import { type Founded, foundSite, foundStreet } from "./streets.ts";

type Options = {
  readonly hasStreet: boolean;
  readonly sites: number;
  readonly intervalS: number;
  readonly plant: boolean;
};
type Run = Options & {
  readonly world: CommandStreet;
  readonly service: RegionalService;
  readonly database: Database;
  readonly streets: readonly Founded[];
};

/** The commands demand ten intervals and ten seconds. The rest is the time that they may take to start. */
const LEAD = { intervals: 11, ms: 20_000 } as const;
const REQUESTED_INTERVALS = 5;
/** The new prices are 0.40 and 0.10, and neighbours trade halfway between them. */
const NEW_TRADE_PRICE = 250_000;
const totals = { passed: 0, failed: 0, what: "checks" };

function check(isTrue: boolean, says: string): void {
  totals[isTrue ? "passed" : "failed"] += 1;
  console.log(`${isTrue ? "ok    " : "FAILED"}  ${says}`);
}

async function regulator<View>({ service }: Run, line: string): Promise<View> {
  return JSON.parse(await command("region", ...line.split(" "), ...service.as("regulator"), "--json"));
}

/** Signs a price change and a feed-in request, and returns them once every street has uploaded the period. */
async function steer(run: Run): Promise<readonly [prices: number, request: number]> {
  const keys = `--area north --keys ${run.world.path("admin")} --admin-keys ${run.world.path("admin")} --yes`;
  const sign = async (line: string) =>
    (await regulator<{ deployment: Deployment }>(run, `${line} ${keys}`)).deployment.id;
  const prices = await sign("prices --supplier-sells 0.40 --supplier-buys 0.10 --trade halfway");
  const intervalMs = run.intervalS * 1_000;
  const fromMs = (Math.floor((Date.now() + LEAD.ms) / intervalMs) + LEAD.intervals) * intervalMs;
  const toMs = fromMs + REQUESTED_INTERVALS * intervalMs;
  const [from, to] = [fromMs, toMs].map((atMs) => new Date(atMs).toISOString().replace(".000", ""));
  const request = await sign(`request-feed-in --from ${from} --to ${to} --energy 3kWh --price 0.35`);
  const hasPassed = async ({ name }: Founded) =>
    Number((await rowsOf(run.database, name)).at(-1)?.interval) * intervalMs >= toMs;
  for (const street of run.streets)
    await eventually(`the uploads of ${street.name}`, () => hasPassed(street), toMs - Date.now() + 120_000);
  return [prices, request];
}

async function checkStreet(
  run: Run,
  { name, data }: Founded,
  prices: DeploymentDetail,
  delivery: DeliveryReport,
) {
  const rows = await rowsOf(run.database, name);
  const report: StreetReportView = JSON.parse(await command("regulator", "report", "--data", data, "--json"));
  const { equal, withheld, differences } = compareRows(rows, report);
  check(
    differences.length === 0 && equal > withheld,
    `${name}: ${equal} rows equal its report, ${withheld} are withheld, ${differences.length} differ`,
  );
  for (const difference of differences) console.log(`          ${difference}`);
  const priced = prices.streets.find((one) => one.name === name);
  const price = rows.findLast((row) => row.price !== null)?.price;
  check(
    priced?.state === "taken" && priced.isProven && Number(price) === NEW_TRADE_PRICE,
    `${name}: the prices are ${priced?.state} in block ${priced?.height}, and it trades at ${Number(price) / 1e6} EUR/kWh`,
  );
  const share = delivery.streets.find((one) => one.name === name);
  const proven = new Set(rows.flatMap((row) => (row.consumed === null ? [] : row.interval)));
  const calls = report.intervals.flatMap(({ interval, call }) => (proven.has(interval) && call) || []);
  const sum = (field: "askedWh" | "givenWh") => calls.reduce((total, call) => total + call[field], 0);
  const isSame = share?.provenWh === sum("askedWh") && share.deliveredWh === sum("givenWh");
  check(
    share?.state === "taken" && share.provenWh > 0 && isSame,
    `${name}: the request is ${share?.state}; ${share?.askedWh} Wh asked, ${share?.provenWh} Wh of that proven and ${share?.deliveredWh} Wh delivered, and its report has ${sum("askedWh")} and ${sum("givenWh")}`,
  );
}

async function uploadAndSteer(run: Run): Promise<void> {
  const { service, database, streets } = run;
  const files = streets.map(({ genesis }) => genesis);
  await command("region", "street", "add", ...files, "--area", "north", ...service.as("grid-admin"));
  await Promise.all(streets.map((street) => street.start(service.settings)));
  for (const { name } of streets)
    await eventually(`the totals of ${name}`, async () =>
      (await rowsOf(database, name)).some(({ consumed }) => Number(consumed) > 0),
    );
  const [pricesId, requestId] = await steer(run);
  if (run.plant) await database.query("update street_interval set consumed = consumed + 1 where asked > 0");
  const prices = await regulator<DeploymentDetail>(run, `deployments ${pricesId}`);
  const delivery = await regulator<DeliveryReport>(run, `delivery ${requestId}`);
  for (const street of streets) await checkStreet(run, street, prices, delivery);
  if (run.hasStreet) check(delivery.sum.deliveredWh > 0, `the area delivered ${delivery.sum.deliveredWh} Wh`);
  console.log(`\n${await command("region", "delivery", `${requestId}`, ...service.as("regulator"))}`);
}

async function runAll(options: Options): Promise<typeof totals> {
  await buildProgram();
  const root = await cheapDirectory("uploads");
  const world = new CommandStreet(root, options.intervalS);
  const streets: Founded[] = [];
  const stopAll = () => Promise.all([...streets.map((street) => street.stop()), world.close()]);
  try {
    await world.run("admin regulator-key --keys ~/admin");
    await withRegionalService(root, async (service) => {
      for (let site = 1; site <= options.sites; site++)
        streets.push(await foundSite(world, `site-${site}`, options.intervalS));
      // The street comes last, because another program can take its free ports until it starts.
      if (options.hasStreet) streets.unshift(await foundStreet(world, options.intervalS));
      const database = await openPostgres(service.databaseUrl);
      await uploadAndSteer({ ...options, world, service, database, streets }).finally(() => database.close());
    });
  } finally {
    await stopAll();
    await rm(root, { recursive: true, force: true });
  }
  return totals;
}

process.exitCode = await runRig<Options>({
  name: "uploads",
  usage: "usage: npm run rig -- uploads [--no-street] [--sites N] [--interval-seconds 2|3|5|10] [--plant]",
  read: (args) => {
    const flag = { type: "boolean", default: false } as const;
    const options = { "no-street": flag, plant: flag, sites: valueFlag(2), "interval-seconds": valueFlag(5) };
    const { values } = parseFlags({ args: [...args], options });
    const intervalS = Number(oneOf("interval-seconds", values["interval-seconds"], ["2", "3", "5", "10"]));
    return {
      hasStreet: !values["no-street"],
      sites: whole("sites", values.sites, 1, 8),
      intervalS,
      plant: values.plant,
    };
  },
  run: runAll,
});
