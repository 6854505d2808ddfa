/** Writes a backup from one snapshot of the database. It reads the tables from the catalog, so it needs no list of them. */
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import type { BackupHeader, BackupLine } from "./backupFormat.ts";

const ROWS_PER_LINE = 1_000;
/** A street's genesis or a fork's evidence can have megabytes, and a thousand of them would not fit into a line. */
const LINE_CHARACTERS = 2 ** 20;
const OWN_TABLES = "relkind in ('r', 'p') and relnamespace = current_schema()::regnamespace";

/** Returns the tables that a backup holds. Sessions are left out, so that a restore signs everybody out. */
export async function savedTables(queries: Queries): Promise<readonly string[]> {
  const tables = await queries.query<{ name: string }>(
    `select relname::text as name from pg_class
     where ${OWN_TABLES} and not relispartition and relname not in ('migration', 'login_session') order by 1`,
  );
  return tables.map(({ name }) => name);
}

/** Returns the bytes of a backup. The snapshot stays open until they have been read or the stream is cancelled. */
export function backupStream({
  database,
  settings,
  now,
}: Pick<Region, "database" | "settings" | "now">): ReadableStream<Uint8Array> {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
  const writer = writable.getWriter();
  // A gzip file may consist of several members, and each has its own checksum.
  const put = async (line: BackupLine) => writer.write(await promisify(gzip)(`${JSON.stringify(line)}\n`));
  database
    .transaction(async (queries) => {
      await queries.query("set transaction isolation level repeatable read, read only");
      await queries.query("set local datestyle = 'ISO'");
      const createdAt = new Date(now()).toISOString();
      await put({
        format: "edso-region-backup/1",
        createdAt,
        region: settings,
        ...(await schemaOf(queries)),
      });
      let totalRows = 0;
      for (const table of await savedTables(queries)) totalRows += await putTable(queries, table, put);
      await put({ totalRows });
    })
    .then(() => writer.close())
    .catch((failure) => writer.abort(failure).catch(() => {}));
  return readable;
}

async function schemaOf(queries: Queries): Promise<Pick<BackupHeader, "migrations" | "partitions">> {
  const migrations = await queries.query<{ name: string }>("select name from migration order by name");
  const partitions = await queries.query<BackupHeader["partitions"][number]>(
    `select relname::text as name, inhparent::regclass::text as parent, pg_get_expr(relpartbound, oid) as bound
     from pg_class join pg_inherits on inhrelid = oid where ${OWN_TABLES} and relispartition order by 1`,
  );
  return { migrations: migrations.map(({ name }) => name), partitions: [...partitions] };
}

async function putTable(
  queries: Queries,
  table: string,
  put: (line: BackupLine) => Promise<void>,
): Promise<number> {
  await queries.query(
    `declare saved no scroll cursor for select whole_row::text as text from "${table}" whole_row`,
  );
  let count = 0;
  for (;;) {
    const rows = await queries.query<{ text: string }>(`fetch ${ROWS_PER_LINE} from saved`);
    if (rows.length === 0) break;
    for (const batch of batchesOf(rows)) await put({ table, rows: batch });
    count += rows.length;
  }
  await queries.query("close saved");
  return count;
}

/** Ends a batch with the row that reaches the length of a line. */
function* batchesOf(rows: readonly { readonly text: string }[]): Generator<string[], void> {
  let batch: string[] = [];
  let length: number = 0;
  for (const { text } of rows) {
    batch.push(text);
    length += text.length;
    if (length < LINE_CHARACTERS) continue;
    yield batch;
    [batch, length] = [[], 0];
  }
  if (batch.length > 0) yield batch;
}
