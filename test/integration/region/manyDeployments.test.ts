/**
 * Deploys prices and a feed-in request to more streets than one batch holds, on PostgreSQL. `EDSO_TEST_STREETS` sets
 * their number, and then the test prints how long each command took.
 */
import * as assert from "uvu/assert";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import type { DeliveryReport, DeploymentList } from "../../../agent/region/steering/api.ts";
import { MAX_BATCH } from "../../../agent/region/steering/signingApi.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { type RegionTest, runRegionSuite } from "../../support/region/regionSuite.ts";
import { withSteeredRegion } from "../../support/region/steeredRegion.ts";

const GIVEN = process.env.EDSO_TEST_STREETS;
const STREETS = Number(GIVEN ?? MAX_BATCH + 1);

function batchTests(test: RegionTest): void {
  test("every street gets its part", (region) =>
    withSteeredRegion(region, async (world) => {
      for (let count = 0; count < STREETS; count++) await world.add(`street-${count}`, { gateways: 1 });
      await world.pass(1);
      await region.database.query("analyze");
      const energyWh = 1_000 * STREETS + 7;
      const timed = async (line: string) => {
        const startMs = performance.now();
        const out = await (line.startsWith("delivery")
          ? world.run("grid-admin", line).then((run) => run.out)
          : world.sign("grid-admin", line));
        if (GIVEN !== undefined)
          console.log(`${line.split(" ")[0]}: ${Math.round(performance.now() - startMs)} ms`);
        return out;
      };
      await timed("prices --area north --fee 0.004 --keys @regulator --admin-keys @grid-admin");
      await timed(
        `request-feed-in --area north ${world.period(6, 10)} --energy ${energyWh}Wh --price 0.35 --keys @regulator`,
      );
      await timed("deploy --admin-keys @grid-admin");
      const { deployments } = (await world.logins.regulator.get<DeploymentList>("/deployments")).body;
      assert.equal(
        deployments.map(({ streets }) => streets.waiting),
        [STREETS, STREETS],
      );
      const { sum, streets }: DeliveryReport = JSON.parse(await timed("delivery 2 --json"));
      assert.equal([sum.askedWh, sum.unknownWh, streets.length], [energyWh, energyWh, STREETS]);
    }));
}

async function open() {
  const cluster = await new PostgresCluster().start();
  const database = await openPostgres(cluster.url);
  return { database, close: () => database.close().finally(() => cluster.remove()) };
}

if (hasPostgres("deployments to many streets")) runRegionSuite("PostgreSQL", open, { batches: batchTests });
