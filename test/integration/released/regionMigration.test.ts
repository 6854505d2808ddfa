/** The database of release 0.2.0 keeps its content through the migrations, and that release's gateways are served. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { fromHex, toHex } from "../../../agent/core/bytes.ts";
import { encodeUploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import { restoreBackup } from "../../../agent/region/backup/restoreBackup.ts";
import { savedTables } from "../../../agent/region/backup/writeBackup.ts";
import type { Database } from "../../../agent/region/database/database.ts";
import { migrate } from "../../../agent/region/database/migrate.ts";
import { MIGRATIONS } from "../../../agent/region/database/migrations.ts";
import { openPglite } from "../../../agent/region/database/pglite.ts";
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { settleExchange } from "../../../agent/region/exchange/settleExchange.ts";
import { receiveUpload } from "../../../agent/region/ingest/receiveUpload.ts";
import { using } from "../../../agent/region/operator/dataDirectory.ts";
import { recomputePending } from "../../../agent/region/reports/sums/recompute.ts";
import { storedSettings } from "../../../agent/region/service/storedSettings.ts";
import { addStreet } from "../../../agent/region/streets/addStreet.ts";
import { recorded, withUnpacked } from "../../released/recordedFiles.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";

/** A street's uploads in their order, each with the release's answer. All bytes are in hexadecimal. */
type Contacts = {
  readonly at: string;
  readonly genesis: string;
  readonly contacts: readonly Readonly<Record<"what" | "upload" | "answer", string>>[];
};
/** The columns of a table, and its rows with each value as text. */
type Table = { readonly name: string; readonly columns: readonly string[]; readonly rows: readonly string[] };

const ARCHIVE = "c8f0e240/region.tar.br";
const RELEASED_MIGRATIONS = MIGRATIONS.slice(0, 5);
const RENAMED: Readonly<Record<string, string>> = { "area_load.only_street": "only_streets" };
/** A migration raises this counter, so that the open month is matched again at signed prices. */
const COUNTER = "exchange_area.revision";
const OPEN_MONTH = ",2026-12,";
/** The jobs compute these tables from the others, and now leave out the hidden figures. */
const SUMS = ["street_day", "area_day", "area_load"];

const test = suite("the migration of the region of c8f0e240");

test("keeps every row and column on PGlite", () =>
  withUnpacked(ARCHIVE, async (directory) =>
    using(await openPglite(join(directory, "data/database"), { isDurable: false }), migratesWhole),
  ));

if (hasPostgres("the migration on PostgreSQL"))
  test("keeps every row and column on PostgreSQL", () =>
    withUnpacked(ARCHIVE, async (directory) => {
      const cluster = await new PostgresCluster().start();
      try {
        await using(await openPostgres(cluster.url), async (database) => {
          await restoreBackup(database, join(directory, "region.backup"), RELEASED_MIGRATIONS);
          await migratesWhole(database);
        });
      } finally {
        await cluster.remove();
      }
    }));

test.run();

async function migratesWhole(database: Database): Promise<void> {
  const before = await tablesOf(database);
  assert.is(before.find(({ name }) => name === "street_interval")?.rows.length, 3 * 291);
  assert.is((await migrate(database)).length, MIGRATIONS.length - RELEASED_MIGRATIONS.length);
  await assertKept(database, before);

  const { at } = recorded<{ at: string }>("c8f0e240/region.json");
  const settings = await storedSettings(database);
  const region = { settings, database, verify, log: eventLog(), now: () => Date.parse(at) };
  await recomputePending(region);
  await settleExchange(region);
  await assertKept(
    database,
    before
      .filter(({ name }) => !SUMS.includes(name))
      .map((table) => ({ ...table, rows: table.rows.filter((row) => !row.includes(OPEN_MONTH)) })),
  );

  const street = recorded<Contacts>("c8f0e240/contacts.json");
  const later = { ...region, now: () => Date.parse(street.at) };
  await addStreet(later, { genesis: fromHex(street.genesis), area: "south" });
  for (const { what, upload, answer } of street.contacts)
    assert.is(toHex(encodeUploadAnswer(await receiveUpload(later, fromHex(upload)))), answer, what);
}

async function assertKept(database: Database, tables: readonly Table[]): Promise<void> {
  for (const { name, columns, rows } of tables) {
    const renamed = columns.map((column) => RENAMED[`${name}.${column}`] ?? column);
    const today = new Set(await rowsOf(database, name, renamed));
    assert.equal(
      rows.filter((row) => !today.has(row)),
      [],
      `${name} has lost rows of (${columns})`,
    );
  }
}

async function tablesOf(database: Database): Promise<readonly Table[]> {
  const tables: Table[] = [];
  for (const name of await savedTables(database)) {
    const found = await database.query<{ column: string }>(
      `select attname::text as column from pg_attribute
       where attrelid = $1::text::regclass and attnum > 0 and not attisdropped`,
      [name],
    );
    const columns = found.map(({ column }) => column).filter((column) => `${name}.${column}` !== COUNTER);
    tables.push({ name, columns, rows: await rowsOf(database, name, columns) });
  }
  return tables;
}

async function rowsOf(database: Database, table: string, columns: readonly string[]): Promise<string[]> {
  const text = `select row(${columns.map((column) => `"${column}"`)})::text as text from "${table}"`;
  return (await database.query<{ text: string }>(text)).map((row) => row.text);
}
