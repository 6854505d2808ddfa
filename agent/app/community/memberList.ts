/**
 * Parses the list of a community's members.
 *
 * @source docs/reference/community.md, "The list of members"
 */

import type { BillSettings } from "../../config/policy/billSettings.ts";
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
import { msg } from "../../input/message.ts";
import { normalisedCell, tableFault } from "../../input/tableFile.ts";
import { type DateOrder, dateReader, type Parsed } from "../../input/valueParsers.ts";
import type { Accounting } from "../accounts/accounting.ts";
import type { Take } from "../accounts/moves/typedMove.ts";
import { recipientIn } from "../accounts/recipientColumns.ts";
import type { BANK_HEADINGS } from "../accounts/sepa/bankDetailsList.ts";
import { parseTenantText } from "../accounts/site/typedValues.ts";
import { balanceIn, directionIn, pointsIn, tariffIn } from "./memberCells.ts";
import { type Column, HEADINGS, type MemberRow, meaningOf } from "./memberColumns.ts";
import { type ListFile, readMemberTable } from "./memberTable.ts";

/** A point without an end has the last day 31.12.9999 in the EDA portal, and 31.12.2999 in eegfaktura. */
const NO_END = "2999";

type Details = Partial<
  Record<
    "name" | "address" | "gateway" | "openingBalance" | Exclude<keyof typeof BANK_HEADINGS, "account">,
    string
  >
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
  readonly listed: ReadonlyMap<SiteAccount, ListedMember>;
  readonly faults: readonly ConfigFault[];
  /** Says which rows and cells are left out. */
  readonly notes: readonly string[];
  /** False if the list has no column for tariffs, so that the stored ones stay. */
  readonly hasTariffs: boolean;
};

/** A row of the form for members. An empty cell means the same as in a list. */
export type TypedRow = Readonly<Partial<Record<Column, string>>>;

type Known = Pick<Accounting, "tenants" | "settings"> & Partial<Pick<Accounting, "recipients">>;

/**
 * Reads a list from a file.
 *
 * @throws ConfigError `TABLE_INVALID` if the file is no such list
 */
export async function parseMemberList(
  file: ListFile,
  known: Known,
  dates?: DateOrder,
): Promise<MemberList & { readonly report: ColumnReport }> {
  const { rows, columns, guessedEncoding, notes } = await readMemberTable(file, known.settings);
  const hasTariffs = columns.some(({ readAs }) => readAs === "tariff");
  const meanings = columns.map(({ heading, readAs }) => ({ heading, readAs: readAs && meaningOf(readAs) }));
  return {
    ...listedMembers(rows, known, dates),
    notes,
    hasTariffs,
    report: { guessedEncoding, columns: meanings },
  };
}

/** Reads the rows of a form as a list. */
export function typedMemberList(typed: readonly TypedRow[], known: Known): MemberList {
  const rows = typed.map((row, at) => {
    const cellsAs = (form: (text: string) => string) =>
      Object.fromEntries(
        Object.keys(HEADINGS).map((column) => [column, form(row[column as Column] ?? "")]),
      ) as MemberRow["cells"];
    return { line: at + 1, cells: cellsAs(normalisedCell), written: cellsAs((text) => text.trim()) };
  });
  return { ...listedMembers(rows, known, undefined), notes: [], hasTariffs: true };
}

/** Groups the rows by member, and collects the faults of their cells. */
function listedMembers(
  rows: readonly MemberRow[],
  { tenants, settings, recipients = [] }: Known,
  dates: DateOrder | undefined,
): Pick<MemberList, "listed" | "faults"> {
  const days = rows.flatMap(({ cells }) => [cells.from, cells.until, cells.mandateDate, cells.taxFrom]);
  const readDate = dateReader(days.filter(Boolean), dates);
  const accountFor = accountFinder(tenants, recipients, rows);
  const listed = new Map<SiteAccount, ListedMember>();
  const faults = [] as ConfigFault[];
  for (const row of rows) {
    const { line } = row;
    const take: Take = (column, read) => {
      if ("value" in read) return read.value;
      faults.push(tableFault(line, meaningOf(column), read.message, read.fix));
      return null;
    };
    const { details, holdings } = readRow(row, take, readDate, settings);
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
  return { listed, faults };
}

function readRow(
  { line, cells, written }: MemberRow,
  take: Take,
  readDate: (text: string) => Parsed<string>,
  settings: BillSettings,
): Pick<ListedMember, "details" | "holdings"> {
  const dayIn = (column: Column) => (cells[column] && take(column, readDate(cells[column]))) || null;
  const texts = { ...recipientIn(written), gateway: written.gateway, holder: written.holder };
  const { iban, bic, mandateId, email, taxStatus, taxNumber } = cells;
  const details = [
    ...Object.entries(texts).map(([column, text]) => [column, take(column, parseTenantText(text))]),
    ...Object.entries({ iban, bic, mandateId, email, taxStatus, taxNumber }),
    ...(["mandateDate", "taxFrom"] as const).map((column) => [column, dayIn(column)]),
    [
      "openingBalance",
      cells.openingBalance && take("openingBalance", balanceIn(cells.openingBalance, settings)),
    ],
  ];
  const from = dayIn("from");
  const until = dayIn("until");
  const direction = take("direction", directionIn(cells.direction));
  if (texts.name === "")
    take("name", { message: msg`is empty`, fix: msg`enter the member's name in each of its rows` });
  if (from && until && until < from)
    take("until", { message: msg`is before the first day`, fix: msg`correct one of the two days` });
  const tariff = take("tariff", tariffIn(written.tariff, settings));
  // A former member may have only a balance.
  const points = (cells.point || !cells.openingBalance ? take("point", pointsIn(cells.point)) : null) ?? [];
  return {
    details: Object.fromEntries(details.filter(([, value]) => value)),
    holdings: points.map((point) => ({
      point,
      direction,
      from,
      to: until === null || until >= NO_END ? null : laterDate(until, 1),
      ...(tariff && { tariff }),
      line,
    })),
  };
}

/** A row without an account number belongs to the only member of that name, or else to a new one. */
function accountFinder(
  tenants: Tenants,
  accounts: readonly SiteAccount[],
  rows: readonly MemberRow[],
): (typed: string, name: string) => Parsed<SiteAccount> {
  const names = new Map(
    Object.entries(tenants).map(([account, tenant]) => [account as SiteAccount, tenant?.name]),
  );
  // An erased member has no name, but a new one must not get its account.
  const numbers = [...accounts, ...names.keys(), ...rows.map(({ cells }) => readSiteAccount(cells.account))];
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
