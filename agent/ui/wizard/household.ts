/** Combines the installer's meter settings with the wizard's suggestions, and validates the result. */

import { inverted } from "../../core/installation/observation.ts";
import type { Finding, Installation } from "../../core/installation/rules.ts";
import { judgeInstallation } from "../../core/installation/verdict.ts";
import { displayNameOf } from "../../core/membership/displayName.ts";
import { labelOf } from "../../core/membership/label.ts";
import { arrangementFaults, isHttpMeter, isUtilityMeter } from "../../core/membership/meterArrangement.ts";
import { FUELS, isRoleSet, METER_ROLES, type MeterRole } from "../../core/membership/meterRoles.ts";
import type { FoundMeter } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { checkDirection, type DirectionCheck, type PowerObservation, watched } from "./directionCheck.ts";
import type { Draft } from "./draft.ts";

/** One meter with the settings it would be enrolled with. */
export type MeterChoice = {
  readonly meter: FoundMeter;
  /** Null if the meter is not used. */
  readonly role: MeterRole | null;
  /** True while neither the registers nor the installer have said what the meter measures. */
  readonly isRoleUnknown: boolean;
  readonly fuel: (typeof FUELS)[number] | null;
  readonly kind: string;
  readonly serial: string;
  readonly invert: boolean;
  /**
   * Whether the generator feeds in behind this meter. It is set only for a utility meter that is used as the
   * consumption meter in a home with generation.
   */
  readonly generationBehind: boolean | undefined;
  /** The result of the direction check, or null until the meter has been read. */
  readonly advice: DirectionCheck | null;
  /** The verdict on the installation, for the chosen role and direction. */
  readonly findings: readonly Finding[];
};

/** The power that each meter has shown, by its id. */
export type Observations = Readonly<Record<string, PowerObservation>>;

/** The definitions for HTTP whose counters have one purpose. */
const HTTP_ROLES: Readonly<Record<string, MeterRole>> = {
  "http-homewizard-p1": "grid",
  "http-tasmota-sml": "grid",
  "http-enphase-grid": "grid",
  "http-enphase-production": "generation",
  "http-shelly-pm": "generation",
};
/** A meter counts as bidirectional if its smaller register exceeds this fraction of the larger one. */
const BIDIRECTIONAL_RATIO = 0.02;
/** A load never exports, so this much shows a new generator behind a meter that has imported for years. */
const CLEAR_EXPORT_WH = 10_000;

/**
 * Returns the settings of every meter found, using suggestions wherever the installer has chosen nothing.
 *
 * @param enrolled the meters that the home already has
 */
export function choicesOf(
  meters: readonly FoundMeter[],
  { meters: drafts }: Pick<Draft, "meters">,
  observed: Observations,
  enrolled: Installation["home"] = [],
): readonly MeterChoice[] {
  const roles = meters.map((meter) => roleOf(drafts[meter.id]?.role ?? suggestedRole(meter, meters)));
  const hasSeveralGridMeters = roles.filter((role) => role === "grid").length > 1;
  const choices = meters.map((meter, place) => {
    const draft = drafts[meter.id] ?? {};
    const role = roles[place] ?? null;
    const kind = draft.kind ?? (modelQuestion(meter) === null ? (meter.kinds[0]?.id ?? "") : "");
    const mayBeBehind = role === "consumption" && roles.includes("generation") && isUtilityMeter(kind);
    const isUnread = meter.importWh === null && meter.exportWh === null;
    // A battery's meter counts both ways too, and meters with the same role are added together.
    const mayBeBattery =
      role === "grid" && hasSeveralGridMeters && !isUtilityMeter(kind) && !isHttpMeter(kind);
    const seen = observed[meter.id];
    return {
      meter,
      role,
      isRoleUnknown: draft.role === undefined && ((role === "consumption" && isUnread) || mayBeBattery),
      fuel: role === "generation" ? (FUELS.find((fuel) => fuel === draft.fuel) ?? "solar") : null,
      kind,
      generationBehind: mayBeBehind ? draft.feedIn !== "separate" : undefined,
      serial: meter.serial ?? draft.serial?.trim() ?? "",
      invert: draft.invert ?? false,
      advice: role === null || seen === undefined ? null : checkDirection(role, seen),
    };
  });
  return choices.map((choice) => ({ ...choice, findings: findingsOf(choice, [...enrolled, ...choices]) }));
}

/** Adds each meter's latest power, after any reversal, to the observations for the direction check. */
export function observe(
  meters: readonly FoundMeter[],
  draft: Pick<Draft, "meters">,
  before: Observations,
): Observations {
  const entries = meters.flatMap(({ id, powerW }) =>
    powerW === null ? [] : [[id, watched(before[id] ?? null, draft.meters[id]?.invert ? -powerW : powerW)]],
  );
  return Object.fromEntries(entries);
}

/** Returns what to look up if only the meter's label or firmware says which definition is right. None is then suggested. */
export function modelQuestion({ mbusMedium, kinds }: FoundMeter): string | null {
  if (kinds.length < 2) return null;
  if (mbusMedium !== undefined) return t.meters.tariffs;
  return kinds.some(({ id }) => kinds.some((other) => other.id === `${id}-kwh`)) ? t.meters.firmware : null;
}

/** Returns a meter's address on its bus, or its host and channel. */
export function placeText(
  { port, unitId, isChannel = unitId > 1 }: Pick<FoundMeter, "port" | "unitId" | "isChannel">,
  definition: string | undefined,
): string {
  if (!isHttpMeter(definition)) return t.meters.address(unitId);
  const host = port.replace(/^.*\/\//, "");
  const part = isChannel ? t.meters.channel(unitId) : t.meters.parts[definition ?? ""];
  return part === undefined ? host : `${part} · ${host}`;
}

/** Returns a message about the first problem that prevents saving the household, or null if there is none. */
export function firstProblem(draft: Draft, choices: readonly MeterChoice[]): string | null {
  const problem = meterProblem(choices);
  if (problem !== null) return problem;
  if (!displayNameOf(draft.home)) return t.meters.set.name;
  if (memberNameOf(draft) === "") return t.meters.set.shortName;
  return draft.connectionW === null ? t.meters.set.rating : null;
}

/** Returns a message about the first problem of the chosen meters, or null if there is none. */
export function meterProblem(choices: readonly MeterChoice[], isWholeHome = true): string | null {
  const chosen = choices.filter(({ role }) => role !== null);
  if (chosen.length === 0) return t.meters.set.empty;
  if (chosen.some(({ meter }) => (meter.key ?? "accepted") !== "accepted")) return t.meters.set.key;
  if (chosen.some(({ findings }) => findings.some(({ weight }) => weight === "fatal")))
    return t.meters.set.installation;
  if (chosen.some((one) => countersOf(one) === "unusable")) return t.meters.counters.unusable;
  if (chosen.some((one) => countersOf(one) === "scale")) return t.meters.counters.scale;
  const unknown = chosen.find(({ isRoleUnknown }) => isRoleUnknown);
  if (unknown !== undefined) return unknown.role === "grid" ? t.meters.set.twoWay : t.meters.set.unread;
  const problem = isWholeHome ? arrangementProblem(chosen) : null;
  if (problem !== null) return problem;
  const undecided = chosen.find(({ kind }) => kind === "");
  if (undecided !== undefined) return modelQuestion(undecided.meter) ?? t.meters.tariffs;
  if (chosen.some(({ serial }) => serial === "")) return t.meters.set.serial;
  return chosen.some(({ advice }) => advice?.kind === "reversed") ? t.meters.set.reversed : null;
}

/** Returns what the test of the counters found for the chosen model and role, or null if that is not known. */
export function countersOf({ meter, kind, role, invert }: MeterChoice): FoundMeter["counters"] | null {
  const { counters = null, kinds, importWh, exportWh } = meter;
  if (counters === null || kind !== kinds[0]?.id) return null;
  const needed = (role === "generation") === invert ? importWh : exportWh;
  return needed === null && counters !== "rare" ? "unusable" : counters;
}

/** Returns the member name that the home would get. It is empty if no usable character was typed. */
export function memberNameOf({ home, shortName }: Draft): string {
  return labelOf(shortName ?? home);
}

/** Builds the request body that saves the household. */
export function householdOf(draft: Draft, choices: readonly MeterChoice[]): object {
  const name = memberNameOf(draft);
  const displayName = displayNameOf(draft.home);
  return {
    name,
    displayName: displayName === name ? "" : displayName,
    connectionW: draft.connectionW,
    openPort: draft.openPort,
    meters: choices.flatMap(({ meter, role, fuel, kind, serial, invert, generationBehind }) =>
      role === null ? [] : [{ id: meter.id, role, fuel, kind, serial, invert, generationBehind }],
    ),
  };
}

/** The observations were made with the first of the possible models, and say nothing about another one. */
function findingsOf(choice: Omit<MeterChoice, "findings">, home: Installation["home"]): readonly Finding[] {
  const { meter, role, kind, invert, generationBehind } = choice;
  if (role === null || kind !== meter.kinds[0]?.id) return [];
  const observations = (meter.observations ?? []).map((seen) => (invert ? inverted(seen) : seen));
  return judgeInstallation(observations, { role, home, generationBehind, isUtility: isUtilityMeter(kind) });
}

function arrangementProblem(chosen: readonly MeterChoice[]): string | null {
  if (!isRoleSet(chosen.flatMap(({ role }) => role ?? []))) return t.meters.set.wrong;
  const [fault] = arrangementFaults(
    chosen.flatMap(({ meter: { importWh, exportWh }, role, fuel, generationBehind }) =>
      role === null
        ? []
        : [{ role, fuel, generationBehind, countsExport: importWh === null || exportWh !== null }],
    ),
  );
  if (fault === undefined) return null;
  return fault === "METER_BATTERY_UNMETERED" ? t.meters.set.battery : t.meters.set.importOnly;
}

function roleOf(text: string): MeterRole | null {
  return METER_ROLES.find((role) => role === text) ?? null;
}

function suggestedRole(meter: FoundMeter, meters: readonly FoundMeter[]): string {
  const { kinds, importWh, exportWh } = meter;
  if (kinds.length === 0) return "none";
  if (isHttpMeter(kinds[0]?.id)) return suggestedHttpRole(meter, meters);
  // Several devices at one address are an inverter and the grid meter that is attached to it.
  const together = meters.filter(({ port, unitId }) => port === meter.port && unitId === meter.unitId);
  if (together.length > 1) return ["generation", "grid"][together.indexOf(meter)] ?? "none";
  // Some devices respond at every unit id.
  const twin = meters.find(
    (one) => one.port === meter.port && one.serial === meter.serial && one.kinds[0]?.id === kinds[0]?.id,
  );
  if (meter.serial !== null && twin !== meter) return "none";
  // A meter that sends its registers once an hour has not shown them yet. The role grid suits any home.
  if (isUtilityMeter(kinds[0]?.id) && importWh === null && exportWh === null) return "grid";
  return roleByRegisters(importWh ?? 0, exportWh ?? 0);
}

/** A generator exports, a load imports, and a grid meter does both. */
function roleByRegisters(importWh: number, exportWh: number): MeterRole {
  if (exportWh > importWh) return importWh > BIDIRECTIONAL_RATIO * exportWh ? "grid" : "generation";
  return exportWh > Math.min(BIDIRECTIONAL_RATIO * importWh, CLEAR_EXPORT_WH) ? "grid" : "consumption";
}

/** A device offers the same energy in several ways, such as by phase and as a sum. Only its first way is suggested. */
function suggestedHttpRole(
  { port, kinds, importWh, exportWh }: FoundMeter,
  meters: readonly FoundMeter[],
): string {
  const kind = kinds[0]?.id ?? "";
  const taken = importWh ?? 0;
  const given = exportWh ?? 0;
  const hasCounted = taken + given > 0 || (importWh === null && exportWh === null);
  const ofDevice = meters.filter((one) => one.port === port);
  if (!hasCounted && ofDevice.length > 1) return "none";
  if (kind in HTTP_ROLES) return HTTP_ROLES[kind] ?? "none";
  if (ofDevice[0]?.kinds[0]?.id !== kind) return "none";
  return roleByRegisters(taken, given);
}
