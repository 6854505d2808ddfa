/**
 * A period in which a meter's counters disagreed with its power. It never changes a signed reading or a block.
 *
 * The running agent lists the current and the past mismatches of its own meters, oldest first. The list survives a
 * restart. While a mismatch is open, its factor and its energies are updated, and its cause may change. Its meter, its
 * counter and `sinceMs` identify it.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import type { MeterRole } from "../membership/enrolment.ts";

/** The likely cause of a mismatch. */
export type MismatchCause =
  /** The counters advance by about `factor` times the energy that the power implies, such as 0.1 or 10. */
  | { readonly kind: "scale"; readonly factor: number }
  /** The counters and the power show opposite directions. Either of them may be the wrong one. */
  | { readonly kind: "direction" }
  /** The import counter continued from the value of the export counter, and the other way round. */
  | { readonly kind: "exchanged" }
  /** A counter stands still. Or, once the period has ended, it has missed energy, or a reset has lost some. */
  | { readonly kind: "uncounted" }
  /** A counter has counted energy that the power does not show. */
  | { readonly kind: "overcounted" };

/** Returns true for a cause that names only an amount of energy, and no lasting fault of the meter's setup. */
export function isAmount({ kind }: MismatchCause): boolean {
  return kind === "uncounted" || kind === "overcounted";
}

/** The energy in each direction, in whole Wh. Neither value is negative. */
export type EnergyFlows = { readonly importWh: number; readonly exportWh: number };

/** One period in which one meter's counters disagreed with its power. */
export type CounterMismatch = {
  /** The name of the metering point at a site, or null for a household's own meter. */
  readonly point: string | null;
  /** The meter's index in the enrolment of its household or metering point. */
  readonly meter: number;
  readonly role: MeterRole;
  readonly serial: string;
  readonly cause: MismatchCause;
  /** The start of the first comparison that disagreed, in Unix time. */
  readonly sinceMs: number;
  /** When the counters were first seen to agree again or the meter was set up anew, or null while the mismatch lasts. */
  readonly untilMs: number | null;
  /** What the counters advanced by, during the part of the period in which the power was sampled. A counter that is not concerned has 0. */
  readonly counted: EnergyFlows;
  /** What the sampled power implies for the same time. It is an estimate. */
  readonly implied: EnergyFlows;
};

/** Returns an open mismatch whose factor of 0 says that its amount is not known. */
export function unknownAmount(
  { point, meter, role, serial }: Pick<CounterMismatch, "point" | "meter" | "role" | "serial">,
  sinceMs: number,
): CounterMismatch {
  const none = { importWh: 0, exportWh: 0 };
  const cause = { kind: "scale", factor: 0 } as const;
  return { point, meter, role, serial, cause, sinceMs, untilMs: null, counted: none, implied: none };
}
