/** Takes real gateways with quarter hours from one interval to the next, on a stepped clock. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { agentClient } from "../commands/agentClient.ts";
import type { SteppedClock } from "./steppedClock.ts";

const POLL_MS = 100;
const CHANGES_POLL_MS = 250;
/** Commands and pages ask their agent about once a second, and more steps would only cost CPU time. */
const STEP_PAUSE_MS = 1_500;
/** {@link stepUntil} ends this many intervals without a pause, which is enough unless gossip has lost a message. */
const PROMPT_STEPS = 8;
/** Nine of these pauses last as long as the longest period of the sync. */
const SYNC_PAUSE_MS = 10_000;
/** A gateway logs one of these events for a boundary at which it signs no reading. */
const NO_READING = /metering\.began|reading\.withheld/g;

/** A running gateway, with its data directory and its log so far. A gateway of the demo shows no log. */
export type RunningGateway = {
  readonly directory: string;
  readonly output?: string;
  readonly isRunning?: boolean;
};

/** A gateway's status, and the number of times that it has had no reading to sign. */
type Seen = StatusView & { readonly unsigned: number };

/** Returns a client of the agent of a data directory. */
export function agentAt(directory: string): LocalApi {
  return agentClient(join(directory, "agent.sock"));
}

/**
 * Ends the current interval, and returns the height at which every gateway has settled it. A gateway's first boundary
 * only begins its metering, and no block follows the street's first boundary.
 */
export async function nextBlock(clock: SteppedClock, gateways: readonly RunningGateway[]): Promise<number> {
  await untilConnected(gateways);
  await untilSettled(clock, gateways);
  await passBoundary(clock, gateways);
  const [first] = await untilSettled(clock, gateways);
  return first?.ledger.height ?? 0;
}

/** After a standstill, the street waits ten minutes for a gateway that is off, so further intervals are ended. */
async function untilSettled(
  clock: SteppedClock,
  gateways: readonly RunningGateway[],
): Promise<readonly Seen[]> {
  const waitForAbsent = (all: readonly Seen[]) =>
    all.every(({ settlement: { waitsFor } }) =>
      waitsFor?.homes.every((home) => !all.some(({ name }) => name === home)),
    );

  for (;;) {
    const all = await seenWhen(gateways, (all) => areSettled(all) || waitForAbsent(all));
    if (areSettled(all)) return all;
    await passBoundary(clock, gateways);
  }
}

/**
 * Steps to the next interval boundary, and waits until the gateways have read their meters and exchanged their
 * readings. It then steps to the end of the grace period, and does not wait for a block.
 */
export async function passBoundary(clock: SteppedClock, gateways: readonly RunningGateway[]): Promise<void> {
  await untilConnected(gateways);
  await clock.finishWrites();
  const before = await seenWhen(gateways, () => true);
  const boundaryMs = clock.lastBoundaryMs() + QUARTER_MS;
  const cutOffMs = boundaryMs + graceMs(QUARTER_MS);
  await clock.stepTo(boundaryMs);
  // If a reading is missing, the grace period passes in real time, as it does in a real street.
  await seenWhen(gateways, (after) => haveExchangedReadings(before, after) || clock.nowMs() >= cutOffMs);
  const remark = clock.nowMs() >= cutOffMs ? ", and a reading is missing" : "";
  console.log(`an interval ended at ${new Date(boundaryMs).toISOString().slice(11, 16)} UTC${remark}`);
  await clock.stepTo(cutOffMs);
}

/**
 * Waits for `done`, and ends one interval after another until then. Use it only if the number of intervals does not
 * matter, because a slow machine takes more of them.
 */
export function stepDuring<Result>(done: Promise<Result>, step: () => Promise<unknown>): Promise<Result> {
  return repeatUntil(done, step, STEP_PAUSE_MS);
}

/**
 * Asks after each step, and returns the first result, or null if none comes. A reading that was published during a
 * restart reaches the DSO only with the periodic sync. No step brings that forward, so later steps let real time pass.
 */
export async function stepUntil<Found>(
  ask: () => Promise<Found | null | undefined | false>,
  step: () => Promise<unknown>,
  maxSteps: number,
): Promise<Found | null> {
  for (let steps = 0; steps < maxSteps; steps++) {
    const found = await ask();
    if (found) return found;
    if (steps >= PROMPT_STEPS) await sleep(SYNC_PAUSE_MS);
    await step();
  }
  return null;
}

/** Waits for `done`, and ends an interval only while the gateways have a quorum and a change waits for its block. */
export function applyChangesDuring<Result>(
  done: Promise<Result>,
  clock: SteppedClock,
  gateways: readonly RunningGateway[],
): Promise<Result> {
  const hasWaiting = async ({ directory }: RunningGateway) => {
    const { changes } = await agentAt(directory).changes();
    if (!changes.some(({ state }) => state === "waiting")) return false;
    const { voters } = await agentAt(directory).status();
    return voters.connected >= voters.quorum;
  };
  const step = async () => {
    const answers = await Promise.all(gateways.map((gateway) => hasWaiting(gateway).catch(() => false)));
    if (answers.includes(true)) await nextBlock(clock, gateways);
  };
  return repeatUntil(done, step, CHANGES_POLL_MS);
}

/**
 * Waits until the gateways answer. An agent logs `agent.started` before it opens its socket, and loads its API with the
 * first request. On a busy machine, the loading can take longer than a command waits.
 */
export async function untilAnswering(gateways: readonly RunningGateway[]): Promise<void> {
  await seenWhen(gateways, () => true);
}

/** Waits until the gateways answer, and each is connected to the voters among the others. */
export async function untilConnected(gateways: readonly RunningGateway[]): Promise<void> {
  await seenWhen(gateways, (all) => {
    const voters = all.filter(({ participation }) => participation === "voter").map(({ name }) => name);
    return all
      .flatMap(({ neighbours = [] }) => neighbours)
      .every(({ name, state }) => state === "connected" || !voters.includes(name));
  });
}

async function repeatUntil<Result>(
  done: Promise<Result>,
  act: () => Promise<unknown>,
  pauseMs: number,
): Promise<Result> {
  const ended = done.then(
    () => true,
    () => true,
  );
  while (!(await Promise.race([ended, sleep(pauseMs, false)]))) await act();
  return done;
}

/** An agent does not answer while it starts or takes changed settings over, so a failed request is repeated. */
async function seenWhen(
  gateways: readonly RunningGateway[],
  holds: (all: readonly Seen[]) => boolean,
): Promise<readonly Seen[]> {
  for (; ; await sleep(POLL_MS)) {
    const ended = gateways.find(({ isRunning }) => isRunning === false);
    if (ended !== undefined) throw new Error(`${ended.directory} has ended:\n${ended.output?.slice(-1_500)}`);
    const all = await Promise.all(gateways.map(seen)).catch(() => null);
    if (all !== null && holds(all)) return all;
  }
}

async function seen(gateway: RunningGateway): Promise<Seen> {
  return { ...(await agentAt(gateway.directory).status()), unsigned: timesUnsigned(gateway) };
}

function timesUnsigned({ directory, output }: RunningGateway): number {
  // A gateway of the demo begins to meter only once, and then stores its first counters.
  if (output === undefined) return Number(existsSync(join(directory, "baselines.cbor")));
  return output.match(NO_READING)?.length ?? 0;
}

function areSettled(all: readonly Seen[]): boolean {
  return all.every(({ settlement }) => settlement.unsettledIntervals === 0);
}

function haveExchangedReadings(before: readonly Seen[], after: readonly Seen[]): boolean {
  const changes = after.map((later, at) => {
    const earlier = before[at]!;
    return {
      due: meteredMembers(later),
      unsigned: later.unsigned - earlier.unsigned,
      signed: later.outboxReadings - earlier.outboxReadings,
      received: readingsReceived(later) - readingsReceived(earlier),
    };
  });
  const total = changes.reduce((sum, { signed }) => sum + signed, 0);
  return changes.every(
    ({ due, unsigned, signed, received }) => signed + unsigned >= due && signed + received >= total,
  );
}

/** Returns the number of members for which a gateway signs readings. They are the gateway and its metering points. */
function meteredMembers({ points = [] }: Seen): number {
  return 1 + new Set(points.map(({ point }) => point)).size;
}

function readingsReceived({ gossip }: Seen): number {
  return gossip.reduce((sum, { channel, messages }) => sum + (channel === "readings" ? messages : 0), 0);
}
