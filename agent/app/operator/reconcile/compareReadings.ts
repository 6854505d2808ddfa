/**
 * Compares each member's official import and export with the readings that its gateway signed.
 *
 * @source docs/reference/schemes.md, "The readings"
 */

import type { ReadingFinding, ReconciliationView } from "../../../api/printed/reconciliation.ts";
import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import { HOUR_MS } from "../../../core/units.ts";
import type { PointDirection, PointSeries } from "../operatorFile.ts";
import { total } from "../schemes/proportional.ts";
import {
  type Cell,
  causeOf,
  cellsOf,
  comparedEnergy,
  type Hours,
  isDifferent,
  type OfficialHours,
  type SignedHours,
} from "./hourlyDifference.ts";
import type { SignedReadings } from "./signedReadings.ts";
import { type PriceAt, totalAmount, wholeWh, worthAt } from "./stake.ts";
import { type Day, type Steps, stepsOf, sumsIn } from "./steps.ts";

export type Member = {
  readonly name: string;
  readonly points: readonly string[];
  readonly gateway: string | null;
};

export type ReadingsInput = {
  readonly series: readonly PointSeries[];
  readonly members: readonly Member[];
  /** The signed readings by the name of the gateway. */
  readonly readings?: ReadonlyMap<string, SignedReadings>;
  readonly priceAt: PriceAt;
};

/** Returns a finding for each member and day that differs, and how much of each member's readings was compared. */
export function* compareReadings(
  input: ReadingsInput,
  days: readonly Day[],
): Pausable<Pick<ReconciliationView, "members"> & { readonly findings: readonly ReadingFinding[] }> {
  const members = yield* mapPausably(input.members, (member) => ({
    ...member,
    series: input.series.filter(({ point }) => member.points.includes(point)),
    readings: member.gateway === null ? undefined : input.readings?.get(member.gateway),
    counts: { hours: 0, comparedHours: 0 },
  }));
  const findingsOn = (day: Day): readonly ReadingFinding[] => {
    const steps = stepsOf(day, HOUR_MS);
    const compared = members.map(({ name, series, readings, counts }) => {
      const official = officialHours(series, steps);
      const cells = readings === undefined ? [] : cellsOf(official, signedHours(readings, steps, 0));
      const hours = new Set(cells.filter(({ excess }) => excess >= 0).map(({ hour }) => hour)).size;
      counts.hours += official.imports.filter(
        (value, at) => value >= 0 || (official.exports[at] ?? -1) >= 0,
      ).length;
      counts.comparedHours += hours;
      return { name, readings, official, cells, isConfirmed: hours === steps.count && !isDifferent(cells) };
    });
    const differing = compared.filter(({ cells }) => isDifferent(cells));
    if (differing.length === 0) return [];
    const worthOf = worthFinder(input, steps);
    return differing.flatMap(({ name, readings, official, cells }) => {
      if (readings === undefined) return [];
      const others = compared.filter((other) => other.name !== name && !other.isConfirmed);
      const cause = causeOf(cells, {
        official,
        others,
        signedShifted: (by) => signedHours(readings, steps, by),
      });
      return [
        { kind: "reading" as const, date: day.date, member: name, cause, ...figuresOf(cells, worthOf) },
      ];
    });
  };
  return {
    findings: (yield* mapPausably(days, findingsOn, { every: 1 })).flat(),
    members: members.map(({ name, points, gateway, readings, counts }) => ({
      name,
      points: [...points],
      gateway,
      basis: readings?.basis ?? null,
      ...counts,
    })),
  };
}

function officialHours(series: readonly PointSeries[], steps: Steps): OfficialHours {
  const sumOf = (direction: PointDirection) => {
    const rows = series.flatMap((one) =>
      one.direction === direction ? [sumsIn(steps, one.edgesMs, one.metered)] : [],
    );
    return Array.from({ length: steps.count }, (_, hour) =>
      rows.length === 0 ? Number.NaN : total(rows.map((row) => row[hour] ?? Number.NaN)),
    );
  };
  const imports = sumOf("consumption");
  const exports = sumOf("generation");
  // The quality of a measured value has the index 0.
  const marks = series.map(({ edgesMs, quality }) => sumsIn(steps, edgesMs, quality));
  return {
    imports,
    exports,
    isEstimated: imports.map((_, hour) => marks.some((row) => (row[hour] ?? 0) > 0)),
  };
}

function signedHours(readings: SignedReadings, { fromMs, count }: Steps, laterHours: number): SignedHours {
  const first = (fromMs - readings.fromMs) / HOUR_MS - laterHours;
  const slice = (wh: Float64Array) =>
    Array.from({ length: count }, (_, hour) => 1_000 * (wh[first + hour] ?? Number.NaN));
  return {
    imports: slice(readings.importWh),
    exports: slice(readings.exportWh),
    isNet: readings.basis === "net",
    resolutionMilliWh: readings.resolutionMilliWh,
  };
}

/** Returns the function that prices a difference. It counts the part of that hour's energy that was shared. */
function worthFinder({ series, priceAt }: ReadingsInput, steps: Steps): (cell: Cell) => number {
  const totalsOf = (direction: PointDirection, key: "metered" | "shared") => {
    const rows = series.flatMap((one) =>
      one.direction === direction ? [sumsIn(steps, one.edgesMs, one[key])] : [],
    );
    return Array.from({ length: steps.count }, (_, hour) => total(rows.map((row) => row[hour] || 0)));
  };
  const [metered, shared] = (["metered", "shared"] as const).map(
    (key): Hours => ({ imports: totalsOf("consumption", key), exports: totalsOf("generation", key) }),
  );
  return ({ hour, side, official, signed }) => {
    const own = metered?.[side][hour] ?? 0;
    const opposite = metered?.[side === "imports" ? "exports" : "imports"][hour] ?? 0;
    const difference = Math.abs(official - signed);
    const milliWh = own > 0 ? (difference * (shared?.[side][hour] ?? 0)) / own : difference;
    return worthAt(priceAt, steps.fromMs + hour * HOUR_MS, Math.min(milliWh, opposite));
  };
}

function figuresOf(cells: readonly Cell[], worthOf: (cell: Cell) => number) {
  const differing = cells.filter(({ excess }) => excess > 0);
  const flowsOf = (source: "official" | "signed") => ({
    importWh: wholeWh(comparedEnergy(cells, source, "imports")),
    exportWh: wholeWh(comparedEnergy(cells, source, "exports")),
  });
  return {
    energyWh: wholeWh(total(differing.map(({ official, signed }) => Math.abs(official - signed)))),
    amount: totalAmount(differing.map(worthOf)),
    official: flowsOf("official"),
    signed: flowsOf("signed"),
  };
}
