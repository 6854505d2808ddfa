import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withoutPauses } from "../../../../agent/base/pausable.ts";
import { readWorkbook } from "../../../../agent/input/workbook.ts";
import { type XmlElement, xmlParser } from "../../../../agent/input/xmlElements.ts";
import { statementOf, workbookOf, zipOf } from "../../../support/accounts/bankFiles.ts";

const test = suite("the limits of XML files and workbooks");

function entriesOf(xml: string): readonly XmlElement[] {
  const entries: XmlElement[] = [];
  const parser = xmlParser({ entry: (one) => entries.push(one) }, (message) => new Error(message));
  parser.write(`<root>${xml}</root>`);
  parser.close();
  return entries;
}

const attributes = (count: number) => Array.from({ length: count }, (_, at) => ` a${at}=""`).join("");
const LONG_TEXT = "x".repeat(1_000_000);

for (const [name, xml, message] of [
  ["one long text", `<a>${LONG_TEXT}${LONG_TEXT}</a>`, /too much text/],
  ["many long texts", `<a>${LONG_TEXT}</a>`.repeat(13), /too much text/],
  ["many attributes in one tag", `<a${attributes(257)}/>`, /more than 256 attributes/],
  ["many attributes in all", `<a${attributes(250)}/>`.repeat(2_000), /too many nested/],
  [
    "many different names",
    Array.from({ length: 20_000 }, (_, at) => `<a${at}/>`).join(""),
    /different names/,
  ],
  ["a long attribute", `<a b="${LONG_TEXT}"/>`, /not well-formed/],
] as const)
  test(`a document with ${name} is refused`, () => assert.throws(() => entriesOf(xml), message));

test("entries that were read, and the indentation between them, do not add up", () => {
  const entries = entriesOf(
    `<entry x:unit="€ for each kWh">${LONG_TEXT}</entry>${" ".repeat(1e5)}`.repeat(13),
  );
  assert.equal([entries.length, entries[12]?.attributes], [13, { unit: "€ for each kWh" }]);
  assert.ok(entries[12]?.text === LONG_TEXT);
});

test("no attribute's name becomes a number, for which V8 would allocate an array of that length", () => {
  assert.equal(entriesOf('<entry x:1000="a"/>')[0]?.attributes, { "x:1000": "a" });
});

test("a bank file has a limit on its statements, also in several files", () => {
  const camt = (count: number) => `<BkToCstmrStmt>${"<Stmt/>".repeat(count)}</BkToCstmrStmt>`;
  assert.throws(() => statementOf(camt(100_001)), /more than 100000/);
  assert.throws(() => statementOf(zipOf({ a: camt(100_000), b: camt(1) })), /more than 100000/);
});

function faultOf(workbook: Uint8Array, maxBytes: number): string {
  try {
    withoutPauses(readWorkbook("file", workbook, maxBytes));
    return "accepted";
  } catch (error) {
    return (error as { faults: { message: string }[] }).faults[0]!.message;
  }
}

test("a workbook that is read whole has a limit on rows, which leaves out empty ones", () => {
  const withRows = (count: number) => workbookOf("<row><c><v>1</v></c></row><row/>".repeat(count));
  assert.is(faultOf(withRows(1_000), 64_000), "accepted");
  assert.is(faultOf(withRows(1_001), 64_000), "has more than 1000 rows");
});

test("a workbook with more styles than Excel allows is refused", () => {
  const styles = `<styleSheet><cellXfs>${"<xf/>".repeat(65_537)}</cellXfs></styleSheet>`;
  assert.is(faultOf(workbookOf("", { "xl/styles.xml": styles }), 1e6), 'has more than 65536 elements "xf"');
});

test.run();
