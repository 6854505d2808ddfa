/** The column headings of the CSV files that people give to edso. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { meaningOf } from "../../agent/app/accounts/bank/headings.ts";
import { type KnownRecipients, parseBankDetailsList } from "../../agent/app/accounts/sepa/bankDetailsList.ts";
import { eegfakturaTable } from "../../agent/app/community/eegfakturaTable.ts";
import { parseMemberList } from "../../agent/app/community/memberList.ts";
import { readMeteringPointList } from "../../agent/app/site/meteringPointList.ts";
import {
  readFeedInRequestTable,
  readSupplyTable,
  type TableClock,
} from "../../agent/config/policy/instructionTable.ts";
import { CSV_TABLES, type CsvTable } from "./csvTables.ts";
import type { Surface } from "./surface.ts";

/** Reads a CSV file and returns why the product refused it. */
export type Refusal = (path: string) => Promise<string>;

/**
 * Returns the headings of the tables whose readers can be called without a gateway.
 * @param directory a directory for a scratch file
 */
export async function columnPhrases(directory: string): Promise<Surface> {
  const clock = {} as TableClock;
  const readers = [
    [CSV_TABLES.points, (path: string) => readMeteringPointList(path, { lines: [], definitions: [] })],
    [CSV_TABLES.feedIn, (path: string) => readFeedInRequestTable(path, clock)],
    [CSV_TABLES.supply, (path: string) => readSupplyTable(path, clock)],
    [
      CSV_TABLES.bankDetails,
      async (path: string) => parseBankDetailsList(path, await readFile(path), {} as KnownRecipients),
    ],
    [
      CSV_TABLES.members,
      async (name: string) =>
        parseMemberList({ name, bytes: await readFile(name) }, { tenants: {}, settings: { changes: [] } }),
    ],
  ] as const;
  const found: Surface[] = [paymentPhrases(), eegfakturaPhrases(), await bankPhrases()];
  for (const [table, read] of readers) {
    const refusal: Refusal = (path) =>
      read(path).then(String, (error) => JSON.stringify(error.faults ?? null));
    found.push(await headingPhrases(table, refusal, directory));
  }
  return Object.assign({}, ...found);
}

/**
 * Returns those headings of a table that the product knows. The readers keep their headings private and ignore
 * unknown columns, but they refuse a column that appears twice. A heading therefore names a column if the reader
 * refuses the two together in the same way as it refuses the column's own name written twice.
 */
export async function headingPhrases(table: CsvTable, refusal: Refusal, directory: string): Promise<Surface> {
  const path = join(directory, "table.csv");
  const refusalOf = async (first: string, second: string) => {
    await writeFile(path, `${[first, second, ...table.required.filter((one) => one !== first)].join(";")}\n`);
    return refusal(path);
  };
  const phrases: string[] = [];
  for (const [column, others] of Object.entries(table.columns)) {
    // In a list of moves, `to` next to another column for the account is the tenant's last day.
    const own = table === CSV_TABLES.moves && column === "to" ? "account" : column;
    const twice = await refusalOf(own, own);
    if (twice === (await refusalOf(own, "unknown"))) continue;
    phrases.push(`column ${column} of ${table.name}`);
    for (const heading of others)
      if (twice === (await refusalOf(own, heading)))
        phrases.push(`column heading "${heading}" for ${column} of ${table.name}`);
  }
  return Object.fromEntries(phrases.map((phrase) => [phrase, ""]));
}

/** Returns the field that the product reads from a bank file's column, for each heading in bankHeadings.json. */
async function bankPhrases(): Promise<Surface> {
  const lists = JSON.parse(await readFile(join(import.meta.dirname, "bankHeadings.json"), "utf8"));
  const headings = Object.values<string>(lists).flatMap((list) => list.split(", "));
  return Object.fromEntries(
    headings.map((heading) => [
      `column heading "${heading}" of a bank file`,
      meaningOf(heading)?.field ?? "unknown",
    ]),
  );
}

/** Returns those headings of eegfaktura's files that the product reads as the released column. */
function eegfakturaPhrases(): Surface {
  const { name, required, columns } = CSV_TABLES.eegfaktura;
  const readAs = (heading: string) => {
    const headings = [...new Set([...required, heading])];
    const csv = `${headings.join(";")}\n${headings.map(() => "1").join(";")}\n`;
    return eegfakturaTable(name, Buffer.from(csv)).columns.find((one) => one.heading === heading)?.readAs;
  };
  const phrases = Object.entries(columns).flatMap(([column, headings]) =>
    headings
      .filter((heading) => readAs(heading) === column)
      .map((heading) => `column heading "${heading}" for ${column} of ${name}`),
  );
  return Object.fromEntries(phrases.map((phrase) => [phrase, ""]));
}

/** Returns those headings of a payment file that the product reads as the released column. */
function paymentPhrases(): Surface {
  const { name, columns } = CSV_TABLES.payments;
  const fields: Readonly<Record<string, readonly string[]>> = {
    side: ["direction"],
    description: ["reference", "details"],
    memo: ["reference"],
    name: ["payer"],
  };
  const phrases = Object.entries(columns).flatMap(([column, others]) => {
    const isRead = (heading: string) =>
      (fields[column] ?? [column]).includes(meaningOf(heading)?.field ?? "");
    return [
      ...(isRead(column) ? [`column ${column} of ${name}`] : []),
      ...others.filter(isRead).map((heading) => `column heading "${heading}" for ${column} of ${name}`),
    ];
  });
  return Object.fromEntries(phrases.map((phrase) => [phrase, ""]));
}
