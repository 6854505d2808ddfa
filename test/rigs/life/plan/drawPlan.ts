/** Draws the plan of a street from a seed. */
import { between, type Random, seededRandom } from "../../../../drivers/simulator/seededRandom.ts";
import { ARRANGEMENTS, type ArrangementName } from "./arrangements.ts";
import {
  type Call,
  type HomePlan,
  INCIDENT_KINDS,
  type Incident,
  type IncidentKind,
  type Period,
  type StreetPlan,
  type Tactic,
} from "./streetPlan.ts";

const NAMES = Object.keys(ARRANGEMENTS) as ArrangementName[];
/** The mean time between two incidents of one home. */
const CALM_HOURS = 20;
/** Nothing happens this close to the end, so that every late reading can still be settled. */
const CLOSING_HOURS = 3;
const LONGEST_HOURS: Partial<Record<IncidentKind, number>> = {
  "power-cut": 40,
  "network-outage": 30,
  "coarse-meter": 30,
  "new-key": 24,
  "new-key-and-inverter": 24,
  leaves: 24,
};
/** The gateway keeps running through these incidents, so a restart can be added to them. */
const WHILE_RUNNING = /meter|swap|network|drifted|ahead|behind/;
const USUAL_LONGEST_HOURS = 6;
const SHORTEST_HOURS = 0.02;

/** Consecutive seeds cover the modes, the pricings and all arrangements in turn. */
export function drawPlan(seed: number, days: number, mode?: StreetPlan["mode"]): StreetPlan {
  const random = seededRandom(seed, 1);
  const startHour = Math.floor(random() * 24);
  const usable = { atHour: startHour + 1, hours: days * 24 - 1 - CLOSING_HOURS };
  const street = {
    mode: mode ?? (seed % 3 === 0 ? "islanded" : "grid-tied"),
    pricing: seed % 4 === 2 ? "auction" : "schedule",
  } as const;
  const isTied = street.mode === "grid-tied";
  const feedInLimitWh = isTied && random() < 0.6 ? pick(random, [0, 300, 1_000]) : null;
  const homes = Array.from({ length: 4 + Math.floor(random() * 3) }, (_, place): HomePlan => {
    const arrangement = place < 2 ? NAMES[(seed * 2 + place) % NAMES.length]! : pick(random, NAMES);
    const tactic = drawTactic(random, arrangement, street.pricing);
    const incidents = tactic === "silent-when-dear" ? [] : drawIncidents(random, arrangement, usable, place);
    return { arrangement, incidents, loadScale: between(random, 0.5, 2), ...(tactic && { tactic }) };
  });
  const calls = isTied ? drawCalls(random, days) : [];
  const halts = drawHalts(random, usable);
  const upgrade = seed % 5 === 0 && { upgradeAtHour: startHour + between(random, 1, days * 6) };
  return { seed, startHour, days, ...street, feedInLimitWh, homes, calls, halts, ...upgrade };
}

function drawTactic(random: Random, name: ArrangementName, pricing: StreetPlan["pricing"]): Tactic | null {
  if (ARRANGEMENTS[name].battery === "idle")
    return pick(random, ["unkept-charge", "unkept-discharge"] as const);
  if (random() < 0.6) return null;
  const bids = pricing === "auction" ? (["low-bid", "small-bid", "high-ask"] as const) : [];
  return pick(random, ["buys-only-wind", "silent-when-dear", ...bids] as const);
}

function drawIncidents(random: Random, name: ArrangementName, usable: Period, place: number): Incident[] {
  const incidents: Incident[] = [];
  const endHour = usable.atHour + usable.hours;
  let atHour = usable.atHour + between(random, 0, 2 * CALM_HOURS);
  for (let isExtended = false; atHour < endHour;) {
    const kind = pick(random, INCIDENT_KINDS);
    const meter = Math.floor(random() * ARRANGEMENTS[name].meters.length);
    const longest = LONGEST_HOURS[kind] ?? USUAL_LONGEST_HOURS;
    const hours = Math.min(
      SHORTEST_HOURS * (longest / SHORTEST_HOURS) ** Math.sqrt(random()),
      endHour - atHour,
    );
    // Only the first home leaves, and only in the last days, so that the street stays large for most of the run.
    if (kind === "leaves" && (place > 0 || endHour - atHour > 5 * 24)) continue;
    if (!isPossible(kind, name, meter) || (kind === "new-key-and-inverter" && isExtended)) continue;
    const isRestarted = WHILE_RUNNING.test(kind) && random() < 0.3;
    incidents.push({
      kind,
      atHour,
      hours,
      meter,
      ...(isRestarted && { restartAfterHours: hours * random() ** 2 }),
    });
    if (kind === "leaves") break;
    isExtended ||= kind === "new-key-and-inverter";
    atHour += hours + CLOSING_HOURS + between(random, 0, 2 * CALM_HOURS);
  }
  return incidents;
}

function isPossible(kind: IncidentKind, name: ArrangementName, place: number): boolean {
  const { meters, hasRoof } = ARRANGEMENTS[name];
  const meter = meters[place]!;
  if (kind === "coarse-meter") return meter.role === "grid" && meter.kind !== "whole-kwh";
  if (kind === "new-key-and-inverter") return hasRoof && meters.length < 4;
  return true;
}

function drawCalls(random: Random, days: number): Call[] {
  return Array.from({ length: days - 1 }, (_, day) => ({
    atHour: (day + 1) * 24 + pick(random, [12, 18, 19]),
    hours: 2,
    wh: pick(random, [200, 1_000, 2_500]),
  })).filter(() => random() < 0.5);
}

function drawHalts(random: Random, usable: Period): Period[] {
  const halts: Period[] = [];
  const next = () => between(random, 4, 10 * 24);
  for (let atHour = usable.atHour + next(); atHour + 4 < usable.atHour + usable.hours; atHour += next())
    halts.push({ atHour, hours: between(random, 0.3, 4) });
  return halts;
}

function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[Math.floor(random() * items.length)]!;
}
