/** Runs a planned home, and compares its ledger and the texts of its faults with the true energy. */
import { MINUTES_PER_DAY } from "../../../drivers/simulator/curve.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import { DEFECTS } from "./defects.ts";
import { type Alarm, Gateway } from "./gateway.ts";
import { hidesDirection, mayLoseEnergy, mustBeNamed, roundingWh, unnamedLimitWh } from "./limits.ts";
import { FIRST_MINUTE, type Plan, type PlannedMeter } from "./plan.ts";

export type Outcome = {
  readonly failures: readonly string[];
  readonly falseAlarms: number;
  /** The hours from the first defect to the first alarm, or null if there was none. */
  readonly noticedHours: number | null;
  /** The largest error of the ledger before the first alarm, and its error at the end. */
  readonly earlyErrorWh: number;
  readonly errorWh: number;
};

/** An alarm with the minutes at which it says that it began and at which it appeared, and its highest energy. */
type Seen = Alarm & { readonly since: number; readonly at: number; readonly namedWh: number };

/** The energy that a fault names is an estimate, and may be wrong by this factor. */
const ESTIMATE = 3;
/** A load that is on only at two boundaries adds this much to an estimate. */
const SLACK_WH = 3_000;

export async function runHome(plan: Plan): Promise<Outcome> {
  const gateway = new Gateway(plan);
  const seen = new Map<string, Seen>();
  let earlyErrorWh = 0;
  await gateway.switchOn();
  await gateway.clock.advance(40_000);
  while (gateway.minute() < plan.minutes) {
    const now = gateway.minute() + 15;
    const stop = plan.stops.find(({ from, to }) => from <= now && now <= to);
    await (stop ? gateway.switchOff(stop.isPowerCut) : gateway.switchOn());
    await gateway.clock.advance(QUARTER_MS);
    gateway.ledger.closeInterval();
    for (const alarm of gateway.alarms()) if (!isRightNote(alarm, plan, gateway)) note(seen, alarm, now);
    const isCatchingUp = plan.stops.some(({ from, to }) => from <= now && now <= to + 60);
    if (seen.size === 0 && !isCatchingUp) earlyErrorWh = Math.max(earlyErrorWh, errorOf(plan, gateway));
  }
  await gateway.switchOff(false);
  const alarms = [...seen.values()];
  const wrong = alarms.filter((alarm) => !isJustified(alarm, plan, gateway));
  const firstDefect = Math.min(...plan.meters.flatMap(({ defects }) => defects.map(({ from }) => from)));
  return {
    failures: [
      ...wrong.map(({ at, says }) => `false alarm in hour ${at / 60}: ${says}`),
      ...energyFailures(plan, gateway, alarms),
    ],
    falseAlarms: wrong.length,
    noticedHours: alarms[0] ? (alarms[0].at - firstDefect) / 60 : null,
    earlyErrorWh,
    errorWh: errorOf(plan, gateway),
  };
}

function note(seen: Map<string, Seen>, alarm: Alarm, now: number): void {
  const namedWh = [...(alarm.energy ?? "").matchAll(/([\d.]+) kWh of/g)].reduce(
    (sum, [, kWh]) => sum + 1_000 * Number(kWh),
    0,
  );
  const since = now - Math.floor((alarm.lastedMs ?? 0) / 60_000);
  const key = `${alarm.code} ${alarm.subject} ${namedWh > 0 ? since : ""}`;
  const before = seen.get(key);
  if (before === undefined || namedWh > before.namedWh)
    seen.set(key, { ...alarm, since, at: before?.at ?? now, namedWh });
}

/** The note about unchanged values is no alarm if the meter really had nothing to count. */
function isRightNote(alarm: Alarm, plan: Plan, gateway: Gateway): boolean {
  const now = gateway.minute();
  const isIdle = ({ trueWh, stepWh }: PlannedMeter) =>
    trueWh.every((values) => values[now]! - values[now - MINUTES_PER_DAY]! <= stepWh);
  return alarm.code === "METER_UNCHANGED" && namedBy(alarm, plan, gateway).every(isIdle);
}

/** An alarm must name a meter that has had a harmful defect, and a time near that defect. */
function isJustified(alarm: Seen, plan: Plan, gateway: Gateway): boolean {
  const { since, at } = alarm;
  const slack = 3 * MINUTES_PER_DAY;
  return namedBy(alarm, plan, gateway).some(({ defects }) =>
    defects.some(
      ({ from, to, name }) =>
        DEFECTS[name].costs !== "nothing" && from <= at && from - slack <= since && since <= to + slack,
    ),
  );
}

function namedBy({ subject }: Alarm, { meters }: Plan, { ledger }: Gateway): readonly PlannedMeter[] {
  return meters.filter((_, place) => {
    const names = [`unit ${place}`, `meter ${ledger.member.meters[place]?.serial}`];
    return !subject || names.some((name) => subject.endsWith(name));
  });
}

function energyFailures(plan: Plan, gateway: Gateway, alarms: readonly Seen[]): readonly string[] {
  const costs = plan.meters.flatMap(({ defects }) => defects.map(({ name }) => DEFECTS[name].costs));
  const mayLose = plan.meters.some(mayLoseEnergy);
  const errorWh = errorOf(plan, gateway);
  const namedWh = sum(alarms.map((alarm) => alarm.namedWh));
  const lostWh = sum(alarms.map((alarm) => (alarm.code === "METER_ENERGY_LOST" ? alarm.namedWh : 0)));
  const limitWh = sum(
    plan.meters.flatMap((one) => one.defects.map((each) => unnamedLimitWh(plan, one, each))),
  );
  const { rejected } = gateway.ledger;
  const failures: string[] = [];
  if (errorWh > limitWh + (mayLose ? ESTIMATE * namedWh : 0))
    failures.push(`the ledger is wrong by ${errorWh} Wh, and faults name ${Math.round(namedWh)} Wh`);
  if (!mayLose && lostWh > 0 && !plan.meters.some(hidesDirection))
    failures.push(`a fault calls ${lostWh} Wh lost, which the meters have counted`);
  const isOnlyLoss = costs.length === 1 && plan.meters.length === 1 && costs[0] !== "a factor";
  if (isOnlyLoss && lostWh > ESTIMATE * (errorWh + limitWh) + SLACK_WH)
    failures.push(`a fault calls ${lostWh} Wh lost, but the ledger is wrong by only ${errorWh} Wh`);
  const named = alarms.flatMap((alarm) => (alarm.namedWh > 0 ? namedBy(alarm, plan, gateway) : []));
  if (plan.meters.some((meter) => mustBeNamed(plan, meter) && !named.includes(meter)))
    failures.push("no fault names the energy of a standing counter");
  // A step back that equals its interval's energy shows the same values as a standstill, and delays two intervals.
  const steps = plan.meters.flatMap(({ defects }) => defects.filter(({ name }) => name === "tiny step back"));
  if (rejected > 2 * steps.length && costs.every((cost) => cost === "nothing"))
    failures.push(`${rejected} intervals were not settled on time`);
  return failures;
}

/** With a generator behind a grid meter, only the difference of generation and consumption is traded. */
function errorOf({ meters }: Plan, { ledger, minute }: Gateway): number {
  const grid = meters.find(({ role }) => role === "grid");
  const deciding = grid ? [grid] : meters;
  const trueWh = (counter: number) =>
    sum(deciding.map((one) => one.trueWh[counter]![minute()]! - one.trueWh[counter]![FIRST_MINUTE]!));
  const { generated, consumed } = ledger.settled();
  const importWh = consumed - trueWh(0);
  const exportWh = generated - trueWh(1);
  const errorWh =
    grid && meters.length > 1 ? Math.abs(importWh - exportWh) : Math.abs(importWh) + Math.abs(exportWh);
  return Math.max(
    0,
    Math.round(errorWh - sum(deciding.map((one) => roundingWh(one, FIRST_MINUTE, minute())))),
  );
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
