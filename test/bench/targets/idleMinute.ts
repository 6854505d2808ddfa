/**
 * Measures the CPU time of a minute between two blocks, with the default settings. All streets run side by side and are
 * measured during the same minutes, so that the load of the machine affects them equally.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { pidsOf } from "../street/costs.ts";
import { type StreetPlan, withStreet } from "../street/measuredStreet.ts";
import { median } from "../timing.ts";
import { type Figure, type Run, ratioFigure, rounded, type Target } from "./figure.ts";
import { openDashboard } from "./openDashboard.ts";
import { type Activity, activityOf, withChildren } from "./watchedProcesses.ts";

/** A gateway creates the folder of its load profile after 70 s, and is idle half a minute later. */
const SIZES = {
  whole: { gateways: 4, crowd: 40, settleMs: 120_000, measuredMs: 180_000 },
  quick: { gateways: 4, crowd: 8, settleMs: 105_000, measuredMs: 60_000 },
  smoke: { gateways: 2, crowd: 3, settleMs: 0, measuredMs: 500 },
} as const;
const INTERVAL_MS = 900_000;
/** The meters are read shortly before an interval ends, and its block comes within the grace period of 90 s. */
const BUSY_MS = { before: 5_000, after: 110_000 } as const;
/** The demo's gateways have no load profile, and a gateway has one by default. */
const DEFAULTS = {
  intervalSeconds: INTERVAL_MS / 1000,
  hasBegun: true,
  settings: { profile: undefined },
} as const;

type Case = Pick<StreetPlan, "gateways" | "isAutomatic"> & {
  readonly program: string;
  readonly hasDashboard?: true;
};
/** The process ids of each agent that runs alone, and those of the agent and the web UI with the open dashboard. */
type Running = { readonly alone: readonly number[]; readonly followed: readonly number[] };
/** The costs of the median agent that runs alone, and those of the gateway with the open dashboard. */
type Minute = Record<keyof Running, Activity>;

export async function measureIdleMinute(run: Run, wanted: readonly Target[]): Promise<readonly Figure[]> {
  const { gateways, crowd } = SIZES[run.size];
  const { program, oldestProgram } = run;
  const hasEarlier = oldestProgram !== program;
  const [wantsPlain, wantsAuto, wantsCrowd] = (["idle", "idle-auto", "idle-crowd"] as const).map((id) =>
    wanted.includes(id),
  );
  const plain = { gateways, hasDashboard: true } as const;
  const automatic = { gateways, isAutomatic: true } as const;

  const [own, earlier, ownAuto, earlierAuto, large] = await measureTogether(run, [
    wantsPlain || wantsCrowd ? { ...plain, program } : null,
    wantsPlain && hasEarlier ? { ...plain, program: oldestProgram } : null,
    wantsAuto ? { ...automatic, program } : null,
    wantsAuto && hasEarlier ? { ...automatic, program: oldestProgram } : null,
    wantsCrowd ? { gateways: crowd, program } : null,
  ]);

  const figures: Figure[] = [];
  const what = `an idle minute with ${gateways} homes`;
  if (own && wantsPlain)
    figures.push(
      compared("idle", what, own.alone, earlier?.alone, 1 / 3),
      compared("idle", `${what} and one open dashboard`, own.followed, earlier?.followed, 1 / 5),
    );
  if (ownAuto)
    figures.push(
      compared("idle-auto", `${what} and automatic connections`, ownAuto.alone, earlierAuto?.alone, 1 / 2),
    );
  if (own && large) {
    const growth = `CPU time of an idle minute with ${crowd} homes, relative to ${gateways} homes`;
    figures.push(ratioFigure("idle-crowd", [growth, cpuMsOf(large.alone), cpuMsOf(own.alone), 2]));
  }
  return figures;
}

function compared(
  id: Target,
  what: string,
  own: Activity,
  earlier: Activity | undefined,
  atMost: number,
): Figure {
  const text = (one: Activity) => `${rounded(cpuMsOf(one))} ms and ${rounded(one.wakeUps)} wake-ups a second`;
  return {
    id,
    what: `CPU time of ${what}, relative to the earlier release`,
    unit: "×",
    value: earlier === undefined ? null : own.cpuPercent / earlier.cpuPercent,
    target: { atMost },
    baseline:
      earlier === undefined ? `${text(own)}; the ratio needs --against` : `${text(own)} vs. ${text(earlier)}`,
  };
}

function cpuMsOf({ cpuPercent }: Activity): number {
  return (cpuPercent / 100) * 60_000;
}

/** Returns the costs in the order of the cases. */
function measureTogether(run: Run, cases: readonly (Case | null)[]): Promise<readonly (Minute | null)[]> {
  const { settleMs, measuredMs } = SIZES[run.size];
  return withCases(run, cases, async (streets) => {
    await sleep(settleMs);
    if (run.size !== "smoke") await untilIdle(measuredMs);

    run.tell(`measuring for ${measuredMs / 1000} s`);
    const time = sleep(measuredMs);
    return Promise.all(streets.map((street) => street && minuteOf(street, time)));
  });
}

/** Starts the streets one after another, and runs `use` while all of them are running. */
function withCases<Result>(
  run: Run,
  [first, ...rest]: readonly (Case | null)[],
  use: (streets: readonly (Running | null)[]) => Promise<Result>,
): Promise<Result> {
  const withRest = (street: Running | null) => withCases(run, rest, (others) => use([street, ...others]));
  if (first === undefined) return use([]);
  if (first === null) return withRest(null);

  return withStreet({ ...run, ...first }, { ...DEFAULTS, ...first }, (street) =>
    withChildren(async (children) => {
      const pids = pidsOf(street);
      const followed = first.hasDashboard
        ? await openDashboard(street, [process.execPath, first.program], children)
        : [];
      return withRest({ alone: pids.filter((pid) => !followed.includes(pid)), followed });
    }),
  );
}

async function minuteOf({ alone, followed }: Running, time: Promise<void>): Promise<Minute> {
  const [both, ...each] = await Promise.all(
    [followed, ...alone.map((pid) => [pid])].map((pids) => activityOf(pids, time)),
  );
  const middle = (key: keyof Activity) => median(each.map((one) => one[key]));
  return { alone: { wakeUps: middle("wakeUps"), cpuPercent: middle("cpuPercent") }, followed: both! };
}

/** Waits until the next `forMs` are free of the work for a block. */
async function untilIdle(forMs: number): Promise<void> {
  const untilPastMs = INTERVAL_MS - ((Date.now() - BUSY_MS.after) % INTERVAL_MS);
  if (untilPastMs < forMs + BUSY_MS.before + BUSY_MS.after) await sleep(untilPastMs);
}
