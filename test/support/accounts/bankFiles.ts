/** Builds bank files, and plans their import for a house with a few tenants in December 2026. */

import { readFileSync } from "node:fs";
import { constants, crc32, deflateRawSync } from "node:zlib";
import { readStatement } from "../../../agent/app/accounts/bank/readStatement.ts";
import type { Statement, StatementOptions } from "../../../agent/app/accounts/bank/statement.ts";
import { paymentReference } from "../../../agent/app/accounts/paymentReference.ts";
import type {
  EarlierPayment,
  ImportPlan,
  ImportTerms,
} from "../../../agent/app/accounts/payments/importPlan.ts";
import { planImport } from "../../../agent/app/accounts/payments/planImport.ts";
import { withoutPauses } from "../../../agent/base/pausable.ts";
import { isAgentError } from "../../../agent/core/errors.ts";
import { shortCoins } from "../../../agent/core/market/coins.ts";
import { ConfigError } from "../../../agent/input/configError.ts";

const OWN_IBAN = "DE89370400440532013000";
export const referenceOf = (account: string) => paymentReference("ledger", account);

const NAMES = { "0001": "Jörg Müller", "0005": "Ada Specimen", "0006": "Łucja Wójcik", "2026": "Ben Sample" };
/** Account 0005 was asked for 47.11, and 0006 is to receive 12.30. */
const BILLED: Readonly<Record<string, bigint>> = { "0005": 47_110_000n, "0006": -12_300_000n };

export const TERMS: ImportTerms = {
  accounts: Object.entries(NAMES).map(([id, name]) => ({
    id,
    names: [name],
    references: [referenceOf(id)],
    numbers: [id],
    openBills: BILLED[id] === undefined ? [] : [{ number: "1", amount: BILLED[id] }],
  })),
  earlier: [],
  currency: "EUR",
  digits: 2,
  ownIban: OWN_IBAN,
  days: ["2026-01-01", "2026-12-26"],
};

export type BankFile = string | Uint8Array;

export function bankFile(name: string): Buffer {
  return readFileSync(new URL(`../../vectors/bankFiles/${name}`, import.meta.url));
}

export function statementOf(file: BankFile, options: Partial<StatementOptions> = {}): Statement {
  return withoutPauses(readStatement(Buffer.from(file), { name: "file", currency: "EUR", ...options }));
}

export function planOf(
  file: BankFile,
  terms: Partial<ImportTerms> = {},
  options: Partial<StatementOptions> = {},
): ImportPlan {
  return withoutPauses(planImport(statementOf(file, options), { ...TERMS, ...terms }));
}

/** Describes what happens to each row, such as `payment 0001 61.50` or `question name-only 0001`. */
export function outcomes(...input: Parameters<typeof planOf>): readonly string[] {
  return planOf(...input).rows.map((row) => {
    if (row.kind === "already-booked") return `already ${row.account}`;
    if (row.kind === "skipped") return `skipped ${row.reason}`;
    if (row.kind === "question") return ["question", row.reason, ...row.candidates].join(" ");
    const { kind, account, amount, fee } = row.booking;
    return `${kind} ${account} ${shortCoins(amount)}${fee === 0n ? "" : ` fee ${shortCoins(fee)}`}`;
  });
}

/** Returns the code and the cause with which an import is refused, or `accepted`. */
export function refusalOf(...input: Parameters<typeof planOf>): string {
  try {
    planOf(...input);
    return "accepted";
  } catch (error) {
    if (!isAgentError(error)) throw error;
    const faults = error instanceof ConfigError ? error.faults.map(({ message }) => message) : [];
    return `${error.code}: ${error.detail.why ?? faults.join("; ")}`;
  }
}

export function paid(account: string, day: number, euros: number): EarlierPayment {
  return {
    id: `${account}/${day}`,
    account,
    date: `2026-12-${day}`,
    amount: BigInt(Math.round(euros * 1e6)),
  };
}

/** Builds a CSV statement from rows of the form `day;payer;reference;amount`. */
export function csvOf(...rows: readonly string[]): string {
  return [
    "Buchungstag;Auftraggeber;Verwendungszweck;Betrag",
    ...rows.map((row) => row.replace(";", ".12.2026;")),
  ].join("\n");
}

/** Builds a camt.053.001.08 statement without balances. */
export function camtOf(entries: string, iban = OWN_IBAN): string {
  return `<?xml version="1.0"?><Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt><Acct><Id><IBAN>${iban}</IBAN></Id></Acct>${entries}</Stmt></BkToCstmrStmt></Document>`;
}

export function entryOf(amount: string, transactions: string, status = "BOOK", day = 15): string {
  return `<Ntry><Amt Ccy="EUR">${amount.replace("-", "")}</Amt><CdtDbtInd>${amount.startsWith("-") ? "DBIT" : "CRDT"}</CdtDbtInd><Sts><Cd>${status}</Cd></Sts><BookgDt><Dt>2026-12-${day}</Dt></BookgDt><NtryDtls>${transactions}</NtryDtls></Ntry>`;
}

export function transactionOf(text: string, more = ""): string {
  return `<TxDtls>${more}<RmtInf><Ustrd>${text}</Ustrd></RmtInf></TxDtls>`;
}

/** Builds a workbook with one sheet, whose dates count from 1904. `rows` is the XML of the sheet's rows. */
export function workbookOf(rows: string, parts: Readonly<Record<string, string>> = {}): Buffer {
  return zipOf({
    "xl/workbook.xml": '<workbook><workbookPr date1904="1"/><sheet name="A" r:id="a"/></workbook>',
    "xl/_rels/workbook.xml.rels": '<Relationships><Relationship Id="a" Target="a.xml"/></Relationships>',
    "xl/a.xml": `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
    ...parts,
  });
}

/** Builds a workbook from lines whose cells are separated by semicolons. An empty line is left out, as in Excel. */
export function listWorkbookOf(...lines: readonly string[]): Buffer {
  const cell = (text: string) =>
    /^\d+$/.test(text) ? `<c><v>${text}</v></c>` : `<c t="inlineStr"><is><t>${text}</t></is></c>`;
  const rows = lines.map(
    (line, at) => line && `<row r="${at + 1}">${line.split(";").map(cell).join("")}</row>`,
  );
  return workbookOf(rows.join(""));
}

/**
 * Builds a ZIP archive whose headers declare every file to be empty, as a hostile archive would. A large file can
 * be given in pieces.
 */
export function zipOf(files: Readonly<Record<string, BankFile | Generator<string>>>): Buffer {
  const bodies: Buffer[] = [];
  const entries: Buffer[] = [];
  for (const [path, content] of Object.entries(files)) {
    const name = Buffer.from(path);
    const local = Buffer.alloc(30);
    const entry = Buffer.alloc(46);
    let checksum = 0;
    let size = 0;
    const pieces = typeof content === "string" || content instanceof Uint8Array ? [content] : content;
    const blocks = Array.from<BankFile, Buffer>(pieces, (piece) => {
      checksum = crc32(piece, checksum);
      size += Buffer.byteLength(piece);
      return deflateRawSync(piece, { finishFlush: constants.Z_SYNC_FLUSH });
    });
    const packed = Buffer.concat([...blocks, deflateRawSync("")]);
    local.writeUInt32LE(0x04034b50);
    entry.writeUInt32LE(0x02014b50);
    entry.writeUInt16LE(8, 10);
    entry.writeUInt32LE(checksum, 16);
    entry.writeUInt32LE(packed.length, 20);
    entry.writeUInt32LE(size, 24);
    entry.writeUInt16LE(name.length, 28);
    // The local header repeats the method, the checksum and the sizes.
    entry.copy(local, 8, 10, 28);
    entry.writeUInt32LE(Buffer.concat(bodies).length, 42);
    bodies.push(local, packed);
    entries.push(entry, name);
  }
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50);
  for (const at of [8, 10]) end.writeUInt16LE(entries.length / 2, at);
  end.writeUInt32LE(Buffer.concat(entries).length, 12);
  end.writeUInt32LE(Buffer.concat(bodies).length, 16);
  return Buffer.concat([...bodies, ...entries, end]);
}
