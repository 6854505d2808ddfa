/** The engines return the same values, and migrate in the same way. */
import * as assert from "uvu/assert";
import { migrate } from "../../../../agent/region/database/migrate.ts";
import { MIGRATIONS } from "../../../../agent/region/database/migrations.ts";
import { failsWith } from "../../../support/base/failure.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";

export function databaseTests(test: RegionTest): void {
  test("values keep their types", async ({ database }) => {
    const at = new Date("2027-03-28T01:00:00Z");
    const [row] = await database.query<{ bytes: Uint8Array }>(
      `select $1::bigint as large, $2::numeric as exact, $3::timestamptz as at, $4::date as day, $5::bytea as bytes,
       $6::text[] as names`,
      [2 ** 52, 2n ** 70n, at, "2027-03-28", Uint8Array.of(0, 255), ["a,b", '"']],
    );
    assert.equal(
      { ...row, bytes: [...(row?.bytes ?? [])] },
      { large: 2 ** 52, exact: `${2n ** 70n}`, at, day: "2027-03-28", bytes: [0, 255], names: ["a,b", '"'] },
    );
  });

  test("a transaction that throws stores nothing", async ({ database }) => {
    const attempt = database.transaction(async (queries) => {
      await queries.query("update region set name = 'changed'");
      throw new RangeError("planted");
    });
    assert.instance(await attempt.catch((error) => error), RangeError);
    assert.equal(await database.query("select name from region"), [{ name: "Test region" }]);
  });

  test("an older schema is migrated once, and a release that is too old refuses it", async ({ database }) => {
    const later = {
      name: "later",
      statements: ["create table later (street_id bigint primary key)"],
      byStreet: ["later"],
    };
    const runs = await Promise.all([1, 2].map(() => migrate(database, [...MIGRATIONS, later])));
    try {
      assert.equal(runs.flat(), ["later"]);
      await failsWith(() => migrate(database), "REGION_SCHEMA_NEWER");
    } finally {
      await database.query("drop table later");
      await database.query("delete from migration where name = 'later'");
    }
  });

  test("a migration that fails leaves nothing behind", async ({ database }) => {
    const broken = {
      name: "broken",
      statements: ["create table half (id integer)", "select 1 / 0"],
      byStreet: [],
    };
    assert.match(await migrate(database, [...MIGRATIONS, broken]).then(String, String), "division by zero");
    assert.equal(await database.query("select to_regclass('half')::text as found"), [{ found: null }]);
    assert.equal(await migrate(database), []);
  });
}
