/**
 * Reads tenants' payments from a CSV file: either a list of payments or a bank statement that also has other
 * rows.
 *
 * @source docs/guides/administrator/tenants.md, "Record payments"
 */

import type { BillSettings } from "../../config/policy/billSettings.ts";
import { ConfigError, type ConfigFault } from "../../config/text/configError.ts";
import { readTable, type TableRow, tableFault } from "../../config/text/tableFile.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { isSiteAccount, readSiteAccount, type SiteAccount } from "../../core/market/siteAccount.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { amountReader, type DateOrder, dateReader, type Parsed } from "./valueParsers.ts";

/** A row that is a payment. The amount is negative for money that was paid out. */
export type PaymentRow = {
  readonly line: number;
  readonly account: SiteAccount;
  readonly date: string;
  readonly amount: bigint;
};

export type PaymentFile = {
  readonly rows: readonly PaymentRow[];
  readonly passedOver: readonly { readonly line: number; readonly why: string }[];
};

export type PaymentTerms = {
  readonly accounts: ReadonlySet<SiteAccount>;
  readonly settings: BillSettings;
  readonly order: DateOrder | undefined;
  /** The earliest and the latest date that a payment may have. */
  readonly days: readonly [string, string];
};

const HEADINGS = {
  date: [
    "datum",
    "booking date",
    "buchungstag",
    "buchungsdatum",
    "buchung",
    "transaction date",
    "completed date",
    "paid on",
  ],
  amount: ["betrag", "umsatz", "sum", "summe"],
  credit: ["haben", "paid in", "money in", "credit amount", "gutschrift", "eingang"],
  debit: ["soll", "paid out", "money out", "debit amount", "belastung", "ausgang"],
  side: ["soll/haben", "s/h", "soll/haben-kennzeichen", "debit/credit", "credit/debit", "dr/cr"],
  account: ["konto", "mieterkonto", "kundennummer"],
  reference: ["verwendungszweck", "payment reference", "zahlungsreferenz", "purpose"],
  description: ["buchungstext", "transaction description", "details", "text"],
  memo: ["note", "notiz", "mitteilung"],
  name: [
    "payer",
    "tenant",
    "mieter",
    "counterparty",
    "partner name",
    "auftraggeber",
    "auftraggeber/empfänger",
    "beguenstigter/zahlungspflichtiger",
    "name zahlungsbeteiligter",
    "zahlungspflichtiger",
  ],
  status: ["state", "info"],
  currency: ["währung", "waehrung"],
};
type Cells = TableRow<keyof typeof HEADINGS>["cells"];

const NOT_FINAL = /pending|vorgemerkt|declined|reverted|failed/i;
const DEBIT = /^[sd]/i;
/** Matches a possible account number: four to six digits that are not part of a word, a date or an amount. */
const OWN_NUMBER = /(?<![\p{L}\d]|\d[./,-])\d{4,6}(?![\p{L}\d]|[./,-]\d)/gu;
const IBAN = /\b[A-Z]{2}\d\d( [A-Z\d]{4}){3,}/g;

/**
 * Reads the payments in a file. Rows that name no tenant, are not final or have a zero amount are skipped and
 * reported. An invalid row of a tenant fails the whole file, so that no payment is left out unnoticed.
 *
 * @throws ConfigError `TABLE_INVALID`, which lists every such row, and whatever `readTable` throws
 */
export async function readPaymentFile(path: string, terms: PaymentTerms): Promise<PaymentFile> {
  const table = await tableIn(path, terms.settings.currency ?? "EUR");
  const readDate = dateReader(
    table.map(({ cells }) => cells.date),
    terms.order,
  );
  const readAmount = amountReader(
    table.flatMap(({ cells }) => [cells.amount, cells.credit, cells.debit]),
    terms.settings.currency,
  );
  const rows: PaymentRow[] = [];
  const passedOver: PaymentFile["passedOver"][number][] = [];
  const faults: ConfigFault[] = [];
  for (const { line, cells } of table) {
    const whose = accountIn(cells, terms);
    if (whose === null || NOT_FINAL.test(cells.status)) {
      const said = [
        cells.amount || cells.credit || cells.debit,
        cells.account,
        cells.name,
        cells.reference || cells.description,
      ];
      passedOver.push({
        line,
        why: `${whose === null ? "matches no tenant account" : cells.status}: ${said.filter(Boolean).join(", ").slice(0, 80)}`,
      });
      continue;
    }
    const take = cellUnwrapper(faults, line);
    const account = take("account", whose);
    const date = take("date", inDays(readDate(cells.date), terms));
    const amount = take("amount", amountIn(cells, readAmount, terms.settings));
    if (amount === 0n) passedOver.push({ line, why: "has an amount of zero" });
    else if (account !== null && date !== null && amount !== null) rows.push({ line, account, date, amount });
  }
  if (faults.length > 0) throw new ConfigError("TABLE_INVALID", path, faults);
  return { rows, passedOver };
}

/**
 * Returns a function that unwraps a parsed cell of the given line. For an invalid cell, that function appends
 * a fault to `faults` and returns null.
 */
export function cellUnwrapper(faults: ConfigFault[], line: number) {
  return <Value>(column: string, read: Parsed<Value>): Value | null => {
    if ("value" in read) return read.value;
    faults.push(tableFault(line, column, read.message, read.fix));
    return null;
  };
}

function tableIn(path: string, currency: string) {
  const withUnit = (column: "amount" | "credit" | "debit") =>
    [column, ...HEADINGS[column]].flatMap((heading) => [
      heading,
      `${heading} ${currency}`,
      `${heading} in ${currency}`,
    ]);
  const headings = {
    ...HEADINGS,
    amount: withUnit("amount"),
    credit: withUnit("credit"),
    debit: withUnit("debit"),
  };
  return readTable(path, headings, ["date", "amount"])
    .catch((first) => readTable(path, headings, ["date", "credit"]).catch(() => Promise.reject(first)))
    .then(({ rows }) => rows);
}

/**
 * Finds a row's account in the account column, or else by its number in the reference text. The payer's name
 * is not enough, because the same person also pays the rent.
 */
function accountIn(cells: Cells, { accounts }: PaymentTerms): Parsed<SiteAccount> | null {
  const written = readSiteAccount(cells.account.replace(/^'|[.,]0$/g, ""));
  if (written !== null)
    return accounts.has(written)
      ? { value: written }
      : {
          message: `${written} is not a tenant account`,
          fix: "run `edso site accounts` to list the accounts",
        };
  const referenceText = [cells.reference, cells.description, cells.memo].join("\n").replace(IBAN, "");
  const [value, other] = [...new Set(referenceText.match(OWN_NUMBER))]
    .filter(isSiteAccount)
    .filter((one) => accounts.has(one));
  if (value === undefined) return null;
  return other === undefined
    ? { value }
    : {
        message: `is ambiguous: it could be ${value} or ${other}`,
        fix: "put the correct account in a column named `account`",
      };
}

function inDays(date: Parsed<string>, { days: [first, last] }: PaymentTerms): Parsed<string> {
  if (!("value" in date) || (date.value >= first && date.value <= last)) return date;
  return {
    message: `${date.value} is not between ${first} and today`,
    fix: "correct the date or remove the row",
  };
}

function amountIn(
  cells: Cells,
  read: (text: string) => Parsed<bigint>,
  settings: BillSettings,
): Parsed<bigint> {
  const { currency, digits } = settings;
  if (currency !== null && /^[a-z]{3}$/i.test(cells.currency) && cells.currency.toUpperCase() !== currency)
    return { message: `is in ${cells.currency}`, fix: `enter the amount in ${currency}` };
  const isInDebit = cells.amount === "" && /[1-9]/.test(cells.debit);
  if (isInDebit && /[1-9]/.test(cells.credit))
    return { message: "has both a credit and a debit", fix: "use a separate row for each" };
  const sum = read(isInDebit ? cells.debit : cells.amount || cells.credit);
  if (!("value" in sum)) return sum;
  if (sum.value % microCoinsPerCent(settings) !== 0n)
    return {
      message: `${shortCoins(sum.value)} has more than ${digits} decimal places`,
      fix: "enter the exact amount that was paid",
    };
  return (isInDebit || DEBIT.test(cells.side)) && sum.value > 0n ? { value: -sum.value } : sum;
}
