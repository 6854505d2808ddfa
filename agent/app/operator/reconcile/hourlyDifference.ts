/**
 * Compares the operator's readings of one day with a gateway's, hour by hour, and names the likely cause of a
 * difference. All energy is in thousandths of a Wh.
 *
 * @source docs/reference/schemes.md, "The readings"
 */
import type { ReadingFinding } from "../../../api/printed/reconciliation.ts";
import { total } from "../schemes/proportional.ts";

/** One meter of class A (2 %) and one of class B (1 %) can differ by this much. */
const METER_TOLERANCE = 0.03;
/** This covers an operator's rounding to 10 Wh, and clocks that differ by a few seconds. */
const HOUR_TOLERANCE_MILLI_WH = 20_000;
/** A day differs if its hours together exceed their tolerance by more than this. */
const DAY_TOLERANCE_MILLI_WH = 200_000;
/** A cause must explain all but this part of a difference. */
const MOST_UNEXPLAINED = 0.2;
/** A gateway that measured less in a day would match any empty home. */
const LEAST_SWAPPED_MILLI_WH = 1_000_000;
/** A wrong time zone shifts times by one hour, and by two if it is UTC in summer. */
export const SHIFTS_HOURS = [1, -1, 2, -2] as const;

/** The energy of each hour, or NaN. */
export type Hours = { readonly imports: readonly number[]; readonly exports: readonly number[] };
export type OfficialHours = Hours & { readonly isEstimated: readonly boolean[] };
export type SignedHours = Hours & { readonly isNet: boolean; readonly resolutionMilliWh: number };

/** One direction in one hour. `excess` is the difference beyond the tolerance, or NaN if nothing was compared. */
export type Cell = {
  readonly hour: number;
  readonly side: keyof Hours;
  readonly official: number;
  readonly signed: number;
  readonly excess: number;
};

/** What may explain a difference. */
export type Evidence = {
  readonly official: OfficialHours;
  /** Returns the gateway's readings as they would be with times that are some hours later. */
  readonly signedShifted: (hours: number) => SignedHours;
  /** The other members, except those whose own gateway confirms their readings. */
  readonly others: readonly { readonly name: string; readonly official: Hours }[];
};

/** Returns the cells of both directions for each hour. */
export function cellsOf(official: Hours, signed: SignedHours): readonly Cell[] {
  return official.imports.flatMap((_, hour) => [
    cellAt(hour, "imports", official, signed),
    cellAt(hour, "exports", official, signed),
  ]);
}

export function isDifferent(cells: readonly Cell[]): boolean {
  return excessOf(cells) > DAY_TOLERANCE_MILLI_WH;
}

/** Adds up the official or the signed energy of one direction, where it was compared. */
export function comparedEnergy(
  cells: readonly Cell[],
  source: "official" | "signed",
  side: keyof Hours,
): number {
  return total(cells.map((cell) => (cell.side === side && !Number.isNaN(cell.excess) ? cell[source] : 0)));
}

/** Returns the first cause that explains the cells of a day that differs. */
export function causeOf(
  cells: readonly Cell[],
  { official, signedShifted, others }: Evidence,
): ReadingFinding["cause"] {
  const signed = signedShifted(0);
  const allowed = MOST_UNEXPLAINED * excessOf(cells);
  const explains = (theirs: Hours, ours = signed) => leavesAtMost(allowed, cells, theirs, ours);
  const hours = SHIFTS_HOURS.find((shift) => explains(official, signedShifted(shift)));
  if (hours !== undefined) return { kind: "shifted", hours };
  const { imports, exports } = official;
  const isTelling = total(cells.map((cell) => cell.signed || 0)) >= LEAST_SWAPPED_MILLI_WH;
  // Among many members, a similar one is easy to find, so a swap must also match within the tolerance.
  const matches = (theirs: Hours) =>
    leavesAtMost(Math.min(allowed, DAY_TOLERANCE_MILLI_WH), cells, theirs, signed);
  const swapped = (isTelling ? others : []).find(({ official: other }) =>
    [other, { imports: other.imports, exports }, { imports, exports: other.exports }].some(matches),
  );
  if (swapped !== undefined) return { kind: "swapped", member: swapped.name };
  if (excessOf(cells.filter(({ hour }) => !official.isEstimated[hour])) <= allowed)
    return { kind: "estimated" };
  if (explains({ imports: exports, exports: imports })) return { kind: "reversed" };
  if (!signed.isNet && explains(official, { ...signed, isNet: true }) && hasBothWays(cells))
    return { kind: "phases" };
  const daily = (source: "official" | "signed"): Hours => ({
    imports: [comparedEnergy(cells, source, "imports")],
    exports: [comparedEnergy(cells, source, "exports")],
  });
  const dailyExcess = excessOf(cellsOf(daily("official"), { ...signed, ...daily("signed") }));
  return { kind: dailyExcess === 0 ? "redistributed" : "unknown" };
}

/** The search for swapped meters calls this millions of times, so it creates no lists. */
function cellAt(hour: number, side: keyof Hours, official: Hours, signed: SignedHours): Cell {
  let theirs = energyAt(official, hour, side === "imports");
  let ours = energyAt(signed, hour, side === "imports");
  let size = ours;
  if (signed.isNet) {
    const theirOpposite = energyAt(official, hour, side !== "imports");
    const ourOpposite = energyAt(signed, hour, side !== "imports");
    // The net energy has the errors of both of a home's meters.
    size += ourOpposite;
    if (!Number.isNaN(theirs) || !Number.isNaN(theirOpposite)) {
      theirs = Math.max(0, orNone(theirs, ours) - orNone(theirOpposite, ourOpposite));
      ours = Math.max(0, ours - ourOpposite);
    }
  }
  const tolerance =
    METER_TOLERANCE * Math.max(theirs, size) + HOUR_TOLERANCE_MILLI_WH + signed.resolutionMilliWh;
  return {
    hour,
    side,
    official: theirs,
    signed: ours,
    excess: Math.max(0, Math.abs(theirs - ours) - tolerance),
  };
}

function energyAt({ imports, exports }: Hours, hour: number, isImport: boolean): number {
  return (isImport ? imports : exports)[hour] ?? Number.NaN;
}

/** A direction that the operator lacks counts as zero only while the home has no energy in it. */
function orNone(official: number, signed: number): number {
  return Number.isNaN(official) && signed === 0 ? 0 : official;
}

/** Returns true if other readings leave at most `allowed` of the excess. A cell that they lack keeps its own. */
function leavesAtMost(
  allowed: number,
  cells: readonly Cell[],
  official: Hours,
  signed: SignedHours,
): boolean {
  let left = 0;
  for (let at = 0; at < cells.length && left <= allowed; at += 1) {
    const own = cells[at] as Cell;
    const { excess } = cellAt(own.hour, own.side, official, signed);
    left += Number.isNaN(excess) ? own.excess || 0 : excess;
  }
  return left <= allowed;
}

/** Meters that combine their phases differently differ in both directions. */
function hasBothWays(cells: readonly Cell[]): boolean {
  return new Set(cells.filter(({ excess }) => excess > 0).map(({ side }) => side)).size === 2;
}

function excessOf(cells: readonly Cell[]): number {
  return total(cells.map(({ excess }) => excess || 0));
}
