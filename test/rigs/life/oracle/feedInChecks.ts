/** Checks that a street keeps its feed-in limit, and that it limits no roof without need. */
import { CONTROL_WH, MOST_MISSES, ORDER_DELAY } from "./bounds.ts";
import { finding, sumOf, uncertaintyOf, whText } from "./findings.ts";
import { calledWh } from "./moneyChecks.ts";
import type { Finding, ObservedStreet, TrueInterval } from "./observations.ts";

/** The true flows of all homes in an interval, and in the one from which its orders followed. */
type Step = {
  readonly before: readonly TrueInterval[];
  readonly now: readonly TrueInterval[];
  readonly uncertainWh: number;
};

export function* checkFeedIn(street: ObservedStreet): Generator<Finding> {
  const limitWh = street.plan.feedInLimitWh;
  if (limitWh === null) return;
  const overshoots = inARow();
  const shortfalls = inARow();
  for (let at = ORDER_DELAY; at < street.intervals; at += 1) {
    const step = undisturbedStep(street, at);
    if (step === null) continue;
    const allowedWh = Math.max(limitWh, calledWh(street, at));
    const found = (check: string, flows: readonly TrueInterval[], what: string) =>
      finding(
        street,
        null,
        check,
        [at, at],
        `${what} an export of ${whText(exportOf(flows))}; the limit is ${whText(allowedWh)}`,
      );
    const overWh = exportOf(step.now) - allowedWh;
    if (overshoots(at, overWh > unforeseeableWh(step) + step.uncertainWh) > MOST_MISSES)
      yield found("feed-in-limit", step.now, "the orders allowed");
    const wastedWh = Math.min(
      -overWh,
      sumOf(step.now, ({ curtailedWh }) => curtailedWh),
    );
    if (shortfalls(at, wastedWh > unusableWh(step) + step.uncertainWh) > MOST_MISSES)
      yield found("needless-limit", step.now, "roofs stay limited at");
    if (isLimitedWithoutNeed(step, limitWh))
      yield found("needless-limit", step.before, "a roof is limited after");
    const isAskedToRun = street.homes.some(({ generator }) => generator.askedWh.has(at));
    if (isAskedToRun && knownSupplyWh(street, at - ORDER_DELAY) > allowedWh + step.uncertainWh)
      yield found(
        "needless-generator",
        step.before,
        "a generator is asked to run while roofs are limited, after",
      );
  }
}

/** Returns a counter of how often something was true in a row, among the intervals that follow from each other. */
function inARow(): (at: number, isTrue: boolean) => number {
  const counts = new Map<number, number>();
  return (at, isTrue) => counts.set(at, isTrue ? (counts.get(at - ORDER_DELAY) ?? 0) + 1 : 0).get(at)!;
}

/** Orders can work only while every gateway reads its meters and gets the blocks. */
function undisturbedStep({ homes }: ObservedStreet, at: number): Step | null {
  const from = at - ORDER_DELAY;
  const isDisturbed = homes.some(
    ({ truth }) =>
      truth.length <= at ||
      truth.slice(Math.max(0, from - 1), at + 1).some(({ incident }) => incident !== null),
  );
  if (isDisturbed) return null;
  return {
    before: homes.map(({ truth }) => truth[from]!),
    now: homes.map(({ truth }) => truth[at]!),
    uncertainWh: sumOf(homes, (home) => uncertaintyOf(home, from, from) + uncertaintyOf(home, at, at)),
  };
}

/** Returns the export that no order could prevent: rises since the order, export not from a roof, and control error. */
function unforeseeableWh({ before, now }: Step): number {
  return now.reduce((sum, flow, home) => {
    // A rise does not matter in a home whose roof is limited, since its gateway holds the export where it was ordered.
    const riseWh = flow.isRoofLimited
      ? CONTROL_WH
      : Math.max(0, unlimitedWh(flow) - unlimitedWh(before[home]!));
    return sum + riseWh + Math.max(0, flow.netWh - flow.roofWh - Math.max(0, flow.commandedWh));
  }, 0);
}

/** Returns the margin below the limit that no order could use: more consumption, less sun, and control error. */
function unusableWh({ before, now }: Step): number {
  return now.reduce((sum, flow, home) => {
    const earlier = before[home]!;
    const drawnWh = flow.roofWh - flow.netWh - (earlier.roofWh - earlier.netWh);
    const shadedWh = earlier.roofWh - flow.roofWh - flow.curtailedWh;
    return sum + Math.max(0, drawnWh) + Math.max(0, shadedWh) + (flow.isRoofLimited ? CONTROL_WH : 0);
  }, 0);
}

/**
 * Returns what the street is known to be able to export without its devices. No meter shows what a limited roof could
 * generate, so such a home counts with no more than it exported in the interval that its orders began with.
 */
function knownSupplyWh({ homes }: ObservedStreet, at: number): number {
  return sumOf(homes, ({ truth }) => {
    let free = at;
    while (truth[free]!.isRoofLimited && free >= ORDER_DELAY) free -= ORDER_DELAY;
    const { netWh, commandedWh } = truth[free]!;
    return Math.min(unlimitedWh(truth[at]!), netWh - commandedWh);
  });
}

/** Returns what would have crossed a connection without any order or command. */
function unlimitedWh({ netWh, curtailedWh, commandedWh }: TrueInterval): number {
  return netWh + curtailedWh - commandedWh;
}

/** The street ran freely and stayed below its limit, no device was started, and yet a roof was limited as a result. */
function isLimitedWithoutNeed({ before, now, uncertainWh }: Step, limitWh: number): boolean {
  const wasFree = before.every(({ isRoofLimited, commandedWh }) => !isRoofLimited && commandedWh === 0);
  const isLimited = now.some(({ isRoofLimited, curtailedWh }) => isRoofLimited && curtailedWh > 0);
  return wasFree && isLimited && exportOf(before) + uncertainWh < limitWh;
}

function exportOf(flows: readonly TrueInterval[]): number {
  return sumOf(flows, ({ netWh }) => netWh);
}
