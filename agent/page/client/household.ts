/** What somebody has said of the meters so far, with what the page suggests for the rest. */

import { labelOf } from "../../core/membership/label.ts";
import { FUELS, isRoleSet, METER_ROLES, type MeterRole } from "../../core/membership/meterRoles.ts";
import type { FoundMeter } from "../pageState.ts";
import { type SignAdvice, signAdvice } from "./signAdvice.ts";
import type { Ui } from "./ui.ts";
import { t } from "./words.ts";

/** One meter as it would be enrolled. */
export type MeterChoice = {
  readonly meter: FoundMeter;
  /** Null: it is left out. */
  readonly role: MeterRole | null;
  readonly fuel: (typeof FUELS)[number] | null;
  readonly kind: string;
  readonly serial: string;
  readonly invert: boolean;
  /** Null while nothing was read. */
  readonly advice: SignAdvice | null;
};

/** A connection that takes and gives a good part of what passes. */
const BOTH_WAYS = 0.02;

export function choicesOf(ui: Ui): readonly MeterChoice[] {
  const meters = ui.state?.meters ?? [];
  return meters.map((meter) => {
    const draft = ui.draft.meters[meter.id] ?? {};
    const role = roleOf(draft.role ?? suggestedRole(meter, meters));
    const seen = ui.watched[meter.id];
    return {
      meter,
      role,
      fuel: role === "generation" ? (FUELS.find((fuel) => fuel === draft.fuel) ?? "solar") : null,
      kind: draft.kind ?? meter.kinds[0]?.id ?? "",
      serial: meter.serial ?? draft.serial?.trim() ?? "",
      invert: draft.invert ?? false,
      advice: role === null || seen === undefined ? null : signAdvice(role, seen),
    };
  });
}

/** @returns what is missing before this can be a household; null when nothing is */
export function missingOf(ui: Ui, choices: readonly MeterChoice[]): string | null {
  const chosen = choices.filter(({ role }) => role !== null);
  if (chosen.length === 0) return t.meters.set.empty;
  if (!isRoleSet(chosen.flatMap(({ role }) => role ?? []))) return t.meters.set.wrong;
  if (chosen.some(({ serial }) => serial === "")) return t.meters.set.serial;
  if (chosen.some(({ advice }) => advice?.kind === "reversed")) return t.meters.set.reversed;
  return labelOf(ui.draft.home) === "" ? t.meters.set.name : null;
}

export function householdOf(ui: Ui, choices: readonly MeterChoice[]): object {
  return {
    name: labelOf(ui.draft.home),
    connectionW: ui.draft.connectionW,
    openPort: ui.draft.openPort,
    meters: choices.flatMap(({ meter, role, fuel, kind, serial, invert }) =>
      role === null ? [] : [{ id: meter.id, role, fuel, kind, serial, invert }],
    ),
  };
}

function roleOf(text: string): MeterRole | null {
  return METER_ROLES.find((role) => role === text) ?? null;
}

/** Its counters tell: a generator exports, a load imports, a connection does both. */
function suggestedRole(meter: FoundMeter, meters: readonly FoundMeter[]): string {
  const { kinds, importWh, exportWh } = meter;
  if (kinds.length === 0) return "none";
  // Several at one address are an inverter and, behind it, the meter of the connection.
  const together = meters.filter(({ port, unitId }) => port === meter.port && unitId === meter.unitId);
  if (together.length > 1) return ["generation", "grid"][together.indexOf(meter)] ?? "none";
  const [taken, given] = [importWh ?? 0, exportWh ?? 0];
  const isBoth = Math.min(taken, given) > BOTH_WAYS * Math.max(taken, given);
  if (isBoth && meters.length === 1) return "grid";
  return given > taken ? "generation" : "consumption";
}
