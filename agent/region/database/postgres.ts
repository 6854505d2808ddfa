/** Connects to PostgreSQL or Citus. */
import { hash } from "node:crypto";
import pg from "pg";
import {
  type Database,
  PREPARED_MARK,
  parseBigint,
  type Queries,
  type SqlValue,
  TYPE_IDS,
} from "./database.ts";
import { called } from "./databaseFailure.ts";

/** The service verifies on one core, which cannot keep more connections busy. */
const MAX_CONNECTIONS = 10;
/** How long a request waits for a connection before the service answers that its database is down. */
const CONNECT_TIMEOUT_MS = 10_000;
/** A new connection costs the server as much as many uploads, so it outlasts the pauses between the jobs. */
const IDLE_TIMEOUT_MS = 120_000;
/**
 * What the driver's parsers, the statements and the backups assume. A server, a database or a user may have other
 * defaults. The driver sets the encoding itself. A pooler refuses most other settings in the message that opens a
 * connection, so they are sent as statements.
 */
const SESSION = `set datestyle = 'ISO, YMD'; set timezone = 'UTC'; set intervalstyle = 'postgres';
  set bytea_output = 'hex'; set extra_float_digits = 1; set standard_conforming_strings = on; set array_nulls = on;
  set default_transaction_isolation = 'read committed'`;
/** A pooler may run each transaction on another connection, and does not carry the isolation level over to it. */
const BEGIN = "begin isolation level read committed";

/**
 * Opens a pool of connections, and checks that the server answers.
 *
 * @throws RegionError `REGION_DATABASE_DOWN`
 */
export async function openPostgres(url: string): Promise<Database> {
  const types = new pg.TypeOverrides();
  types.setTypeParser(TYPE_IDS.bigint, parseBigint);
  types.setTypeParser(TYPE_IDS.date, (text) => text);
  const pool = new pg.Pool({
    connectionString: url,
    max: MAX_CONNECTIONS,
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    idleTimeoutMillis: IDLE_TIMEOUT_MS,
    keepAlive: true,
    application_name: "edso-region",
    types,
    onConnect: (client) => client.query(SESSION),
  });
  // A lost connection emits `error` on the pool and on its client, and the process ends unless both have a
  // listener. The statement that was running fails too, and reports the cause.
  pool.on("error", () => {});
  pool.on("connect", (client) => client.on("error", () => {}));
  const { query } = queriesOf(pool);
  try {
    const citus = await query("select 1 from pg_extension where extname = 'citus'");
    const engine = citus.length > 0 ? "citus" : "postgresql";
    return { engine, query, transaction: (work) => inTransaction(pool, work), close: () => pool.end() };
  } catch (error) {
    await pool.end();
    throw error;
  }
}

function queriesOf(client: pg.Pool | pg.PoolClient): Queries {
  return {
    query: async <Row>(text: string, values: readonly SqlValue[] = []) =>
      (await called(client.query({ ...preparedNameOption(text), text, values: [...values] }))).rows as Row[],
  };
}

/** The driver prepares a statement that has a name. */
function preparedNameOption(text: string): { readonly name?: string } {
  return text.startsWith(PREPARED_MARK) ? { name: hash("sha256", text, "base64url") } : {};
}

async function inTransaction<Result>(
  pool: pg.Pool,
  work: (queries: Queries) => Promise<Result>,
): Promise<Result> {
  const client = await called(pool.connect());
  const queries = queriesOf(client);
  try {
    await queries.query(BEGIN);
    const result = await work(queries);
    await queries.query("commit");
    client.release();
    return result;
  } catch (error) {
    // A client that cannot roll back is broken, and must not return to the pool.
    await client.query("rollback").then(
      () => client.release(),
      () => client.release(true),
    );
    throw error;
  }
}
