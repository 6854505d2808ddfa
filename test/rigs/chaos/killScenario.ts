/**
 * Kills gateways one after another, with at most two down at a time, and occasionally all at once. A quiet period
 * follows.
 */
import type { ChaosRun } from "./chaosRun.ts";
import { type Outage, planOutages } from "./outages.ts";
import type { ChaosReport } from "./report.ts";

type Event = { readonly atMs: number; readonly kind: "kill" | "start"; readonly gateway: number | null };

/** Runs the scenario on a street that is set up, and returns the report. */
export async function runKills(run: ChaosRun): Promise<ChaosReport> {
  const { gateways, minutes, seed, downMost, allAtOnce, quietSeconds } = run.options;
  const durationMs = Math.round(minutes * 60_000);
  const outages = planOutages({ gateways, durationMs, seed, downMost, allAtOnce });
  run.note(`${outages.length} outages planned from seed ${seed}`);
  await run.begin();
  const startedMs = performance.now();
  const waitUntil = (atMs: number) => run.pause(startedMs + atMs - performance.now());
  for (const event of eventsOf(outages)) {
    await waitUntil(event.atMs);
    run.signal.throwIfAborted();
    await perform(run, event);
  }
  await waitUntil(durationMs);
  run.note(`quiet for ${quietSeconds} s`);
  run.street.startAll();
  await run.pause(quietSeconds * 1000);
  run.signal.throwIfAborted();
  return run.end("kills", {}, []);
}

/**
 * Turns each outage into a kill and a start. A gateway that is due to start together with all others is started once.
 */
function eventsOf(outages: readonly Outage[]): readonly Event[] {
  return outages
    .flatMap(({ atMs, upAtMs, gateway }): readonly Event[] => [
      { atMs, kind: "kill", gateway },
      { atMs: upAtMs, kind: "start", gateway },
    ])
    .sort((left, right) => left.atMs - right.atMs || rank(left) - rank(right));
}

/** Orders simultaneous events: kills first, then the start of all gateways, then starts of single gateways. */
function rank({ kind, gateway }: Event): number {
  if (kind === "kill") return 0;
  return gateway === null ? 1 : 2;
}

async function perform(run: ChaosRun, { kind, gateway }: Event): Promise<void> {
  const { street } = run;
  const one = gateway === null ? null : (street.gateways[gateway] ?? null);
  if (kind === "kill") return run.kill(one);
  run.note(`start ${one === null ? "all" : one.name}`);
  if (one === null) street.startAll();
  else one.start();
}
