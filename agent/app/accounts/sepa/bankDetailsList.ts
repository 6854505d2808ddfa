/** Reads recipients' bank details from a CSV list. */

import {
  type BankDetails,
  type BankDetailsByAccount,
  checkBankDetails,
  withoutRevokedMandate,
} from "../../../config/stored/bankDetailsFile.ts";
import { readSiteAccount } from "../../../core/market/siteAccount.ts";
import type { ColumnReport } from "../../../input/columnReport.ts";
import { ConfigError, type ConfigFault } from "../../../input/configError.ts";
import { msg } from "../../../input/message.ts";
import { parseTable, tableFault } from "../../../input/tableFile.ts";
import { type DateOrder, dateReader } from "../../../input/valueParsers.ts";

export const BANK_HEADINGS = {
  account: ["account number", "konto", "kundennummer"],
  holder: ["account holder", "kontoinhaber", "inhaber"],
  iban: [],
  bic: ["swift"],
  mandateId: ["mandate", "mandate reference", "mandat", "mandatsreferenz"],
  mandateDate: ["signed", "date of signature", "mandatsdatum", "unterschrieben am"],
  email: ["mail", "email address", "e-mail-adresse"],
  taxStatus: ["vat status", "steuerstatus"],
  taxNumber: ["vat number", "vat id", "steuernummer", "ust-idnr", "uid"],
  taxFrom: ["tax status from", "steuerstatus ab"],
} as const;

export type BankDetailsList = ColumnReport & {
  readonly notes: readonly string[];
  readonly details: ReadonlyMap<string, BankDetails>;
};

/** What the rows are checked against. `today` is the local date. */
export type KnownRecipients = {
  readonly accounts: ReadonlySet<string>;
  readonly before: BankDetailsByAccount;
  readonly today: string;
  readonly order?: DateOrder | undefined;
};

/**
 * Returns each listed account's details after the change. An empty cell keeps the stored value.
 *
 * @param name the name of the file in messages
 * @throws ConfigError `TABLE_INVALID` with the faults of all rows
 */
export function parseBankDetailsList(
  name: string,
  bytes: Uint8Array,
  known: KnownRecipients,
): BankDetailsList {
  const { rows, ...report } = parseTable(name, bytes, BANK_HEADINGS, ["account"]);
  const readDate = dateReader(
    rows.flatMap(({ cells }) => [cells.mandateDate, cells.taxFrom]),
    known.order,
  );
  const dayIn = (cell: string) => (cell === "" ? { value: "" } : readDate(cell));
  const details = new Map<string, BankDetails>();
  const notes: string[] = [];
  const faults = [] as ConfigFault[];
  for (const { line, cells, written } of rows) {
    const fault = (column: string, message: string, fix: string) =>
      faults.push(tableFault(line, column, message, fix));
    const { account: number, ...typed } = { ...cells, holder: written.holder };
    const account = readSiteAccount(number) ?? "";
    const date = dayIn(typed.mandateDate);
    const from = dayIn(typed.taxFrom);
    if (!known.accounts.has(account))
      fault("account", msg`is not the account of a recipient`, msg`enter an account number`);
    else if (details.has(account)) fault("account", msg`is listed twice`, msg`list each account once`);
    else if (!("value" in date)) fault("mandateDate", date.message, date.fix);
    else if (!("value" in from)) fault("taxFrom", from.message, from.fix);
    else {
      const change = Object.entries({ ...typed, mandateDate: date.value, taxFrom: from.value }).filter(
        ([, value]) => value !== "",
      );
      const listed = withoutRevokedMandate(account, Object.fromEntries(change), known.before[account]);
      notes.push(...listed.notes);
      const checked = checkBankDetails(known.before[account], listed.kept, known.today);
      if (checked.kind === "accept") details.set(account, checked.value);
      else fault(checked.field, msg`is refused: ${checked.why}`, msg`correct the cell`);
    }
  }
  if (faults.length > 0) throw new ConfigError("TABLE_INVALID", name, faults);
  return { ...report, details, notes };
}
