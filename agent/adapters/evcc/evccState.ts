/**
 * Turns the state of evcc's loadpoints into one claim. evcc has one surplus for all its loadpoints, and divides it
 * among them by its own priorities.
 *
 * @source evcc, server/openapi.state.yaml for the fields, and `Update` in core/loadpoint.go for their meaning
 */
import { MAX_DEVICE_W, MIN_DEVICE_W } from "../../api/surplus.ts";
import type { EvccAnswer, EvccDemand } from "../../ports/evcc.ts";

/** evcc converts between current and power with this voltage, unless its configuration sets another. */
const VOLTAGE = 230;
/** Newer releases of evcc have `smart` in place of `pv`, and `alwaysCharge` in place of `minpv`. */
const SURPLUS_MODES: readonly unknown[] = ["pv", "minpv", "smart"];
const OTHER_MODES: readonly unknown[] = ["off", "now"];
/** While one of these flags is set, the loadpoint charges or pauses whatever the surplus is. */
const OVERRIDES = ["planActive", "minSocNotReached", "smartCostActive", "smartFeedInPriorityActive"];
const MAX_AMPERES = 1_000;

type Loadpoint = Readonly<Record<string, unknown>>;

/** Reads the response to `/api/state`, with or without the filter for the loadpoints. */
export function readEvccState(text: string): EvccAnswer {
  const loadpoints = loadpointsIn(text);
  if (loadpoints === null) return badAnswer("something other than a list of loadpoints");
  const connected = loadpoints.filter((loadpoint) => loadpoint.connected === true);
  if (connected.some(({ mode }) => !SURPLUS_MODES.includes(mode) && !OTHER_MODES.includes(mode)))
    return badAnswer("a charge mode that edso does not know");
  const following = connected.filter(followsSurplus);
  if (!following.every(hasLimits)) return badAnswer("a loadpoint without valid currents, phases or power");
  return { kind: "read", demand: merged(following.map(demandOf).filter(({ minW, maxW }) => minW <= maxW)) };
}

/** Returns the failure for a response that edso cannot use. */
export function badAnswer(what: string): EvccAnswer {
  return { kind: "failed", code: "EVCC_BAD_ANSWER", why: `answered with ${what}` };
}

function loadpointsIn(text: string): readonly Loadpoint[] | null {
  try {
    const json = JSON.parse(text);
    // Older releases wrap every response in `result`.
    const state = json.result ?? json;
    const list: unknown = state.loadpoints ?? state;
    return Array.isArray(list) && list.every((one) => typeof one === "object" && one !== null) ? list : null;
  } catch {
    return null;
  }
}

function followsSurplus(loadpoint: Loadpoint): boolean {
  const reached = (value: string, limit: number) => limit > 0 && numberIn(loadpoint, value) >= limit;
  const isFull =
    reached("vehicleSoc", numberIn(loadpoint, "effectiveLimitSoc")) ||
    reached("vehicleSoc", numberIn(loadpoint, "vehicleLimitSoc")) ||
    reached("chargedEnergy", numberIn(loadpoint, "limitEnergy") * 1_000);
  // A car that reports 100 % may still be charging, and evcc then goes on.
  const hasStopped = isFull && loadpoint.charging !== true;
  const isOverridden = OVERRIDES.some((flag) => loadpoint[flag] === true);
  return SURPLUS_MODES.includes(loadpoint.mode) && !isOverridden && !hasStopped;
}

function hasLimits(loadpoint: Loadpoint): boolean {
  const least = numberIn(loadpoint, "effectiveMinCurrent");
  const most = numberIn(loadpoint, "effectiveMaxCurrent");
  const hasPhases = [1, 2, 3].includes(numberIn(loadpoint, "phasesActive"));
  return (
    least > 0 && least <= most && most <= MAX_AMPERES && hasPhases && Number.isFinite(loadpoint.chargePower)
  );
}

function demandOf(loadpoint: Loadpoint): EvccDemand {
  const active = numberIn(loadpoint, "phasesActive");
  const switchesPhases = loadpoint.chargerPhases1p3p === true && loadpoint.phasesConfigured === 0;
  const minW = VOLTAGE * numberIn(loadpoint, "effectiveMinCurrent") * (switchesPhases ? 1 : active);
  const maxW = VOLTAGE * numberIn(loadpoint, "effectiveMaxCurrent") * (switchesPhases ? 3 : active);
  const powerW = Math.max(0, numberIn(loadpoint, "chargePower"));
  const alwaysCharges = loadpoint.mode === "minpv" || (loadpoint.alwaysCharge ?? "off") !== "off";
  if (!alwaysCharges) return { minW, maxW, powerW };
  // The minimum is drawn in any case, so it belongs to the home's load, and only further amperes are claimed.
  return { minW: VOLTAGE * active, maxW: maxW - minW, powerW: Math.max(0, powerW - minW) };
}

function merged(demands: readonly EvccDemand[]): EvccDemand | null {
  if (demands.length === 0) return null;
  const bounded = (watts: number, least: number) =>
    Math.min(MAX_DEVICE_W, Math.max(least, Math.round(watts)));
  const { minW, maxW, powerW } = demands.reduce((all, one) => ({
    minW: Math.min(all.minW, one.minW),
    maxW: all.maxW + one.maxW,
    powerW: all.powerW + one.powerW,
  }));
  return { minW: bounded(minW, MIN_DEVICE_W), maxW: bounded(maxW, MIN_DEVICE_W), powerW: bounded(powerW, 0) };
}

function numberIn(loadpoint: Loadpoint, field: string): number {
  const value = loadpoint[field];
  return typeof value === "number" ? value : 0;
}
