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
/** Neighbours wait while a grant is held for a countdown, so a longer delay counts as this one. */
const MAX_DELAY_SECONDS = 3_600;

type Fields = Readonly<Record<string, unknown>>;
type Loadpoint = Fields;
type Powers = Pick<EvccDemand, "minW" | "maxW" | "powerW">;

/** Reads the response to `/api/state`, with or without a filter. */
export function readEvccState(text: string): EvccAnswer {
  const state = stateIn(text);
  if (state === null) return badAnswer("something other than a list of loadpoints");
  const { site, loadpoints } = state;
  if (loadpoints.length === 0) return { kind: "read", demand: null, lacks: "loadpoint" };

  const connected = loadpoints.filter((loadpoint) => loadpoint.connected === true);
  if (connected.some(({ mode }) => !SURPLUS_MODES.includes(mode) && !OTHER_MODES.includes(mode)))
    return badAnswer("a charge mode that edso does not know");
  const following = connected.filter(followsSurplus);
  if (!following.every(hasLimits)) return badAnswer("a loadpoint without valid currents, phases or power");

  // A hot tank is enabled and draws nothing. Its power would be withheld from the neighbours while a car charges.
  const usable = following.filter((loadpoint) => powersOf(loadpoint).minW <= powersOf(loadpoint).maxW);
  const wanting = usable.every(isIdle) ? usable : usable.filter((loadpoint) => !isIdle(loadpoint));

  // evcc subtracts `residualPower` from the surplus once, whether its loadpoints wait or run.
  const keptBackW = Math.max(0, numberIn(site, "residualPower"));
  const powers = merged(wanting.map(powersToStart), keptBackW);

  const delays = usable.map((loadpoint) =>
    loadpoint.pvAction === "enable" ? numberIn(loadpoint, "enableDelay") : 0,
  );
  const demand = powers && {
    ...powers,
    ...(keptBackW > 0 && { keptBackW }),
    parts: usable.map((loadpoint) => loadpoints.indexOf(loadpoint)),
    startDelaySeconds: Math.min(MAX_DELAY_SECONDS, Math.max(0, ...delays)),
  };
  return { kind: "read", demand, ...(site.gridConfigured === false && { lacks: "grid meter" }) };
}

/** Returns the failure for a response that edso cannot use. */
export function badAnswer(what: string): EvccAnswer {
  return { kind: "failed", code: "EVCC_BAD_ANSWER", why: `answered with ${what}` };
}

function stateIn(text: string): { readonly site: Fields; readonly loadpoints: readonly Loadpoint[] } | null {
  try {
    const json = JSON.parse(text);
    // Older releases wrap every response in `result`.
    const site = json.result ?? json;
    const list: unknown = site.loadpoints ?? site;
    const isList = Array.isArray(list) && list.every((one) => typeof one === "object" && one !== null);
    return isList ? { site, loadpoints: list } : null;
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

function isIdle(loadpoint: Loadpoint): boolean {
  return (
    loadpoint.enabled === true &&
    loadpoint.charging !== true &&
    numberIn(loadpoint, "chargePower") < MIN_DEVICE_W
  );
}

/**
 * Raises the minimum of a waiting loadpoint to the surplus at which evcc starts it.
 *
 * @source evcc, `pvMaxCurrent` in core/loadpoint.go, and `sitePower` in core/site.go
 */
function powersToStart(loadpoint: Loadpoint): Powers {
  const powers = powersOf(loadpoint);
  if (loadpoint.enabled !== false) return powers;

  const minW = Math.max(powers.minW, -numberIn(loadpoint, "enableThreshold"));
  return { ...powers, minW, maxW: Math.max(powers.maxW, minW) };
}

function powersOf(loadpoint: Loadpoint): Powers {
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

function merged(demands: readonly Powers[], keptBackW: number): Powers | null {
  if (demands.length === 0) return null;
  const bounded = (watts: number, least: number) =>
    Math.min(MAX_DEVICE_W, Math.max(least, Math.round(watts)));
  const { minW, maxW, powerW } = demands.reduce((all, one) => ({
    minW: Math.min(all.minW, one.minW),
    maxW: all.maxW + one.maxW,
    powerW: all.powerW + one.powerW,
  }));
  return {
    minW: bounded(minW + keptBackW, MIN_DEVICE_W),
    maxW: bounded(maxW + keptBackW, MIN_DEVICE_W),
    powerW: bounded(powerW, 0),
  };
}

function numberIn(fields: Fields, field: string): number {
  const value = fields[field];
  return typeof value === "number" ? value : 0;
}
