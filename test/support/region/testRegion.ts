/** A region on an empty database, with a clock that the test sets, and simulated streets for it. */
import { randomNonceSigner } from "../../../agent/adapters/signer/randomNonceSigner.ts";
import type { Database } from "../../../agent/region/database/database.ts";
import type { Region, RegionSettings } from "../../../agent/region/region.ts";
import { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import {
  QUARTER_HOUR_MS,
  type StreetPlan,
  simulatedPolicy,
} from "../../../agent/region/simulation/streetGenesis.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { verify } from "../ledger/chainBuilder.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";

export const TEST_SETTINGS: RegionSettings = {
  name: "Test region",
  timeZone: "Europe/Berlin",
  currency: "EUR",
};
/** Midnight in Berlin at the start of Monday, 1 March 2027. The clocks change on the 28th. */
export const TEST_START_MS = Date.UTC(2027, 1, 28, 23);
/** The signers of the three parties. Their secrets are those of `secretKeyOf`. */
export const PARTIES = {
  gridAdmin: randomNonceSigner(secretKeyOf("grid-admin")),
  regulator: randomNonceSigner(secretKeyOf("regulator")),
  supplier: randomNonceSigner(secretKeyOf("supplier")),
} as const;

export type TestRegion = Region & {
  readonly clock: { nowMs: number };
  readonly log: ReturnType<typeof eventLog>;
};

/** Empties a migrated database, and returns a region on it whose clock stands at `TEST_START_MS`. */
export async function emptyRegion(database: Database): Promise<TestRegion> {
  const tables = await database.query<{ name: string; is_partition: boolean }>(
    `select relname as name, relispartition as is_partition from pg_class
     where relkind in ('r', 'p') and relnamespace = current_schema()::regnamespace and relname <> 'migration'`,
  );
  for (const { name } of tables.filter((table) => table.is_partition))
    await database.query(`drop table ${name}`);
  for (const { name } of tables.filter((table) => !table.is_partition))
    await database.query(`delete from ${name}`);
  const { name, timeZone, currency } = TEST_SETTINGS;
  await database.query("insert into region (name, time_zone, currency) values ($1, $2, $3)", [
    name,
    timeZone,
    currency,
  ]);
  const clock = { nowMs: TEST_START_MS };
  return { settings: TEST_SETTINGS, database, verify, now: () => clock.nowMs, log: eventLog(), clock };
}

/** Returns a grid-tied street of 20 households with solar roofs. It begins at `TEST_START_MS`, and has no blocks yet. */
export function testStreet(name: string, changes: Partial<StreetPlan> = {}): Promise<SimulatedStreet> {
  const intervalMs = changes.intervalMs ?? QUARTER_HOUR_MS;
  const plan: StreetPlan = {
    name,
    gateways: 4,
    assets: { households: 20, solarW: 60_000, windW: 0, hydroW: 0, biogasW: 0, reserveW: 20_000 },
    mode: "grid-tied",
    intervalMs,
    policy: simulatedPolicy(TEST_SETTINGS, TEST_START_MS, intervalMs),
    authorities: PARTIES,
    weatherSeed: 1,
    streetSeed: [...name].reduce((seed, letter) => (seed * 31 + letter.charCodeAt(0)) | 0, 0),
    ...changes,
  };
  return SimulatedStreet.found(plan, verify);
}
