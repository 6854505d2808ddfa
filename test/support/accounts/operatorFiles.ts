/** Writes invented files in the layouts of grid operators. @source docs/reference/operator-files.md */

import { type PointDirection, QUALITIES } from "../../../agent/app/operator/operatorFile.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { zipOf } from "./bankFiles.ts";

/** The values of one point in mWh. NaN leaves a cell empty. */
export type InventedSeries = {
  readonly point: string;
  readonly direction: PointDirection;
  readonly holder?: string | null;
  readonly metered: ArrayLike<number>;
  /** The default is `metered`. */
  readonly eligible?: ArrayLike<number> | null;
  readonly shared: ArrayLike<number>;
  /** Indexes of `QUALITIES`. The default is `measured`. */
  readonly quality?: ArrayLike<number>;
};

/** Series of equal length, whose quarter hours begin at `startMs`. */
export type InventedFile = {
  readonly startMs: number;
  readonly series: readonly InventedSeries[];
  /** Only EDA and SDAT state it. Without it, a workbook has no date, and a message has that of its end. */
  readonly createdMs?: number;
};
export type EdaYear = 2022 | 2023 | 2024 | 2026;
/** A number is stored as one, and `{ date }` as a date cell with that local time. */
export type Cell = string | number | { readonly date: string };

const VIENNA = new LocalTime("Europe/Vienna");
const PRAGUE = new LocalTime("Europe/Prague");

type Value = (series: InventedSeries, at: number) => number;
const metered: Value = (series, at) => series.metered[at] ?? Number.NaN;
const eligible: Value = (series, at) => (series.eligible ?? series.metered)[at] ?? Number.NaN;
const shared: Value = (series, at) => series.shared[at] ?? Number.NaN;
const rest: Value = (series, at) => metered(series, at) - shared(series, at);

// biome-ignore format: a row a column, with the year in which it appeared
const EDA_COLUMNS: readonly (readonly [PointDirection, number, string, Value])[] = [
  ["consumption", 2022, "Gesamtverbrauch lt. Messung (bei Teilnahme gem. Erzeugung) [KWH]", metered],
  ["consumption", 2022, "Anteil gemeinschaftliche Erzeugung [KWH]", (series, at) => 3 * shared(series, at)],
  ["consumption", 2022, "Eigendeckung gemeinschaftliche Erzeugung [KWH]", shared],
  ["consumption", 2024, "Eigendeckung aus erneuerbarer Energie [KWH]", (series, at) => Math.floor(shared(series, at) / 2)],
  ["consumption", 2024, "Verbrauch lt. Messung entsprechend dem Teilnahmefaktor je ZP und EC-ID [KWH]", eligible],
  ["generation", 2022, "Gesamte gemeinschaftliche Erzeugung [KWH]", metered],
  ["generation", 2024, "Erzeugung lt. Messung entsprechend dem Teilnahmefaktor und EC-ID [KWH]", eligible],
  ["generation", 2024, "Restüberschuss bei EG und je ZP [KWH]", (series, at) => eligible(series, at) - shared(series, at)],
  ["generation", 2022, "Gesamt/Überschusserzeugung, Gemeinschaftsüberschuss [KWH]", rest],
];

/** Writes the workbook of Austria's EDA portal. */
export function edaWorkbook(file: InventedFile, year: EdaYear = 2024): Buffer {
  return sheetsWorkbook({ Energiedaten: edaRows(file, year) }, file.createdMs);
}

/** Returns the rows of {@link edaWorkbook}. The layout of 2022 has no qualities, and that of 2026 has times as text. */
export function* edaRows(file: InventedFile, year: EdaYear = 2024): Generator<readonly Cell[]> {
  const columns = file.series.flatMap((series) =>
    EDA_COLUMNS.filter(([direction, since]) => direction === series.direction && since <= year).map(
      ([, , code, value]) => ({ series, code, value }),
    ),
  );
  type Column = (typeof columns)[number];
  const row = (label: Cell, cells: (column: Column) => readonly [Cell, Cell?], total: Cell = "") => [
    label,
    ...columns.flatMap((column) => {
      const [value, quality = ""] = cells(column);
      return year === 2022 ? [value] : [value, quality];
    }),
    total,
  ];
  const sumOf = ({ series, value }: Column) =>
    indexes(file).reduce((sum, at) => sum + (value(series, at) || 0), 0);
  yield ["Invented values"];
  yield row(
    year === 2026 ? "MeteringPointId" : "MeteringpointID",
    ({ series }) => [series.point, "MM"],
    "TOTAL",
  );
  yield row("Name", ({ series }) => [series.holder ?? ""]);
  yield row(year === 2026 ? "Energydirection" : "Energy direction", ({ series }) => [
    series.direction.toUpperCase(),
  ]);
  yield row("Metering Interval", () => ["QH (viertelstündlich)"]);
  yield row(year === 2026 ? "MeterCode" : "Metercode", ({ code }) => [code], EDA_COLUMNS[2]?.[2]);
  yield row("Spaltensumme / minimale Qualität", (column) => [sumOf(column) / 1e6]);
  for (const at of indexes(file)) {
    const date = VIENNA.textOf(file.startMs + at * QUARTER_MS);
    const cells = ({ series, value }: Column) =>
      Number.isNaN(value(series, at))
        ? ([""] as const)
        : ([value(series, at) / 1e6, `L${(series.quality?.[at] ?? 0) + 1}`] as const);
    yield row(year === 2026 ? dotted(date) : { date }, cells, 0);
  }
}

/** Writes the export of the Czech EDC, whose points have only digits. */
export function edcCsv(file: InventedFile): Buffer {
  const headings = file.series.flatMap(({ point, direction }) =>
    ["IN", "OUT"].map((side) => `${side}-${point}-${direction === "generation" ? "D" : "O"}`),
  );
  const rows = indexes(file).map((at) => {
    const [from = "", to = ""] = [at, at + 1].map((edge) =>
      dotted(PRAGUE.textOf(file.startMs + edge * QUARTER_MS)),
    );
    const values = file.series.flatMap((series) =>
      [metered, rest].map((value) => kWh(value(series, at) * (series.direction === "generation" ? 1 : -1))),
    );
    return `${from.replace(" ", ";")};${to.slice(-5)};${values.join(";").replaceAll(".", ",")};\n`;
  });
  return Buffer.from(`Datum;Cas od;Cas do;${headings.join(";")}\n${rows.join("")}`);
}

/** Writes a Swiss message E66. `status` is 9 for an original, 5 for a replacement and 1 for a cancellation. */
export function sdatXml(
  file: InventedFile,
  { status = 9, products = ["total", "shared", "rest"] } = {},
): Buffer {
  const tag = (name: string, content: string | number) => `<rsm:${name}>${content}</rsm:${name}>`;
  const time = (name: string, atMs: number) => tag(name, new Date(atMs).toISOString().replace(".000", ""));
  const all = [
    ["total", tag("ebIXCode", 8716867000030), metered],
    ["shared", tag("VSENationalCode", 2404050010123), shared],
    ["rest", tag("VSENationalCode", 2404050010124), rest],
  ] as const;
  const block = (series: InventedSeries, [, id, value]: (typeof all)[number]) => [
    tag("Interval", time("StartDateTime", file.startMs) + time("EndDateTime", endOf(file))),
    tag("Resolution", tag("Resolution", 15) + tag("Unit", "MIN")),
    tag(
      `${series.direction === "generation" ? "Production" : "Consumption"}MeteringPoint`,
      tag("VSENationalID", series.point),
    ),
    tag("Product", tag("ID", id) + tag("MeasureUnit", "KWH")),
    ...indexes(file).flatMap((at) => {
      const condition = ["", tag("Condition", 56), tag("Condition", 21)][series.quality?.[at] ?? 0];
      const volume = kWh(value(series, at));
      return volume === ""
        ? []
        : tag("Observation", tag("Position", tag("Sequence", at + 1)) + tag("Volume", volume) + condition);
    }),
  ];
  const blocks = file.series.flatMap((series) =>
    all
      .filter(([name]) => products.includes(name))
      .map((product) => tag("MeteringData", block(series, product).join("\n"))),
  );
  const header = tag(
    "InstanceDocument",
    time("Creation", file.createdMs ?? endOf(file)) + tag("Status", status),
  );
  return Buffer.from(
    `<?xml version="1.0"?>\n<rsm:ValidatedMeteredData_16 xmlns:rsm="http://www.strom.ch">${tag("ValidatedMeteredData_HeaderInformation", header)}\n${blocks.join("\n")}</rsm:ValidatedMeteredData_16>\n`,
  );
}

/** Writes the plain layout, with times in UTC. `edgesMs` replaces the quarter hours, for rows of days or months. */
export function plainCsv(file: InventedFile, edgesMs?: readonly number[]): Buffer {
  const time = (edge: number) => new Date(edgesMs?.[edge] ?? file.startMs + edge * QUARTER_MS).toISOString();
  const rows = [...new Set(file.series.map(({ point }) => point))].flatMap((point) => {
    const both = ["consumption", "generation"].map((direction) =>
      file.series.find((series) => series.point === point && series.direction === direction),
    );
    return indexes(file).map((at) => {
      const values = [shared, metered].flatMap((value) =>
        both.map((series) => (series ? kWh(value(series, at), 6) : "")),
      );
      const quality = QUALITIES[Math.max(...both.map((series) => series?.quality?.[at] ?? 0))];
      return `${[point, time(at), time(at + 1), ...values, quality]}\n`;
    });
  });
  return Buffer.from(`point,from,to,bought,sold,import,export,quality\n${rows.join("")}`);
}

/** Writes a workbook as spreadsheet programs do, with shared strings and without empty cells. */
export function sheetsWorkbook(
  sheets: Readonly<Record<string, Iterable<readonly Cell[]>>>,
  createdMs?: number,
): Buffer {
  const names = Object.keys(sheets);
  const strings = new Map<string, number>();
  const stored = (cell: Cell) => {
    if (typeof cell === "number") return `><v>${cell}`;
    if (typeof cell === "object") return ` s="1"><v>${Date.parse(`${cell.date}Z`) / 86_400_000 + 25_569}`;
    if (!strings.has(cell)) strings.set(cell, strings.size);
    return ` t="s"><v>${strings.get(cell)}`;
  };
  function* sheetXml(rows: Iterable<readonly Cell[]>) {
    yield "<worksheet><sheetData>";
    let line = 0;
    for (const row of rows) {
      line += 1;
      const cells = row.map((cell, at) =>
        cell === "" ? "" : `<c r="${letters(at)}${line}"${stored(cell)}</v></c>`,
      );
      yield `<row r="${line}">${cells.join("")}</row>`;
    }
    yield "</sheetData></worksheet>";
  }
  // A generator runs only when the archive reaches it, which is after the sheets.
  function* stringsXml() {
    const escaped = (text: string) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
    yield `<sst>${[...strings.keys()].map((text) => `<si><t>${escaped(text)}</t></si>`).join("")}</sst>`;
  }
  return zipOf({
    "xl/workbook.xml": `<workbook>${names.map((name, at) => `<sheet name="${name}" r:id="s${at}"/>`).join("")}</workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships>${names.map((_, at) => `<Relationship Id="s${at}" Target="${at}.xml"/>`).join("")}</Relationships>`,
    "docProps/core.xml": `<created>${createdMs === undefined ? "" : new Date(createdMs).toISOString()}</created>`,
    "xl/styles.xml": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
    ...Object.fromEntries(Object.values(sheets).map((rows, at) => [`xl/${at}.xml`, sheetXml(rows)])),
    "xl/sharedStrings.xml": stringsXml(),
  });
}

function letters(column: number): string {
  return (column < 26 ? "" : letters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));
}

function indexes({ series }: InventedFile): readonly number[] {
  return Array.from({ length: series[0]?.shared.length ?? 0 }, (_, at) => at);
}

function endOf(file: InventedFile): number {
  return file.startMs + indexes(file).length * QUARTER_MS;
}

function kWh(milliWh: number, decimals?: number): string {
  if (Number.isNaN(milliWh)) return "";
  return decimals === undefined ? String(milliWh / 1e6) : (milliWh / 1e6).toFixed(decimals);
}

/** Turns `2027-01-31 14:15:00` into `31.01.2027 14:15`. */
function dotted(local: string): string {
  return local.replace(/^(\d+)-(\d+)-(\d+) (.{5}).*/, "$3.$2.$1 $4");
}
