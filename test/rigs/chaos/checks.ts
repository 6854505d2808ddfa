/** Checks of the chaos rig on the gateways' status, commit times and resource use. */
import type { StatusView } from "../../../agent/api/status.ts";
import { IN_TIME_INTERVALS, type IntervalFigures } from "./intervalFigures.ts";
import type { ProcessFigures } from "./processFigures.ts";
import { type Check, faultCheck, type GatewayFigures } from "./report.ts";

/** The smallest share of intervals that must be committed in time. @source requirement */
const IN_TIME_SHARE = 0.8;
/** The growth allowed to a process between the beginning and the end of a run. */
const GROWTH = { residentMiB: 150, descriptors: 32 } as const;

/** Returns true when every gateway answers and takes part as a voter. */
export function areAllVoting(statuses: readonly (StatusView | null)[]): boolean {
  return statuses.every((status) => status?.participation === "voter");
}

/** Returns true when every gateway answers and reports the same head. */
export function haveOneHead(statuses: readonly (StatusView | null)[]): boolean {
  const heads = new Set(statuses.map((status) => status?.ledger.head ?? null));
  return heads.size === 1 && !heads.has(null);
}

/** Checks that enough intervals were committed in time. */
export function inTimeCheck({ judged, inTime }: IntervalFigures): Check {
  const share = judged === 0 ? 0 : inTime / judged;
  return {
    name: `intervals committed within ${IN_TIME_INTERVALS} intervals`,
    passed: share >= IN_TIME_SHARE,
    detail: `${inTime} of ${judged}, ${(share * 100).toFixed(1)} % (at least ${IN_TIME_SHARE * 100} %)`,
  };
}

/** Checks that no gateway's memory or number of descriptors has grown beyond its allowance. */
export function growthCheck(processes: readonly GatewayFigures[]): Check {
  const grown = processes.flatMap(({ name, begin, end }) => {
    if (begin === null || end === null) return [`${name} could not be measured`];
    const hasGrown =
      end.residentMiB > begin.residentMiB + GROWTH.residentMiB ||
      end.descriptors > begin.descriptors + GROWTH.descriptors;
    return hasGrown
      ? [`${name} ${begin.residentMiB} → ${end.residentMiB} MiB, ${begin.descriptors} → ${end.descriptors}`]
      : [];
  });
  const most = (of: (figures: ProcessFigures) => number) =>
    Math.max(...processes.flatMap(({ end }) => (end === null ? [] : [of(end)])));
  const whenNone = `at most ${most((end) => end.residentMiB)} MiB and ${most((end) => end.descriptors)} descriptors at the end`;
  return faultCheck("memory and descriptors stay", grown, whenNone);
}
