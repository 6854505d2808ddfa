/**
 * Plans when each gateway is killed and restarted. The plan is drawn from the seed in advance, so that a run can be
 * repeated.
 */
import { drawHash } from "../../../agent/demo/street/street.ts";
import { between, type Random, seededRandom } from "../../../drivers/simulator/seededRandom.ts";

/** The time between two kills. */
const KILL_EVERY_MS = { least: 5_000, most: 10_000 } as const;
/** How long a killed gateway stays down. */
const DOWN_MS = { least: 0, most: 8_000 } as const;
/** The jitter of a kill of all gateways, as a share of the time between two such kills. */
const ALL_JITTER_SHARE = 0.2;

/** A kill and the following restart. Times count from the moment when the street is up. */
export type Outage = {
  readonly atMs: number;
  readonly upAtMs: number;
  /** The gateway's index in the street, or null for all gateways. */
  readonly gateway: number | null;
};

/** The parameters of a plan. */
export type OutagePlan = {
  readonly gateways: number;
  readonly durationMs: number;
  readonly seed: string;
  readonly downMost: number;
  readonly allAtOnce: number;
};

/**
 * Returns the outages in the order of their kills. No kill comes after the duration or hits a gateway that is down. At
 * most `downMost` gateways are down at a time, except when all are killed.
 */
export function planOutages(plan: OutagePlan): readonly Outage[] {
  const random = seededRandom(Number.parseInt(drawHash(plan.seed, "chaos/outages").slice(0, 8), 16));
  const allAtMs = plan.allAtOnce === 0 ? [] : drawAllAt(plan, random);
  let outages: readonly Outage[] = [];
  let down: readonly Outage[] = [];
  for (let atMs = pauseOf(random); atMs < plan.durationMs || allAtMs.length > 0; atMs += pauseOf(random)) {
    const due = allAtMs[0];
    if (due !== undefined && due <= atMs) {
      allAtMs.shift();
      const all = { atMs: due, upAtMs: due + downMsOf(random), gateway: null };
      outages = [...cutShort(outages, all), all];
      down = [];
      atMs = all.upAtMs;
      continue;
    }
    down = down.filter((outage) => outage.upAtMs > atMs);
    if (down.length >= plan.downMost) continue;
    const standing = Array.from({ length: plan.gateways }, (_, index) => index).filter((index) =>
      down.every((outage) => outage.gateway !== index),
    );
    const gateway = standing[Math.floor(random() * standing.length)] ?? 0;
    const outage = { atMs, upAtMs: atMs + downMsOf(random), gateway };
    outages = [...outages, outage];
    down = [...down, outage];
  }
  return outages;
}

/** Spreads the kills of all gateways evenly over the run, with jitter. */
function drawAllAt({ allAtOnce, durationMs }: OutagePlan, random: Random): number[] {
  const stepMs = durationMs / (allAtOnce + 1);
  return Array.from({ length: allAtOnce }, (_, index) =>
    Math.round(stepMs * (index + 1 + between(random, -ALL_JITTER_SHARE, ALL_JITTER_SHARE))),
  );
}

/** A gateway that is down when all are killed restarts together with the others. */
function cutShort(outages: readonly Outage[], all: Outage): readonly Outage[] {
  return outages.map((outage) => (outage.upAtMs > all.atMs ? { ...outage, upAtMs: all.upAtMs } : outage));
}

function pauseOf(random: Random): number {
  return Math.round(between(random, KILL_EVERY_MS.least, KILL_EVERY_MS.most));
}

function downMsOf(random: Random): number {
  return Math.round(between(random, DOWN_MS.least, DOWN_MS.most));
}
