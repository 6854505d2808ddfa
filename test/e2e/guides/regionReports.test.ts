import * as assert from "uvu/assert";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { recomputePending } from "../../../agent/region/reports/sums/recompute.ts";
import { simulatedPolicy } from "../../../agent/region/simulation/streetGenesis.ts";
import { edsoArguments } from "../../support/commands/commandLines.ts";
import { guideSteps, guideText, missingLines } from "../../support/guides/guideSteps.ts";
import { addedStreet, runUntil } from "../../support/region/addedStreet.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { loginAs } from "../../support/region/regionApi.ts";
import { regionCommand } from "../../support/region/regionCli.ts";
import { type RegionTest, runRegionSuite } from "../../support/region/regionSuite.ts";
import { TEST_SETTINGS, TEST_START_MS } from "../../support/region/testRegion.ts";

const PAGE = "docs/guides/region/use.md#read-the-reports";
const HOUR_MS = 3_600_000;
const HOURLY = { intervalMs: HOUR_MS, policy: simulatedPolicy(TEST_SETTINGS, TEST_START_MS, HOUR_MS) };

function guideTests(test: RegionTest): void {
  test(`${PAGE} runs as it says`, async (region) => {
    const streets = [];
    for (const name of ["mill-lane", "oak-road", "elm-close"])
      streets.push(await addedStreet(region, name, "north", HOURLY));
    await runUntil(region, TEST_START_MS + 222 * HOUR_MS, ...streets);
    await runUntil(region, TEST_START_MS + 228 * HOUR_MS, ...streets.slice(1));
    await recomputePending(region);
    const regulator = await loginAs(region, "regulator");
    const admin = await loginAs(region, "grid-admin");
    const logins = new Map([
      ["supplier", await loginAs(region, "supplier")],
      ["streets", admin],
      ["access", admin],
    ]);
    const steps = guideSteps(guideText(PAGE));
    assert.is(steps.length, 6);
    for (const step of steps) {
      const [[, ...words] = []] = edsoArguments(step.text);
      const { exit, out, error } = await regionCommand(
        region,
        logins.get(words[1] ?? "") ?? regulator,
        words,
      );
      const missing = missingLines(step.kind === "run" ? step.expected : [], out);
      assert.equal([exit, missing], [0, []], `${PAGE}:${step.line}\n${out}${error}`);
    }
  });
}

async function open() {
  const cluster = await new PostgresCluster().start();
  const database = await openPostgres(cluster.url);
  return { database, close: () => database.close().finally(() => cluster.remove()) };
}

if (hasPostgres("the guide to a region's reports")) runRegionSuite("PostgreSQL", open, { guide: guideTests });
