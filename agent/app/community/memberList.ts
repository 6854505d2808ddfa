/**
 * Parses the list of a community's members.
 *
 * @source docs/reference/community.md, "The list of members"
 */

import type { Holding } from "../../config/stored/communityFile.ts";
import type { Tenants } from "../../config/stored/tenantsFile.ts";
import {
  accountNumbered,
  isTenant,
  readSiteAccount,
  type SiteAccount,
} from "../../core/market/siteAccount.ts";
import { laterDate } from "../../input/calendar.ts";
import type { ColumnReport } from "../../input/columnReport.ts";
import type { ConfigFault } from "../../input/configError.ts";
import { listAsCsv } from "../../input/listFile.ts";
import { msg } from "../../input/message.ts";
import { parseTable, plainHeading, type TableRow, tableFault } from "../../input/tableFile.ts";
import { type DateOrder, dateReader, type Parsed } from "../../input/valueParsers.ts";
import type { NamedFile } from "../accounts/accounting.ts";
import type { Take } from "../accounts/moves/typedMove.ts";
import { RECIPIENT_HEADINGS, recipientIn } from "../accounts/recipientColumns.ts";
import { BANK_HEADINGS } from "../accounts/sepa/bankDetailsList.ts";
import { parseTenantText } from "../accounts/site/typedValues.ts";

const HEADINGS = {
  ...BANK_HEADINGS,
  account: [...BANK_HEADINGS.account, "member number", "mitgliedsnummer"],
  ...RECIPIENT_HEADINGS,
  name: ["member", "mitglied", ...RECIPIENT_HEADINGS.name],
  point: [
    "metering point",
    "metering points",
    "points",
    "zählpunkt",
    "zählpunktnummer",
    "messpunkt",
    "ean",
    "cups",
  ],
  direction: ["richtung", "energierichtung"],
  from: ["first day", "since", "ab", "von", "eintritt"],
  until: ["last day", "bis", "austritt"],
  gateway: ["home"],
} as const;
const MEANINGS: Readonly<Record<string, string>> = {
  point: "metering point",
  from: "first day",
  until: "last day",
};
const DIRECTIONS = {
  consumption: ["consumption", "import", "verbrauch", "bezug"],
  generation: ["generation", "production", "export", "erzeugung", "einspeisung"],
} as const;
const POINT = /^[A-Z0-9][A-Z0-9._-]{0,63}$/;
/** The EDA portal gives 31.12.9999 as the last day of a point that has no end. */
const NO_END_YEAR = "9999";
const SHORTEST_WHOLE_POINT = 18;
/** A spreadsheet turns a number of 18 digits into this form, and loses its last digits. */
const ROUNDED_NUMBER = /^\d([.,]\d+)?E\+\d+$/i;

type Column = keyof typeof HEADINGS;
type Details = Partial<
  Record<"name" | "address" | "gateway" | Exclude<keyof typeof BANK_HEADINGS, "account">, string>
>;

/** What the rows of one member say. `details` has only the cells that are not empty. */
export type ListedMember = {
  readonly line: number;
  /** False if only the name links the rows to an account. */
  isNumbered: boolean;
  readonly details: Details;
  readonly holdings: (Holding & { readonly line: number })[];
};

export type MemberList = {
  readonly report: ColumnReport;
  readonly listed: ReadonlyMap<SiteAccount, ListedMember>;
  readonly faults: readonly ConfigFault[];
};

/**
 * Groups the rows by member, and collects the faults of their cells.
 *
 * @throws ConfigError `TABLE_INVALID` if the file is no such list
 */
export async function parseMemberList(
  { name, bytes }: NamedFile,
  tenants: Tenants,
  dates?: DateOrder,
): Promise<MemberList> {
  const { rows, columns, guessedEncoding } = parseTable(name, await listAsCsv(name, bytes), HEADINGS, [
    "name",
    "point",
  ]);
  const days = rows.flatMap(({ cells }) => [cells.from, cells.until, cells.mandateDate, cells.taxFrom]);
  const readDate = dateReader(days.filter(Boolean), dates);
  const accountFor = accountFinder(tenants, rows);
  const listed = new Map<SiteAccount, ListedMember>();
  const faults = [] as ConfigFault[];
  for (const row of rows) {
    const { line } = row;
    const take: Take = (column, read) => {
      if ("value" in read) return read.value;
      faults.push(tableFault(line, meaningOf(column), read.message, read.fix));
      return null;
    };
    const { details, holdings } = readRow(row, take, readDate);
    const account = take("account", accountFor(row.cells.account, details.name ?? ""));
    if (account === null) continue;
    const member = listed.get(account) ?? { line, isNumbered: false, details: {}, holdings: [] };
    listed.set(account, member);
    member.isNumbered ||= row.cells.account !== "";
    member.holdings.push(...holdings);
    for (const [column, value] of Object.entries(details) as [keyof Details, string][]) {
      member.details[column] ??= value;
      if (member.details[column] !== value)
        take(column, {
          message: msg`differs from line ${member.line}, which is the same member`,
          fix: msg`make them equal, or give the two members different account numbers`,
        });
    }
  }
  const meanings = columns.map(({ heading, readAs }) => ({ heading, readAs: readAs && meaningOf(readAs) }));
  return { report: { guessedEncoding, columns: meanings }, listed, faults };
}

function meaningOf(column: string): string {
  return MEANINGS[column] ?? column.replace(/[A-Z]/, (capital) => ` ${capital.toLowerCase()}`);
}

function readRow(
  { line, cells, written }: TableRow<Column>,
  take: Take,
  readDate: (text: string) => Parsed<string>,
): Pick<ListedMember, "details" | "holdings"> {
  const dayIn = (column: Column) => (cells[column] && take(column, readDate(cells[column]))) || null;
  const texts = { ...recipientIn(written), gateway: written.gateway, holder: written.holder };
  const { iban, bic, mandateId, email, taxStatus, taxNumber } = cells;
  const details = [
    ...Object.entries(texts).map(([column, text]) => [column, take(column, parseTenantText(text))]),
    ...Object.entries({ iban, bic, mandateId, email, taxStatus, taxNumber }),
    ...(["mandateDate", "taxFrom"] as const).map((column) => [column, dayIn(column)]),
  ];
  const from = dayIn("from");
  const until = dayIn("until");
  const direction = take("direction", directionIn(cells.direction));
  if (texts.name === "")
    take("name", { message: msg`is empty`, fix: msg`enter the member's name in each of its rows` });
  if (from && until && until < from)
    take("until", { message: msg`is before the first day`, fix: msg`correct one of the two days` });
  const points = take("point", pointsIn(cells.point)) ?? [];
  return {
    details: Object.fromEntries(details.filter(([, value]) => value)),
    holdings: points.map((point) => ({
      point,
      direction,
      from,
      to: until === null || until.startsWith(NO_END_YEAR) ? null : laterDate(until, 1),
      line,
    })),
  };
}

/** A row without an account number belongs to the only member of that name, or else to a new one. */
function accountFinder(
  tenants: Tenants,
  rows: readonly TableRow<Column>[],
): (typed: string, name: string) => Parsed<SiteAccount> {
  const names = new Map(
    Object.entries(tenants).map(([account, tenant]) => [account as SiteAccount, tenant?.name]),
  );
  const numbers = [...names.keys(), ...rows.map(({ cells }) => readSiteAccount(cells.account))];
  let highest = numbers.reduce((most, account) => Math.max(most, Number(account) || 0), 0);
  return (typed, name) => {
    const given = readSiteAccount(typed);
    if (typed !== "" && (given === null || !isTenant(given)))
      return {
        message: msg`is not an account number`,
        fix: msg`use a number from 1 to 999999, or leave it empty`,
      };
    const named = given ? [given] : [...names].flatMap(([account, known]) => (known === name ? account : []));
    if (named.length > 1)
      return {
        message: msg`is empty, and several members have this name`,
        fix: msg`enter the account number`,
      };
    if (named.length === 0) highest += 1;
    const value = named[0] ?? accountNumbered(highest);
    names.set(value, name);
    return { value };
  };
}

function pointsIn(cell: string): Parsed<readonly string[]> {
  if (ROUNDED_NUMBER.test(cell))
    return {
      message: msg`has lost digits in a spreadsheet`,
      fix: msg`format the column as text, and enter the number again`,
    };
  // Documents print a long number in groups, so spaces separate only parts that are long enough to be whole numbers.
  const value = cell
    .toUpperCase()
    .split(/[,;\n]/)
    .map((part) => part.trim().split(/\s+/))
    .flatMap((words) => (words.every((word) => word.length >= SHORTEST_WHOLE_POINT) ? words : words.join("")))
    .filter(Boolean);
  return value.length > 0 && value.every((point) => POINT.test(point))
    ? { value }
    : {
        message: msg`is not a metering point's number`,
        fix: msg`copy the number from the operator's file; separate several by commas`,
      };
}

function directionIn(cell: string): Parsed<Holding["direction"]> {
  const isMeant = (words: readonly string[]) => words.includes(plainHeading(cell));
  if (cell === "") return { value: null };
  if (isMeant(DIRECTIONS.consumption)) return { value: "consumption" };
  return isMeant(DIRECTIONS.generation)
    ? { value: "generation" }
    : { message: msg`is not a direction`, fix: msg`use consumption or generation, or leave it empty` };
}
