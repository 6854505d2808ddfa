/** Reads the rows of a list of members from a file, in the treasurer's own layout or in that of eegfaktura. */

import type { BillSettings } from "../../config/policy/billSettings.ts";
import { tariffNames } from "../../config/policy/datedSettings.ts";
import type { Encoding } from "../../files/textEncoding.ts";
import { ConfigError } from "../../input/configError.ts";
import { listAsCsv } from "../../input/listFile.ts";
import { msg } from "../../input/message.ts";
import { MAX_TITLE_ROWS, parseTable, type Table, tableText } from "../../input/tableFile.ts";
import type { NamedFile } from "../accounts/accounting.ts";
import { eegfakturaTable, hasEegfakturaHeader } from "./eegfakturaTable.ts";
import { type Column, HEADINGS } from "./memberColumns.ts";

/** This holds 5,000 metering points with all of eegfaktura's columns. */
export const MAX_MEMBER_LIST_BYTES = 3 * 1_048_576;

/** A list of members, with its encoding if the user has named it. */
export type ListFile = NamedFile & { readonly encoding?: Encoding | undefined };

/** The notes say which rows and columns are left out. */
export type MemberTable = Table<Column> & { readonly notes: readonly string[] };

/** @throws ConfigError `TABLE_INVALID` if the file is no such list */
export async function readMemberTable(
  { name, bytes, encoding }: ListFile,
  settings: BillSettings,
): Promise<MemberTable> {
  const csv = await listAsCsv(name, bytes, {
    isList: hasEegfakturaHeader,
    maxBytes: MAX_MEMBER_LIST_BYTES,
    encoding,
  });
  try {
    return withoutUnsetColumns(parseTable(name, csv, HEADINGS, ["name", "point"]), settings);
  } catch (error) {
    const top = error instanceof ConfigError ? tableText(name, csv).split("\n", MAX_TITLE_ROWS) : [];
    if (hasEegfakturaHeader(top)) return eegfakturaTable(name, csv);
    throw error;
  }
}

/** A list that was kept for an earlier release may have such columns for the treasurer's own use. */
function withoutUnsetColumns(table: Table<Column>, settings: BillSettings): MemberTable {
  const has = (column: Column) => table.columns.some(({ readAs }) => readAs === column);
  const unset = new Map<string | null, string>();
  if (has("tariff") && tariffNames(settings).length === 0)
    unset.set("tariff", msg`the column for tariffs is not read; enter the tariffs under Details first`);
  if (has("openingBalance") && settings.firstDay === undefined)
    unset.set(
      "openingBalance",
      msg`the column for opening balances is not read; enter the first day of the accounts under Details first`,
    );
  const empty = Object.fromEntries([...unset.keys()].map((column) => [column, ""]));
  return {
    ...table,
    columns: table.columns.map((one) => (unset.has(one.readAs) ? { ...one, readAs: null } : one)),
    rows: table.rows.map(({ line, cells, written }) => ({
      line,
      cells: { ...cells, ...empty },
      written: { ...written, ...empty },
    })),
    notes: [...unset.values()],
  };
}
