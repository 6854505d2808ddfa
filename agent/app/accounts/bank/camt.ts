/**
 * Reads the ISO 20022 messages camt.052, camt.053 and camt.054. Their entries have the same form, and the paths
 * below cover its variations between versions.
 *
 * @source ISO 20022, Bank-to-Customer Cash Management, ReportEntry and EntryTransaction
 */

import type { Pausable } from "../../../base/pausable.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import type { Encoding } from "../../../files/textEncoding.ts";
import { isDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { elementsAt, readXml, textAt, type XmlElement } from "../../../input/xmlElements.ts";
import { checkRowCount, invalidFile, type Section } from "./sections.ts";
import { BANK_CHARGES, EMPTY_ROW, ibansIn, oneLine, type RowStatus, type StatementRow } from "./statement.ts";

const SECTIONS = { Rpt: "camt.052", Stmt: "camt.053", Ntfctn: "camt.054" } as const;
const NOT_FINAL = /^(PDNG|INFO|FUTR)$/;
/** Any other value counts as a reversal, so that a misspelt one is not booked as an ordinary payment. */
const NO_REVERSAL = /^(false|0|no?)?$/i;
const AMOUNT = /^\+?(?=\.?\d)0*(\d{0,12})(?:\.(\d{0,6})0*)?$/;
/** The transaction codes of an unpaid direct debit, a reversed direct debit and a returned credit transfer. */
const RETURN_CODES = /^(UPDD|PRDD|RRTN)$/;
/** The places where a transaction in a batch may have its amount. */
const AMOUNT_PATHS = ["Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt"];

/** The fields of a row that come from the entry, and are the same for every transaction in a batch. */
type EntryRow = StatementRow & { readonly amount: bigint };

/**
 * Reads the statements of a document. A batch booking becomes one row for each of its transactions.
 *
 * @throws BillingError `BANK_FILE_INVALID`
 */
export function* readCamt(name: string, bytes: Uint8Array, encoding: Encoding): Pausable<readonly Section[]> {
  const sections: Section[] = [];
  let rows: StatementRow[] = [];
  let count: number = 0;
  const onEntry = (entry: XmlElement) => {
    const added = rowsOf(name, entry);
    count += added.length;
    checkRowCount(name, count);
    for (const row of added) rows.push(row);
  };
  const onSection = (section: XmlElement) => {
    // A statement without entries takes memory too, so it counts as a row.
    if (rows.length === 0) checkRowCount(name, ++count);
    sections.push({
      format: SECTIONS[section.name as keyof typeof SECTIONS],
      line: section.line,
      ownAccount: oneLine(textAt(section, "Acct/Id/IBAN", "Acct/Id/Othr/Id", "Acct/Id/PrtryAcct/Id")),
      opening: balanceOf(name, section, "OPBD") ?? balanceOf(name, section, "PRCD"),
      closing: balanceOf(name, section, "CLBD"),
      closedOn: dayIn(balanceIn(section, "CLBD")),
      rows,
    });
    rows = [];
  };
  const handlers = { Ntry: onEntry, Rpt: onSection, Stmt: onSection, Ntfctn: onSection };
  yield* readXml(bytes, handlers, (message) => invalidFile(name, message), encoding);
  return sections;
}

function balanceIn(section: XmlElement, code: string): XmlElement | undefined {
  return elementsAt(section, "Bal").find((one) => textAt(one, "Tp/CdOrPrtry/Cd", "Tp/Cd") === code);
}

function dayIn(balance: XmlElement | undefined): string {
  return (balance && /^\d{4}-\d\d-\d\d/.exec(textAt(balance, "Dt/Dt", "Dt/DtTm"))?.[0]) ?? "";
}

function balanceOf(name: string, section: XmlElement, code: string): bigint | null {
  const balance = balanceIn(section, code);
  if (balance === undefined) return null;
  const size = amountOf(textAt(balance, "Amt"));
  const amount = size === 0n ? size : signed(size, textAt(balance, "CdtDbtInd"));
  if (amount !== null) return amount;
  throw invalidFile(name, msg`has a balance without a valid amount and direction in line ${balance.line}`);
}

function rowsOf(name: string, entry: XmlElement): readonly StatementRow[] {
  const whole = entryRow(name, entry);
  const parts = [...elementsAt(entry, "NtryDtls/TxDtls"), ...elementsAt(entry, "TxDtls")];
  const announced = Number(textAt(entry, "NtryDtls/Btch/NbOfTxs"));
  if (parts.length <= 1 && !(announced > 1)) return [withTransaction(whole, parts[0])];
  const rows = batchRows(entry, whole, parts);
  if (rows !== null) return rows;
  const fault = {
    column: "entry",
    message: msg`is a batch of ${announced || parts.length} transactions ${parts.length > 1 ? msg`whose amounts do not add up to it` : msg`without their details`}`,
    fix:
      parts.length > 1
        ? msg`import a list of the payments`
        : msg`import the bank's camt.054 file for this batch, or a list of the payments`,
  };
  const texts = parts.map((part) => withTransaction(whole, part).reference);
  return [{ ...whole, reference: oneLine(...texts.slice(0, 100)) || whole.reference, fault }];
}

/** Returns a row for each transaction and one for the bank's charges, or null if they do not add up to the entry. */
function batchRows(
  entry: XmlElement,
  whole: EntryRow,
  parts: readonly XmlElement[],
): readonly StatementRow[] | null {
  const readings = AMOUNT_PATHS.map((path) =>
    parts.flatMap((part) => {
      const direction = textAt(part, "CdtDbtInd") || textAt(entry, "CdtDbtInd");
      return signed(amountIn(part, path, whole.currency), direction) ?? [];
    }),
  ).filter((amounts) => amounts.length === parts.length && amounts.length > 0);
  for (const charges of [0n, totalOf(parts, chargesOf), chargesOf(entry)]) {
    const amounts = readings.find((read) => totalOf(read, (one) => one) - charges === whole.amount);
    if (amounts === undefined) continue;
    const rows = parts.map((part, at) =>
      withTransaction({ ...whole, line: part.line, amount: amounts[at] ?? 0n }, part),
    );
    if (charges === 0n) return rows;
    // These amounts exclude the charges, so nothing is to be subtracted from a return.
    const fee = { ...whole, amount: -charges, reference: BANK_CHARGES, batchIds: "", isReturn: false };
    return [...rows.map((row) => ({ ...row, originalAmount: null })), fee];
  }
  return null;
}

function entryRow(name: string, entry: XmlElement): EntryRow {
  const amount = signed(amountOf(textAt(entry, "Amt")), textAt(entry, "CdtDbtInd"));
  if (amount === null)
    throw invalidFile(name, msg`has an entry without a valid amount and direction in line ${entry.line}`);
  const day = textAt(entry, "BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm").slice(0, 10);
  const date = day.length === 10 && isDate(day) ? day : null;
  return {
    ...EMPTY_ROW,
    line: entry.line,
    date,
    amount,
    fault: date
      ? null
      : { column: "entry", message: msg`has no valid date`, fix: msg`download the file again` },
    currency: elementsAt(entry, "Amt")[0]?.attributes.Ccy?.slice(0, 3) ?? null,
    status: statusOf(textAt(entry, "Sts/Cd", "Sts/Prtry", "Sts")),
    reference: oneLine(textAt(entry, "AddtlNtryInf")),
    details: oneLine(textAt(entry, "AcctSvcrRef")),
    batchIds: oneLine(
      textAt(entry, "NtryDtls/Btch/PmtInfId", "NtryDtls/Btch/MsgId", "NtryDtls/TxDtls/Refs/PmtInfId"),
    ),
    isReturn: !NO_REVERSAL.test(textAt(entry, "RvslInd")) || hasReturnCode(entry),
  };
}

function withTransaction(row: EntryRow, part: XmlElement | undefined): StatementRow {
  if (part === undefined) return row;
  const texts = (...paths: readonly string[]) =>
    paths.flatMap((path) => elementsAt(part, path).slice(0, 100)).map(({ text }) => text);
  const isReturn = row.isReturn || hasReturnCode(part) || elementsAt(part, "RtrInf").length > 0;
  // A return keeps the roles of the payment that it undoes.
  const role = row.amount > 0n !== isReturn ? "Dbtr" : "Cdtr";
  const written = oneLine(...texts("RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf"));
  const notes = oneLine(row.reference, ...texts("AddtlTxInf", "RtrInf/AddtlInf"));
  return {
    ...row,
    payer: oneLine(textAt(part, `RltdPties/${role}/Nm`, `RltdPties/${role}/Pty/Nm`)),
    ...ibansIn([textAt(part, `RltdPties/${role}Acct/Id/IBAN`)]),
    reference: written || notes,
    details: oneLine(...texts("Refs/EndToEndId"), written && notes, row.details),
    isReturn,
    originalAmount: isReturn ? originalOf(row, part) : null,
  };
}

/** Finds a returned payment's amount without the charges, either as instructed or by subtracting them. */
function originalOf({ amount, currency }: EntryRow, part: XmlElement): bigint | null {
  const size = amount < 0n ? -amount : amount;
  const instructed = amountIn(part, "AmtDtls/InstdAmt/Amt", currency);
  if (instructed !== null && instructed < size) return instructed;
  const charges = chargesOf(part);
  return charges === 0n ? null : size - charges;
}

/** Adds up the charges of an entry or a transaction, except those that the bank books separately. */
function chargesOf(element: XmlElement): bigint {
  const records = [...elementsAt(element, "Chrgs/Rcrd"), ...elementsAt(element, "Chrgs")].filter(
    (one) => textAt(one, "Amt") !== "",
  );
  if (records.length === 0) return amountOf(textAt(element, "Chrgs/TtlChrgsAndTaxAmt")) ?? 0n;
  const included = records.filter((one) => !/^(false|0)$/.test(textAt(one, "ChrgInclInd")));
  return totalOf(included, (one) => amountOf(textAt(one, "Amt")) ?? 0n);
}

function hasReturnCode(element: XmlElement): boolean {
  return RETURN_CODES.test(textAt(element, "BkTxCd/Domn/Fmly/SubFmlyCd"));
}

function statusOf(code: string): RowStatus {
  const kind = code === "BOOK" ? "final" : NOT_FINAL.test(code) ? "not-final" : "unknown";
  return { kind, text: code.slice(0, 40) || msg`no status` };
}

function amountIn(part: XmlElement, path: string, currency: string | null): bigint | null {
  const [amount] = elementsAt(part, path);
  return amount?.attributes.Ccy === currency ? amountOf(amount.text.trim()) : null;
}

function amountOf(text: string): bigint | null {
  const [all, whole = "", part = ""] = AMOUNT.exec(text) ?? [];
  return all === undefined ? null : microCoinsOf(`0${whole}.${part}`);
}

function signed(amount: bigint | null, direction: string): bigint | null {
  if (amount === null) return null;
  return direction === "CRDT" ? amount : direction === "DBIT" ? -amount : null;
}
