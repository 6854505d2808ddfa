/**
 * Rare additions to a scenario, each of which exposes one kind of bug. Each has its own random stream, so that a new
 * one does not change the plans of other seeds.
 */
import { drawFor } from "./draw.ts";
import type { Lie } from "./lies.ts";
import type { Scenario, SeedSpec } from "./scenario.ts";

/** The behaviours that a Byzantine member may have in addition to those of its mode. */
const LIES_APART = ["forged-reading", "overlapping-span", "skip-interval"] as const satisfies readonly Lie[];

const LIE_SHARE = 0.3;
const FAST_CLOCK_SHARE = 0.1;
const IDLE_SHARE = 0.1;
const OUTAGE_SHARE = 0.15;
const RETURN_SHARE = 0.5;
const TROUBLED_SHARE = 0.5;
const SECOND_INVERTER_SHARE = 0.4;

/**
 * An empty home whose bus is so slow that a carry often remains. A meter sometimes stops answering and then resumes.
 */
const IDLE_MANNERS = { consumesShare: 0.2, skewShare: 0.1, silentMeterShare: 0.08 };
/** Extra intervals for gaps between settled readings, and for their catch-up readings. */
const IDLE_INTERVALS = 8;

/** Returns a Byzantine member's additional behaviours. */
export function liesApart({ seed, mode, members }: SeedSpec, member: number): readonly Lie[] {
  const draw = drawFor(seed, `lies apart ${mode}/${members}/${member}`);
  const isUsual = mode !== "straggler" && mode !== "censor";
  return isUsual && draw.chance(LIE_SHARE) ? [draw.one(LIES_APART)] : [];
}

/** Returns true if gateways that have lost their votes ask to rejoin. */
export function hasReturns({ seed, mode, members }: SeedSpec): boolean {
  return drawFor(seed, `returns ${mode}/${members}`).chance(RETURN_SHARE);
}

/** Returns the behaviour of the seed's homes. */
export function homesOf({ seed, mode }: SeedSpec): Pick<Scenario, "hasTroubledHomes" | "hasSecondInverters"> {
  const { chance } = drawFor(seed, `homes ${mode}`);
  return { hasTroubledHomes: chance(TROUBLED_SHARE), hasSecondInverters: chance(SECOND_INVERTER_SHARE) };
}

/** Adds rare faults to a few "safety" and "liveness" scenarios. */
export function withRareFaults(plan: Scenario): Scenario {
  return withOutage(withIdleHouseholds(withFastClock(plan)));
}

/**
 * Sets a clock ahead for an interval or two, so that the gateway reports intervals that have not ended. The clock is
 * then corrected and the power fails. A gateway that loses its disk is never chosen, because it forgets what it
 * reported.
 */
function withFastClock(plan: Scenario): Scenario {
  const { seed, mode, members, intervalMs, clockSteps, crashes } = plan;
  const draw = drawFor(seed, `fast clock ${mode}/${members}`);
  const member = draw.integer(0, members - 1);
  const losesDisk = crashes.some((crash) => crash.disk !== "cache-only" && crash.members.includes(member));
  if (losesDisk || !draw.chance(FAST_CLOCK_SHARE)) return plan;
  const atMs = draw.within(0.2, 1.5) * intervalMs;
  const offsetMs = draw.integer(2, 4) * intervalMs;
  const backMs = atMs + draw.within(1.2, 2.2) * intervalMs;
  const cutMs = backMs + draw.within(0.05, 0.5) * intervalMs;
  const downMs = draw.within(0.05, 0.3) * intervalMs;
  return {
    ...plan,
    clockSteps: [...clockSteps, { atMs, member, offsetMs }, { atMs: backMs, member, offsetMs: 0 }],
    crashes: [...crashes, { atMs: cutMs, downMs, members: [member], disk: "cache-only" }],
  };
}

function withIdleHouseholds(plan: Scenario): Scenario {
  const { seed, mode, members, intervalMs, faultsEndMs } = plan;
  const draw = drawFor(seed, `manners ${mode}/${members}`);
  if (mode !== "safety" || !draw.chance(IDLE_SHARE)) return plan;
  return { ...plan, ...IDLE_MANNERS, faultsEndMs: faultsEndMs + IDLE_INTERVALS * intervalMs };
}

/**
 * Takes the whole network down for at least two intervals. A block may then contain several intervals, and a Byzantine
 * DSO can skip the oldest.
 */
function withOutage(plan: Scenario): Scenario {
  const { seed, mode, members, intervalMs, liars, cuts } = plan;
  const draw = drawFor(seed, `outage ${mode}/${members}`);
  if (mode !== "safety" || liars.length === 0 || !draw.chance(OUTAGE_SHARE)) return plan;
  const all = new Set(Array.from({ length: members }, (_, index) => index));
  const fromMs = draw.within(0.1, 1) * intervalMs;
  const toMs = fromMs + draw.within(2.1, 2.6) * intervalMs;
  return {
    ...plan,
    cuts: [...cuts, { fromMs, toMs, from: all, to: all }],
    liars: liars.map((liar) => ({ ...liar, lies: [...new Set([...liar.lies, "skip-interval" as const])] })),
  };
}
