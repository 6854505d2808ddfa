/** Opens PGlite, which is PostgreSQL compiled to WebAssembly and runs within the service's process. */
import { fsyncSync } from "node:fs";
import { type Extension, PGlite } from "@electric-sql/pglite";
import { type Database, parseBigint, type Queries, type SqlValue, TYPE_IDS } from "./database.ts";
import { called, databaseFailure } from "./databaseFailure.ts";

/** PGlite turns fsync off with `-F`, and its `fdatasync` does nothing. A power cut would then damage the database. */
const DURABLE_START = [
  ...PGlite.defaultStartParams.filter((one) => one !== "-F"),
  "-c",
  "wal_sync_method=fsync",
];
/** @source WASI preview 1, errno::io */
const WASI_EIO = 29;

/** The part of Emscripten's file system for Node that {@link realFsync} extends. */
type NodeFiles = {
  readonly stream_ops: { fsync?: (stream: { readonly nfd: number }) => number };
};

/** Passes PostgreSQL's `fsync` on to the operating system, which Emscripten's file system for Node does not do. */
const realFsync: Extension = {
  name: "fsync",
  setup: async (_, options) => {
    const extend = ({ NODEFS }: { readonly NODEFS: NodeFiles }): void => {
      NODEFS.stream_ops.fsync = ({ nfd }) => {
        try {
          fsyncSync(nfd);
          return 0;
        } catch {
          return WASI_EIO;
        }
      };
    };
    return { emscriptenOpts: { ...options, preRun: [...options.preRun, extend] } };
  },
};

/**
 * Fails every statement after PostgreSQL has panicked, as it does when a checkpoint finds the disk full. PGlite would
 * otherwise loop for ever on the next statement, and block the whole process.
 */
const stopAfterPanic: Extension = {
  name: "panic",
  setup: async (pglite, options) => {
    const execProtocolRawSync = (): never => {
      throw new Error("the embedded database has stopped after a fatal error");
    };
    return { emscriptenOpts: { ...options, onAbort: () => Object.assign(pglite, { execProtocolRawSync }) } };
  },
};

/**
 * Opens the database in a directory, and creates it if necessary. The caller must ensure that no other process does.
 *
 * @param directory null for a database that exists only in memory
 * @param isDurable false skips every fsync, for a database that the caller flushes or discards itself
 * @throws RegionError `REGION_DATABASE_DOWN`, `REGION_DATABASE_FULL`
 */
export async function openPglite(directory: string | null, { isDurable = true } = {}): Promise<Database> {
  const parsers = { [TYPE_IDS.bigint]: parseBigint, [TYPE_IDS.date]: (text: string) => text };
  const durability = directory !== null &&
    isDurable && { startParams: DURABLE_START, extensions: { realFsync, stopAfterPanic } };
  const pglite = await called(
    PGlite.create({ ...(directory !== null && { dataDir: directory }), ...durability, parsers }),
  );
  return {
    engine: "pglite",
    ...queriesOf(pglite),
    transaction: (work) => inTransaction(pglite, work),
    close: () => pglite.close(),
  };
}

function queriesOf(connection: Pick<PGlite, "query">): Queries {
  return {
    query: async <Row>(text: string, values: readonly SqlValue[] = []) =>
      (await called(connection.query<Row>(text, [...values]))).rows,
  };
}

/** An error of `work` is thrown as it is. Only a failure to begin or to commit is the database's. */
async function inTransaction<Result>(
  pglite: PGlite,
  work: (queries: Queries) => Promise<Result>,
): Promise<Result> {
  const thrown: unknown[] = [];
  try {
    return await pglite.transaction((within) =>
      work(queriesOf(within)).catch((error) => {
        thrown.push(error);
        throw error;
      }),
    );
  } catch (cause) {
    throw thrown.length > 0 ? thrown[0] : databaseFailure(cause);
  }
}
