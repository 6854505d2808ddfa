/**
 * Measures a gateway between two blocks, in a street of four: how often its agent wakes up, and how much memory agent and
 * web UI take while one phone follows the events.
 */

import type { ChildProcess } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { isRunning } from "../../support/processes/isRunning.ts";
import { pidsOf } from "../street/costs.ts";
import { blocksOf } from "../street/gatewayLog.ts";
import { type MeasuredStreet, withStreet } from "../street/measuredStreet.ts";
import { median } from "../timing.ts";
import { type Figure, type Run, rounded } from "./figure.ts";
import { openDashboard } from "./openDashboard.ts";
import { memoryOf } from "./smallMachine.ts";
import { type Activity, activityOf, highestFileMiB, started, withChildren } from "./watchedProcesses.ts";

/** `settleMs` counts from the agents' start, after which V8 collects garbage for about 20 s. */
const SIZES = {
  whole: { gateways: 4, settleMs: 60_000, measuredMs: 120_000 },
  quick: { gateways: 4, settleMs: 25_000, measuredMs: 15_000 },
  smoke: { gateways: 2, settleMs: 0, measuredMs: 500 },
} as const;
/** Memory is read this long after settling. */
const MEMORY_AFTER_MS = 15_000;
const SAMPLE_EVERY_MS = 5_000;
const QUARTER_HOUR_SECONDS = 900;
/** The whole run also measures memory after this many short intervals, when the code for blocks has run too. */
const BUSY = { intervalSeconds: 5, blocks: 24 } as const;
/** The meters are read this close to the end of an interval. */
const BOUNDARY_MS = 3_000;

/** The first gateway of a street, with its web UI and one phone. */
type Watched = {
  readonly street: MeasuredStreet;
  /** The process ids of its agent and its web UI. */
  readonly pids: readonly number[];
  /** Returns the highest PSS of their file-backed pages so far. */
  readonly fileMiB: () => number;
  /** The PSS of bare Node when it had just started. */
  readonly bareMiB: number;
};

export async function measureIdleGateway(run: Run): Promise<readonly Figure[]> {
  const { gateways, settleMs, measuredMs } = SIZES[run.size];
  const figures = await withWatched(run, QUARTER_HOUR_SECONDS, async (watched) => {
    const { street, pids } = watched;
    await sleep(Math.max(0, street.gateways[0]!.startedAtMs + settleMs - Date.now()));
    await untilClear(street, measuredMs);
    const what = "memory of agent and web UI with one phone, relative to bare Node";
    const memory = sleep(Math.min(measuredMs, MEMORY_AFTER_MS)).then(() => memoryFigure(what, watched));
    const activities = Promise.all(
      [
        pids,
        ...pidsOf(street)
          .slice(1)
          .map((pid) => [pid]),
      ].map((some) => activityOf(some, sleep(measuredMs))),
    );
    const [figure, [followed, ...alone]] = await Promise.all([memory, activities]);
    return [figure, wakeUpFigure(gateways, alone, followed!)];
  });
  if (run.size !== "whole") return figures;
  const busy = await withWatched(run, BUSY.intervalSeconds, async (watched) => {
    const {
      until,
      gateways: [first],
    } = watched.street;
    await until(`${BUSY.blocks} blocks`, () => blocksOf(first!).length >= BUSY.blocks);
    return memoryFigure(
      `the same after ${BUSY.blocks} blocks at intervals of ${BUSY.intervalSeconds} s`,
      watched,
    );
  });
  return figures.toSpliced(1, 0, busy);
}

function memoryFigure(what: string, { pids, fileMiB, bareMiB }: Watched): Figure {
  const [agent, page] = pids.map(memoryOf);
  const usedMiB = agent!.anonymousMiB + page!.anonymousMiB + fileMiB();
  const figure = { id: "memory", what, unit: "×", target: { atMost: 3 } } as const;
  const anonymous = `anonymous: agent ${rounded(agent!.anonymousMiB)}, web UI ${rounded(page!.anonymousMiB)}`;
  const baseline = `PSS ${rounded(usedMiB)} vs. ${rounded(bareMiB)} MiB; ${anonymous}`;
  return { ...figure, value: usedMiB / bareMiB, baseline };
}

function wakeUpFigure(gateways: number, alone: readonly Activity[], followed: Activity): Figure {
  const cpu = `${rounded(median(alone.map(({ cpuPercent }) => cpuPercent)))} % of a core`;
  const withPhone = `${rounded(followed.wakeUps)} a second, ${rounded(followed.cpuPercent)} %`;
  return {
    id: "wake-ups",
    what: `wake-ups of an agent between blocks, ${gateways} gateways`,
    unit: "a second",
    value: median(alone.map(({ wakeUps }) => wakeUps)),
    target: { atMost: 3 },
    baseline: `${cpu}, without a load profile; with web UI and one phone ${withPhone}`,
  };
}

/** Processes of one executable share its pages in their PSS, so the gateway and bare Node each get a copy of Node. */
function withWatched<Result>(
  run: Run,
  intervalSeconds: number,
  use: (watched: Watched) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDirectory((directory) => {
    const nodes = { own: join(directory, "gateway-node"), bare: join(directory, "bare-node") };
    for (const copy of Object.values(nodes)) copyFileSync(process.execPath, copy);
    const nodeOf = (index: number) => (index === 0 ? nodes.own : process.execPath);
    const plan = { gateways: SIZES[run.size].gateways, intervalSeconds, nodeOf };
    return withStreet(run, plan, (street) =>
      withChildren(async (children) => {
        const watched = await watch(street, run.program, nodes, children);
        const sampling = setInterval(() => children.every(isRunning) && watched.fileMiB(), SAMPLE_EVERY_MS);
        return use(watched).finally(() => clearInterval(sampling));
      }),
    );
  });
}

/** Starts the first gateway's web UI, the phone and bare Node, and adds their processes to `children`. */
async function watch(
  street: MeasuredStreet,
  program: string,
  nodes: { readonly own: string; readonly bare: string },
  children: ChildProcess[],
): Promise<Watched> {
  const pids = await openDashboard(street, [nodes.own, program], children);
  const idle = [nodes.bare, "-e", "fs.writeSync(1, 'up\\n'); setInterval(() => {}, 1e9)"];
  const bare = await started(street.beside(idle), "up", children);
  return { street, pids, fileMiB: highestFileMiB(pids), bareMiB: memoryOf(bare.pid).pssMiB };
}

/** Waits until no interval ends within the next `forMs`. The street is too young to make a block at that end. */
async function untilClear({ intervalMs }: MeasuredStreet, forMs: number): Promise<void> {
  const untilPastMs = intervalMs - ((Date.now() - BOUNDARY_MS) % intervalMs);
  if (untilPastMs < forMs + 2 * BOUNDARY_MS) await sleep(untilPastMs);
}
