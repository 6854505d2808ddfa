/** Writes many rows of sums in one statement. */

/** A row by column. An absent column is null. */
export type SumsRecord = Readonly<Record<string, string | number | bigint | boolean | null | Uint8Array>>;

/** Returns the statement that inserts the rows in `$1`, which {@link recordsText} builds. */
export function insertInto(table: "street_day" | "area_day" | "area_load"): string {
  return `insert into ${table} select * from json_populate_recordset(null::${table}, $1::text::json)`;
}

/** Encodes rows for the statement of {@link insertInto}. */
export function recordsText(records: readonly SumsRecord[]): string {
  return JSON.stringify(records, (_, value) => {
    if (value instanceof Uint8Array) return `\\x${Buffer.from(value).toString("hex")}`;
    return typeof value === "bigint" ? String(value) : value;
  });
}
