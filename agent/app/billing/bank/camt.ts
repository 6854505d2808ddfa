/**
 * Reads the ISO 20022 messages camt.052, camt.053 and camt.054. Their entries have the same form, and the paths
 * below cover its variations between versions.
 *
 * @source ISO 20022, Bank-to-Customer Cash Management, ReportEntry and EntryTransaction
 */

import { microCoinsOf } from "../../../core/market/coins.ts";
import { isDate } from "../../../input/calendar.ts";
import { elementsAt, readXml, textAt, type XmlElement } from "../../../input/xmlElements.ts";
import { checkRowCount, invalidFile, type Section } from "./sections.ts";
import { EMPTY_ROW, oneLine, type RowStatus, type StatementRow } from "./statement.ts";

const SECTIONS = { Rpt: "camt.052", Stmt: "camt.053", Ntfctn: "camt.054" } as const;
const NOT_FINAL = /^(PDNG|INFO|FUTR)$/;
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
export function readCamt(name: string, bytes: Uint8Array): readonly Section[] {
  const sections: Section[] = [];
  let [rows, count]: [StatementRow[], number] = [[], 0];
  const onEntry = (entry: XmlElement) => {
    const added = rowsOf(name, entry);
    count += added.length;
    checkRowCount(name, count);
    for (const row of added) rows.push(row);
  };
  const onSection = (section: XmlElement) => {
    sections.push({
      format: SECTIONS[section.name as keyof typeof SECTIONS],
      line: section.line,
      ownAccount: oneLine(textAt(section, "Acct/Id/IBAN", "Acct/Id/Othr/Id", "Acct/Id/PrtryAcct/Id")),
      opening: balanceOf(section, "OPBD") ?? balanceOf(section, "PRCD"),
      closing: balanceOf(section, "CLBD"),
      rows,
    });
    rows = [];
  };
  const handlers = { Ntry: onEntry, Rpt: onSection, Stmt: onSection, Ntfctn: onSection };
  readXml(bytes, handlers, (message) => invalidFile(name, message));
  return sections;
}

function balanceOf(section: XmlElement, code: string): bigint | null {
  const balance = elementsAt(section, "Bal").find((one) => textAt(one, "Tp/CdOrPrtry/Cd", "Tp/Cd") === code);
  return signed(amountOf(textAt(balance, "Amt")), textAt(balance, "CdtDbtInd"));
}

function rowsOf(name: string, entry: XmlElement): readonly StatementRow[] {
  const whole = entryRow(name, entry);
  const parts = [...elementsAt(entry, "NtryDtls/TxDtls"), ...elementsAt(entry, "TxDtls")];
  const announced = Number(textAt(entry, "NtryDtls/Btch/NbOfTxs"));
  if (parts.length <= 1 && !(announced > 1)) return [withTransaction(whole, parts[0])];
  for (const path of AMOUNT_PATHS) {
    const amounts = parts.flatMap((part) => {
      const direction = textAt(part, "CdtDbtInd") || textAt(entry, "CdtDbtInd");
      return signed(amountIn(part, path, whole.currency), direction) ?? [];
    });
    if (amounts.length === parts.length && amounts.reduce((sum, one) => sum + one, 0n) === whole.amount)
      return parts.map((part, at) =>
        withTransaction({ ...whole, line: part.line, amount: amounts[at] ?? 0n }, part),
      );
  }
  const fault = {
    column: "entry",
    message: `is a batch of ${announced || parts.length} transactions ${parts.length > 1 ? "whose amounts do not add up to it" : "without their details"}`,
    fix: "import the bank's camt.054 file for this batch, or a list of the payments",
  };
  const texts = parts.map((part) => withTransaction(whole, part).reference);
  return [{ ...whole, reference: oneLine(...texts.slice(0, 100)) || whole.reference, fault }];
}

function entryRow(name: string, entry: XmlElement): EntryRow {
  const amount = signed(amountOf(textAt(entry, "Amt")), textAt(entry, "CdtDbtInd"));
  if (amount === null)
    throw invalidFile(name, `has an entry without a valid amount and direction in line ${entry.line}`);
  const day = textAt(entry, "BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm").slice(0, 10);
  const date = day.length === 10 && isDate(day) ? day : null;
  return {
    ...EMPTY_ROW,
    line: entry.line,
    date,
    amount,
    fault: date ? null : { column: "entry", message: "has no valid date", fix: "download the file again" },
    currency: elementsAt(entry, "Amt")[0]?.attributes.Ccy?.slice(0, 3) ?? null,
    status: statusOf(textAt(entry, "Sts/Cd", "Sts/Prtry", "Sts")),
    reference: oneLine(textAt(entry, "AddtlNtryInf")),
    details: oneLine(textAt(entry, "AcctSvcrRef")),
    isReturn: /^(true|1)$/.test(textAt(entry, "RvslInd")) || hasReturnCode(entry),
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
  const charges = ["Chrgs/Amt", "Chrgs/Rcrd/Amt", "Chrgs/TtlChrgsAndTaxAmt"]
    .map((path) => elementsAt(part, path))
    .find((found) => found.length > 0);
  if (charges === undefined || textAt(part, "Chrgs/Rcrd/ChrgInclInd") === "false") return null;
  return charges.reduce((rest, { text }) => rest - (amountOf(text.trim()) ?? 0n), size);
}

function hasReturnCode(element: XmlElement): boolean {
  return RETURN_CODES.test(textAt(element, "BkTxCd/Domn/Fmly/SubFmlyCd"));
}

function statusOf(code: string): RowStatus {
  const kind = code === "BOOK" ? "final" : NOT_FINAL.test(code) ? "not-final" : "unknown";
  return { kind, text: code.slice(0, 40) || "no status" };
}

function amountIn(part: XmlElement, path: string, currency: string | null): bigint | null {
  const [amount] = elementsAt(part, path);
  return amount?.attributes.Ccy === currency ? amountOf(amount.text.trim()) : null;
}

function amountOf(text: string): bigint | null {
  return /^\+?(?=\.?\d)\d{0,12}(\.\d{0,6})?$/.test(text) ? microCoinsOf(`0${text.replace("+", "")}`) : null;
}

function signed(amount: bigint | null, direction: string): bigint | null {
  if (amount === null) return null;
  return direction === "CRDT" ? amount : direction === "DBIT" ? -amount : null;
}
