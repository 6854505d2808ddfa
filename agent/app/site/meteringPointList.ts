/**
 * Parses the CSV list of a site's meters, which has one meter per row. Every error is reported with its line
 * number.
 */

import { resolve } from "node:path";
import { isHttpAddress, isNetworkAddress } from "../../config/settings/lineAddress.ts";
import {
  isHttpMeter,
  isMbus,
  isUnitOn,
  MAX_UNIT,
  MBUS_SETTINGS,
  unitForm,
} from "../../config/settings/lineSettings.ts";
import type { MeterOnLine } from "../../config/settings/meteringPointsInConfig.ts";
import { type Config, isDefinitionFile } from "../../config/settings/schema.ts";
import { canShareUnit } from "../../config/settings/sharedUnit.ts";
import { DEFAULT_RATING_W } from "../../config/stored/newGateway.ts";
import { TENANT_TEXT } from "../../config/stored/tenantsFile.ts";
import { METER_SERIAL } from "../../core/membership/enrolment.ts";
import { labelOf } from "../../core/membership/label.ts";
import {
  type ListedMeteringPoint,
  MAIN_NAME,
  MAX_METERING_POINTS,
  METERING_POINT_KINDS,
  type MeteringPointKind,
} from "../../core/membership/meteringPoints.ts";
import { FUELS, type Fuel, MAX_METERS, METER_ROLES } from "../../core/membership/meterRoles.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { Encoding } from "../../files/textEncoding.ts";
import type { ColumnReport } from "../../input/columnReport.ts";
import { ConfigError, type ConfigFault } from "../../input/configError.ts";
import { readTable } from "../../input/listFile.ts";
import { type TableRow, tableFault } from "../../input/tableFile.ts";
import type { MeterDefinitionInfo } from "../../ports/commissioning.ts";
import type { LineTarget, PacedReadOut } from "../dependencies.ts";
import { escapeControls } from "../failures/escapeControls.ts";
import { definitionsNamed } from "../meters/definitionsNamed.ts";
import { parseRating } from "../meters/rating.ts";

const HEADINGS = {
  name: ["point", "flat", "pitch", "berth", "wohnung", "stellplatz", "bezeichnung"],
  meter: ["model", "definition", "meter type", "meter model", "zähler", "zählertyp", "modell"],
  line: ["bus", "linie", "leitung"],
  unit: ["unit id", "modbus id", "modbus address", "slave id", "modbus adresse"],
  serial: ["serial number", "serial no", "s/n", "seriennummer", "zählernummer"],
  kind: ["art"],
  rating: ["rating w"],
  role: [],
  fuel: [],
  invert: ["reversed"],
} as const;

/**
 * The names for each kind of metering point. They are accepted in the kind column, or as the point's name if
 * that column is empty.
 */
const KIND_NAMES: Readonly<Record<MeteringPointKind, readonly string[]>> = {
  flat: ["flat", "pitch", "berth", "wohnung"],
  common: ["common", "stairwell", "allgemein", "allgemeinstrom", "treppenhaus"],
  plant: ["plant", "solar", "pv", "pv-anlage"],
  main: ["main", "main-meter", "hauptzaehler"],
};

/** The values of the kind column for a flat with its own supplier. The ledger lists it as a common area. */
const OWN_SUPPLIER_NAMES = ["own-supplier", "eigener-lieferant", "fremdversorgt", "drittbeliefert"];

const YES = ["yes", "y", "true", "1", "x", "ja", "wahr"];
const NO = ["no", "n", "false", "0", "nein", "falsch", ""];

/** The default rating of a main meter or a plant: three phases of 250 A. */
const HOUSE_RATING_W = 172_500;

/** One meter of the list. Its serial number is empty if the list has none. */
export type ListedMeter = MeterOnLine &
  Pick<ListedMeteringPoint, "name" | "kind" | "ratingW"> & { readonly fuel: Fuel | null };

/** The meters of a list in order, and how its columns were understood. */
export type MeteringPointList = ColumnReport & {
  readonly meters: readonly ListedMeter[];
  /** The names as they were written, for bills. A name that bills cannot show, or that adds nothing, is empty. */
  readonly writtenNames: Readonly<Record<string, string>>;
};

type Column = keyof typeof HEADINGS;
type Cells = TableRow<Column>["cells"];
type Known = { readonly lines: Config["lines"]; readonly definitions: readonly MeterDefinitionInfo[] };
type ReportFault = (column: Column, fix: string) => undefined;

/**
 * Reads the list.
 *
 * @throws ConfigError `TABLE_INVALID`; otherwise as `readTable`
 */
export async function readMeteringPointList(
  path: string,
  known: Known,
  encoding?: Encoding,
): Promise<MeteringPointList> {
  const { rows, ...report } = await readTable(path, HEADINGS, ["name", "meter", "unit"], encoding);

  const faults: ConfigFault[] = [];
  const read: { readonly row: TableRow<Column>; readonly listed: ListedMeter }[] = [];
  if (rows.length === 0 || rows.length > MAX_METERING_POINTS * MAX_METERS)
    throw new ConfigError("TABLE_INVALID", path, [
      tableFault(1, "", `has ${rows.length} rows`, `list 1 to ${MAX_METERING_POINTS} metering points`),
    ]);

  for (const row of rows) {
    const reportFault: ReportFault = (column, fix) => {
      const cell = row.cells[column].slice(0, 40);
      faults.push(
        tableFault(
          row.line,
          column,
          cell === "" ? "is empty" : `is ${escapeControls(JSON.stringify(cell))}`,
          fix,
        ),
      );
    };

    const listed = meterOf(row.cells, known, reportFault);
    if (listed === null) continue;

    // Each row is compared with those above it, so that a conflict is reported once, on the later line.
    const neighbour = read.find((earlier) => earlier.listed.line === listed.line);
    if (neighbour && isMbus(neighbour.listed.meter.definition) !== isMbus(listed.meter.definition))
      reportFault(
        "meter",
        `line ${neighbour.row.line} is on the same bus: M-Bus and Modbus meters need separate buses`,
      );
    for (const earlier of read) {
      const column = conflictingColumn(listed, earlier.listed, row.cells.role !== "");
      if (column !== null)
        reportFault(
          column,
          `line ${earlier.row.line} has the same value: list each meter and each metering point only once`,
        );
    }
    read.push({ row, listed });
  }

  // The faults are collected first, so that the installer can correct the whole list in one go.
  if (faults.length > 0) throw new ConfigError("TABLE_INVALID", path, faults);

  const names = read.map(({ row: { written }, listed: { name } }) => [
    name,
    written.name !== name && TENANT_TEXT.test(written.name) ? written.name : "",
  ]);
  return { ...report, meters: read.map(({ listed }) => listed), writtenNames: Object.fromEntries(names) };
}

/**
 * Returns the column in which two rows conflict, or null if they do not.
 *
 * @param hasRole whether the row names a role. Only then is a repeated name taken as intentional.
 */
function conflictingColumn(one: ListedMeter, other: ListedMeter, hasRole: boolean): Column | null {
  const mine = one.meter;
  const theirs = other.meter;
  if (mine.serial !== "" && isSameSerial(mine.serial, theirs.serial)) return "serial";
  if (
    one.line === other.line &&
    mine.unitId === theirs.unitId &&
    !canShareUnit(mine.definition, theirs.definition)
  )
    return "unit";
  const isSameKind = one.kind === other.kind && mine.ownSupplier === theirs.ownSupplier;
  return one.name === other.name && (!hasRole || !isSameKind) ? "name" : null;
}

function meterOf(cells: Cells, known: Known, reportFault: ReportFault): ListedMeter | null {
  const chosen = <Choice extends string>(column: Column, choices: readonly Choice[], usual: Choice) =>
    choices.find((choice) => choice === (labelOf(cells[column]) || usual)) ??
    reportFault(column, `use one of ${choices.filter(Boolean).join(", ")}`);

  const { kind, ...supplier } = kindOf(cells, reportFault);
  const name =
    kind === "main"
      ? MAIN_NAME
      : labelOf(cells.name) || reportFault("name", "enter a name for the metering point, such as flat-7");

  const isTwoWay = kind === "main" || kind === "plant";
  const role = chosen("role", METER_ROLES, isTwoWay ? "grid" : "consumption");
  if (supplier.ownSupplier && role && role !== "consumption")
    reportFault("role", "use consumption for a flat with its own supplier");
  const fuel =
    role === "generation" || (kind === "plant" && role === "grid") ? chosen("fuel", FUELS, "solar") : null;
  const invert = YES.includes(chosen("invert", [...YES, ...NO], "") ?? "");
  const ratingW =
    cells.rating === ""
      ? isTwoWay
        ? HOUSE_RATING_W
        : DEFAULT_RATING_W
      : ratingOf(cells.rating, reportFault);

  // Every cell is read before any fault ends the row, so that all its faults are reported together.
  const definition = definitionOf(cells.meter, known, reportFault);
  const place = placeOf(cells, definition, known, reportFault);
  const serial = serialOf(cells.serial, reportFault);
  if (!kind || !name || !role || !ratingW || !definition || !place || serial === undefined) return null;

  // A meter that is already configured keeps the settings that the list does not state.
  const before = known.lines[place.line]?.meters.find(({ unitId }) => unitId === place.unitId);
  const kept = {
    timeoutMs: before?.timeoutMs,
    invert: cells.invert === "" ? (before?.invert ?? false) : invert,
  };
  const meter = { point: name, role, definition, unitId: place.unitId, serial, ...kept, ...supplier };
  return { name, kind, ratingW, fuel: fuel ?? null, line: place.line, meter };
}

function kindOf(
  cells: Cells,
  reportFault: ReportFault,
): { readonly kind: MeteringPointKind | undefined; readonly ownSupplier?: true } {
  if (OWN_SUPPLIER_NAMES.includes(labelOf(cells.kind))) return { kind: "common", ownSupplier: true };
  const named = METERING_POINT_KINDS.find((one) =>
    KIND_NAMES[one].includes(labelOf(cells.kind || cells.name)),
  );
  if (named !== undefined || labelOf(cells.kind) === "") return { kind: named ?? "flat" };
  return { kind: reportFault("kind", `use one of ${METERING_POINT_KINDS.join(", ")}, own-supplier`) };
}

function placeOf(cells: Cells, definition: string | undefined, { lines }: Known, reportFault: ReportFault) {
  const names = lines.map(lineName);
  const line = cells.line === "" && lines.length === 1 ? 0 : names.indexOf(labelOf(cells.line));
  const port = lines[line]?.port;
  if (port === undefined)
    return reportFault(
      "line",
      `use one of the configured buses: ${names.join(", ") || "none are configured"}`,
    );
  if (definition !== undefined && isHttpMeter(definition) !== isHttpAddress(port))
    return reportFault(
      "meter",
      "use a definition that begins with http- for a port that begins with http, and for no other",
    );
  if (isMbus(definition) && !isNetworkAddress(port) && lines[line]?.parity !== MBUS_SETTINGS.parity)
    return reportFault(
      "meter",
      `for M-Bus, set this bus's parity to even and its baudRate, usually ${MBUS_SETTINGS.baudRate}, in the configuration`,
    );
  const numberIn = (cell: string) => Number(/^\d+$/.exec(unformatted(cell))?.[0]);
  // The number on an M-Bus meter's label is its secondary address.
  const isByLabel = isMbus(definition) && cells.unit === "" && numberIn(cells.serial) > MAX_UNIT;
  const unitId = numberIn(isByLabel ? cells.serial : cells.unit);
  return isUnitOn(port, unitId, definition)
    ? { line, unitId }
    : reportFault("unit", `use ${unitForm(definition)}`);
}

/** Returns the name of a bus, or its number if it has no name. */
export function lineName({ name }: LineTarget, place: number): string {
  return name ?? `${place + 1}`;
}

function definitionOf(cell: string, { definitions }: Known, reportFault: ReportFault): string | undefined {
  if (isDefinitionFile(cell)) return resolve(cell);
  const [id, ...others] = definitionsNamed(cell, definitions);
  if (id !== undefined && others.length === 0) return id;
  return reportFault(
    "meter",
    `use ${[id, ...others].join(" or ") || "a meter model from `edso meter list`"}`,
  );
}

function serialOf(cell: string, reportFault: ReportFault): string | undefined {
  if (/^\d([.,]\d+)?E\+\d+$/i.test(cell))
    return reportFault(
      "serial",
      "the spreadsheet has rounded this number: format the column as text and enter it again",
    );
  const serial = unformatted(cell);
  return serial === "" || METER_SERIAL.test(serial)
    ? serial
    : reportFault("serial", "enter the serial number from the meter's label");
}

function ratingOf(cell: string, reportFault: ReportFault): number | undefined {
  const rating = parseRating(unformatted(cell).replace(/,(?=\d{1,2}kW$)/i, "."));
  return "value" in rating
    ? rating.value
    : reportFault("rating", "use watts or kilowatts, such as 17250 or 17.25 kW");
}

/**
 * Removes the formatting that a spreadsheet adds to whole numbers, and the quoting that people use to prevent
 * it.
 */
function unformatted(cell: string): string {
  const bare = cell
    .replace(/^="(.*)"$|^'/, "$1")
    .replace(/\s/g, "")
    .replace(/^([\d.,']+)[.,]00?$/, "$1");
  return /^\d{1,3}([.,'’]\d{3})+$/.test(bare) ? bare.replace(/\D/g, "") : bare;
}

/** A meter with its response. */
export type PolledMeter<Meter extends MeterOnLine = MeterOnLine> = Meter & {
  readonly readOut: PacedReadOut | null;
  /** The problem found with the meter, or null if there is none. */
  readonly fault: string | null;
};
