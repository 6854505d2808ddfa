/** Runs a planned home, and compares its ledger, its faults and its bill with the true energy. */
import { MINUTES_PER_DAY } from "../../../drivers/simulator/curve.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import { type PlannedBill, planBill } from "./bill.ts";
import { DEFECTS } from "./defects.ts";
import { type Alarm, Gateway } from "./gateway.ts";
import { CENTS_PER_KWH } from "./ledger.ts";
import { roundingWh, unnamedLimitWh, wrongPowerWh } from "./limits.ts";
import { FIRST_MINUTE, type Plan, type PlannedMeter } from "./plan.ts";

export type Outcome = {
  readonly failures: readonly string[];
  readonly falseAlarms: number;
  /** The hours from the first defect to the first alarm, or null if there was none. */
  readonly noticedHours: number | null;
  /** The number of differences above the threshold and the uncertainty, and of those that were named rightly. */
  readonly due: number;
  readonly named: number;
  /** The largest difference for which no fault names any energy. */
  readonly unnamedWh: number;
  readonly bill: JudgedBill;
};

/** `wrongCents` is positive if the household pays too much. */
type JudgedBill = PlannedBill & { readonly wrongCents: number; readonly limitCents: number };

/** An alarm with the minutes at which it says that it began and at which it appeared. */
type Seen = Alarm & { readonly since: number; readonly at: number };

/** The import or the export of a home. All differences are positive if too much was counted. */
type Difference = {
  readonly name: string;
  readonly trueWh: number;
  readonly ledgerWh: number;
  /** The counter's own error. The ledger's can be smaller, because it pays nothing above the rating. */
  readonly counterWh: number;
  readonly namedWh: number;
  readonly limitWh: number;
};

/** The energy that the faults name is an estimate, and may be wrong by this factor. */
const ESTIMATE = 2;
/** A doubt about less than this makes no bill wait. */
const SMALL_CENTS = 100;

export async function runHome(plan: Plan): Promise<Outcome> {
  const gateway = new Gateway(plan);
  const seen = new Map<string, Seen>();
  await gateway.switchOn();
  await gateway.clock.advance(40_000);
  while (gateway.minute() < plan.minutes) {
    const now = gateway.minute() + 15;
    const stop = plan.stops.find(({ from, to }) => from <= now && now <= to);
    await (stop ? gateway.switchOff(stop.isPowerCut) : gateway.switchOn());
    await gateway.clock.advance(QUARTER_MS);
    gateway.ledger.closeInterval();
    gateway.report();
    for (const alarm of gateway.alarms()) if (!isRightNote(alarm, plan, gateway)) note(seen, alarm, now);
  }
  const differences = differencesOf(plan, gateway);
  const bill = judgeBill(await planBill(gateway), differences);
  await gateway.switchOff(false);

  const alarms = [...seen.values()];
  const wrong = alarms.filter((alarm) => !isJustified(alarm, plan, gateway));
  const due = differences.filter(({ ledgerWh, limitWh }) => Math.abs(ledgerWh) > limitWh);
  const unnamed = differences.filter(({ namedWh }) => namedWh === 0);
  const firstDefect = Math.min(...plan.meters.flatMap(({ defects }) => defects.map(({ from }) => from)));
  return {
    failures: [
      ...wrong.map(({ at, says }) => `false alarm in hour ${at / 60}: ${says}`),
      ...differences.filter((one) => !isAccountedFor(one, plan)).map(differenceText),
      ...settlementFailures(plan, gateway, differences),
      ...billFailures(plan, bill),
    ],
    falseAlarms: wrong.length,
    noticedHours: alarms[0] ? (alarms[0].at - firstDefect) / 60 : null,
    due: due.length,
    named: due.filter(isNamed).length,
    unnamedWh: Math.max(0, ...unnamed.map(({ ledgerWh }) => Math.abs(ledgerWh))),
    bill,
  };
}

function judgeBill(bill: PlannedBill, differences: readonly Difference[]): JudgedBill {
  const centsOf = (energyWh: number) => (energyWh * CENTS_PER_KWH) / 1_000;
  const trueWh = sum(differences.map(({ name, trueWh }) => (name === "export" ? -trueWh : trueWh)));
  const limitWh = sum(differences.map((one) => one.limitWh));
  return {
    ...bill,
    wrongCents: Math.round(bill.cents - centsOf(trueWh)),
    limitCents: Math.ceil(centsOf(limitWh)) + SMALL_CENTS * bill.smallDoubts,
  };
}

/** A bill that is issued must be right within the limit, and that of a home without a harmful defect must be issued. */
function billFailures({ meters }: Plan, { waitsFor, wrongCents, limitCents }: JudgedBill): readonly string[] {
  const isSound = meters.every(({ defects }) =>
    defects.every(({ name }) => DEFECTS[name].costs === "nothing"),
  );
  if (waitsFor.length > 0)
    return isSound ? [`the bill of a sound home waits for ${waitsFor.join(", ")}`] : [];
  return Math.abs(wrongCents) > limitCents
    ? [`a bill is issued that is off by ${wrongCents} cents (limit ${limitCents})`]
    : [];
}

function note(seen: Map<string, Seen>, alarm: Alarm, now: number): void {
  const since = now - Math.floor((alarm.lastedMs ?? 0) / 60_000);
  const key = `${alarm.code} ${alarm.subject} ${alarm.energy === undefined ? "" : since}`;
  if (!seen.has(key)) seen.set(key, { ...alarm, since, at: now });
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

function isNamed({ ledgerWh, counterWh, namedWh }: Difference): boolean {
  const fits = (trueWh: number) => namedWh / trueWh >= 1 / ESTIMATE && namedWh / trueWh <= ESTIMATE;
  return fits(ledgerWh) || (counterWh / ledgerWh > 1 && fits(counterWh));
}

/** A difference must be named rightly, or be within the limit. In that case the faults must not overstate it. */
function isAccountedFor(difference: Difference, { meters }: Plan): boolean {
  const { ledgerWh, namedWh, limitWh } = difference;
  const wrongWh = sum(meters.map(wrongPowerWh));
  const isSmall = Math.abs(ledgerWh) <= limitWh + wrongWh;
  return isNamed(difference) || (isSmall && Math.abs(namedWh - ledgerWh) <= ESTIMATE * (limitWh + wrongWh));
}

function differenceText({ name, ledgerWh, counterWh, namedWh, limitWh }: Difference): string {
  const [ledger, counter, named, limit] = [ledgerWh, counterWh, namedWh, limitWh].map(Math.round);
  return `the ${name} is off by ${ledger} Wh (its counter by ${counter} Wh, limit ${limit} Wh), and faults name ${named} Wh`;
}

/** A defect that costs only time must lose no energy at all, and one that costs nothing must delay none. */
function settlementFailures(
  plan: Plan,
  { ledger }: Gateway,
  differences: readonly Difference[],
): readonly string[] {
  const names = plan.meters.flatMap(({ defects }) => defects.map(({ name }) => name));
  const costs = names.map((name) => DEFECTS[name].costs);

  // If all samples miss a diverter's rare pulses, its meter seems to stand still until they see one.
  const isPulsed = plan.arrangement.endsWith("diverter");
  if (ledger.rejected > 0 && !isPulsed && costs.every((cost) => cost === "nothing"))
    return [`${ledger.rejected} intervals were not settled on time`];

  // A reader that repeats a dip for a day makes it a new baseline.
  if (costs.includes("energy") || (names.includes("dip to zero") && names.includes("stale responses")))
    return [];
  return differences.flatMap(({ name, ledgerWh }) =>
    ledgerWh === 0
      ? []
      : `the ${name} is off by ${Math.round(ledgerWh)} Wh, although the meters have counted it`,
  );
}

/** With a generator behind a grid meter, only the difference of generation and consumption is traded. */
function differencesOf(plan: Plan, gateway: Gateway): readonly Difference[] {
  const grid = plan.meters.find(({ role }) => role === "grid");
  const deciding = grid ? [grid] : plan.meters;
  const now = gateway.minute();
  const advanceWh = (values: Float64Array) => values[now]! - values[FIRST_MINUTE]!;
  const mismatches = gateway.mismatches().filter(({ role }) => !grid || role === "grid");
  const { consumed, generated } = gateway.ledger.settled();

  const [imported, exported] = (["importWh", "exportWh"] as const).map((key, counter) => {
    const meters = deciding.filter(({ role }) => role !== (counter === 0 ? "generation" : "consumption"));
    const trueWh = sum(meters.map((one) => advanceWh(one.trueWh[counter]!)));
    return {
      name: counter === 0 ? "import" : "export",
      trueWh,
      ledgerWh: (counter === 0 ? consumed : generated) - trueWh,
      counterWh: sum(meters.map((one) => advanceWh(one.shown.counters[counter]!))) - trueWh,
      namedWh:
        meters.length === 0 ? 0 : sum(mismatches.map(({ counted, implied }) => counted[key] - implied[key])),
      limitWh: sum(meters.map((one) => unnamedLimitWh(plan, one, counter))),
    };
  }) as [Difference, Difference];
  const net = {
    name: "net import",
    trueWh: imported.trueWh - exported.trueWh,
    ledgerWh: imported.ledgerWh - exported.ledgerWh,
    counterWh: imported.counterWh - exported.counterWh,
    namedWh: imported.namedWh - exported.namedWh,
    limitWh: imported.limitWh + exported.limitWh,
  };

  const soundWh = sum(deciding.map((one) => roundingWh(one, FIRST_MINUTE, now)));
  return (grid && plan.meters.length > 1 ? [net] : [imported, exported]).map((one) => ({
    ...one,
    ledgerWh: Math.abs(one.ledgerWh) <= soundWh ? 0 : one.ledgerWh,
    limitWh: one.limitWh + soundWh,
  }));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
