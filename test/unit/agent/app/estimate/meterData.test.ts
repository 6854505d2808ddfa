/** The files are made up, in the layouts that the utilities use. Every expected figure follows from the rows. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { EstimateView } from "../../../../../agent/api/printed/estimate.ts";
import { homesOf } from "../../../../../agent/app/estimate/meterData/homes.ts";
import { readMeterFile } from "../../../../../agent/app/estimate/meterData/readMeterFile.ts";
import { type DataFlags, readOptionsOf } from "../../../../../agent/cli/estimate/dataOptions.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { csv, estimateOf, type Files, refusalOf } from "../../../../support/commands/estimateRun.ts";

const UTC = ["--time-zone", "UTC"];
const VIENNA = ["--time-zone", "Europe/Vienna"];
const FLUVIUS =
  "Van (datum);Van (tijdstip);Tot (datum);Tot (tijdstip);EAN-code;Meter;Metertype;Register;Volume;Eenheid;Validatiestatus";
const ESB = "MPRN,Meter Serial Number,Read Value,Read Type,Read Date and End Time";
const PGE_TITLE = [
  "",
  "Name,A CUSTOMER",
  'Address,"1 MAIN ST, OAKLAND CA"',
  "Account Number,0",
  "Service,Service 1",
  "",
];
const PLAIN = [
  "start,a_used,a_made",
  "2026-06-13 12:00,100,1500",
  "2026-06-13 12:15,200,0",
  "2026-06-13 12:30,1300,7",
];
const PLAIN_READ = "2026-06-13 12:00 to 2026-06-13 12:45: a 1600/1507";

/** Returns the period, and the Wh that each home used and made. */
function summary({ from, to, homes }: EstimateView): string {
  const gaps = (home: EstimateView["homes"][number]) =>
    home.gaps.map((gap) => ` gap ${gap.from} to ${gap.to}`).join("");
  return `${from} to ${to}: ${homes.map((home) => `${home.name} ${home.usedWh}/${home.madeWh}${gaps(home)}`).join(", ")}`;
}

async function read(files: Files, ...args: readonly string[]): Promise<string> {
  return summary(await estimateOf(files, ...args));
}

function one(...lines: readonly (string | readonly string[])[]): Files {
  return { "a.csv": csv(...lines) };
}

function fluviusRow(
  time: string,
  register: string,
  volume: string,
  status = "Uitgelezen",
  unit = "kWh",
): string {
  return `${time.replace(" ", ";")}:00;;;="541400000000000001";1SAG1;Digitale meter;${register};${volume};${unit};${status}`;
}

function nem12Day(date: string, value: string, quality = "A", count = 48): string {
  return `300,${date},${Array(count).fill(value).join()},${quality},,,20260701000000,`;
}

function nem12Channel(suffix: string, unit = "kWh", minutes = 30, nmi = "6000000001"): string {
  return `200,${nmi},E1E2B1Q1,1,${suffix},N1,METER1,${unit},${minutes},`;
}

test("a plain file is read alike however a spreadsheet saved it", async () => {
  const text = csv(PLAIN);
  const [header = "", ...rows] = PLAIN;
  const forms = {
    unchanged: text,
    "UTF-16 with tabs": Buffer.from(`\ufeff${text.replaceAll(",", "\t")}`, "utf16le"),
    "semicolons and CRLF": text.replaceAll(",", ";").replaceAll("\n", "\r\n"),
    quoted: text.replace(/[^,\n]+/g, '"$&"'),
    "title rows and a total": csv(
      "sep=,",
      "Meter data 2026",
      "",
      PLAIN,
      ",,",
      "Total,1600,1507",
      "Exported on 14.06.2026",
    ),
    "newest first": csv(header, rows.toReversed()),
    "repeated header and row": csv(PLAIN, header, rows.slice(1, 2)),
    "dates with points": text.replaceAll("2026-06-13", "13.06.2026"),
    "US dates": text.replace(/2026-06-13 (\d\d:\d\d)/g, "6/13/26 $1:00 PM"),
    offsets: text.replace(/ 12:(\d\d)/g, "T14:$1:00+02:00"),
    "Unix times": csv(header, "1781352000,100,1500", "1781352900,200,0", "1781353800,1300,7"),
    "serial dates": csv(header, "46186.5,100,1500", "46186.5104166667,200,0", "46186.5208333333,1300,7"),
    "end times": csv(
      "end,a_used,a_made",
      "2026-06-13 12:14,100,1500",
      "2026-06-13 12:29,200,0",
      "2026-06-13 12:44,1300,7",
    ),
    "kWh with a decimal comma": csv(
      "start;a_used (kWh);a_made (kWh)",
      "2026-06-13 12:00;0,1;1,500",
      "2026-06-13 12:15;0,2;0",
      "2026-06-13 12:30;1,3;7E-3",
    ),
    kW: csv(
      "start,a_used_kW,a_made_kW",
      "2026-06-13 12:00,.4,6",
      "2026-06-13 12:15,.8,0",
      "2026-06-13 12:30,5.2,0.028",
    ),
    "grouped digits": text.replace("1500", '"1,500.0"').replace("1300", "1\u202f300"),
    "a note over two lines": csv(`${header},note`, `${rows[0]},"one,\ntwo"`, rows.slice(1)),
  };
  for (const [form, content] of Object.entries(forms))
    assert.is(await read({ "x.csv": content }), PLAIN_READ, form);
});

test("a home's import and export stay apart, to a thousandth of a Wh", () =>
  withTemporaryDirectory(async (directory) => {
    const homesIn = async (header: string, flags: DataFlags = {}) => {
      const path = join(directory, "x.csv");
      await writeFile(
        path,
        csv(header, "2026-06-13 12:00,100.0010,0.002,70,80", "2026-06-13 12:15,300,400,0,0"),
      );
      const file = await readMeterFile(path, readOptionsOf({ unit: "Wh", ...flags }, 900_000, "UTC"));
      return homesOf([{ name: null, file }], 900_000, String).homes.map(
        ({ name, isGridMeter, used, made }) =>
          `${name} ${isGridMeter} ${used?.milliWh[0]}/${made?.milliWh[0]}`,
      );
    };
    assert.equal(await homesIn("start,a_import,a_export,b_used,b_made"), [
      "a true 100001/2",
      "b false 70000/80000",
    ]);
    assert.equal(await homesIn("start,a_used,a_made,A_import,grid_export"), ["a false 100001/2"]);
    const named = { startColumn: ["time"], importColumn: ["in"], exportColumn: ["out"] };
    assert.equal(await homesIn("time,in,out,c,d", named), ["x true 100001/2"]);
    assert.equal(await homesIn("time,in,PV output,c,d", named), ["x false 100001/2"]);
  }));

test("Netz NÖ's times mark the end, and a home's import and export files are joined", async () => {
  const files = {
    "a-Verbrauch.csv": csv(
      "\ufeffMesszeitpunkt;Gemessener Verbrauch (kWh);Ersatzwert;",
      "01.02.2026 00:15;0,454;;",
      "01.02.2026 00:30;;1,200;",
    ),
    "a-Einspeisung.csv": csv(
      "Messzeitpunkt;Einspeisung (kWh);",
      "01.02.2026 00:15;0,010000;",
      "01.02.2026 00:30;0,020000;",
    ),
  };
  const view = await estimateOf(files);
  assert.is(summary(view), "2026-02-01 00:00 to 2026-02-01 00:30: a 1654/30");
  assert.is(view.timeZone, "Europe/Vienna");
  assert.equal(view.files[0]?.notes, ["The utility estimated the values in 1 row."]);
  assert.is(
    await read(files, "b=a-Verbrauch.csv", "b=a-Einspeisung.csv", ...UTC),
    "2026-01-31 23:00 to 2026-01-31 23:30: b 1654/30",
  );
});

test("what an energy community has already shared does not count, unless the columns are named", async () => {
  const files = {
    "a-Verbrauch.csv": csv(
      "Messzeitpunkt;Verbrauch (kWh);Qualität;Restnetzbezug (kWh);Qualität EG;Eigendeckung (kWh);Ideeller Anteil (kWh);",
      "01.02.2026 00:15;0,500000;L1;;;;;",
      "01.02.2026 00:30;0,700000;L1;0,200000;L1;0,500000;0,900000;",
    ),
    "a-Einspeisung.csv": csv(
      "Messzeitpunkt;Einspeisung (kWh);Qualität;Gemeinschaftsüberschuss (kWh);Qualität EG;Eigendeckung Teilnehmer (kWh);",
      "01.02.2026 00:15;0,030000;L1;0,030000;L1;0,000000;",
      "01.02.2026 00:30;0,400000;L1;0,000000;L2;0,400000;",
    ),
  };
  const view = await estimateOf(files);
  assert.is(summary(view), "2026-02-01 00:00 to 2026-02-01 00:30: a 700/30");
  for (const { notes } of view.files) assert.match(notes.join(), "already shared energy in 1 row");
  const columns = ["--end-column", "Messzeitpunkt", "--import-column", "Verbrauch (kWh)"];
  assert.match(await read(files, "a=a-Verbrauch.csv", ...columns), "a 1200/0");
});

test("files with the same name in different folders are different homes", async () => {
  const text = csv("Messzeitpunkt;Verbrauch (kWh)", "01.02.2026 00:15;1", "01.02.2026 00:30;1");
  const view = await estimateOf({ "x/verbrauch.csv": text, "y/data.csv": text, "z/data.csv": text });
  assert.equal(
    view.homes.map(({ name }) => name),
    ["x", "y/data", "z/data"],
  );
  assert.match(view.warnings.join(), "identical totals");
});

test("downloads that still have the utility's file names are joined by the id of their meter", async () => {
  const download = (...times: readonly string[]) =>
    csv(
      FLUVIUS,
      times.map((time) => fluviusRow(`13-06-2026 ${time}`, "Afname Dag", "0,1")),
    );
  const files = {
    "Verbruikshistoriek_elektriciteit_kwartiertotalen.csv": download("12:00", "12:15"),
    "Verbruikshistoriek_elektriciteit_kwartiertotalen (1).csv": download("12:30", "12:45"),
  };
  assert.is(await read(files), "2026-06-13 12:00 to 2026-06-13 13:00: 541400000000000001 400/0");
});

test("Fluvius's day and night registers are added, and its doubled hour counts twice", async () => {
  const rows = ["02:00", "02:00", "02:15", "02:15", "02:30", "02:30", "02:45", "02:45", "03:00"].flatMap(
    (time, at) => [
      fluviusRow(`25-10-2026 ${time}`, at < 8 ? "Afname Nacht" : "Afname Dag", `0,00${at + 1}`),
      fluviusRow(`25-10-2026 ${time}`, "Injectie Nacht", "", "Geen verbruik"),
    ],
  );
  const view = await estimateOf(one(FLUVIUS, rows), ...UTC);
  assert.is(summary(view), "2026-10-25 00:00 to 2026-10-25 02:15: a 45/0");
  assert.equal(
    view.hours.slice(0, 3).map(({ usedWh }) => usedWh),
    [1 + 3 + 5 + 7, 2 + 4 + 6 + 8, 9],
  );
  assert.match(view.files[0]?.notes.join() ?? "", "went back on 2026-10-25");
  const english = csv(
    "From (date);From (time);Until (date);Until (time);EAN code;Meter;Meter type;Register;Volume;Unit;Validation status",
    rows,
  )
    .replaceAll("Afname", "Offtake")
    .replaceAll("Injectie", "Injection")
    .replaceAll("Geen verbruik", "No consumption");
  assert.is(await read({ "a.csv": english }, ...UTC), summary(view));
});

test("ESB's rows run backwards through a doubled hour, in kW or in kWh", async () => {
  const ends = ["02:00", "01:30", "01:00", "01:30", "01:00", "00:30"];
  for (const [unit, factor] of [
    ["kW", 2],
    ["kWh", 1],
  ] as const) {
    const rows = ends.map(
      (end, at) => `1,2,${factor * (6 - at)},Active Import Interval (${unit}),25-10-2026 ${end}`,
    );
    const view = await estimateOf(
      one(ESB, `1,2,${factor * 0.5},Active Export Interval (${unit}),25-10-2026 02:00`, rows),
      ...UTC,
    );
    assert.is(summary(view), "2026-10-24 23:00 to 2026-10-25 02:00: a 21000/500");
    assert.equal(
      [23, 0, 1].map((hour) => view.hours[hour]?.usedWh),
      [3_000, 7_000, 11_000],
    );
    assert.match(view.assumptions.join(), "Its export counts as zero at other times");
  }
});

test("PG&E's title rows are skipped, and its net column is divided by sign", async () => {
  const both = [
    "TYPE,DATE,START TIME,END TIME,IMPORT (kWh),EXPORT (kWh),COST,NOTES",
    "Electric usage,2026-07-06,12:00,12:59,0.50,0.00,$0.1",
    "Electric usage,2026-07-06,13:00,13:59,0.00,1.25,$0,* This data was estimated",
  ];
  const net = [
    "TYPE,DATE,START TIME,END TIME,USAGE (kWh),COST,NOTES",
    "Electric usage,7/6/2026,12:00,12:59,0.50,$0.1",
    "Electric usage,7/6/2026,13:00,13:59,-1.25,-$0.1",
    "Natural gas usage,7/6/2026,14:00,14:59,2.08,$5",
  ];
  const older = [
    "TYPE,DATE,START TIME,END TIME,USAGE,UNITS,COST",
    "Electric usage,46209,12:00,12:59,0.50,kWh,$0",
    "Electric usage,46209,13:00,13:59,-1.25,kWh,$0",
  ];
  const spaced = net.map((row) => row.replace("(kWh)", "(k Wh)").replace("0.50", "0.50 kWh"));
  for (const rows of [both, net, older, spaced])
    assert.is(await read(one(PGE_TITLE, rows), ...UTC), "2026-07-06 19:00 to 2026-07-06 21:00: a 500/1250");
});

test("NEM12 adds a meter's channels, ignores reactive energy, and treats null data as a gap", async () => {
  const file = one(
    "100,NEM12,202607010000,MDP,RETAILER",
    [nem12Channel("E1"), nem12Day("20260601", ".5", "V"), "400,1,2,A,,", "400,3,4,N,,", "400,5,48,S14,1,"],
    [nem12Channel("E2", "WH", 15), nem12Day("20260601", "10", "A", 96)],
    [nem12Channel("B1", "KWH", 5), nem12Day("20260601", "0.001", "A", 288)],
    [nem12Channel("Q1", "kVArh"), nem12Day("20260601", "9")],
    [nem12Channel("E1", "kWh", 30, "6000000002"), nem12Day("20260601", "1.000"), "900"],
  );
  assert.is(
    await read(file, ...UTC),
    "2026-05-31 14:00 to 2026-06-01 14:00: 6000000001 23920/276 gap 2026-05-31 15:00 to 2026-05-31 16:00, 6000000002 48000/0",
  );
});

test("a file says which options its format overrides", async () => {
  const notes = async (file: Files, ...args: readonly string[]) =>
    (await estimateOf(file, ...UTC, ...args)).files[0]?.notes.join(" ");
  const nem12 = one([nem12Channel("E1"), nem12Day("20260601", "0.5")]);
  assert.is(await notes(nem12, "--unit", "kWh"), "");
  assert.match(
    (await notes(nem12, "--file-time-zone", "+08:00", "--unit", "Wh")) ?? "",
    /zone does not.*over --unit Wh/,
  );
  const esb = one(
    ESB,
    ["00:30", "01:00"].map((end) => `1,2,0.5,Active Import Interval (kW),13-06-2026 ${end}`),
  );
  assert.match((await notes(esb, "--unit", "kWh")) ?? "", "takes precedence over --unit kWh");
});

test("named columns are found by a part of their heading", async () => {
  const file = one(
    "Datum;Zeit von;Zähler 7 - Bezug [kWh];Lieferung",
    "13.06.2026;12:00;0,1;4",
    "13.06.2026;12:15;0,2;8",
  );
  const time = ["--start-column", "datum", "--start-column", "zeit von"];
  const named = [...time, "--import-column", "bezug", "--export-column", "Lieferung"];
  assert.is(await read(file, ...named, "--unit", "kW"), "2026-06-13 12:00 to 2026-06-13 12:30: a 300/3000");
  assert.match(await refusalOf(file, ...named), /^ESTIMATE_DATA_INVALID .*"Lieferung" names no unit/);
  assert.match(
    await refusalOf(file, ...time, "--import-column", "bezug", "--export-column", "typo"),
    /^CLI_USAGE no file has the column "typo"/,
  );
  assert.match(await refusalOf(file, ...time, "--import-column", "ze"), /^ESTIMATE_/);
  assert.match(await refusalOf(file), /^ESTIMATE_FORMAT_UNKNOWN .*"Datum", "Zeit von".*--start-column/);
  const net = one("Until,Net kWh", "2026-06-13 13:00,2", "2026-06-13 14:00,-3");
  assert.is(
    await read(net, "--end-column", "until", "--net-column", "net"),
    "2026-06-13 12:00 to 2026-06-13 14:00: a 2000/3000",
  );
});

test("days of 92 and 100 quarter hours are complete, whichever time their readings end in", async () => {
  const quarters = (hours: readonly number[]) =>
    hours.flatMap((hour) => ["00", "15", "30", "45"].map((minute) => `${hour}:${minute}`));
  const rest = Array.from({ length: 21 }, (_, at) => at + 3);
  const rows = (date: string, times: readonly string[]) =>
    times.map((time, at) => `${date} ${time},${100 + (at % 3)}`);
  const cases = [
    ["start", rows("2026-03-29", quarters([0, 1, ...rest])), 92],
    ["start", rows("2026-10-25", quarters([0, 1, 2, 2, ...rest])), 100],
    ["end", rows("2026-10-25", [...quarters([0, 1, 2, 2, ...rest]).slice(1), "24:00"]), 100],
    [
      "end",
      rows("2026-10-25", [
        ...quarters([0, 1, 2]).slice(1),
        "3:00",
        ...quarters([2, ...rest]).slice(1),
        "24:00",
      ]),
      100,
    ],
    [
      "start",
      [...rows("2026-03-29", quarters([0, 1])), "2026-03-29 2:00,0", ...rows("2026-03-29", quarters(rest))],
      92,
    ],
  ] as const;
  for (const [marks, lines, intervals] of cases) {
    const view = await estimateOf(one(`${marks},a_used`, lines), ...VIENNA);
    assert.equal([view.intervals, view.days.length, view.homes[0]?.missingIntervals], [intervals, 1, 0]);
  }
});

test("a file that ignores daylight saving time is refused until its offset is given", async () => {
  const file = one("start,a_used", "2026-03-29 01:00,50", "2026-03-29 02:00,60", "2026-03-29 03:00,70");
  assert.match(
    await refusalOf(file, ...VIENNA),
    /line 3: 2026-03-29 02:00 does not exist in Europe\/Vienna.*--file-time-zone/,
  );
  assert.is(
    await read(file, ...VIENNA, "--file-time-zone", "+01:00"),
    "2026-03-29 01:00 to 2026-03-29 05:00: a 180/0",
  );
});

test("a meter that changes from hours to quarter hours has no gaps", async () => {
  const hours = Array.from({ length: 10 }, (_, hour) => `2026-06-13 ${hour}:00,400`);
  const quarters = Array.from(
    { length: 12 },
    (_, at) => `2026-06-13 ${10 + (at >> 2)}:${`${15 * (at % 4)}`.padStart(2, "0")},100`,
  );
  const view = await estimateOf(one("start,a_used", hours, quarters));
  assert.is(summary(view), "2026-06-13 00:00 to 2026-06-13 13:00: a 5200/0");
  assert.equal(view.files[0]?.readingSeconds, [900, 3_600]);
});

test("missing rows and empty cells are gaps, and fractions of a Wh are carried on", async () => {
  const file = one(
    "start,a_used,b_used",
    "2026-06-13 12:00,100.5,7",
    "2026-06-13 12:15,100.5,",
    "2026-06-13 12:45,100.5,7",
    "2026-06-13 13:00,100.5,7",
  );
  assert.is(
    await read(file),
    "2026-06-13 12:00 to 2026-06-13 13:15: a 402/0 gap 2026-06-13 12:30 to 2026-06-13 12:45, b 21/0 gap 2026-06-13 12:15 to 2026-06-13 12:45",
  );
});

test("the order of day and month follows from consecutive days, or from --dates", async () => {
  const twoDays = one("start,a_used", "01/02/2026 23:00,50", "02/02/2026 00:00,50");
  assert.is(await read(twoDays), "2026-02-01 23:00 to 2026-02-02 01:00: a 100/0");
  const oneDay = one("start,a_used", "01/02/2026 10:00,50", "01/02/2026 11:00,50");
  assert.match(await refusalOf(oneDay), /line 2: in "01\/02\/2026", the day or the month could come first/);
  assert.match(
    await read(one("start,a_used", "01.02.2026 10:00,50", "01.02.2026 11:00,50")),
    "2026-02-01 10:00",
  );
  assert.match(await read(oneDay, "--dates", "mdy"), "2026-01-02 10:00");
});

test("a home's files for consecutive periods are joined, and must agree where they overlap", async () => {
  const later = (value: number) => ({
    ...one(PLAIN),
    "b.csv": csv("start,A_used,A_made", `2026-06-13 12:30,${value},7`, "2026-06-13 12:45,50,0"),
  });
  assert.is(await read(later(1_300)), "2026-06-13 12:00 to 2026-06-13 13:00: a 1650/1507");
  assert.match(
    await refusalOf(later(900)),
    /^ESTIMATE_DATA_INVALID a.csv and b.csv have different values for what a used at 2026-06-13 12:30/,
  );
});

test("values in kWh under a plain heading are refused until the unit is given", async () => {
  const file = one("start,a_used", "2026-06-13 12:00,0.25", "2026-06-13 12:15,0.5");
  assert.match(await refusalOf(file), /^ESTIMATE_DATA_INVALID .*probably in kWh or kW; add --unit/);
  assert.match(await read(file, "--unit", "kwh"), "a 750/0");
  assert.match((await estimateOf(file, "--unit", "Wh")).warnings.join(), "Check the unit of the data");
});

test("a faulty row is refused with its line and its cause", async () => {
  const after = (row: string) => one(PLAIN, row, "2026-06-13 13:00,1,1");
  const cases: readonly (readonly [Files, RegExp])[] = [
    [after("2026-06-13 12:45,12 kWh,0"), /line 5: "12 kWh" is not a number/],
    [after("2026-06-13 12:45,-5,0"), /line 5: -5 Wh is negative/],
    [after("2026-06-13 12:45,999999999,0"), /line 5: 999999999 Wh is too much/],
    [after('2026-06-13 12:45,"1,250",0'), /line 5: "1,250" is ambiguous/],
    [after("2026-06-13 12:45,1,5,0"), /line 5: the row has more cells than the header/],
    [after('2026-06-13 12:45,"1,0'), /line 5: a quote is not closed/],
    [after("2026-06-13 12:15,5,0"), /line 5: 2026-06-13 12:15 is also in line 3, with a different value/],
    [after("2026-06-13 12:50,5,0"), /line 5: the time is 20 minutes from that in line 4/],
    [after("2026-06-13 25:00,5,0"), /line 5: "2026-06-13 25:00" is not a valid time/],
    [after("2026-06-31 12:45,5,0"), /line 5: "2026-06-31" is not a valid date/],
    [after(",5,0"), /line 5: "" is not a valid time/],
    [after("start,b_used,b_made"), /line 5: a second table/],
    [one("start,a_used,A_used", PLAIN.slice(1)), /line 1: the column "A_used" occurs twice/],
    [one("start,a_used", "2026-06-13,9000", "2026-06-14,8000"), /the rows are 24 hours apart/],
    [one(PLAIN.slice(0, 2)), /a single row/],
    [one(PLAIN.slice(0, 1)), /has no readings/],
    [
      one(FLUVIUS, fluviusRow("13-06-2026 12:00", "Afname", "1", "Uitgelezen", "m³")),
      /line 2: "Afname m³" is not the electricity/,
    ],
    [
      one(ESB, "1,2,5000,24 Hr Active Import Register (kWh),13-06-2026 00:00"),
      /line 2: .* is not the electricity of an interval/,
    ],
    [
      one(nem12Channel("E1", "kWh", 15), nem12Day("20260601", "1")),
      /line 2: the 300 record does not have 96 values/,
    ],
    [
      one(nem12Channel("E1"), nem12Day("20260601", "1"), nem12Day("20260601", "2")),
      /line 3: 2026-06-01 of channel E1 is also in line 2/,
    ],
    [
      one(nem12Channel("E1"), nem12Day("20260601", "1", "V"), "400,1,96,A,,"),
      /line 3: the 400 record names intervals outside/,
    ],
    [
      one(nem12Channel("Q1", "kVArh"), nem12Day("20260601", "1")),
      /no import or export, only the channels Q1/,
    ],
    [one("x".repeat(270_000)), /line 1: the line has more than/],
  ];
  for (const [files, cause] of cases)
    assert.match(await refusalOf(files), new RegExp(`^ESTIMATE_DATA_INVALID .*${cause.source}`));
});

test("another kind of file is named", async () => {
  const kinds = {
    "PK\u0003\u0004": "ZIP archive",
    "%PDF-1.7": "PDF",
    "<?xml version": "XML",
    "100,NEM13,2026": "NEM13",
    "": "is empty",
    "TYPE,DATE,START TIME,USAGE (therms)": "for gas",
  };
  for (const [content, kind] of Object.entries(kinds))
    assert.match(await refusalOf({ "a.csv": content }), new RegExp(`^ESTIMATE_FORMAT_UNKNOWN .*${kind}`));
});

test("too many homes and too long a period are refused", async () => {
  const names = Array.from({ length: 201 }, (_, at) => `h${at}_used`);
  const row = (time: string) => `2026-06-13 ${time}${",50".repeat(names.length)}`;
  assert.match(
    await refusalOf(one(`start,${names}`, row("12:00"), row("12:15"))),
    /^ESTIMATE_TOO_LARGE the files have 201 homes/,
  );
  assert.match(
    await refusalOf(one(PLAIN, "2062-06-13 12:45,1,1")),
    /^ESTIMATE_TOO_LARGE the readings run from 2026-06-13 to 2062-06-13/,
  );
  const wide = names.flatMap((name) => [name, name.replace("used", "made")]);
  const sparse = ["2022-06-13 12:00", "2022-06-13 12:15", "2026-06-13 12:00"].map(
    (time) => `${time}${",50".repeat(wide.length)}`,
  );
  assert.match(
    await refusalOf(one(`start,${wide}`, sparse)),
    /^ESTIMATE_TOO_LARGE a.csv has more than 50000000 values/,
  );
});

test("the series of a file keep the memory into which its columns were read", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "a.csv");
    await writeFile(path, csv(PLAIN));
    const { channels } = await readMeterFile(path, readOptionsOf({}, 900_000, "UTC"));
    assert.equal(
      channels.map(({ series }) => [...series.milliWh]),
      [
        [100_000, 200_000, 1_300_000],
        [1_500_000, 0, 7_000],
      ],
    );
    assert.is(new Set(channels.map(({ series }) => series.milliWh.buffer)).size, 1);
  }));

test.run();
