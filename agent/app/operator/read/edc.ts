/**
 * Reads the export of the Czech data centre EDC. A metering point has a column `IN` before sharing and a column
 * `OUT` after it. Consumption is negative.
 *
 * @source docs/reference/operator-files.md
 */

import { msg } from "../../../input/message.ts";
import type { Table } from "../../../input/series/findTable.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import { MEASURED, signedEnergyOf } from "./cells.ts";
import type { PointName } from "./pointRows.ts";
import type { PointTable, TableLayout } from "./pointTable.ts";
import type { Reading } from "./reading.ts";

const TIME_HEADINGS = ["datum", "casod", "casdo"];
const POINT_HEADING = /^(IN|OUT)-(\d{1,64})-([DO])$/;

type Point = { readonly name: PointName; readonly sign: number; IN?: number; OUT?: number };

export const EDC: TableLayout = {
  layout: "edc",
  isHeader: (cells) =>
    TIME_HEADINGS.every((heading) => cells.some((cell) => plainHeading(cell) === heading)) &&
    cells.some((cell) => POINT_HEADING.test(cell.toUpperCase())),
  describe,
};

function describe(table: Table, reading: Reading): PointTable {
  const points = pointsOf(table, reading);
  const [dateAt = 0, fromAt = 0, endAt = 0] = TIME_HEADINGS.map((heading) =>
    table.header.map(plainHeading).indexOf(heading),
  );
  return {
    timeZone: "Europe/Prague",
    startAt: [dateAt, fromAt],
    endAt,
    lengths: "quarterHours",
    extraCells: "refusedIfFilled",
    withoutTime: (cells) => (/^\d/.test(cells[dateAt] ?? "") || cells[fromAt] ? "invalid" : "remark"),
    points: points.map(({ name }) => name),
    valuesOf: ({ line, cells }) =>
      points.map(({ sign, IN = 0, OUT = 0 }) => {
        const metered = sign * signedEnergyOf(cells[IN], line, reading);
        const shared = metered - sign * signedEnergyOf(cells[OUT], line, reading);
        return { metered, eligible: metered, shared, quality: MEASURED };
      }),
  };
}

function pointsOf({ headerLine: line, header }: Table, reading: Reading): readonly Point[] {
  const points = new Map<string, Point>();
  for (const [at, heading] of header.entries()) {
    const [, side, point = "", kind] = POINT_HEADING.exec(heading.toUpperCase()) ?? [];
    if (side !== "IN" && side !== "OUT") {
      if (heading !== "" && !TIME_HEADINGS.includes(plainHeading(heading)))
        reading.warn(msg`The column ${quoted(heading)} was not read`);
      continue;
    }

    const name = { point, direction: kind === "D" ? "generation" : "consumption", holder: null } as const;
    const found: Point = points.get(point + kind) ?? { name, sign: kind === "D" ? 1 : -1 };
    if (side in found) throw reading.invalid(line, msg`there are two columns ${quoted(heading)}`);
    points.set(point + kind, { ...found, [side]: at });
  }

  // The shared energy is the difference between the two columns, so one of them alone is of no use.
  for (const { name, IN, OUT } of points.values())
    if (IN === undefined || OUT === undefined)
      throw reading.invalid(line, msg`${name.point} has no column ${IN === undefined ? "IN" : "OUT"}`);

  return [...points.values()];
}
