/** Compares a street's rows in the region's database with the report that its own gateway prints. */
import type { StreetReportView } from "../../../agent/api/printed/market.ts";
import type { Database } from "../../../agent/region/database/database.ts";

/** The fields of a row in `edso regulator report --json`, and the columns that must equal them. */
const COLUMNS = {
  policyVersion: "policy_version",
  generatedWh: "generated",
  consumedWh: "consumed",
  tradedWh: "traded",
  baseLoadWh: "base_load",
  fedInWh: "fed_in",
  uncoveredWh: "uncovered",
  unsoldWh: "unsold",
  curtailedWh: "curtailed",
  orders: "orders",
  complied: "complied",
  exceeded: "exceeded",
  missing: "missing",
} as const;

export type Row = Readonly<Record<string, unknown>>;

export type Comparison = {
  readonly equal: number;
  /** Rows without totals, as when fewer than five meters had been read at the start. */
  readonly withheld: number;
  readonly differences: readonly string[];
};

/** Returns a street's rows, oldest first. */
export function rowsOf(database: Database, name: string): Promise<readonly Row[]> {
  return database.query<Row>(
    `select (extract(epoch from i.at) * 1000 / s.interval_ms)::integer as interval, i.*
     from street_interval i join street s using (street_id) where s.name = $1 order by i.at`,
    [name],
  );
}

/** The report must be newer than the rows. Both must begin with the same interval, and neither may have a gap. */
export function compareRows(rows: readonly Row[], { intervals }: StreetReportView): Comparison {
  const number = (value: unknown) => (value === null || value === undefined ? null : Number(value));
  const differences: string[] = [];
  let withheld = 0;
  for (const [place, row] of rows.entries()) {
    const reported = intervals[place];
    const isWithheld = row.consumed === null;
    if (isWithheld) withheld += 1;
    const { call } = reported ?? {};
    const pairs = [
      ...Object.entries(COLUMNS).map(([field, column]) => [
        column,
        reported?.[field as keyof typeof COLUMNS],
      ]),
      ...[
        ["asked", call?.askedWh],
        ["promised", call?.promisedWh],
        ["delivered", call?.givenWh],
      ],
    ];
    // Every street of the rig has five households, so only a missing reading justifies a row without totals.
    if (isWithheld && reported?.missing === 0 && reported.consumedWh > 0)
      differences.push(`interval ${row.interval}: it is withheld although no reading is missing`);
    const compared = [["interval", reported?.interval], ...(isWithheld ? [] : pairs)];
    const wrong = compared.filter(([column, value]) => number(row[`${column}`]) !== number(value));
    if (wrong.length > 0)
      differences.push(
        `interval ${row.interval}: ${wrong.map(([column, value]) => `${column} is ${row[`${column}`]}, not ${value}`).join("; ")}`,
      );
  }
  return { equal: rows.length - withheld - differences.length, withheld, differences };
}
