/**
 * Draws a household's meters and the values that its boundary registers record. Both depend on the protocol version.
 */
import * as fc from "fast-check";
import {
  type EnrolledMeter,
  FUELS,
  MAX_METERS,
  ROLE_SETS,
} from "../../../agent/core/membership/enrolment.ts";
import type { BoundaryRegisters } from "../../../agent/core/metering/boundaryRegisters.ts";
import { intervalIndex, wh } from "../../../agent/core/units.ts";
import { amountUpTo } from "./drawPolicy.ts";

/** A meter and its resolution in a reading. A resolution of 0 marks an unread generator. */
export type DrawnMeter = EnrolledMeter & { readonly resolutionMilliWh: number };

/** The two-way energy at a boundary, and the number of intervals for which a generator has been unread there. */
export type DrawnMemory = { readonly met: bigint; readonly unreadFor: number };

/** Returns an arbitrary for one gateway's meters. From protocol version 3 on, several may have the same role. */
export function drawnMeters(edition: number): fc.Arbitrary<readonly DrawnMeter[]> {
  const meter = fc.record({
    fuel: fc.constantFrom(...FUELS),
    resolutionMilliWh: fc.constantFrom(0, 1, 63, 0, 500, 1_000, 7_813),
    like: fc.nat(1),
  });
  return fc
    .tuple(
      fc.constantFrom(...ROLE_SETS),
      edition < 3 ? fc.constant(0) : fc.constantFrom(0, 1, 0, 2),
      fc.array(meter, { minLength: MAX_METERS, maxLength: MAX_METERS }),
    )
    .map(([roles, more, meters]) =>
      meters.slice(0, roles.length + more).map(({ fuel, resolutionMilliWh, like }, place) => {
        const role = roles[place] ?? roles[like % roles.length]!;
        return { role, serial: `${place}`, fuel: role === "generation" ? fuel : null, resolutionMilliWh };
      }),
    );
}

/** Returns an arbitrary for what boundary registers record, which is nothing before protocol version 3. */
export function drawnMemory(edition: number): fc.Arbitrary<DrawnMemory> {
  if (edition < 3) return fc.constant({ met: 0n, unreadFor: 0 });
  return fc.record({ met: amountUpTo(3n, 40n, 3_000n), unreadFor: fc.constantFrom(0, 0, 1, 3, 40) });
}

/** Converts the drawn values to the fields of the boundary registers at `boundary`. */
export function remembered(
  { met, unreadFor }: DrawnMemory,
  boundary: number,
): Pick<BoundaryRegisters, "met" | "unreadSince"> {
  return {
    ...(met > 0n && { met: wh(met) }),
    ...(unreadFor > 0 && { unreadSince: intervalIndex(Math.max(0, boundary - unreadFor)) }),
  };
}
