/** The exact powers, times and amounts at which the controls act, and at which an offer is due. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { AgentError } from "../../../../../agent/core/errors.ts";
import type { DeviceAction, DeviceOffer } from "../../../../../agent/core/grid/deviceOffer.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import type { BatteryState, Dispatchable } from "../../../../../agent/ports/dispatchable.ts";
import { safePowerW, spareWh } from "../../../../../agent/services/grid/batteryBudget.ts";
import { BatteryControl } from "../../../../../agent/services/grid/batteryControl.ts";
import type { Demand, DeviceControl, Pace } from "../../../../../agent/services/grid/deviceControl.ts";
import { type Ability, dueOffer } from "../../../../../agent/services/grid/dueOffer.ts";
import { GeneratorControl } from "../../../../../agent/services/grid/generatorControl.ts";
import { WriteHealth } from "../../../../../agent/services/grid/writeHealth.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import {
  QUARTER_HOURS,
  type ScriptedDriver,
  scriptedBattery,
  scriptedGenerator,
} from "../../../../support/fakes/scriptedDevices.ts";
import { inWh, perKwh } from "../../../../support/market/plainFigures.ts";

const test = suite("the limits of devices");
const REFUSED = new AgentError("DRIVER_EXCEPTION", {});
const demand = (action: DeviceAction | null, leftWh: number, leftMs = 900_000, nextWh = 0): Demand => ({
  action,
  leftWh,
  leftMs,
  nextWh,
});
const IDLE = demand(null, 0);

function partsOf(pace: Pace = QUARTER_HOURS) {
  const timing = { clock: new FakeClock(), pace };
  return { ...timing, writes: new WriteHealth(timing) };
}

/** `look` waits, reads, acts, and returns the driver's calls. */
function controlled(device: Dispatchable & { readonly driver: ScriptedDriver }, pace: Pace = QUARTER_HOURS) {
  const parts = partsOf(pace);
  const control: DeviceControl =
    device.kind === "battery"
      ? new BatteryControl(device, parts)
      : new GeneratorControl(device, { ...parts, mode: "grid-tied" });
  const look = async (asked: Demand, afterMs = 0) => {
    await parts.clock.advance(afterMs);
    await control.read();
    await control.act(asked);
    return device.driver.taken();
  };
  return { ...parts, control, look, driver: device.driver };
}

test("a battery spares 90 % of what is a percent above the higher reserve, and takes up to 99 %", () => {
  const battery = scriptedBattery();
  const spare = (changes: Partial<BatteryState>, action: "charge" | "discharge") =>
    spareWh(battery, { ...battery.driver.shown, ...changes }, action);
  assert.equal(
    [
      spare({}, "discharge"),
      spare({ reservePercent: 40 }, "discharge"),
      spare({ chargePercent: 20 }, "discharge"),
    ],
    [4_500, 3_600, 0],
  );
  assert.equal([spare({}, "charge"), spare({ chargePercent: 100 }, "charge")], [1_800, 0]);
});

test("a battery's power is limited by its rating, its own limit, and what it can spare until the command ends", () => {
  const battery = scriptedBattery();
  const power = (action: "charge" | "discharge", wantedW: number, hours = 0.5) =>
    safePowerW(battery, battery.driver.shown, action, wantedW, hours);
  assert.equal(
    [
      power("discharge", 99.9),
      power("discharge", 9_999),
      power("charge", 9_999),
      power("discharge", 9_999, 2),
      power("charge", -5),
    ],
    [99, 4_000, 3_000, 2_250, 0],
  );
});

test("a battery's power changes only by more than 2 %, and its command is renewed without a release while it holds", async () => {
  const { look } = controlled(scriptedBattery());
  assert.is(await look(demand("discharge", 250)), "release, discharge 1000 W 90 s");
  assert.is(await look(demand("discharge", 255), 30_000), "discharge 1000 W 90 s");
  assert.is(await look(demand("discharge", 256), 89_999), "discharge 1024 W 90 s");
  assert.is(await look(demand("charge", 100), 90_000), "release, charge 400 W 90 s");
  assert.is(await look(demand("charge", 0)), "release");
  assert.is(await look(demand("charge", 0.25)), "release, charge 1 W 90 s");
  assert.is(await look(demand("run", 250)), "release");
});

test("a battery's command lasts at least 3 s, and under time-lapse its reserve is counted in metered time", async () => {
  // 3 s count as three hours, for which 4,500 Wh give 1,500 W.
  const { look } = controlled(scriptedBattery(), { intervalMs: 1_000, timeLapse: 3_600 });
  assert.is(await look(demand("discharge", 9_999, 1_000)), "release, discharge 1500 W 3 s");
});

test("a battery gets no power before it was read, and a test of writes only for an action that it can do", async () => {
  const { control, driver } = controlled(scriptedBattery());
  assert.equal([await control.act(demand("discharge", 250)), driver.taken()], [null, "release"]);
  driver.shown = { ...driver.shown, mostW: { discharge: 0, charge: 10 } };
  await control.read();
  for (const action of ["run", "discharge", "charge"] as const) await control.testWrites(action);
  assert.is(driver.taken(), "release, charge 0 W 90 s, release");
});

test("a generator starts for half of what its minimum run makes in each interval that the run touches", async () => {
  const starts = async (asked: Demand, leastRunSeconds = 300) =>
    (await controlled(scriptedGenerator({ leastRunSeconds })).look(asked)) === "start";
  const cases = [
    [demand("run", 250), demand("run", 249)],
    // Two minutes are left, and three fall into the next interval.
    [demand("run", 100, 120_000, 150), demand("run", 99, 120_000, 150)],
    [demand("run", 100, 120_000, 150), demand("run", 100, 120_000, 149)],
    // An overrun of less than one look needs no next dispatch.
    [demand("run", 250, 270_001), demand("run", 250, 270_000)],
  ] as const;
  for (const [enough, tooLittle] of cases)
    assert.equal([await starts(enough), await starts(tooLittle)], [true, false]);
  assert.equal(
    [await starts(demand("run", 750), 3_600), await starts(demand("run", 1), 0), await starts(IDLE, 0)],
    [true, true, false],
  );
});

test("a generator keeps its minimum run and its minimum rest to the millisecond, in metered time", async () => {
  const { look } = controlled(scriptedGenerator({ leastRunSeconds: 600 }), {
    ...QUARTER_HOURS,
    timeLapse: 2,
  });
  const asked = demand("run", 999);
  assert.equal(
    [await look(asked, 5), await look(IDLE, 299_999), await look(IDLE, 1)],
    ["start", "", "release"],
  );
  assert.equal([await look(asked, 299_999), await look(asked, 1)], ["", "start"]);
});

test("after its minimum run a generator goes on for the last watt-hour, and through a pause shorter than its rest", async () => {
  const { look } = controlled(scriptedGenerator());
  await look(demand("run", 999));
  assert.equal([await look(demand("run", 1), 300_000), await look(demand("run", 0, 299_999, 250))], ["", ""]);
  assert.is(await look(demand("run", 0, 300_000, 250)), "release");
});

test("a generator does not run through a pause when too little is asked after it", async () => {
  const { look } = controlled(scriptedGenerator());
  await look(demand("run", 999));
  assert.is(await look(demand("run", 0, 60_000, 249), 300_000), "release");
});

test("a generator rests after another controller's run, and ends the rest on its driver once", async () => {
  const { look, driver, control } = controlled(scriptedGenerator());
  driver.on = true;
  assert.is(await look(demand("run", 999)), "");
  await control.testWrites("run");
  Object.assign(driver, { on: false, resting: true });
  assert.equal([await look(demand("run", 999)), control.isBusy], ["", true]);
  assert.equal([await look(IDLE, 300_000), await look(IDLE), control.isBusy], ["endRest", "", false]);
});

test("a running generator rides through four and a half check periods, while it is needed or in its minimum run", async () => {
  const { look, control, clock, driver } = controlled(scriptedGenerator());
  const asked = demand("run", 999);
  await control.abort();
  assert.equal([control.ridesThrough(asked, 0), driver.taken()], [false, ""]);
  await look(asked);
  assert.equal(
    [control.ridesThrough(IDLE, 134_999), control.ridesThrough(IDLE, 135_000), control.isBusy],
    [true, false, true],
  );
  await clock.advance(300_000);
  assert.equal([control.ridesThrough(asked, 0), control.ridesThrough(IDLE, 0)], [true, false]);
  await control.abort();
  assert.equal([control.ridesThrough(asked, 0), driver.taken()], [false, "release"]);
});

test("a failed start does not count as a run, unless the relay then shows that it happened", async () => {
  const afterFailedStart = async (shown: Partial<ScriptedDriver>) => {
    const { look, driver, control, writes } = controlled(scriptedGenerator());
    driver.start = async () => Promise.reject(Object.assign(driver, shown) && REFUSED);
    await look(demand("run", 999)).catch(() => {});
    return [control.ridesThrough(IDLE, 0), await look(IDLE), writes.failure];
  };
  assert.equal(await afterFailedStart({}), [false, "", "DRIVER_EXCEPTION"]);
  assert.equal(await afterFailedStart({ held: true }), [true, "release", "DRIVER_EXCEPTION"]);
  assert.equal(await afterFailedStart({ held: true, on: true }), [true, "", null]);
});

test("a generator that is found off after a confirmed start was stopped by another controller", async () => {
  for (const isAnswerLost of [false, true]) {
    const { look, driver } = controlled(scriptedGenerator());
    const { start } = driver;
    if (isAnswerLost) driver.start = () => start().then(() => Promise.reject(REFUSED));
    await look(demand("run", 999)).catch(() => look(IDLE));
    driver.on = false;
    assert.is(await look(IDLE).catch((error: AgentError) => error.code), "DRIVER_OVERRIDDEN");
  }
});

test("the wait for a test of writes doubles up to eight intervals, and begins again after a success", async () => {
  const { writes, clock } = partsOf();
  const intervalsUntilDue = async () => {
    await writes.attempt(() => Promise.reject(REFUSED)).catch(() => {});
    let intervals = 0;
    for (; !writes.isTestDue && intervals < 20; intervals += 1) await clock.advance(900_000);
    return intervals;
  };
  for (const expected of [1, 2, 4, 8, 8]) assert.is(await intervalsUntilDue(), expected);
  await writes.attempt(async () => {});
  assert.equal([writes.failure, writes.isTestDue, await intervalsUntilDue()], [null, false, 1]);
});

test("neither another controller nor a fault of the program counts as a refused write", async () => {
  const { writes } = partsOf();
  for (const error of [new AgentError("DRIVER_OVERRIDDEN", {}), new TypeError("no device")])
    assert.equal(
      [await writes.attempt(() => Promise.reject(error)).catch((thrown) => thrown), writes.failure],
      [error, null],
    );
});

const FROM = intervalIndex(100);
const ENGINE: Ability = {
  action: "run",
  fuel: "diesel",
  price: perKwh(150),
  intervalWh: 1_500,
  leastWh: 500,
  store: null,
};
const storing = (spareWh: number, runningWh = 0): Ability => ({
  action: "discharge",
  fuel: "battery",
  price: perKwh(150),
  intervalWh: 1_000,
  store: { spareWh, runningWh, slackWh: 500 },
});

test("a first offer lasts 96 intervals, and states a minimum amount where the protocol version allows it", () => {
  assert.equal(dueOffer(ENGINE, undefined, FROM), {
    action: "run",
    fuel: "diesel",
    from: 100,
    to: 196,
    wh: 1_500n,
    total: null,
    price: 150n,
  });
  const least = (leastWh: number) => dueOffer({ ...ENGINE, leastWh }, undefined, FROM, true)?.least;
  assert.equal([0, 1, 500, 2_000].map(least), [undefined, 1n, 500n, 1_500n]);
  assert.is(dueOffer(storing(900), undefined, FROM, true)?.least, undefined);
});

test("a battery offers what the running interval leaves, and begins to offer only from its slack", () => {
  assert.equal(
    [storing(900, 400), storing(900, 401)].map((able) => dueOffer(able, undefined, FROM)?.total),
    [500n, undefined],
  );
  assert.is(dueOffer(storing(100, 400), dueOffer(storing(900), undefined, FROM)!, FROM)?.total, 0n);
});

test("an offer is renewed when its total is off by more than the slack, after half its time, or when a term changes", () => {
  const standing = dueOffer(storing(2_000), undefined, FROM)!;
  const isDue = (able: Ability, changes: Partial<DeviceOffer> = {}) =>
    dueOffer(able, { ...standing, ...changes }, FROM, true) !== null;
  assert.equal(
    [1_499, 1_500, 2_500, 2_501].map((spare) => isDue(storing(spare))),
    [true, false, false, true],
  );
  assert.not.ok(isDue(storing(2_000), { to: intervalIndex(148) }));
  for (const changes of [
    { to: intervalIndex(147) },
    { to: null },
    { total: null },
    { wh: inWh(999) },
    { price: perKwh(151) },
    { least: inWh(1) },
  ])
    assert.ok(isDue(storing(2_000), changes));
  assert.is(dueOffer(ENGINE, dueOffer(ENGINE, undefined, FROM)!, FROM), null);
});

test("an offer is withdrawn when the device has no price, no power or nothing to spare", () => {
  const standing = dueOffer(storing(2_000), undefined, FROM)!;
  for (const able of [{ ...storing(900), price: null }, { ...storing(900), intervalWh: 0 }, storing(0)])
    assert.equal(
      [dueOffer(able, standing, FROM), dueOffer(able, undefined, FROM)],
      [{ ...standing, wh: 0n, total: null }, null],
    );
});

test.run();
