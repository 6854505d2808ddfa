/** A backup restores every row, and the streets send what came after it. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import * as assert from "uvu/assert";
import { restoreBackup } from "../../../../agent/region/backup/restoreBackup.ts";
import { backupStream } from "../../../../agent/region/backup/writeBackup.ts";
import type { Database } from "../../../../agent/region/database/database.ts";
import { MIGRATIONS } from "../../../../agent/region/database/migrations.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { removeLogin } from "../../../../agent/region/logins/logins.ts";
import type { Region } from "../../../../agent/region/region.ts";
import { RegionError } from "../../../../agent/region/regionError.ts";
import { EMBEDDED_MAINTENANCE } from "../../../../agent/region/service/embeddedMaintenance.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { addedStreet } from "../../../support/region/addedStreet.ts";
import { loginAs } from "../../../support/region/regionApi.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { emptyRegion } from "../../../support/region/testRegion.ts";

const HOUR_MS = 3_600_000;

export function backupTests(test: RegionTest): void {
  restoreTests(test);
  refusalTests(test);

  test("large rows get lines of their own, so that no line is too long to read back", (region) =>
    withTemporaryDirectory(async (directory) => {
      await region.database.query(
        "insert into street_roster select 1, height, convert_to(repeat('a', 600000), 'UTF8') from generate_series(1, 2) height",
      );
      const text = gunzipSync(await readFile(await save(region, directory))).toString();
      assert.is(text.match(/"table":"street_roster"/g)?.length, 2);
    }));

  test("the maintenance writes no checkpoint to a full disk", async (region) => {
    const database: Database = {
      ...region.database,
      engine: "pglite",
      query: async (text) => (text === "checkpoint" ? Promise.reject(new Error("PANIC")) : []),
      transaction: () => Promise.reject(new RegionError("REGION_DATABASE_FULL")),
    };
    const run = () => EMBEDDED_MAINTENANCE.run({ ...region, database }, new AbortController().signal);
    await failsWith(run, "REGION_DATABASE_FULL");
  });

  test("the maintenance of the embedded database vacuums a changed table", async (region) => {
    for (let count = 0; count < 60; count++) await region.database.query("update region set name = name");
    const vacuums = "select vacuum_count::integer as count from pg_stat_user_tables where relname = 'region'";
    const count = async () => (await region.database.query<{ count: number }>(vacuums))[0]?.count ?? 0;
    const before = await count();
    await EMBEDDED_MAINTENANCE.run(region, new AbortController().signal);
    assert.is((await count()) - before, region.database.engine === "pglite" ? 1 : 0);
  });
}

function restoreTests(test: RegionTest): void {
  test("a restore has every row, the streets send the later ones, and later logins are lost", (region) =>
    withTemporaryDirectory(async (directory) => {
      const { database, clock } = region;
      const street = await addedStreet(region, "birch-road");
      const former = await loginAs(region, "supplier");
      await database.query("update street set name = $1", ['a "b", (c)\\\n✓']);
      const upload = async (hours: number) => {
        clock.nowMs += hours * HOUR_MS;
        street.settleUntil(clock.nowMs);
        await street.sync((bytes) => receiveUpload(region, bytes));
        return (await contentOf(database)).street_interval;
      };
      await upload(2);
      const saved = await contentOf(database);
      const file = await save(region, directory);
      const complete = await upload(1);
      const later = await loginAs(region, "regulator");
      await removeLogin(region, former.login.name);
      await failsWith(() => restoreBackup(database, file), "REGION_EXISTS");

      await wipe(database);
      assert.is((await restoreBackup(database, file)).streets, 1);
      assert.equal(await contentOf(database), saved);
      assert.equal([saved.street_interval?.length, complete?.length], [8, 12]);
      await upload(0);
      assert.equal(await upload(0), complete);
      assert.equal([(await former.get("/session")).status, (await later.get("/session")).status], [200, 401]);
    }));

  test("a later release migrates a backup, and an identity column continues", (region) =>
    withTemporaryDirectory(async (directory) => {
      const { database } = region;
      const header = JSON.parse(
        gunzipSync(await readFile(await save(region, directory)))
          .toString()
          .split("\n")[0] ?? "",
      );
      const lines = [
        { ...header, migrations: [...header.migrations, "first"] },
        { table: "note", rows: ["(7)"] },
        { totalRows: 1 },
      ];
      await writeFile(
        join(directory, "old"),
        gzipSync(lines.map((line) => `${JSON.stringify(line)}\n`).join("")),
      );
      const later = [
        {
          name: "first",
          statements: ["create table note (id integer generated always as identity)"],
          byStreet: [],
        },
        { name: "second", statements: ["alter table note add text text default 'new'"], byStreet: [] },
      ];
      await wipe(database);
      await failsWith(() => restoreBackup(database, join(directory, "old")), "REGION_SCHEMA_NEWER");
      try {
        await restoreBackup(database, join(directory, "old"), [...MIGRATIONS, ...later]);
        await database.query("insert into note default values");
        assert.equal(
          await database.query("select id, text from note order by id"),
          [7, 8].map((id) => ({ id, text: "new" })),
        );
      } finally {
        await database.query("drop table if exists note");
        await database.query("delete from migration where name in ('first', 'second')");
      }
    }));
}

function refusalTests(test: RegionTest): void {
  test("a damaged backup restores nothing", (region) =>
    withTemporaryDirectory(async (directory) => {
      await loginAs(region, "supplier");
      const file = await save(region, directory);
      const whole = await readFile(file);
      const text = gunzipSync(whole).toString();
      await wipe(region.database);
      for (const damaged of [
        whole.subarray(0, -9),
        whole.map((byte, place) => (place === 40 ? byte ^ 1 : byte)),
        gzipSync(text.replace(/\{"totalRows.*\n/, "")),
        gzipSync(text.replace(/\{"table":"login".*\n/, "")),
        gzipSync(text.replace('"table":"login"', '"table":"migration"')),
        gzipSync(text.replace("(supplier,", "(")),
        Buffer.from("PGDMP"),
      ]) {
        await writeFile(file, damaged);
        await failsWith(() => restoreBackup(region.database, file), "REGION_BACKUP_DAMAGED");
        assert.equal(Object.values(await contentOf(region.database)).flat(), []);
      }
    }));

  test("a backup that is cancelled frees the database", async (region) => {
    const reader = backupStream(region).getReader();
    await reader.read();
    await reader.cancel();
    await region.database.query("update region set name = name");
  });
}

async function save(region: Region, directory: string): Promise<string> {
  await writeFile(join(directory, "backup"), backupStream(region));
  return join(directory, "backup");
}

async function wipe(database: Database): Promise<void> {
  await emptyRegion(database);
  await database.query("delete from region");
}

/** Reads every table in another form than a backup does. */
async function contentOf(database: Database): Promise<Record<string, readonly unknown[]>> {
  const tables = await database.query<{ name: string }>(
    "select tablename::text as name from pg_tables where schemaname = current_schema() and tablename <> 'migration'",
  );
  const content: Record<string, readonly unknown[]> = {};
  for (const { name } of tables)
    content[name] = await database.query(`select to_jsonb(one)::text as json from ${name} one order by 1`);
  return content;
}
