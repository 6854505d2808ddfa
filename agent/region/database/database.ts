/**
 * The interface that PGlite, PostgreSQL and Citus share. All three return the same JavaScript values: `bigint` as a
 * number, `numeric` and `date` as text, `timestamptz` as a `Date`, and `bytea` as bytes.
 */

/** A value for a `$n` parameter. */
export type SqlValue = null | boolean | number | bigint | string | Date | Uint8Array | readonly SqlValue[];

/** Runs statements, either on their own or within a transaction. */
export interface Queries {
  /**
   * Runs one statement and returns its rows. The text must be a constant, with all input in `values`.
   *
   * @throws RegionError `REGION_DATABASE_DOWN`, `REGION_DATABASE_FULL`
   */
  query<Row>(text: string, values?: readonly SqlValue[]): Promise<readonly Row[]>;
}

/** A connection pool, or an embedded database. */
export interface Database extends Queries {
  readonly engine: "pglite" | "postgresql" | "citus";
  /**
   * Runs `work` in a transaction, which is rolled back if it throws. `work` must use only the `Queries` that it is
   * given, because PGlite has a single connection and any other query would wait for ever.
   */
  transaction<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result>;
  close(): Promise<void>;
}

/** The type ids whose default conversions differ between the drivers. @source PostgreSQL, pg_type.dat */
export const TYPE_IDS = { bigint: 20, date: 1082 } as const;

/** The largest values of the types `integer` and `smallint`. */
export const MAX_INTEGER = 2_147_483_647;
export const MAX_SMALLINT = 32_767;

/** A comment at the start of a statement marks it for {@link prepared}. */
export const PREPARED_MARK = "/* prepared */";

/**
 * Marks a statement that PostgreSQL should parse and plan only once on each connection. Use it for those of every
 * upload. The statement must name its columns, because a migration may add others while it is prepared.
 */
export function prepared(text: string): string {
  return `${PREPARED_MARK} ${text}`;
}

/** Converts the text of a `bigint`. It throws rather than round, so larger sums must be selected as `numeric`. */
export function parseBigint(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value)) throw new RangeError(`${text} is too large for a number`);
  return value;
}
