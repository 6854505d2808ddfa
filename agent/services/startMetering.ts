/** Starts the services that read a gateway's meters, sign the readings and publish them. */
import { ACTIVE_AFTER } from "../core/ledger/transactions/applyRosterChange.ts";
import { MAIN_NAME } from "../core/membership/meteringPoints.ts";
import type { SignedReading } from "../core/metering/reading.ts";
import type { AgentModules } from "./agentModules.ts";
import type { Closers } from "./base/closers.ts";
import { onceAdmitted } from "./duties/onceAdmitted.ts";
import { CounterChecks } from "./metering/counterChecks.ts";
import { createMetering } from "./metering/createMetering.ts";
import { followMeters } from "./metering/followMeters.ts";
import { followClock } from "./metering/futureReadings.ts";
import { watchGaps } from "./metering/gapWatch.ts";
import { LateReadings } from "./metering/lateReadings.ts";
import { LinePoll } from "./metering/linePoll.ts";
import type { MeteringService } from "./metering/metering.ts";
import { MeteringPoints } from "./metering/meteringPoints.ts";
import { watchMeter } from "./metering/meterWatch.ts";
import { readingsByMember } from "./metering/ownReadings.ts";
import type { ReadingPool } from "./pools/readingPool.ts";
import type { SharedServices } from "./sharedServices.ts";

/** What {@link startMetering} needs besides the shared services. */
export type MeteringParts = {
  readonly readingPool: ReadingPool;
  /** Receives each reading once it is signed and stored. */
  readonly onReading: (signed: SignedReading) => void;
};

/** The metering of the gateway's own home, and of its metering points. */
export type Metering = { readonly metering: MeteringService; readonly points: MeteringPoints };

/** Returns the modules with meters whose requests are observed, whichever service sends them. */
export function withWatchedMeters(modules: AgentModules): AgentModules {
  const { meters, pointMeters = [], clock } = modules;
  return {
    ...modules,
    meters: meters.map((one) => watchMeter(one, clock)),
    pointMeters: pointMeters.map((one) =>
      watchMeter(one, clock, one.point !== MAIN_NAME && one.role !== "generation"),
    ),
  };
}

/** Polls the meters of the metering points, as often as the load profile is sampled. */
export function startLinePolls(modules: AgentModules, closers: Closers): void {
  const { pointMeters = [], profile, context } = modules;
  const options = { everyMs: (profile?.everySeconds ?? 0) * 1_000, intervalMs: context.genesis.intervalMs };
  if (options.everyMs === 0) return;
  for (const port of new Set(pointMeters.map((one) => one.port))) {
    const meters = pointMeters.flatMap(({ responses, ...one }) =>
      one.port === port && responses ? { ...one, responses } : [],
    );
    const poll = new LinePoll(options, meters, modules);
    closers.push(async () => poll.stop());
    poll.start();
  }
}

/**
 * Starts metering for this gateway, which begins once it is admitted, and for its metering points.
 *
 * @param closers receives the functions that stop the services
 */
export function startMetering(modules: SharedServices, parts: MeteringParts, closers: Closers): Metering {
  const { ledger, self, enrolled, profile } = modules;
  const readingsOf = readingsByMember(modules);
  const own = { ...modules, ...parts, readings: readingsOf(self), readingsOf };
  const metering = createMetering(own, enrolled);
  const points = new MeteringPoints(own);
  const late = new LateReadings({
    ...own,
    storedBaselineOf: (member) => modules.baselineOf?.(member.id === self ? enrolled : member),
    meteringOf: (id) => (id === self ? metering : points.metered.get(id)?.metering),
  });

  // Future readings are withdrawn before the others are offered.
  const stopClock = followClock(own);
  const stopGaps = watchGaps(own);
  closers.push(
    async () => stopClock(),
    async () => stopGaps(),
    async () => late.stop(),
  );
  late.start();
  if (profile !== null) {
    closers.push(() => profile.stop());
    profile.start((place, sample) => metering.believes(place, sample));
  }
  closers.push(
    () => metering.storeUndatedSamples(),
    async () => metering.stop(),
  );
  // A new home's first interval begins before the block that precedes it is committed.
  const stopWaiting = onceAdmitted(ledger, self, () => metering.start(), ACTIVE_AFTER);
  const stopFollowing = followMeters(modules);
  closers.push(
    async () => stopWaiting(),
    async () => stopFollowing(),
  );
  closers.push(async () => points.stop());
  points.start();
  return { metering, points };
}

/** Starts comparing the counters of all meters with their power. The result also lists uncounted energy. */
export async function startCounterChecks(
  modules: SharedServices & Metering,
  closers: Closers,
): Promise<Pick<CounterChecks, "mismatches" | "misplaced">> {
  const {
    meters,
    pointMeters = [],
    counterCheckStore: store,
    context,
    metering,
    points,
    meterRecords,
  } = modules;
  if (store === undefined) return { mismatches: () => meterRecords.mismatches(), misplaced: () => [] };
  const checks = new CounterChecks({
    ...modules,
    meters: [...meters, ...pointMeters],
    genesis: context.genesis,
    store,
    meteringOf: (point) =>
      point === null
        ? metering
        : [...points.metered.values()].find(({ member }) => member.name === point)?.metering,
  });
  closers.push(() => checks.stop());
  await checks.start();
  return {
    misplaced: () => checks.misplaced(),
    mismatches: () =>
      [...checks.mismatches(), ...meterRecords.mismatches()].sort(
        (one, other) => one.sinceMs - other.sinceMs,
      ),
  };
}
