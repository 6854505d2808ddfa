/** The adapter for PostgreSQL returns the same values whatever the defaults of the database are. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";

const UNUSUAL = {
  DateStyle: "German",
  TimeZone: "Asia/Kathmandu",
  IntervalStyle: "sql_standard",
  bytea_output: "escape",
  client_encoding: "LATIN1",
  extra_float_digits: "-3",
  standard_conforming_strings: "off",
  array_nulls: "off",
  default_transaction_isolation: "serializable",
} as const;
const VALUES = String.raw`select $1::date as day, $2::timestamptz as at, $1::date::timestamptz as midnight,
  interval '1 hour'::text as hour, $3::bytea::text as bytes, chr(228) as letter, 0.1::float8 + 0.2 as float,
  '\n' as backslash, ($4::integer[])[1] as element, current_setting('transaction_isolation') as isolation`;

const test = suite("the settings of a connection");

test("do not depend on the server's defaults, on any connection of the pool", async () => {
  const cluster = await new PostgresCluster(UNUSUAL).start();
  try {
    const database = await openPostgres(cluster.url);
    const day = "2027-03-04";
    const at = new Date("2027-03-04T05:06:07.089Z");
    const given = [day, at, Uint8Array.of(0, 65), [null]];
    const answers = await Promise.all([
      database.query(VALUES, given),
      database.query(VALUES, given),
      database.transaction((queries) => queries.query(VALUES, given)),
    ]).finally(() => database.close());
    const expected = {
      day,
      at,
      midnight: new Date(day),
      hour: "01:00:00",
      bytes: "\\x0041",
      letter: "ä",
      float: 0.1 + 0.2,
      backslash: "\\n",
      element: null,
      isolation: "read committed",
    };
    assert.equal(answers, Array(3).fill([expected]));
  } finally {
    await cluster.remove();
  }
});

if (hasPostgres("the settings of a connection")) test.run();
