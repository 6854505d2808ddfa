/** The samples have the layouts of the portals' exports, with made-up prices. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  type PriceFileOptions,
  readPriceFile,
} from "../../../../../agent/app/prices/priceFile/readPriceFile.ts";
import { ConfigError, faultText } from "../../../../../agent/input/configError.ts";
import { fixedZone } from "../../../../../agent/input/timestamps.ts";
import { listWorkbookOf } from "../../../../support/accounts/bankFiles.ts";
import { savedIn } from "../../../../support/base/codePages.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const test = suite("file of market prices");
const STREET = { currency: "EUR", timeZone: "Europe/Vienna", usualPrice: 320_000n };
const HEADER = "start;price EUR/MWh";
/** 106.45 and −5.10 EUR/MWh, in the two quarter hours from 18:00 in Vienna on 2 January 2027. */
const TWO = ["01-02T17:00 15 106450", "01-02T17:15 15 -5100"];

/** Returns each price as its UTC start, its minutes and its millionths per kWh, or else the error message. */
function read(
  lines: readonly string[] | Buffer,
  options: Partial<PriceFileOptions> = {},
): Promise<readonly string[]> {
  return withTemporaryDirectory(async (directory) => {
    await writeFile(join(directory, "p.csv"), Buffer.isBuffer(lines) ? lines : `${lines.join("\r\n")}\r\n`);
    const { prices } = await readPriceFile(join(directory, "p.csv"), { ...STREET, ...options });
    return prices.map(
      ({ startMs, endMs, price }) =>
        `${new Date(startMs).toJSON().slice(5, 16)} ${(endMs - startMs) / 60_000} ${price}`,
    );
  }).catch((error) => {
    if (!(error instanceof ConfigError)) throw error;
    return error.faults.map((fault) => faultText(fault, error.code));
  });
}

/** Returns the rows of a local day, in which each hour of `hours` has four prices that count up from 50. */
function quarterHours(day: string, hours: readonly number[]): readonly string[] {
  const times = hours.flatMap((hour) =>
    ["00", "15", "30", "45"].map((minute) => `${day} ${`${hour}`.padStart(2, "0")}:${minute}`),
  );
  return times.map((time, at) => `${time};${50 + at}`);
}
const HOURS = Array.from({ length: 24 }, (_, hour) => hour);

const LAYOUTS: Readonly<Record<string, readonly [readonly string[], Partial<PriceFileOptions>?]>> = {
  "SMARD in German": [
    [
      "\ufeffDatum von;Datum bis;Deutschland/Luxemburg [€/MWh] Originalauflösungen;Österreich [€/MWh] Originalauflösungen",
      "02.01.2027 18:00;02.01.2027 18:15;1.099,00;106,45",
      "02.01.2027 18:15;02.01.2027 18:30;98,00;-5,10",
      "02.01.2027 18:30;02.01.2027 18:45;-;-",
    ],
    { column: "österreich" },
  ],
  "SMARD in English": [
    [
      "Start date;End date;Austria [€/MWh] Original resolutions;DE/AT/LU [€/MWh] Original resolutions",
      "Jan 2, 2027 6:00 PM;Jan 2, 2027 6:15 PM;106.45;-",
      "Jan 2, 2027 6:15 PM;Jan 2, 2027 6:30 PM;-5.10;-",
    ],
  ],
  "SMARD with separate times": [
    ["Datum;Anfang;Ende;Österreich [€/MWh]", "02.01.2027;18:00;18:15;106,45", "02.01.2027;18:15;18:30;-5,1"],
  ],
  "ENTSO-E with two auctions": [
    [
      '"MTU (CET/CEST)","Area","Sequence","Day-ahead Price (EUR/MWh)","Intraday Period (CET/CEST)","Intraday Price (EUR/MWh)"',
      '"02/01/2027 18:00:00 - 02/01/2027 18:15:00","BZN|AT","Sequence 2","99.00","",""',
      '"02/01/2027 18:00:00 - 02/01/2027 18:15:00","BZN|AT","Sequence 1","106.45","","7"',
      '"02/01/2027 18:15:00 - 02/01/2027 18:30:00","BZN|AT","Sequence 1","-5.10","",""',
    ],
    { timeZone: "Europe/Lisbon" },
  ],
  "ENTSO-E in UTC": [
    [
      '"MTU (UTC)","Day-ahead Price [EUR/MWh]","Currency","BZN|AT"',
      '"02.01.2027 17:00 - 02.01.2027 17:15","106.45","EUR"',
      '"02.01.2027 17:15 - 02.01.2027 17:30","-5.10","EUR"',
      '"02.01.2027 17:30 - 02.01.2027 17:45","n/e",""',
    ],
  ],
  "Energy-Charts": [
    [
      "Datum (MEZ),Erneuerbar,Day Ahead Auktion (AT)",
      ',Leistung (MW),"Preis (EUR/MWh, EUR/tCO2)"',
      "2027-01-02T17:45+01:00,4100.2,",
      "2027-01-02T18:00+01:00,4100.2,106.45",
      "2027-01-02T18:15+01:00,4090.7,-5.1",
    ],
  ],
  "cents with three decimals, a title and a total": [
    [
      "Prices for 2 January",
      "",
      "Zeit;ct/kWh",
      "2.1.2027 18:00;10,645",
      "2.1.2027 18:15;\u22120,510",
      "Mittel;5,068",
    ],
  ],
  "per kWh, newest first, with rounding noise": [
    ["time\tprice_eur_per_kwh", "2027-01-02T17:15:00Z\t-5.1e-3", "2027-01-02T17:00:00Z\t0.10645000000000002"],
  ],
  "Unix times without a header": [["1798909200,106.45", "1798910100,-5.10"], { unit: "MWh" }],
  "Energinet, in the street's currency": [
    [
      "TimeUTC;TimeDK;PriceArea;DayAheadPriceEUR;DayAheadPriceDKK",
      "2027-01-02 17:15;2027-01-02 18:15;DK1;-0,680000;-5,100000",
      "2027-01-02 17:00;2027-01-02 18:00;DK1;14,270000;106,450000",
    ],
    { unit: "MWh", currency: "DKK" },
  ],
  "UTC beside another country's time": [
    [
      "HourFI;HourUTC;EUR/MWh",
      "2027-01-02 19:00;2027-01-02 17:00;106,45",
      "2027-01-02 19:15;2027-01-02 17:15;-5,1",
    ],
  ],
  "a zone and a unit in the titles": [
    [
      "Time zone: Europe/Helsinki",
      "Prices in EUR/MWh",
      "time;AT",
      "2027-01-02 19:00;106,45",
      "2027-01-02 19:15;-5,1",
    ],
  ],
  "a zone and a unit in columns": [
    ["time;price;unit;time zone", "2027-01-02 17:00;106,45;EUR/MWh;UTC", "2027-01-02 17:15;-5,1;EUR/MWh;UTC"],
  ],
  "a unit in each cell": [["time;price", "2027-01-02 18:00;10,645 ct/kWh", "2027-01-02 18:15;-0,51 ct/kWh"]],
  "times that mark the end": [["end;EUR/MWh", "2027-01-02 18:15;106,45", "2027-01-02 18:30;-5,1"]],
  "ranges beside a date": [
    ["Datum;Zeit;EUR/MWh", "02.01.2027;18:00-18:15;106,45", "02.01.2027;18:15-18:30;-5,1"],
  ],
  remarks: [
    [HEADER, "2027-01-02 18:00;106,45;provisional", "The auction was repeated", "2027-01-02 18:15;-5,1"],
  ],
  "a repeated row": [
    [HEADER, "2027-01-02 18:00;106,45 €", "2027-01-02 18:15;-5,10 €", HEADER, "2027-01-02 18:15;-5,10 €"],
  ],
};

for (const [name, [lines, options]] of Object.entries(LAYOUTS))
  test(`reads ${name}`, async () => assert.equal(await read(lines, options), TWO));

test("reads a workbook", async () =>
  assert.equal(
    await read(listWorkbookOf("Datum;Zeit;EUR/MWh", "46389;0.75;106.45", "46389;0.760416666666667;-5.1")),
    TWO,
  ));

test("a range gives a price its length, and the mean of a day is left out", async () => {
  const rows = ["00:00;2027-01-03 00:00;7", "00:00;2027-01-02 00:15;50", "01:00;2027-01-02 01:15;60"];
  assert.equal(await read(["start;end;EUR/MWh", ...rows.map((row) => `2027-01-02 ${row}`)]), [
    "01-01T23:00 15 50000",
    "01-02T00:00 15 60000",
  ]);
});

test("hours from 1 or from 01:00 mark the end, also when the clocks change", async () => {
  const cases = [
    ["02.01.2027", HOURS.map((hour) => `${hour + 1}:00`), "01-01T23:00 60 50000", "01-02T22:00 60 73000"],
    ["31.10.2027", [...HOURS, 24].map((hour) => hour + 1), "10-30T22:00 60 50000", "10-31T22:00 60 74000"],
    ["28.03.2027", HOURS.slice(1), "03-27T23:00 60 50000", "03-28T21:00 60 72000"],
    ["28.03.2027", [1, 2, ...HOURS.slice(4), 24], "03-27T23:00 60 50000", "03-28T21:00 60 72000"],
  ] as const;
  for (const [date, hours, first, last] of cases) {
    const prices = await read(["Data;Ora;EUR/MWh", ...hours.map((hour, at) => `${date};${hour};${50 + at}`)]);
    assert.equal([prices.length, prices[0], prices.at(-1)], [hours.length, first, last]);
  }
});

test("another currency is refused wherever the file states it", async () => {
  const cases: readonly (readonly [titles: readonly string[], more: string, currency: string])[] = [
    [["start;SE3 Price (EUR)"], "", "EUR"],
    [["start;SpotPriceEUR"], "", "EUR"],
    [["start;SPOTPRICEEUR"], "", "EUR"],
    [["start;price_nok"], "", "NOK"],
    [["start;Price (p/kWh)"], "", "GBP"],
    [["start;Price [TRY]"], "", "TRY"],
    [["Day-ahead prices in euros", "start;SE3"], "", "EUR"],
    [["start;price;Valuta"], ";DKK", "DKK"],
    [["start;price;Unit"], ";EUR/MWh", "EUR"],
  ];
  const inSek = (titles: readonly string[], more = "") =>
    read([...titles, `2027-01-02 18:00;106,45${more}`, `2027-01-02 18:15;-5,1${more}`], {
      currency: "SEK",
      unit: "MWh",
    });
  for (const [titles, more, currency] of cases)
    assert.match(
      (await inSek(titles, more)).join(),
      `the prices are in ${currency}, but the street's currency is SEK`,
    );
  for (const titles of [
    ["start;Pris (kr)"],
    ["start;ALL areas"],
    ["Converted from EUR", "start;Price (SEK)"],
  ])
    assert.equal(await inSek(titles), TWO);
});

test("another zone is refused wherever the file states it, and its rows are left out beside the street's", async () => {
  const rows = (more: string) => [`2027-01-02 18:00;106,45${more}`, `2027-01-02 18:15;-5,1${more}`];
  const cases = [
    ["start;EUR/MWh;Area", ";BZN|DE-LU", "DE-LU"],
    ["start;EUR/MWh;PriceArea", ";DK1", "DK1"],
    ["start;EUR/MWh;BZN|IT-North", "", "IT-North"],
    ["start;Day Ahead Auktion (CH) EUR/MWh", "", "CH"],
    ["start;Deutschland/Luxemburg [€/MWh]", "", "DE-LU"],
    ["start;Sweden 4 [€/MWh]", "", "SE4"],
  ];
  for (const [header, more, zone] of cases) {
    const refusal = (await read([header, ...rows(more)], { zones: ["AT"] })).join();
    assert.match(refusal, `the zone ${zone.toUpperCase()}, but the street follows AT`);
    for (const zones of [[zone], []]) assert.equal(await read([header, ...rows(more)], { zones }), TWO);
  }
  const both = ["start;EUR/MWh;Area", ...rows("9;BZN|DE-LU"), ...rows(";BZN|AT")];
  assert.equal(await read(both, { zones: ["AT"] }), TWO);
  assert.equal(await read([HEADER, ...rows("")], { zones: ["AT"] }), TWO);
});

test("a day of 100 quarter hours has its doubled hour first in summer time, in either order of rows", async () => {
  const rows = quarterHours("2027-10-31", HOURS.toSpliced(2, 0, 2));
  const prices = await read([HEADER, ...rows]);
  assert.equal(
    [prices.length, prices[0], prices[8], prices[12], prices[99]],
    [100, "10-30T22:00 15 50000", "10-31T00:00 15 58000", "10-31T01:00 15 62000", "10-31T22:45 15 149000"],
  );
  assert.equal(await read([HEADER, ...rows.toReversed()]), prices);
});

test("the labels of ENTSO-E decide which pass of the doubled hour is meant", async () => {
  const prices = await read([
    "MTU (CET/CEST),Price (EUR/MWh)",
    "31/10/2027 02:00:00 (CET) - 31/10/2027 02:15:00 (CET),70",
    "31/10/2027 02:15:00 (CET) - 31/10/2027 02:30:00 (CET),80",
  ]);
  assert.equal(prices, ["10-31T01:00 15 70000", "10-31T01:15 15 80000"]);
});

test("a day of 92 quarter hours has no gap, and a price in the skipped hour is refused", async () => {
  const rows = quarterHours("2027-03-28", HOURS.toSpliced(2, 1));
  const prices = await read([HEADER, ...rows.toSpliced(8, 0, "2027-03-28 02:00;")]);
  assert.equal([prices.length, prices[7], prices[8]], [92, "03-28T00:45 15 57000", "03-28T01:00 15 58000"]);
  const copied = rows.slice(4, 8).map((row) => row.replace(" 01:", " 02:"));
  assert.equal(await read([HEADER, ...rows.toSpliced(8, 0, ...copied)]), prices);
  const all = [HEADER, ...quarterHours("2027-03-28", HOURS)];
  assert.match((await read(all)).join(), /:10:1 .*02:00 does not exist in Europe\/Vienna.*--file-time-zone/);
  assert.is((await read(all, { fileZone: fixedZone("+01:00")! })).at(-1), "03-28T22:45 15 145000");
});

test("a missing row stays a gap, and a market may change from hours to quarter hours", async () => {
  const hourly = quarterHours("2027-01-01", HOURS).filter((_, at) => at % 4 === 0);
  const prices = await read([HEADER, ...hourly, ...quarterHours("2027-01-02", HOURS).toSpliced(1, 3)]);
  assert.equal(prices.slice(23, 26), [
    "01-01T22:00 60 142000",
    "01-01T23:00 15 50000",
    "01-02T00:00 15 54000",
  ]);
});

test("names the cause and the line of what it cannot read", async () => {
  const rows = (header: string, ...prices: readonly string[]) => [
    header,
    ...prices.map((price, at) => `2027-01-02 1${at}:00;${price}`),
  ];
  const cases: readonly (readonly [readonly string[], RegExp, Partial<PriceFileOptions>?])[] = [
    [rows("start;price", "106", "99"), /names no unit .* add --unit/],
    [
      rows("start;Sequence;EUR/MWh", "Sequence 2;106", "Sequence 2;99"),
      /:2:1 .*"Sequence 2", which is not the European/,
    ],
    [rows("start;Wind [MWh]", "106", "99"), /names no unit/],
    [rows("start;EUR/kWh", "10,6", "9,9"), /about 10\.60 EUR\/kWh when read as EUR\/kWh/],
    [
      rows("start;price", "0.106", "0.099"),
      /at most 0\.000106 EUR\/kWh when read as EUR\/MWh/,
      { unit: "MWh" },
    ],
    [rows("start;Price [PLN/MWh]", "406", "399"), /prices are in PLN, but .* EUR/],
    [rows(HEADER, "406 CHF", "399 CHF"), /prices are in CHF/],
    [rows("start;AT €/MWh;BE €/MWh", "1;2", "3;4"), /several columns .* 2 "AT €\/MWh", 3 "BE €\/MWh"/],
    [rows(HEADER, "106", "99"), /no prices under "Spain"/, { column: "Spain" }],
    [rows(HEADER, "106,45", "99,10", "98.5"), /:4:1 .*"98.5" is not a valid price/],
    [rows(HEADER, "about 106", "104", "99"), /:2:1 .*"about 106" is not a valid price/],
    [[HEADER, "2027-01-02T11:00+01:00;1", "2027-01-02T10:00Z;2"], /also in line 3.* UTC offsets/],
    [rows(HEADER, "106", "1O4"), /:3:1 .*"1O4" is not a valid price/],
    [rows(HEADER, "106", "1.234", "99"), /:3:1 .*decimals or thousands/],
    [rows(HEADER, "106", "1e30"), /impossibly high/],
    [rows(HEADER, "-", "-"), /no column of prices/],
    [rows(HEADER, "106"), /a single row/],
    [rows("start;price;unit", "106;EUR/MWh", "9;ct/kWh"), /:3:1 .*the unit changes to "ct\/kWh"/],
    [
      [...rows(HEADER, "106"), "Prices in SEK", "2027-01-02 11:00;98"],
      /:3:1 .*"Prices in SEK" is not a valid time/,
    ],
    [["date;hour;EUR/MWh", "2027-01-02;10;106", "2027-01-02;11;99"], /the numbers 10 to 11/],
    [[HEADER, "2027-01-02 23:00;1", "2027-01-02 24:00;2"], /:3:1 .*mark the end/],
    [["start,EUR/MWh", "2027-01-02 18:00,106,45"], /more cells than the header.* decimal comma/],
    [[...rows(HEADER, "106", "99"), "2027-01-02 11:00;98"], /:4:1 .*also in line 3/],
    [[...rows(HEADER, "106", "99", "98"), "2027-01-02 13:20;98"], /:5:1 .*80 minutes from/],
    [[...rows(HEADER, "106"), "2027-01-02 25:00;98"], /:3:1 .*not a valid time/],
    [[...rows(HEADER, "106"), "2027-02-30 11:00;98"], /:3:1 .*not a valid date/],
    [[HEADER, "2027-01-02;106", "2027-01-03;99"], /24 hours apart/],
    [[HEADER, "02/01/2027 18:00;106", "02/01/2027 19:00;99"], /add --dates/],
    [[...rows(HEADER, "106", "99"), '"2027-01-02 12:00;98'], /quote is not closed/],
    [['{"price":[106.45]}'], /no row with a time and a price/],
  ];
  for (const [lines, message, options] of cases) {
    const text = (await read(lines, options)).join();
    assert.match(text, "TABLE_INVALID", lines.join("|"));
    assert.match(text, message);
  }
});

test("the columns that are not used are named", () =>
  withTemporaryDirectory(async (directory) => {
    const rows = [
      "start;price EUR/MWh;Wind [MWh];;",
      "2027-01-02 18:00;106.45;7;x;",
      "2027-01-02 18:15;-5.10;8;;",
    ];
    await writeFile(join(directory, "p.csv"), rows.join("\n"));
    const { timeColumns, ignored } = await readPriceFile(join(directory, "p.csv"), STREET);
    assert.equal([timeColumns, ignored], [["start"], ["Wind [MWh]", "column 4"]]);
  }));

test("a unit or a currency in a Windows code page counts, although one letter cannot show which code page it is", async () => {
  for (const [codePage, unit, price, currency] of [
    ["windows-1252", "øre/kWh", "9,5", "NOK"],
    ["windows-1252", "¢/kWh", "9,5", "USD"],
    ["windows-1252", "£/MWh", "95", "GBP"],
    ["windows-1250", "zł/MWh", "95", "PLN"],
    ["windows-1250", "Kč/MWh", "95", "CZK"],
  ] as const)
    for (const heading of [`Price (${unit})`, `Pris ${unit}`, `Cena [${unit}]`]) {
      const file = savedIn(codePage, `Time;${heading}\n2027-01-02 18:00;${price}\n2027-01-02 18:15;0\n`);
      assert.equal(await read(file, { currency }), ["01-02T17:00 15 95000", "01-02T17:15 15 0"]);
      if (currency !== "USD") assert.match((await read(file)).join(), "the street's currency is EUR");
    }
});

test.run();
