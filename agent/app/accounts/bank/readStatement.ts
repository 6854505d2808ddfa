/**
 * Reads a bank file in any supported format, which is recognised by the content and not by the file's name.
 * Load this file with `import()`, because it brings the XML parser.
 *
 * @source docs/reference/bank-files.md
 */

import type { Pausable } from "../../../base/pausable.ts";
import { toHex } from "../../../core/bytes.ts";
import { decodeAs, type Encoding } from "../../../files/textEncoding.ts";
import { detectEncoding, encodingGuess } from "../../../input/detectEncoding.ts";
import { msg } from "../../../input/message.ts";
import { tableText } from "../../../input/tableFile.ts";
import { readWorkbook, WORKBOOK_PART } from "../../../input/workbook.ts";
import { onlySheet } from "../../../input/workbookTable.ts";
import { isZip, openZip } from "../../../input/zipArchive.ts";
import { BillingError } from "../billingError.ts";
import { csvTable, headerIn, tableOf } from "./bankTable.ts";
import { readCamt } from "./camt.ts";
import { readMt940 } from "./mt940.ts";
import { checkRowCount, invalidFile, joinSections, type Section } from "./sections.ts";
import { MAX_STATEMENT_BYTES, type Statement, type StatementOptions } from "./statement.ts";
import { tableStatement } from "./tableStatement.ts";

/** The start of a file that is searched for its format. Banks put a few lines of their own above MT940. */
const HEAD_BYTES = 4_096;

const CAMT = /^\s*<.*?(BkToCstmr(Stmt|AcctRpt|DbtCdtNtfctn)|camt\.05[234])/s;
const MT940 = /^:2[05]:.*^:(60[FM]|61):/ms;

/** Formats that are not read, each with a pattern for the start of its text. The first match applies. */
const otherTexts = (): readonly (readonly [string, RegExp])[] => [
  [msg`a PDF document`, /^%PDF-/],
  [msg`an OFX file`, /^\s*(OFXHEADER|<.*<OFX>|<OFX>)/s],
  [msg`a QIF file`, /^\s*!(Type|Account)/i],
  [msg`an interim report in MT942`, /^:2[05]:.*^:34F:/ms],
  [msg`a SEPA payment order, not a statement`, /^\s*<.*pain\.00\d/s],
  [msg`a web page or an Excel file in an HTML or XML format`, /^\s*<.*(html|<table|<Workbook)/is],
  [msg`an XML file other than CAMT`, /^\s*<[?!A-Za-z][^;\t\n]*>\s*</],
];
/** Binary formats that are not read, by their first bytes. */
const otherBinaries = (): readonly (readonly [string, string])[] => [
  [msg`an Excel file in the old xls format, or one with a password`, "d0cf11e0"],
  [msg`a picture`, "89504e47"],
  [msg`a picture`, "ffd8ff"],
  [msg`a gzip archive`, "1f8b"],
];

/**
 * Reads a statement or a list of payments.
 *
 * @throws BillingError `BANK_FILE_FORMAT`, `BANK_FILE_INVALID`; ConfigError `TABLE_INVALID`, which is a
 *   `ColumnsError` if a mapping can resolve it
 */
export function* readStatement(bytes: Uint8Array, options: StatementOptions): Pausable<Statement> {
  const { name, maxBytes = MAX_STATEMENT_BYTES } = options;
  if (bytes.length > maxBytes)
    throw invalidFile(name, msg`is larger than ${maxBytes} bytes`, msg`export a shorter period`);
  if (isZip(bytes)) return yield* readArchive(bytes, options);

  const encoding = options.encoding ?? detectEncoding(bytes);
  const sections = yield* sectionsOf(name, bytes, encoding);
  const statement =
    sections === null
      ? yield* tableStatement("csv", yield* csvTable(name, bytes, encoding), options)
      : yield* withoutColumns(sections, options);
  return { ...statement, guessedEncoding: options.encoding ? null : encodingGuess(bytes, encoding) };
}

/** Reads a workbook, or an archive of CAMT or MT940 files, which is how many banks deliver daily statements. */
function* readArchive(bytes: Uint8Array, options: StatementOptions): Pausable<Statement> {
  const { name, maxBytes = MAX_STATEMENT_BYTES } = options;
  const files = openZip(bytes, maxBytes, (message) => invalidFile(name, message));
  if (files.has(WORKBOOK_PART)) {
    const sheets = yield* readWorkbook(name, bytes, maxBytes);
    const tables = sheets.filter(({ rows }) => headerIn(rows) !== null);
    const { rows } = onlySheet(name, tables.length > 0 ? tables : sheets);
    return { ...(yield* tableStatement("xlsx", yield* tableOf(name, rows), options)), guessedEncoding: null };
  }
  if (files.has("content.xml")) throw otherFormat(name, msg`an OpenDocument file`);

  let count = 0;
  let guessedEncoding: Statement["guessedEncoding"] = null;
  const sections: (readonly Section[])[] = [];
  const packed = [...files]
    .filter(([path]) => !/\/$|^__MACOSX\//.test(path))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  for (const [path, unpack] of packed) {
    const inner = msg`${path.slice(0, 100)} in ${name}`;
    const content = unpack();
    const encoding = options.encoding ?? detectEncoding(content);
    // The preview shows the first guess that matters for a name.
    if (!options.encoding && !guessedEncoding?.words.length)
      guessedEncoding = encodingGuess(content, encoding) ?? guessedEncoding;

    const found = isZip(content) ? null : yield* sectionsOf(inner, content, encoding);
    if (found === null)
      throw invalidFile(inner, msg`is neither CAMT nor MT940`, msg`unpack the archive first`);
    for (const { rows } of found) count += rows.length || 1;
    checkRowCount(name, count);
    sections.push(found);
    yield [sections.length, packed.length];
  }
  return { ...(yield* withoutColumns(sections.flat(), options)), guessedEncoding };
}

/** Reads a CAMT or MT940 file. Returns null for a file that may be a table. */
function* sectionsOf(
  name: string,
  bytes: Uint8Array,
  encoding: Encoding,
): Pausable<readonly Section[] | null> {
  const start = toHex(bytes.subarray(0, 4));
  const binary = otherBinaries().find(([, signature]) => start.startsWith(signature));
  if (binary !== undefined) throw otherFormat(name, binary[0]);
  const head = decodeAs(bytes.subarray(0, HEAD_BYTES), encoding);
  if (CAMT.test(head)) return yield* readCamt(name, bytes, encoding);
  const text = otherTexts().find(([, pattern]) => pattern.test(head));
  if (text !== undefined) throw otherFormat(name, text[0]);
  // Older German banking programs end a line with two at signs.
  const withLineFeeds = (written: string) =>
    head.includes("@@:") ? written.replaceAll("@@", "\n") : written;
  const lines = (written: string) => withLineFeeds(written).replace(/\{4:(?=:)/g, "$&\n");
  return MT940.test(lines(head)) ? yield* readMt940(name, lines(tableText(name, bytes, encoding))) : null;
}

function* withoutColumns(sections: readonly Section[], { name, mapping }: StatementOptions) {
  const statement = yield* joinSections(name, sections);
  if (Object.keys(mapping?.columns ?? {}).length > 0 || mapping?.debitValues || mapping?.finalValues)
    throw invalidFile(
      name,
      msg`is ${statement.format}, which has no columns`,
      msg`leave out the column mapping`,
    );
  return statement;
}

function otherFormat(name: string, format: string): BillingError {
  return new BillingError("BANK_FILE_FORMAT", { why: msg`${name} is ${format}` });
}
