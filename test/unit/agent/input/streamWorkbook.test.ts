import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withoutPauses } from "../../../../agent/base/pausable.ts";
import { type SheetRow, streamWorkbook } from "../../../../agent/input/workbook.ts";
import { streamZip } from "../../../../agent/input/zipArchive.ts";
import { workbookOf, zipOf } from "../../../support/accounts/bankFiles.ts";

const PARTS = {
  "xl/sharedStrings.xml": "<sst><si><t>L1</t></si></sst>",
  "xl/styles.xml": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
};
const FIRST = '<row r="1"><c r="A1"><v>1</v></c></row>';
const refuse = (message: string, cause?: string) => new Error(`${message} (${cause})`);

async function rowsOf(xml: string): Promise<readonly SheetRow[]> {
  const rows: SheetRow[] = [];
  for (const sheet of withoutPauses(streamWorkbook(workbookOf(xml, PARTS), refuse)).sheets)
    for await (const row of sheet.rows()) rows.push(row);
  return rows;
}

const messageOf = (attempt: Promise<unknown>) => attempt.then(() => "accepted", String);

const test = suite("streamWorkbook");

// biome-ignore format: a row a case
const SPELLINGS = {
  "the usual form": '<row r="3" spans="1:3"><c r="A3" s="1"><v>0.5</v></c><c r="B3" s="0"/><c r="C3" t="s"><v>0</v></c></row>',
  "the style after the type": '<row r="3"><c r="A3" t="n" s="1"><v>0.5</v></c><c r="C3" t="inlineStr"><is><t>L1</t></is></c></row>',
  "a namespace prefix": '<x:row r="3"><x:c r="A3" s="1"><x:v>0.5</x:v></x:c><x:c r="C3" t="s"><x:v>0</x:v></x:c></x:row>',
  "a formula": '<row r="3"><c r="A3" s="1"><v>0.5</v></c><c r="C3" t="str"><f>A1</f><v>L1</v></c></row>',
  "an entity": '<row r="3"><c r="A3" s="1"><v>0.5</v></c><c r="C3" t="inlineStr"><is><t>&#76;1</t></is></c></row>',
  "no positions": '<row/><row>\n <c s="1"><v>0.5</v></c><c/><c t="s"><v>0</v></c>\n</row>',
  "an empty row before it": '<row r="2"/><row r="3"><c r="A3" s="1"><v>0.5</v></c><c r="C3" t="s"><v>0</v></c></row>',
};
for (const [name, xml] of Object.entries(SPELLINGS))
  test(`a row with ${name} has the same cells`, async () => {
    assert.equal((await rowsOf(FIRST + xml)).slice(1), [{ line: 3, values: ["1904-01-01 12:00", "", "L1"] }]);
  });

test("rows and characters may span the pieces in which a sheet is unpacked", async () => {
  const texts = Array.from({ length: 6_000 }, (_, at) => "€".repeat(at === 9 ? 1e5 : 1 + (at % 97)));
  const xml = texts.map(
    (text, at) => `<row r="${at + 1}"><c r="A1" t="inlineStr"><is><t>${text}</t></is></c></row>`,
  );
  assert.equal(
    (await rowsOf(xml.join(""))).map(({ values }) => values[0]),
    texts,
  );
});

test("a row that is not well-formed is refused", async () => {
  assert.match(await messageOf(rowsOf(`${FIRST}<row r="2"><c r="A2"><v>1</v></row>`)), "not well-formed");
});

test("unpacking stops at the limit for all files together", async () => {
  const files = streamZip(zipOf({ a: "a".repeat(600), b: "b".repeat(600) }), 1_000, refuse);
  const unpack = async (name: string) => {
    for await (const _ of files.get(name)?.() ?? []);
  };
  assert.is(await messageOf(unpack("a")), "accepted");
  assert.is(await messageOf(unpack("b")), "Error: unpacks to more than 1000 bytes (size)");
});

test("the empty cells before a far-off value count, across all passes over the sheets", async () => {
  const workbook = workbookOf('<row r="2"><c r="XFD2"><v>1</v></c></row>'.repeat(1_300));
  const [sheet] = withoutPauses(streamWorkbook(workbook, refuse)).sheets;
  const read = async () => {
    for await (const _ of sheet!.rows());
  };
  assert.is(await messageOf(read()), "accepted");
  assert.is(await messageOf(read()), "Error: has too many cells (size)");
});

test("cells that are written without a value count too", async () => {
  const row = `<row r="2">${'<c r="A2"/>'.repeat(16_385)}</row>`;
  assert.match(await messageOf(rowsOf(FIRST + row)), "more than 16384 columns");
});

test("a sheet states its last row, unless that is the last row of Excel", async () => {
  const stated: number[] = [];
  for (const ref of ["A1:BZ2992", "A1", "A1:BZ1048576"]) {
    const xml = `<worksheet><dimension ref="${ref}"/><sheetData/></worksheet>`;
    const workbook = workbookOf("", { "xl/a.xml": xml });
    const [sheet] = withoutPauses(streamWorkbook(workbook, refuse)).sheets;
    for await (const _ of sheet!.rows((line) => stated.push(line)));
  }
  assert.equal(stated, [2_992]);
});

test.run();
