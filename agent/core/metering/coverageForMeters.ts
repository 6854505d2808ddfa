/**
 * Carries a member's gaps over to a new list of meters. A counter is identified by serial number and
 * direction, so it survives a change of index or role.
 *
 * @source docs/reference/protocol/late-energy.md, "Changes of meters"
 */

import type { EnrolledMeter, MeterRole } from "../membership/enrolment.ts";
import { wh } from "../units.ts";
import type { BoundaryRegisters } from "./boundaryRegisters.ts";
import { type Coverage, NOTHING_CLOSED } from "./coverage.ts";
import type { Registers } from "./energy.ts";
import type { MeterSwap } from "./swap.ts";

/**
 * Where one meter's counters were in the former list: the index of the meter, and the index of each register.
 */
type Origin = { readonly meter: number; readonly registers: readonly number[] };

/** The counters that a reading contains for each role, in order. */
const COUNTERS: Readonly<Record<MeterRole, readonly ("import" | "export")[]>> = {
  generation: ["export"],
  consumption: ["import"],
  grid: ["import", "export"],
};

const NEW_METER: Origin = { meter: -1, registers: [] };

/**
 * Converts a coverage recorded with the `former` meters to the `next` meters. The boundary registers omit
 * counters that are new, and a catch-up reading counts no energy on them.
 */
export function coverageForMeters(
  coverage: Coverage,
  former: readonly EnrolledMeter[],
  next: readonly EnrolledMeter[],
): Coverage {
  const found = next.map((meter) => originOf(meter, former));
  const staysWhole = ({ role }: EnrolledMeter, place: number) =>
    found.some(({ meter, registers }) => meter === place && registers.length === COUNTERS[role].length);

  // Generation must not be paid while the consumption that it covered goes uncharged.
  const mayCredit = former.every((meter, place) => meter.role === "generation" || staysWhole(meter, place));
  const origins = found.map((origin, place) =>
    mayCredit || next[place]?.role !== "generation" ? origin : NEW_METER,
  );
  if (origins.every((origin) => origin === NEW_METER)) return NOTHING_CLOSED;

  // Each stored boundary and swap names its meters by index, so all of them must move to the new indexes.
  const hasGenerator = origins.some((one, place) => one !== NEW_METER && next[place]?.role === "generation");
  const boundaryOf = (boundary: BoundaryRegisters | null) =>
    boundary && movedBoundary(boundary, origins, hasGenerator);
  return {
    edge: boundaryOf(coverage.edge),
    gaps: coverage.gaps.map((gap) => ({
      ...gap,
      before: boundaryOf(gap.before),
      after: boundaryOf(gap.after),
      swaps: movedSwaps(gap.swaps, origins),
    })),
    swaps: movedSwaps(coverage.swaps, origins),
  };
}

/**
 * Finds a meter's counters in the former list. Boundary registers can omit only a meter's last registers, so
 * a meter whose first counter is new counts as entirely new.
 */
function originOf({ serial, role }: EnrolledMeter, former: readonly EnrolledMeter[]): Origin {
  const meter = former.findIndex((one) => one.serial === serial);
  const formerRole = former[meter]?.role;
  if (formerRole === undefined) return NEW_METER;
  const places = COUNTERS[role].map((counter) => COUNTERS[formerRole].indexOf(counter));
  return places[0] === -1 ? NEW_METER : { meter, registers: places.filter((place) => place >= 0) };
}

/**
 * Converts boundary registers to the new meters. If no generator remains, the carry and `unreadSince` are
 * dropped.
 */
function movedBoundary(
  boundary: BoundaryRegisters,
  origins: readonly Origin[],
  hasGenerator: boolean,
): BoundaryRegisters {
  const registers = origins.map((origin) => picked(boundary.registers[origin.meter] ?? [], origin));
  if (hasGenerator) return { ...boundary, registers };
  return { registers, carry: wh(0n), ...(boundary.met !== undefined && { met: boundary.met }) };
}

function movedSwaps(swaps: readonly MeterSwap[], origins: readonly Origin[]): readonly MeterSwap[] {
  return swaps.flatMap((swap) => {
    const meter = origins.findIndex((one) => one.meter === swap.meter);
    const origin = origins[meter];
    if (origin === undefined) return [];
    return [{ ...swap, meter, oldEnd: picked(swap.oldEnd, origin), newStart: picked(swap.newStart, origin) }];
  });
}

function picked(registers: Registers, origin: Origin): Registers {
  return origin.registers.flatMap((place) => registers[place] ?? []);
}
