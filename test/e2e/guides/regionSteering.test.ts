import { join } from "node:path";
import * as assert from "uvu/assert";
import { pricePerKwh } from "../../../agent/core/units.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { simulatedPolicy } from "../../../agent/region/simulation/streetGenesis.ts";
import { edsoArguments } from "../../support/commands/commandLines.ts";
import { guideSteps, guideText } from "../../support/guides/guideSteps.ts";
import { addedStreet, runUntil } from "../../support/region/addedStreet.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { regionCommand } from "../../support/region/regionCli.ts";
import { type RegionTest, runRegionSuite } from "../../support/region/regionSuite.ts";
import { type SteeredRegion, SUPPLIER_KEY, withSteeredRegion } from "../../support/region/steeredRegion.ts";
import { TEST_SETTINGS, TEST_START_MS } from "../../support/region/testRegion.ts";

const HOUR_MS = 3_600_000;
const ROLES = { deploy: "grid-admin", deficit: "supplier" } as const;
/** The hours that the reader waits before a command. */
const WAITS: Readonly<Record<string, number>> = { deployments: 2, delivery: 15 };

async function foundStreets(world: SteeredRegion): Promise<void> {
  const usual = simulatedPolicy(TEST_SETTINGS, TEST_START_MS);
  const prices = {
    trade: pricePerKwh(200_000n),
    supplierSells: pricePerKwh(320_000n),
    supplierBuys: pricePerKwh(80_000n),
  };
  const policy = { ...usual, tariff: { ...usual.tariff!, week: [{ minute: 0, ...prices }] } };
  for (const name of ["oak-road", "elm-close"]) await world.add(name, { policy });
  await addedStreet(world.region, "mill-lane");
  await runUntil(world.region, TEST_START_MS + 24 * HOUR_MS, ...world.streets);
}

async function follow(world: SteeredRegion, page: string): Promise<void> {
  const { region, directory, logins } = world;
  for (const step of guideSteps(guideText(page))) {
    assert.is(step.kind, "run");
    const [[, name = "", ...rest] = []] = edsoArguments(
      step.text.replace("$(cat supplier.pub)", SUPPLIER_KEY),
    );
    const words = rest.map((word, at) =>
      rest[at - 1]?.endsWith("-keys") ? join(directory, word.replace("admin", "grid-admin")) : word,
    );
    const hours = WAITS[name];
    if (hours !== undefined) {
      await world.pass(1);
      await runUntil(region, region.now() + hours * HOUR_MS, ...world.streets);
    }
    const login = logins[ROLES[name as keyof typeof ROLES] ?? "regulator"];
    const options = { answers: ["y"], env: { TZ: "America/New_York" } };
    const { exit, out, error } = await regionCommand(region, login, [name, ...words], options);
    // The clock and the weather are fixed, so the figures must match too.
    const flat = (text: string) => text.replace(/\s+/g, " ").trim();
    const expected = step.kind === "run" ? step.expected : [];
    const missing = expected.filter((line) => !flat(`${out}${error}`).includes(flat(line)));
    assert.equal([exit, missing], [0, []], `${page}:${step.line}\n${out}${error}`);
  }
}

function guideTests(test: RegionTest): void {
  for (const page of [
    "docs/guides/region/use.md#change-the-prices-of-many-streets",
    "docs/guides/region/use.md#ask-an-area-to-feed-in",
  ])
    test(`${page} runs as it says`, (region) =>
      withSteeredRegion(region, async (world) => {
        await foundStreets(world);
        await follow(world, page);
      }));
}

async function open() {
  const cluster = await new PostgresCluster().start();
  const database = await openPostgres(cluster.url);
  return { database, close: () => database.close().finally(() => cluster.remove()) };
}

if (hasPostgres("the guides to regional steering"))
  runRegionSuite("PostgreSQL", open, { guides: guideTests });
