/** Single defects of a Modbus grid meter, from its samples to the ledger and the faults. The connection carries 11 kW. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { planBill } from "../../rigs/meterDefects/bill.ts";
import { energiesOf } from "../../rigs/meterDefects/flows.ts";
import { Gateway } from "../../rigs/meterDefects/gateway.ts";
import { drawPlan, FIRST_MINUTE } from "../../rigs/meterDefects/plan.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";

/** Each function receives the minute since the start. */
type Home = {
  readonly hours: number;
  readonly role?: "grid" | "consumption";
  readonly trueW: (minute: number) => number;
  /** What the import and the export counter add in a minute, given the true energy. */
  readonly importWh?: (energyWh: number, minute: number) => number;
  readonly exportWh?: (energyWh: number, minute: number) => number;
  readonly shownW?: (minute: number) => number;
  /** A heater that is on for a quarter of each minute. The counters net its pulses. */
  readonly pulseW?: (minute: number) => number;
};

const test = suite("the energy balance of each counter");

for (const minutes of [10, 30, 55])
  test(`a standstill of ${minutes} minutes at 11 kW is named once`, async () => {
    const stands = (minute: number) => minute >= 127 && minute < 127 + minutes;
    const home = await run({ hours: 6, trueW: () => 11_000, importWh: (wh, at) => (stands(at) ? 0 : wh) });
    assert.equal(home.codes, ["METER_ENERGY_LOST"]);
    assertNear(home.namedWh("importWh"), (-11_000 * minutes) / 60);
  });

for (const [factor, energy] of [
  [0.5, /^It has counted about 1[12]\.\d kWh too little export\.$/],
  [2, /^It has counted about 2[0-4]\.\d kWh too much export\.$/],
] as const)
  test(`an export counter with a factor of ${factor} stays wrong through a night of correct import`, async () => {
    const trueW = (minute: number) => (minute < 480 ? -3_000 : 1_000);
    const home = await run({ hours: 16, trueW, exportWh: (wh) => factor * wh });
    assert.equal([home.codes, home.namedWh("importWh")], [["METER_COUNTER_SCALE"], 0]);
    assert.match(home.energy, energy);
  });

test("a jump that the power rules out is not charged, and is not called lost", async () => {
  const home = await run({
    hours: 6,
    trueW: () => 400,
    importWh: (wh, at) => wh + (at === 187 ? 20_000 : 0),
  });
  assertNear(home.consumed, 2_400 - 200);
  assertNear(home.namedWh("importWh"), -200);
});

test("a jump is not charged if it is the counter's last change before the boundary", async () => {
  const trueW = (at: number) => (at < 150 ? 400 : 0);
  const home = await run({ hours: 5, trueW, importWh: (wh, at) => wh + (at === 187 ? 20_000 : 0) });
  assertNear(home.consumed, 1_000);
});

test("a fall that ends in a new baseline is named with the energy that was lost, not with its size", async () => {
  const home = await run({
    hours: 30,
    trueW: () => 200,
    importWh: (wh, at) => wh - (at === 187 ? 20_000 : 0),
  });
  assertNear(home.namedWh("importWh"), home.consumed - 6_000);
});

test("after one doubted jump, a counter that keeps jumping is settled and named", async () => {
  const home = await run({
    hours: 12,
    trueW: () => 400,
    importWh: (wh, at) => wh + (at > 180 && at % 60 === 7 ? 8_000 : 0),
  });
  assertNear(home.consumed, 4_800 + 8 * 8_000);
  assert.ok(home.codes.some((code) => /EXCESS|SCALE/.test(code)));
});

test("a resting export counter that jumps by 5 kWh is not paid", async () => {
  const home = await run({ hours: 6, trueW: () => 400, exportWh: (wh, at) => wh + (at === 187 ? 5_000 : 0) });
  assert.equal([home.generated, home.codes], [0, ["METER_DOUBTED"]]);
});

test("a jump before the power has agreed with the counter is settled, and named as too much", async () => {
  const home = await run({ hours: 3, trueW: () => 400, importWh: (wh, at) => wh + (at === 37 ? 20_000 : 0) });
  assertNear(home.consumed, 21_200);
  assert.equal(
    [home.codes, home.energy],
    [["METER_ENERGY_EXCESS"], "It has counted about 20.0 kWh too much import."],
  );
});

test("the bill credits two separate excesses, and not the real energy between them", async () => {
  const isHidden = (minute: number) => [180, 1_080].some((from) => minute >= from && minute < from + 60);
  const home = { hours: 24, trueW: () => 1_000 };
  const real = await run(home);
  const wrong = await run({ ...home, importWh: (wh, at) => wh + (isHidden(at) ? 140 : 0) });
  assertNear(wrong.consumed, real.consumed + 16_800, 0.01);

  const realBill = await real.bill();
  const wrongBill = await wrong.bill();
  assert.equal([realBill.waitsFor, wrongBill.waitsFor], [[], ["scale"]]);
  assertNear(wrongBill.cents, realBill.cents);
});

test("a load that the power suddenly leaves out is settled in full", async () => {
  const home = await run({ hours: 6, trueW: (minute) => (minute < 187 ? 400 : 11_000), shownW: () => 400 });
  assertNear(home.consumed, (187 * 400 + 173 * 11_000) / 60, 0.01);
  assert.equal(home.codes, ["METER_ENERGY_EXCESS"]);
});

test("a counter that runs while a battery holds the power at zero is named as too much", async () => {
  const home = await run({ hours: 20, trueW: () => 0, pulseW: () => 200, importWh: () => 600 / 60 });
  assert.equal(home.codes, ["METER_ENERGY_EXCESS"]);
  assertNear(home.namedWh("importWh"), 12_000, 0.4);
});

test("a consumption meter that counts its import as export is named within hours", async () => {
  const home = await run({ hours: 5, role: "consumption", trueW: () => -2_000, shownW: () => 2_000 });
  assert.ok(home.codes.includes("METER_COUNTER_DIRECTION"));
});

test("falls of 80 Wh in each hour add up to a loss", async () => {
  const home = await run({
    hours: 20,
    trueW: () => 500,
    importWh: (wh, at) => wh - (at % 60 === 7 ? 80 : 0),
  });
  assert.equal(home.codes, ["METER_ENERGY_LOST"]);
  assertNear(home.namedWh("importWh"), -1_600, 0.4);
});

for (const pulseW of [200, 2_800])
  test(`pulses of ${pulseW} W around zero raise no fault, also when the counters run again`, async () => {
    const isHeld = (minute: number) => minute > 30 && minute < 630;
    const home = await run({
      hours: 12,
      trueW: (minute) => (isHeld(minute) ? 0 : minute < 675 ? -300 : 300),
      pulseW: (minute) => (isHeld(minute) ? pulseW : 0),
    });
    assert.equal([home.everShown, home.rejected], [[], 0]);
  });

test("the pulses of a diverter are not called lost when a resting counter starts a new baseline", async () => {
  const home = await run({
    hours: 10,
    trueW: (minute) => (minute > 30 && minute < 510 ? 0 : -400),
    pulseW: (minute) => (minute > 30 && minute < 510 ? 2_800 : 0),
    exportWh: (wh, at) => wh - (at === 67 ? 4_000_000 : 0),
  });
  assert.ok(home.everShown.includes("METER_DOUBTED"));
  assert.ok(Math.abs(home.namedWh("exportWh")) < 1_000, `${home.namedWh("exportWh")} Wh`);
});

test("two meters that change adapters are named, across a power cut, until they change back", async () => {
  const plan = drawPlan(3, 5);
  const meters = plan.meters.map((meter) => ({ ...meter, connection: "Modbus", stepWh: 1 }) as const);
  const series = meters.map(({ trueWh, truePowerW }, place) => ({
    counters: trueWh.map((values) => values.map((energyWh) => energyWh + (place + 1) * 3_000_000)),
    powerW: truePowerW.slice(),
  }));
  const from = FIRST_MINUTE + 67;
  const to = FIRST_MINUTE + 247;
  const exchanged = (valuesOf: (one: (typeof series)[number]) => Float64Array, place: number) =>
    valuesOf(series[place]!).map((value, at) =>
      at >= from && at < to ? valuesOf(series[1 - place]!)[at]! : value,
    );
  const shownAt = (place: number) => ({
    ...meters[place]!.shown,
    counters: [0, 1].map((counter) => exchanged(({ counters }) => counters[counter]!, place)),
    powerW: exchanged(({ powerW }) => powerW, place),
  });
  const gateway = new Gateway({ ...plan, meters: meters.map((one, at) => ({ ...one, shown: shownAt(at) })) });
  const misplacedAfter = async (hours: number) => {
    await gateway.switchOn();
    await gateway.clock.advance(4 * hours * QUARTER_MS);
    gateway.report();
    return gateway.alarms().filter(({ code }) => code === "METER_MISPLACED").length;
  };

  assert.equal([await misplacedAfter(1), await misplacedAfter(1)], [0, 2]);
  await gateway.switchOff(true);
  assert.equal([await misplacedAfter(1), await misplacedAfter(2)], [2, 0]);

  // The meters changed places in the fifth interval, and the last report ends that time with the twentieth.
  const first = Math.ceil(gateway.clock.nowMs() / QUARTER_MS) - 20;
  const times = gateway.reported.filter(({ factorPpm }) => factorPpm === 0);
  assert.equal(
    times.map(({ meter, from, to }) => [meter, from - first, to! - first]),
    [0, 1].map((meter) => [meter, 4, 20]),
  );
});

test.run();

async function run({ hours, role = "grid", trueW, shownW = trueW, pulseW = () => 0, ...counts }: Home) {
  const minutes = FIRST_MINUTE + 60 * hours;
  const series = (valueAt: (minute: number) => number) =>
    Float64Array.from({ length: minutes + 2 }, (_, minute) => valueAt(minute - FIRST_MINUTE));
  const truePowerW = series(trueW);
  const trueWh = energiesOf(truePowerW);
  const counters = [counts.importWh, counts.exportWh].map((count = (energyWh) => energyWh, counter) => {
    let sumWh = 5_000_000;
    return series((at) => (sumWh += count(Math.max(0, (counter ? -1 : 1) * trueW(at - 1)) / 60, at - 1)));
  });

  // A measured power is never quite steady.
  const powerW = series((minute) => shownW(minute) + (minute % 3));
  const pulses = { heightW: series(pulseW), duty: series(() => 0.25) };
  const shown = { counters, powerW, pulses, failing: series(() => 0) };
  const device = { role, connection: "Modbus", stepWh: 1, updateMinutes: 1 } as const;
  const meters = [{ ...device, truePowerW, trueWh, defects: [], shown }];
  const gateway = new Gateway({ seed: 1, minutes, arrangement: "grid", meters, stops: [] });

  const everShown = new Set<string>();
  await gateway.switchOn();
  await gateway.clock.advance(40_000);
  while (gateway.minute() < minutes) {
    await gateway.clock.advance(QUARTER_MS);
    gateway.ledger.closeInterval();
    gateway.report();
    for (const { code } of gateway.alarms()) everShown.add(code);
  }

  return {
    ...gateway.ledger.settled(),
    rejected: gateway.ledger.rejected,
    bill: () => planBill(gateway),
    everShown: [...everShown],
    codes: gateway.alarms().map(({ code }) => code),
    energy: gateway.alarms()[0]?.energy ?? "",
    namedWh: (counter: "importWh" | "exportWh") =>
      gateway
        .mismatches()
        .reduce((sum, { counted, implied }) => sum + counted[counter] - implied[counter], 0),
  };
}

function assertNear(actualWh: number, expectedWh: number, share = 0.1): void {
  assert.ok(Math.abs(actualWh / expectedWh - 1) <= share, `${actualWh} Wh is not near ${expectedWh} Wh`);
}
