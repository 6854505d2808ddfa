/** The files are made up, in the layouts that portals use. Every expected figure follows from the rows. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listWorkbookOf, workbookOf, zipOf } from "../../../../support/accounts/bankFiles.ts";
import { csv, estimateOf, type Files, refusalOf } from "../../../../support/commands/estimateRun.ts";

const VIENNA = ["--time-zone", "Europe/Vienna"];
const TIME = "--start-column time --import-column kWh";
const HOURS = Array.from({ length: 24 }, (_, hour) => hour);
const DAY = "06-15 00:00 to 06-16 00:00: 6000/0";
/** 100 Wh and 300 Wh in the two hours from noon in Vienna. */
const NOON = "06-15 12:00 to 06-15 14:00: 400/0";

type Content = readonly (string | readonly string[])[] | Uint8Array;

function fileOf(content: Content): Files {
  return { "a.csv": content instanceof Uint8Array ? content : csv(...content) };
}

function viewOf(content: Content, options: string) {
  return estimateOf(fileOf(content), ...VIENNA, ...options.split(" ").filter(Boolean));
}

/** Returns the period, the Wh of import and export, and the gaps. */
async function read(content: Content, options = ""): Promise<string> {
  const { from, to, usedWh, madeWh, homes } = await viewOf(content, options);
  const gaps = homes.flatMap((home) =>
    home.gaps.map((gap) => ` gap ${gap.from.slice(11)}-${gap.to.slice(11)}`),
  );
  return `${from.slice(5)} to ${to.slice(5)}: ${usedWh}/${madeWh}${gaps.join("")}`;
}

async function notes(content: Content, options = ""): Promise<string> {
  return (await viewOf(content, options)).files[0]?.notes.join(" ") ?? "";
}

function refusal(content: Content, options = ""): Promise<string> {
  return refusalOf(fileOf(content), ...VIENNA, ...options.split(" ").filter(Boolean));
}

/** Returns two rows for the hours from `hour`, with `more` after each value. */
function twoHours(hour: number, more = ""): readonly string[] {
  return [`2026-06-15 ${hour}:00;0,1${more}`, `2026-06-15 ${hour + 1}:00;0,3${more}`];
}

function clock(hour: number): string {
  return `${String(hour).padStart(2, "0")}:00`;
}

test("an end of 00:00 after the other rows of its date belongs to the next day", async () => {
  const rows = HOURS.map((hour) => `2026-06-15 ${clock((hour + 1) % 24)};0,25`);
  for (const sorted of [rows, rows.toReversed()])
    for (const options of ["--end-column time --import-column kWh", TIME])
      assert.is(await read(["time;kWh", sorted], options), DAY);
  const usual = [...rows.slice(0, -1), "2026-06-16 00:00;0,25"];
  assert.is(await read(["time;kWh", usual.toReversed()], "--end-column time --import-column kWh"), DAY);
});

test("a time zone counts wherever the file states it", async () => {
  const files = [
    ["Date/time UTC;kWh", twoHours(10)],
    ["TimeUTC;kWh", twoHours(10)],
    ["time_utc;kWh", twoHours(10)],
    ["TIMEUTC;kWh", twoHours(10)],
    ["time (UTC+01:00);kWh", twoHours(11)],
    ["time (EET);kWh", twoHours(13)],
    ["time [America/New_York];kWh", twoHours(6)],
    ["Time zone;Europe/London", "time;kWh", twoHours(11)],
    ["Time zone: CET (UTC+1) / CEST (UTC+2)", "time;kWh", twoHours(12)],
    ["Time zone: (UTC+01:00) Berlin, Vienna", "time;kWh", twoHours(12)],
    ["All times are in GMT", "time;kWh", twoHours(10)],
    ["time;kWh", "[UTC];", twoHours(10)],
    ["time;kWh;Time Zone", twoHours(10, ";UTC")],
    ["time;kWh;Offset", "2026-06-15 11:00;0,1;+01:00", "2026-06-15 13:00;0,3;+02:00"],
    ["time;kWh", "2026-06-15 13:00 EEST;0,1", "2026-06-15 14:00 (EEST);0,3"],
    ["time;kWh", "2026-06-15 05:00-05:00;0,1", "2026-06-15 06:00-05:00;0,3"],
    ["Exported at 09:30 UTC", "time;kWh;Updated (UTC)", twoHours(12, ";2026-06-16 01:00")],
  ];
  for (const file of files) assert.is(await read(file, TIME), NOON, String(file));
  assert.is(await read(["start (UTC);a_import (kWh)", twoHours(10)]), NOON);
  const given = [["time UTC;kWh", twoHours(11)], `${TIME} --file-time-zone +01:00`] as const;
  assert.is(await read(...given), NOON);
  assert.match(await notes(...given), "names the time zone UTC, but --file-time-zone takes precedence");
});

test("the file decides whether a time is a start, an end or a range", async () => {
  const asEnd = "--end-column time --import-column kWh";
  const split = "--start-column date --start-column time --import-column kWh";
  const cases: readonly (readonly [Content, string])[] = [
    [["End time;kWh", twoHours(13)], TIME],
    [["time_to;kWh", twoHours(13)], TIME],
    [["StartTime;kWh", twoHours(12)], asEnd],
    [["time (converted to local);kWh", twoHours(12)], TIME],
    [
      ["time;kWh", "15.06.2026 12:00 - 15.06.2026 13:00;0,1", "15.06.2026 13:00 to 15.06.2026 14:00;0,3"],
      asEnd,
    ],
    [["date;time;kWh", "15.06.2026;12:00-13:00;0,1", "15.06.2026;13:00-14:00;0,3"], split],
    [["date;time;kWh", "15.06.2026;12-13;0,1", "15.06.2026;13 - 14;0,3"], split],
    [["date;time;kWh", "46188;0.5;0,1", "46188;0.541666666666667;0,3"], split],
    [["time;kWh;Contract end", twoHours(12, ";2026-12-31")], TIME],
  ];
  for (const [file, options] of cases) assert.is(await read(file, options), NOON, String(file));
  const ends = ["date;time;kWh", HOURS.map((hour) => `2026/06/15;${clock(hour + 1)};0,250`)];
  assert.is(await read(ends, split), DAY);
  assert.match(await notes(ends, split), "its times mark the end");
  const toMidnight = [
    "time;kWh",
    HOURS.slice(1).map((hour) => `2026-06-15 ${hour}:00;1`),
    "2026-06-16 00:00;1",
  ];
  assert.match(await notes(toMidnight, TIME), "they may mark the end");
});

test("a stated end gives a reading its length, and marks a daily total", async () => {
  const file = [
    "time;End;kWh",
    "2026-06-15 00:00;2026-06-16 00:00;9",
    HOURS.slice(0, 3).map((hour) => `2026-06-15 ${clock(hour)};2026-06-15 0${hour}:29:59;0,5`),
  ];
  assert.is(await read(file, TIME), "06-15 00:00 to 06-15 02:30: 1500/0 gap 00:30-01:00 gap 01:30-02:00");
  assert.match(await notes(file, TIME), "Totals of whole days were skipped (1 row)");
});

test("numbered hours and periods are read, also on days of 23 and 25 hours", async () => {
  const options = "--start-column Fecha --start-column #2 --import-column AE_kWh";
  const day = (date: string, numbers: readonly number[], heading = "Hora") => [
    `Fecha;${heading};AE_kWh`,
    numbers.map((number) => `${date};${number};0,250`),
  ];
  const fromOne = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
  assert.is(await read(day("15/06/2026", fromOne(24)), options), DAY);
  assert.is(await read(day("15/06/2026", fromOne(24)), options.replaceAll("start", "end")), DAY);
  assert.is(await read(day("15/06/2026", HOURS), options), DAY);
  assert.is(await read(day("15/06/2026", fromOne(96), "Periodo"), options), DAY.replace("6000", "24000"));
  assert.is(await read(day("25/10/2026", fromOne(25)), options), "10-25 00:00 to 10-26 00:00: 6250/0");
  for (const numbers of [fromOne(23), fromOne(24).toSpliced(2, 1)])
    assert.is(await read(day("29/03/2026", numbers), options), "03-29 00:00 to 03-30 00:00: 5750/0");
  assert.match(await refusal(day("15/06/2026", fromOne(9), "Periodo"), options), "the numbers 1 to 9");
  assert.match(
    await refusal([...day("15/06/2026", [7]), "15/06/2026;08:00;1"], options),
    /line 2: .* the number 7/,
  );
});

test("a unit counts wherever the file states it", async () => {
  const options = "--start-column time --import-column usage";
  const files = [
    ["time;UsageKwh", twoHours(12)],
    ["time;Usage (energy in kilowatt-hours)", twoHours(12)],
    ["time;usage;Einheit", twoHours(12, ";KWH")],
    ["time;usage", twoHours(12, " kWh")],
    ["Values in kWh", "time;usage", twoHours(12)],
    ["time;usage;other", ";[kWh];[W]", twoHours(12)],
  ];
  for (const file of files) assert.is(await read(file, options), NOON, String(file));
  const twoUnits = ["time;usage;Unit", twoHours(12, ";kWh"), twoHours(12, ";kW")];
  assert.match(await refusal(twoUnits, options), "line 4: the unit changes to kW");
  for (const title of ["Connection: 11 kW", "Peak usage (kW);11", "Size of the array in kW"])
    assert.match(await refusal([title, "time;usage", twoHours(12)], options), '"usage" names no unit');
});

test("repeated columns are added, and an empty cell is a gap unless the columns take turns", async () => {
  const options = "--start-column time --import-column low --import-column normal --unit kWh";
  const file = (...values: readonly string[]) => [
    "time;low;normal",
    values.map((pair, at) => `2026-06-15 ${12 + at}:00;${pair}`),
  ];
  assert.is(await read(file("0,1;0", "0,1;0,2"), options), NOON);
  assert.is(await read(file("0,1;", ";0,3"), options), NOON);
  assert.match(await notes(file("0,1;", "0,3;"), options), 'no values, and add nothing: "normal"');
  assert.is(
    await read(file("1;1", "1;", "1;1"), options),
    "06-15 12:00 to 06-15 15:00: 4000/0 gap 13:00-14:00",
  );
  assert.match(await read(file("1;-3", "2;-1"), options.replaceAll("import", "net")), "1000/2000");
  assert.match(await refusal(file("1;1", "1;1"), `${options} --import-column #2`), '"low" occurs twice');
  assert.match(
    await refusal(file("1;1", "1;1"), `${options} --import-column peak`),
    'no file has the column "peak"',
  );
});

test("remarks, subtotals and a second block with its own titles stop nothing", async () => {
  const [first = "", second = ""] = twoHours(12);
  const titles = ["Point;From;To", "AT001;15.06.2026;15.06.2026"];
  const files = [
    ["time;kWh;;", `${first};;`, `${second};calculated;`],
    ["time;kWh;;", `${first};17;`, second],
    ["time,kWh", "2026-06-15 12:00,0.1", "2026-06-15 13:00,0.3,calculated"],
    ["time;kWh", first, ";", "2 meters were read in 2026", "Subtotal;0,1", second],
    [titles, "time;kWh", first, second, titles, "time;kWh", "2026-06-15 12:00;-", "2026-06-15 13:00;-"],
    [titles, "time;kWh", "2026-06-15 12:00;", "Meter;4711", "time;kWh", first, second],
  ];
  for (const file of files) assert.is(await read(file, TIME), NOON, String(file));
  assert.match(
    await refusal(["time,kWh,note", "2026-06-15 12:00,0,1,calculated"], TIME),
    "more cells than the header",
  );
});

test("a counter's differences are the energy, and are unknown around a fall or a missing reading", async () => {
  const file = (heading: string, ...readings: readonly (number | string)[]) => [
    `time;${heading};Export kWh`,
    readings.map((reading, at) => `2026-06-15 ${12 + at}:00;${reading};0.5`),
  ];
  const options = "--end-column time --import-column #2 --export-column #3";
  assert.is(await read(file("kWh", 8000, 8000.1, 8000.4), options), NOON);
  assert.is(await read(file("kWh", 8000, 8000.1, 8000.4), options.replace("end", "start")), NOON);
  assert.is(await read(file("Zählerstand kWh", 1, 1.1, 1.4), options), NOON);
  assert.match(await read(file("kWh", 1, 1.1, 1.4), options), "3500/1500");
  assert.match(
    await notes(file("kWh", 8000, 8000.1, 8000.4), options),
    'counters, so their differences count: "kWh"',
  );
  assert.is(
    await read(file("kWh", 0, 800, 801, "", 803, 804), options),
    "06-15 13:00 to 06-15 17:00: 2000/0 gap 14:00-16:00",
  );
  const exporting = [
    "time;in kWh;out kWh",
    [1, 2, 4].map((kWh, at) => `2026-06-15 ${12 + at}:00;800;${kWh}`),
  ];
  assert.match(await read(exporting, options), " 0/3000");
  const withDip = HOURS.map((hour) => `2026-06-15 ${hour}:00;${hour === 10 ? 5 : 800 + hour}`);
  assert.is(await read(["time;kWh", withDip], TIME), "06-15 00:00 to 06-15 23:00: 20000/0 gap 08:00-11:00");
  const withoutRow = withDip.toSpliced(10, 1);
  assert.is(
    await read(["start;a_import kWh", withoutRow]),
    "06-15 00:00 to 06-15 23:00: 21000/0 gap 09:00-11:00",
  );
});

test("a row may state its direction, and rows for gas do not count", async () => {
  for (const [heading, used, made, other] of [
    ["Type", "Elektriciteit", "Teruglevering", "Gas"],
    ["OBIS code", "1.8.0", "1-1:2.9.0 P.01", "3.8.0"],
  ]) {
    const file = [
      `time;kWh;${heading}`,
      twoHours(12, `;${used}`),
      twoHours(12, `5;${made}`),
      twoHours(12, `9;${other}`),
    ];
    assert.is(await read(file, TIME), NOON.replace("/0", "/500"));
  }
  assert.is(
    await read(["time;kWh;Type", "2026-06-15 12:00;0,1;Actual", "2026-06-15 13:00;0,3;Estimate"], TIME),
    NOON,
  );
  assert.match(await refusal(["time;kWh;Type", twoHours(12, ";Gas")], TIME), "no readings of electricity");
});

test("a column for each time of day becomes a row for each", async () => {
  const row = (date: string, value: (hour: number) => string) => `${date};${HOURS.map(value).join(";")}`;
  const ranges = row("Giorno", (hour) => `${clock(hour)}-${clock((hour + 1) % 24)}`);
  const headers = [
    ranges,
    row("Day", clock),
    row("Day", (hour) => clock((hour + 1) % 24)),
    row("Day", (hour) => `H${hour + 1}`),
  ];
  const values = row("15/06/2026", () => "0,25");
  for (const header of headers)
    assert.is(await read([header, values, row("Total", () => "0,25")], "--unit kWh"), DAY, header);
  const halves = [
    row("25/10/2026", (hour) => (hour < 3 ? "1" : "0")),
    row("25/10/2026", (hour) => (hour < 2 ? "0" : "1")),
  ];
  assert.is(await read([ranges, halves], "--unit kWh"), "10-25 00:00 to 10-26 00:00: 25000/0");
  const both = await estimateOf(
    { "a.csv": csv("Exported today", ranges, values), "a-export.csv": csv(ranges, values) },
    "--unit",
    "kWh",
  );
  assert.equal([both.homes.length, both.usedWh, both.madeWh], [1, 6_000, 6_000]);
  assert.is(
    (await estimateOf({ "ExportData_giugno.csv": csv(ranges, values) }, "--unit", "kWh")).usedWh,
    6_000,
  );
  assert.match(await read(["Direction: Feed-in", ranges, values], "--unit kWh"), " 0/6000");
  const twoMeters = [ranges, values, row("15/06/2026", () => "0,5")];
  assert.match(await refusal(twoMeters, "--unit kWh"), /line 3: .* is also in line 2/);
  const long = [ranges, Array(125_001).fill("15/06/2026")];
  assert.match(await refusal(long, "--unit kWh"), /^ESTIMATE_TOO_LARGE .* 3000000 readings/);
});

test("Home Assistant's grid sensors are added, and its other sensors do not count", async () => {
  const file = [
    `entity_id,type,unit,${[10, 11, 12, 13].map((hour) => `2026-06-15T${hour}:00:00.000Z`)}`,
    "sensor.t1,grid_consumption,kWh,0.1,0.1,0,0",
    "sensor.t2,grid_consumption,Wh,0,0,300,300",
    "sensor.cost,grid_consumption_cost,EUR,5,5,5,5",
    "sensor.out,grid_return,kWh,0,0,0,2",
    "sensor.roof,solar_production,kWh,7,7,7,7",
  ];
  assert.is(await read(file), "06-15 12:00 to 06-15 16:00: 800/2000");
});

test("equal headings are chosen by position, which does not capture a file of a known format", async () => {
  const file = [
    "Point 1;;Point 1;",
    "kWh;;kWh;",
    "FROM;VALUE;FROM;VALUE",
    "Meter 1",
    "15.06.2026 00:00;0,4;15.06.2026 12:00;0,1",
    ";;15.06.2026 13:00;0,3",
  ];
  assert.is(await read(file, "--start-column #3 --import-column #4"), NOON);
  assert.match(
    await refusal(file, "--start-column #3 --import-column VALUE"),
    /#2 "VALUE", #4 "VALUE".*position/,
  );
  const mixed = {
    ...fileOf(file),
    "b.csv": csv("x;y;start;c_used", "1;1;2026-06-15 12:00;70", "1;1;2026-06-15 13:00;70"),
  };
  const { homes } = await estimateOf(mixed, "--start-column", "#3", "--import-column", "#4");
  assert.equal(
    homes.map(({ name }) => name),
    ["a", "c"],
  );
});

test("a workbook is read from its one sheet with meter data", async () => {
  assert.is(await read(listWorkbookOf("Report", "", "time;kWh", ...twoHours(12)), TIME), NOON);
  assert.match(
    await refusal(listWorkbookOf("time;kWh", "", "2026-06-15 12:00;x"), TIME),
    'line 3: "x" is not a number',
  );
  const xml = (lines: readonly string[]) =>
    lines
      .map((line) => `<row>${line.replace(/([^;]+);?/g, '<c t="inlineStr"><is><t>$1</t></is></c>')}</row>`)
      .join("");
  const data = ["time;kWh", ...twoHours(12)];
  const withFirstSheet = (lines: readonly string[]) =>
    workbookOf(xml(lines), {
      "xl/workbook.xml": '<workbook><sheet name="A" r:id="a"/><sheet name="B" r:id="b"/></workbook>',
      "xl/_rels/workbook.xml.rels":
        '<r><Relationship Id="a" Target="a.xml"/><Relationship Id="b" Target="b.xml"/></r>',
      "xl/b.xml": `<worksheet><sheetData>${xml(data)}</sheetData></worksheet>`,
    });
  assert.is(await read(withFirstSheet(["Welcome"]), TIME), NOON);
  assert.match(await notes(withFirstSheet(["Welcome"]), TIME), 'Only the sheet "B" was read');
  assert.match(await refusal(withFirstSheet(data), TIME), 'several sheets with values: "A", "B"');
  assert.match(
    await refusal(zipOf({ "a.csv": csv(data) }), TIME),
    /^ESTIMATE_FORMAT_UNKNOWN .*unpack the archive/,
  );
  assert.match(
    await refusal(Buffer.from("d0cf11e0a1b11ae1", "hex")),
    /old xls format.*; save it again as xlsx/,
  );
});

test("a workbook that has each line of a CSV file in one cell is read as that file", async () => {
  assert.is(
    await read(listWorkbookOf("time,kWh", "2026-06-15 12:00,0.1", "2026-06-15 13:00,0.3"), TIME),
    NOON,
  );
});

test.run();
