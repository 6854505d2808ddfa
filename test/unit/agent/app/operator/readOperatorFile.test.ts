import { gzipSync } from "node:zlib";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { OperatorFile } from "../../../../../agent/app/operator/operatorFile.ts";
import {
  isOperatorFile,
  MAX_OPERATOR_FILE_BYTES,
  readOperatorFile,
  withoutTotalsMessages,
} from "../../../../../agent/app/operator/read/readOperatorFile.ts";
import { type BankFile, zipOf } from "../../../../support/accounts/bankFiles.ts";
import {
  type Cell,
  edaRows,
  edaWorkbook,
  edcCsv,
  type InventedFile,
  plainCsv,
  sdatXml,
  sheetsWorkbook,
} from "../../../../support/accounts/operatorFiles.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const QUARTER_MS = 900_000;
const NONE = Number.NaN;
const JUNE: InventedFile = {
  startMs: Date.parse("2026-06-01T12:00+02:00"),
  series: [
    {
      point: "1001",
      direction: "consumption",
      holder: "Ada & Ben",
      metered: [250_000, NONE, 90_000],
      shared: [120_001, NONE, 0],
      quality: [1, 0, 2],
    },
    { point: "1002", direction: "generation", metered: [400_000, 1_250_000, 0], shared: [120_001, 0, 0] },
  ],
};
const WRITERS = {
  "EDA of 2022": (file: InventedFile) => edaWorkbook(file, 2022),
  "EDA of 2023": (file: InventedFile) => edaWorkbook(file, 2023),
  "EDA of 2024": edaWorkbook,
  "EDA of 2026": (file: InventedFile) => edaWorkbook(file, 2026),
  "EDA saved as CSV": (file: InventedFile) =>
    [...edaRows(file, 2026)].map((row) => row.join(";")).join("\r\n"),
  EDC: edcCsv,
  SDAT: sdatXml,
  "gzipped SDAT": (file: InventedFile) => gzipSync(sdatXml(file)),
  plain: plainCsv,
};

const read = (file: BankFile, timeZone = "Europe/Vienna") =>
  readOperatorFile({ name: "file", bytes: Buffer.from(file) }, { timeZone });
const energyOf = ({ series }: InventedFile | OperatorFile) =>
  series.map(
    ({ point, direction, metered, shared }) =>
      `${point} ${direction} ${metered && Array.from(metered)} ${Array.from(shared)}`,
  );
const edgesOf = ({ series }: OperatorFile) =>
  Array.from(series[0]?.edgesMs ?? [], (ms) => new Date(ms).toISOString().slice(5, 16));
const plain = (...rows: readonly string[]) => `point;from;to;bought\n${rows.join("\n")}\n`;
const edc = (...rows: readonly string[]) => `Datum;Cas od;Cas do;IN-1-O;OUT-1-O\n${rows.join("\n")}\n`;
const sdat = (from: string | RegExp, to: string) => String(sdatXml(JUNE)).replace(from, to);
const EMPTY_BLOCK = `${/<rsm:MeteringData>.*?<\/rsm:Product>/s.exec(String(sdatXml(JUNE)))}</rsm:MeteringData>`;

/** Writes the workbook of `JUNE` after a change. Row 1 has the points, row 5 the codes and row 7 the first values. */
function editedEda(edit: (rows: Cell[][]) => unknown): Buffer {
  const rows = Array.from(edaRows(JUNE), (row) => [...row]);
  edit(rows);
  return sheetsWorkbook({ Energiedaten: rows });
}
const edaWith = (row: number, column: number, cell: Cell) =>
  editedEda((rows) => rows[row]?.splice(column, 1, cell));

function dayOf(start: string, quarters: number): InventedFile {
  const shared = Array.from({ length: quarters }, (_, at) => 10_000 * (at + 1));
  return {
    startMs: Date.parse(start),
    series: [{ point: "1", direction: "consumption", metered: shared.map((value) => 2 * value), shared }],
  };
}

const test = suite("readOperatorFile");

for (const [name, write] of Object.entries(WRITERS)) {
  test(`${name} gives each point's energy, and a missing value is not zero`, async () => {
    const file = await read(write(JUNE));
    assert.equal(energyOf(file), [
      "1001 consumption 250000,NaN,90000 120001,NaN,0",
      "1002 generation 400000,1250000,0 120001,0,0",
    ]);
    assert.equal(edgesOf(file), ["06-01T10:00", "06-01T10:15", "06-01T10:30", "06-01T10:45"]);
    assert.equal([...(file.series[0]?.quality ?? [])], /2022|EDC/.test(name) ? [0, 0, 0] : [1, 0, 2]);
    assert.equal([file.warnings, file.series.map(({ eligible }) => eligible)], [[], [null, null]]);
    assert.is(file.series[0]?.holder, name.startsWith("EDA") ? "Ada & Ben" : null);
    assert.ok(await isOperatorFile({ name, bytes: Buffer.from(write(JUNE)) }));
  });

  test(`${name} has 92 and 100 quarter hours on the days of the clock changes`, async () => {
    for (const day of [dayOf("2026-03-29T00:00+01:00", 92), dayOf("2026-10-25T00:00+02:00", 100)]) {
      const file = await read(write(day));
      assert.equal([energyOf(file), file.warnings], [energyOf(day), []]);
      assert.ok(file.series[0]?.edgesMs.every((ms, at) => ms === day.startMs + at * QUARTER_MS));
    }
  });
}

test("a file that has the repeated hour once keeps its sum, and another absent hour stays missing", async () => {
  const day = dayOf("2026-10-25T00:00+02:00", 100);
  const [header, ...rows] = String(edcCsv(day)).trim().split("\n");
  const missingIn = async (kept: readonly string[]) => {
    const { series, warnings } = await read([header, ...kept].join("\n"));
    return [series[0]?.shared.length, series[0]?.shared.filter(Number.isNaN).length, warnings.length];
  };
  assert.equal(await missingIn(rows.toSpliced(12, 4)), [100, 0, 1]);
  assert.equal(await missingIn(rows.toSpliced(12, 4).toReversed()), [100, 0, 1]);
  const newestFirst = await read([header, ...rows.toSpliced(12, 4).toReversed()].join("\n"));
  assert.equal([newestFirst.series[0]?.shared[8], newestFirst.series[0]?.shared[12]], [90_000, 0]);
  assert.equal(await missingIn(rows.toSpliced(12, 5)), [100, 5, 0]);
  assert.equal(await missingIn(rows.toSpliced(16, 4)), [100, 4, 0]);
  const hours = [1, 2, 3].map((hour) => `A;2026-10-25 0${hour}:00;2026-10-25 0${hour + 1}:00;${hour}`);
  const file = await read(plain(...hours));
  assert.equal(energyOf(file), ["A consumption null 1000000,2000000,0,3000000"]);
});

test("a number beside a mark for missing data is a missing value", async () => {
  const eda = await read(editedEda((rows) => rows[9]?.splice(5, 2, 0, "NO_VALUE")));
  assert.equal([energyOf(eda)[0], eda.warnings], ["1001 consumption 250000,NaN,90000 120001,NaN,NaN", []]);
  const rows = ["A;2026-01;2026-02;1;", "A;2026-02;2026-03;0;missing", "A;2026-03;2026-04;NO_VALUE;"];
  const file = await read(`point;from;to;bought;quality\n${rows.join("\n")}\n`);
  assert.equal([energyOf(file), file.warnings], [["A consumption null 1000000,NaN,NaN"], []]);
});

test("the E31 messages of a delivery are left out with a note, unless there is no other file", () => {
  const totals = { name: "a.gz", bytes: gzipSync("<rsm:AggregatedMeteredData_13>") };
  const values = { name: "b.xml", bytes: sdatXml(JUNE) };
  const { files, notes } = withoutTotalsMessages([totals, values]);
  assert.equal([files, notes.map((note) => note.endsWith("a.gz"))], [[values], [true]]);
  assert.equal(withoutTotalsMessages([totals]), { files: [totals], notes: [] });
});

test("a participation factor limits the eligible energy, and a sale is what remains of that", async () => {
  const series = JUNE.series.map((one) => ({
    ...one,
    eligible: Array.from(one.metered, (value) => value / 2),
  }));
  const file = await read(edaWorkbook({ ...JUNE, series }));
  assert.equal(energyOf(file), energyOf(JUNE));
  assert.equal(
    file.series.map(({ eligible }) => `${eligible}`),
    ["125000,NaN,45000", "200000,625000,0"],
  );
});

test("all energy was eligible before 8 April 2024, and an empty cell is missing from then on", async () => {
  const series = [
    { point: "1", direction: "generation", metered: [9, 9], eligible: [NONE, NONE], shared: [4, 4] },
  ] as const;
  const file = await read(edaWorkbook({ startMs: Date.parse("2024-04-07T23:45+02:00"), series }));
  assert.equal([`${file.series[0]?.eligible}`, `${file.series[0]?.shared}`], ["9,NaN", "4,4"]);
});

test("an EDA workbook has the time of its creation, unless that is before its values", async () => {
  const createdOf = async (createdMs: number) => (await read(edaWorkbook({ ...JUNE, createdMs }))).createdMs;
  assert.equal(
    [await createdOf(Date.UTC(2026, 6)), await createdOf(Date.UTC(2006, 8))],
    [Date.UTC(2026, 6), null],
  );
});

test("a point without data has only missing values", async () => {
  const heading = ["", "at 1003", "", "GENERATION", "", "Keine Daten verfügbar"];
  const file = await read(editedEda((rows) => heading.map((cell, at) => rows[at]?.push(cell))));
  assert.equal([energyOf(file)[2], file.warnings], ["AT1003 generation NaN,NaN,NaN NaN,NaN,NaN", []]);
});

test("rows may be sorted in either direction, and a removed row leaves a gap", async () => {
  const day = dayOf("2026-10-25T00:00+02:00", 100);
  const [header, ...rows] = String(edcCsv(day)).trim().split("\n");
  for (const sorted of [
    rows.toReversed(),
    rows.toSorted((one, other) => one.slice(0, 16).localeCompare(other.slice(0, 16))),
  ])
    assert.equal(energyOf(await read([header, ...sorted].join("\n"))), energyOf(day));
  const gap = await read([header, rows[0], rows[3]].join("\n"));
  assert.equal(energyOf(gap), ["1 consumption 20000,NaN,NaN,80000 10000,NaN,NaN,40000"]);
});

test("a file of more than a month keeps every value", async () => {
  const { startMs, series } = dayOf("2026-01-01T00:00+01:00", 3_100);
  const long = { startMs, series: ["1", "2", "3"].map((point) => ({ ...series[0]!, point })) };
  assert.equal(energyOf(await read(edcCsv(long))), energyOf(long));
});

test("EDA's monthly report gives one total for each point, which is provisional if it is incomplete", async () => {
  const amounts = ["Verbrauch", "Erzeugung"].map(
    (what) => `${what}, abrechnungsrelevante Energiemenge [kWh]`,
  );
  const Gesamtübersicht = [
    ["Auswertungszeitraum von", "01.07.2026"],
    [
      "Zählpunktnummer",
      "Energierichtung",
      "Zeitraum",
      ...amounts,
      "Status Datenübermittlung",
      "Datenqualität",
    ],
    ["An explanation"],
    ["AT1", "VERBRAUCH", "02.07.2026-31.07.2026", 12.5, "", "Vollständig", "L1, L2"],
    ["AT2", "ERZEUGUNG", "01.07.2026 - 31.07.2026", "", 12.5, "Unvollständig", "L1"],
  ];
  const file = await read(sheetsWorkbook({ Gesamtübersicht, Detailübersicht: [["Zählpunktnummer"]] }));
  assert.equal(energyOf(file), ["AT1 consumption null 12500000", "AT2 generation null 12500000"]);
  assert.equal(
    [edgesOf(file), file.series.map(({ quality }) => quality[0]), file.warnings],
    [["07-01T22:00", "07-31T22:00"], [1, 2], []],
  );
});

test("an EDC export that was saved as a workbook has dates and fractions of a day", async () => {
  const rows = [
    ["Datum", "Čas od", "Čas do", "IN-1-O", "OUT-1-O"],
    [{ date: "2026-06-01 00:00" }, 95 / 96, 0, -0.5, -0.2],
  ];
  const file = await read(sheetsWorkbook({ List1: rows }));
  assert.equal(
    [energyOf(file), edgesOf(file)],
    [["1 consumption 500000 300000"], ["06-01T21:45", "06-01T22:00"]],
  );
});

// biome-ignore format: a row a case
const PERIODS: readonly (readonly [string, readonly string[], readonly string[]])[] = [
  ["months", ["2026-03;2026-04", "2026-05;2026-06"], ["02-28T23:00", "03-31T22:00", "04-30T22:00", "05-31T22:00"]],
  ["days up to the next day", ["2026-01-30;2026-01-31", "2026-01-31;2026-02-01"], ["01-29T23:00", "01-30T23:00", "01-31T23:00"]],
  ["a month up to its last day", ["01.01.2026;31.01.2026"], ["12-31T23:00", "01-31T23:00"]],
  ["days that end on their own date", ["1.2.26;1.2.26"], ["01-31T23:00", "02-01T23:00"]],
  ["a month that is named twice", ["2026-01;2026-01"], ["12-31T23:00", "01-31T23:00"]],
  ["days up to their last minute", ["2026-01-01 00:00;2026-01-01 23:59:59", "2026-01-02 00:00;2026-01-02 24:00"], ["12-31T23:00", "01-01T23:00", "01-02T23:00"]],
  ["the repeated hour", ["2026-10-25 02:00;2026-10-25 02:00", "2026-10-25 02:00;2026-10-25 03:00"], ["10-25T00:00", "10-25T01:00", "10-25T02:00"]],
  ["the skipped hour", ["2026-03-29 01:45;2026-03-29 02:00", "2026-03-29 03:00;2026-03-29 03:15"], ["03-29T00:45", "03-29T01:00", "03-29T01:15"]],
  ["an end of 00:00 under the same date", ["2026-01-01 23:30;2026-01-01 23:45", "2026-01-01 23:45;2026-01-01 00:00", "2026-01-02 00:00;2026-01-02 00:00"], ["01-01T22:30", "01-01T22:45", "01-01T23:00", "01-02T23:00"]],
  ["such an end with an offset, or as a workbook gives it", ["2026-01-01T23:00Z;2026-01-01T00:00Z", "2026-01-02 01:00;2026-01-02"], ["01-01T23:00", "01-02T00:00", "01-02T23:00"]],
  ["slashes, where a later row shows that the month comes first", ["01/02/2026 00:00;01/03/2026 00:00", "01/03/2026 00:00;01/13/2026 00:00"], ["01-01T23:00", "01-02T23:00", "01-12T23:00"]],
  ["offsets", ["2026-01-01T00:00-0500;2026-01-01 01:00 -05"], ["01-01T05:00", "01-01T06:00"]],
];
for (const [name, periods, edges] of PERIODS)
  test(`a plain file may have ${name}`, async () => {
    assert.equal(edgesOf(await read(plain(...periods.map((period) => `A;${period};1`)))), edges);
  });

test("a date in a title shows the order of day and month, and a row of EDC may end in a comma", async () => {
  const titled = await read(`Until 01/31/2026\n${plain("A;01/02/2026;01/03/2026;1")}`);
  assert.equal(edgesOf(titled), ["01-01T23:00", "01-02T23:00"]);
  const commas = await read(edc("01.06.2026;00:00;00:15;-0.5;-0.2;").replaceAll(";", ","));
  assert.equal(energyOf(commas), ["1 consumption 500000 300000"]);
});

test("a plain file has local times of the given zone, and columns in any order and spelling", async () => {
  const text = 'A title\n\nSold (kWh)\tTo\tFrom\tPoint\n"1 234,5"\t2026-02\t2026-01\tes 01\n';
  const file = await read(Buffer.from(`\ufeff${text}`, "utf16le"), "Europe/Lisbon");
  assert.equal(
    [energyOf(file), edgesOf(file)],
    [["ES01 generation null 1234500000"], ["01-01T00:00", "02-01T00:00"]],
  );
});

test("the newest message in an archive counts, and each product may come in its own file", async () => {
  const corrected = {
    ...JUNE,
    createdMs: Date.UTC(2026, 6),
    series: [{ ...JUNE.series[0]!, shared: [7, 8, NONE], quality: [0, 0, 0] }],
  };
  const file = await read(
    zipOf({
      "a.xml.gz": gzipSync(sdatXml(corrected, { status: 5, products: ["shared"] })),
      "b.xml": sdatXml(JUNE, { products: ["shared"] }),
      "c.xml": sdatXml(JUNE, { products: ["total"] }),
      "d.xml": "<AggregatedMeteredData_13/>",
    }),
  );
  assert.equal(energyOf(file), ["1001 consumption 250000,NaN,90000 7,8,0", energyOf(JUNE)[1]]);
  assert.equal([file.createdMs, file.isCancellation], [Date.UTC(2026, 6), false]);
  assert.equal(file.warnings, ['A file that is not an SDAT-CH E66 message was not read ("d.xml").']);
  assert.ok((await read(sdatXml(JUNE, { status: 1 }))).isCancellation);
});

// biome-ignore format: a row a case
const WARNINGS: readonly (readonly [BankFile, string])[] = [
  [edaWith(7, 2, "L9"), 'The unknown quality "L9" counts as provisional (line 8).'],
  [edaWith(5, 3, "Blindenergie"), 'The column "Blindenergie" was not read (point 1001).'],
  [editedEda((rows) => rows.push(["Summe", 1], ["", 2])), "A row without a time or a metering point was not read (line 11 and 1 more)."],
  [editedEda((rows) => rows.pop()), "The rows do not add up to the sums above them, so the file may have been edited (point 1001)."],
  [sheetsWorkbook({ Übersicht: [["x"]], Copy: edaRows(JUNE), Energiedaten: edaRows(JUNE) }), 'The sheet "Copy" was not read.'],
  [edc("01.06.2026;00:00;00:15;-0,1;-0,3"), "Values that give negative energy count as missing (line 2)."],
  [edc("29.03.2026;01:45;02:00;0;0", "29.03.2026;02:00;02:15;0;0"), "A row without energy was left out, because summer time skips its time (line 3)."],
  ["point,from,to,sold,note\nA,2026-01,2026-02,1,x", 'The column "note" was not read.'],
  [plain("A;2026-01-01;2026-01-31;1"), 'A date in the column "to" was read as the last day of its row.'],
  [plain("A;2026-01;2026-02;1,250"), 'The separator in "1,250" was read as a decimal separator (line 2).'],
  [sdat(">56<", ">99<"), 'The unknown condition "99" counts as provisional (line 7).'],
  [sdat("2404050010124", "8716867000047"), 'The product "8716867000047" was not read (point 1001).'],
  [sdatXml(JUNE, { products: ["total"] }), "The file has no shared energy for a point (point 1001 and 1 more)."],
];
for (const [file, warning] of WARNINGS)
  test(`a reader warns: ${warning}`, async () => assert.equal((await read(file)).warnings, [warning]));

const flipped = edaWorkbook(JUNE);
flipped.writeUInt32LE(0, flipped.lastIndexOf("xl/0.xml") - 30);

// biome-ignore format: a row a case
const REFUSALS: Readonly<Record<string, readonly (readonly [BankFile, string])[]>> = {
  OPERATOR_FILE_FORMAT: [
    ["", "is empty"],
    ["%PDF-1.7", "is a PDF"],
    ["start,anna_used\n2026-01-01,1", "no known header"],
    ["<AggregatedMeteredData_13 >", "E31"],
    [Buffer.from("d0cf11e0", "hex"), "old xls"],
    [zipOf({ "content.xml": "" }), "OpenDocument"],
    [zipOf({ "a.txt": "a" }), "without SDAT"],
    [sheetsWorkbook({ A: [["a"]] }), "without a sheet in a known layout"],
  ],
  OPERATOR_FILE_INVALID: [
    [edaWorkbook(JUNE).subarray(0, 900), "damaged or incomplete ZIP"],
    [flipped, "damaged or incomplete ZIP"],
    [sheetsWorkbook({ A: edaRows(JUNE), B: edaRows(JUNE) }), 'several sheets with values: "A", "B"'],
    [editedEda((rows) => rows.splice(7)), "has no values"],
    [editedEda((rows) => rows.splice(5, 1)), '"Metercode" or "Energy direction" is missing'],
    [editedEda((rows) => rows.push(rows[7]!)), "line 11: the row's time overlaps that of line 8"],
    [editedEda((rows) => rows.push(rows[1]!)), "a second table"],
    [edaWith(3, 1, "GENERATION"), "direction of 1001 does not fit"],
    [edaWith(4, 1, "D (täglich)"), "instead of quarter hours"],
    [edaWith(5, 1, "Gesamtverbrauch lt. Messung [WH]"), "is not in kWh"],
    [edaWith(5, 3, "Eigendeckung gemeinschaftliche Erzeugung"), "1001 has two columns"],
    [edaWith(7, 0, "01.06.2026 12:07"), "does not begin at a quarter hour"],
    [edaWith(7, 0, "01.06.2026 25:00"), '"01.06.2026 25:00" is not a valid time'],
    [edaWith(7, 5, "#REF!"), 'line 8: "#REF!" is not a number'],
    [edaWith(7, 5, -1), "is negative"],
    [edc("29.03.2026;02:00;02:15;-1;0"), "does not exist in Europe/Prague"],
    [edc("01.06.2026;00:00;01:00;-1;0"), "is not a quarter hour"],
    [edc("01.06.2026;00:00;00:15;-1;0;5"), "more cells than the header"],
    [edcCsv(JUNE).subarray(0, -2), "ends in the middle of a row"],
    ["Datum;Cas od;Cas do;IN-1-O", "1 has no column OUT"],
    ["Datum;Cas od;Cas do;IN-1-O;IN-1-O", "two columns"],
    [plain("8,59182E+17;2026-01;2026-02;1"), "a spreadsheet has rounded"],
    [plain("<b>;2026-01;2026-02;1"), "is not the number of a metering point"],
    [plain("A;2026-02;2026-01;1"), "does not end after it begins"],
    [plain("A;2026-01;2026-03;1", "A;2026-02;2026-03;1"), "overlaps"],
    [plain("A;01/02/2026;01/03/2026;1"), "the day or the month could come first"],
    [plain("A;26-01-31;26-02-01;1"), "could come first or last"],
    [plain("A;01/02/2026;13/02/2026;1", "B;02/13/2026;02/14/2026;1"), "is not a valid date"],
    [plain("A;2026-01;2026-02;1.250", "B;2026-01;2026-02;830"), "could mark decimals or thousands"],
    [plain("A;2026-01;2026-02;1e9"), "is too much"],
    [plain('A;2026-01;2026-02;"1'), "quote is not closed"],
    ["point,from,to,bought,sold\nA,2026-01,2026-02,1,5,", "more cells than the header"],
    ["point,from,to,bought_wh", "is not in kWh"],
    ["point,from,to,quality", "no column bought or sold"],
    ["point,from,to,sold,sold", "two columns"],
    [sdatXml(JUNE).subarray(0, -50), "not well-formed XML"],
    [gzipSync(sdatXml(JUNE)).subarray(0, -9), "damaged or incomplete gzip"],
    [sdat("?>", "?><!DOCTYPE a>"), "DOCTYPE"],
    [sdat("Status>9", "Status>4"), "unknown status"],
    [sdat(/InstanceDocument/g, "Other"), "no element InstanceDocument"],
    [sdat("KWH", "MWH"), "is not kWh"],
    [sdat(">MIN", ">DAY"), "not a number of minutes"],
    [sdat(">15<", ">20<"), "not a whole number of intervals"],
    [sdat(">15<", ">5<"), "do not fit each other"],
    [sdat("Sequence>3", "Sequence>4"), "outside the period"],
    [sdat("Sequence>3", "Sequence>1"), "is repeated"],
    [sdat("2404050010124", "2404050010123"), "two blocks"],
    [zipOf({ a: sdatXml(JUNE), b: sdatXml(JUNE, { status: 1 }) }), "both values and cancellations"],
    [zipOf({ a: sdatXml({ ...JUNE, startMs: Date.UTC(2026, 0) }, { status: 1 }), b: sdatXml(JUNE, { status: 1 }) }), "cancels several periods"],
  ],
  OPERATOR_FILE_TOO_LARGE: [
    [Buffer.alloc(MAX_OPERATOR_FILE_BYTES + 1), "is larger than"],
    [plain(" ".repeat(24 * 1_048_576)), "is CSV of more than"],
    [sdat(/<rsm:MeteringData>.*?<\/rsm:MeteringData>/s, EMPTY_BLOCK.repeat(50_001)), "more than 50000 blocks"],
    [plain("\n".repeat(500_000)), "more than 500000 lines"],
    [gzipSync(Buffer.concat([sdatXml(JUNE), Buffer.alloc(128 * 1_048_576, " ")])), "unpacks to more than"],
    [edc("01.01.2000;00:00;00:15;0;0", "01.01.2099;00:00;00:15;0;0"), "more than 2000000 intervals"],
    [`Datum;Cas od;Cas do;${Array.from({ length: 700 }, (_, point) => `IN-${point}-O;OUT-${point}-O`).join(";")}\n01.01.2026;00:00;00:15\n${"1;no time\n".repeat(2_975)}`, "more than 2000000 intervals"],
    [editedEda((rows) => rows.splice(5, 0, ["Number of MeteringIntervals", 1_000_001])), "more than 2000000 intervals"],
    [sdat(/EndDateTime>2026/, "EndDateTime>2099"), "more than 2000000 intervals"],
    [plain(...Array.from({ length: 5_001 }, (_, point) => `${point};2026-01;2026-02;1`)), "more than 5000 metering points"],
    [editedEda((rows) => rows[7]?.push(...Array(16_384).fill(1))), "more than 16384 columns"],
  ],
};
for (const [code, cases] of Object.entries(REFUSALS))
  for (const [at, [file, cause]] of cases.entries())
    test(`${code} ${at} names its cause: ${cause}`, async () => {
      assert.match(String((await failsWith(() => read(file), code)).detail.why), cause);
      if (code === "OPERATOR_FILE_FORMAT")
        assert.not(await isOperatorFile({ name: "file", bytes: Buffer.from(file) }));
    });

test.run();
