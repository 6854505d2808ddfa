/** Runs the tests of the regional service on one engine. They share a database, which is emptied before each test. */
import { suite } from "uvu";
import type { Database } from "../../../agent/region/database/database.ts";
import { migrate } from "../../../agent/region/database/migrate.ts";
import { emptyRegion, type TestRegion } from "./testRegion.ts";

/** Registers a test that gets an empty region. */
export type RegionTest = (name: string, run: (region: TestRegion) => Promise<void>) => void;

/** An open database, with the function that closes it and removes its files. */
export type Engine = { readonly database: Database; readonly close: () => Promise<void> };

/** Runs the parts of the suite. `EDSO_TEST_REGION_PARTS` selects some of them by name, separated by commas. */
export function runRegionSuite(
  engineName: string,
  open: () => Promise<Engine>,
  parts: Readonly<Record<string, (test: RegionTest) => void>>,
): void {
  const test = suite<Engine>(`the regional service on ${engineName}`);
  test.before(async (engine) => {
    Object.assign(engine, await open());
    await migrate(engine.database);
  });
  test.after((engine) => engine.close());
  for (const name of process.env.EDSO_TEST_REGION_PARTS?.split(",") ?? Object.keys(parts)) {
    const part = parts[name];
    if (part === undefined)
      throw new Error(`the suite has no part ${name}, only ${Object.keys(parts).join(", ")}`);
    part((title, run) => test(`${name}: ${title}`, async ({ database }) => run(await emptyRegion(database))));
  }
  test.run();
}
