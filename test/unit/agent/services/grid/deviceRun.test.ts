/** What one device is asked for by the ledger and its meters, what it reports, and what a failure does to it. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { newCouncil } from "../../../../../agent/core/council/council.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import type { DeviceAction } from "../../../../../agent/core/grid/deviceOffer.ts";
import type { CurtailmentOrder } from "../../../../../agent/core/market/curtail.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import { height, unixMs, watts } from "../../../../../agent/core/units.ts";
import type { Dispatchable } from "../../../../../agent/ports/dispatchable.ts";
import type { MeterSample } from "../../../../../agent/ports/meter.ts";
import { DeviceRun } from "../../../../../agent/services/grid/deviceRun.ts";
import {
  METERS,
  type ScriptedDriver,
  ScriptedHome,
  scriptedBattery,
  scriptedGenerator,
} from "../../../../support/fakes/scriptedDevices.ts";
import { drawing, feeding } from "../../../../support/market/paperMarket.ts";
import { A, inWh, perKwh } from "../../../../support/market/plainFigures.ts";

const test = suite("the run of one device");
const TIMEOUT = new AgentError("DRIVER_TIMEOUT", {});

function running(device: Dispatchable & { readonly driver: ScriptedDriver } = scriptedBattery()) {
  const home = new ScriptedHome();
  const run = new DeviceRun(device, home);
  /** Waits, runs one check, and returns the driver's last call. */
  const look = async (afterMs = 0) => {
    await home.clock.advance(afterMs);
    await run.poll();
    return device.driver.calls.splice(0).at(-1);
  };
  return { home, run, look, driver: device.driver };
}

/** Returns the command five minutes into a dispatch of 600 Wh, by which the two battery meters have given 150 Wh and taken 50 Wh. */
async function commandWith(prepare: (home: ScriptedHome) => unknown, action: DeviceAction = "discharge") {
  const { home, look } = running();
  home.ask(action, 600);
  home.samples[METERS.battery] = home.sampleOf({
    activeEnergyExport: inWh(1_100),
    activeEnergyImport: inWh(1_050),
  });
  home.samples[METERS.secondBattery] = home.sampleOf({ activeEnergyExport: inWh(1_050) });
  prepare(home);
  return look(300_000);
}

test("a battery makes up in the rest of the interval what its meters have not counted yet", async () => {
  assert.is(await commandWith(() => {}), "discharge 2700 W 90 s");
  assert.is(await commandWith((home) => home.ask("charge", 300)), "charge 1500 W 90 s");
  assert.is(await commandWith((home) => home.samples.fill(home.sampleOf({}))), "discharge 3600 W 90 s");
});

test("without usable samples of the boundary and of now, a battery is taken to have kept pace", async () => {
  const atBoundary = (home: ScriptedHome, changes: Partial<MeterSample>) =>
    home.boundary.fill({ kind: "measured", sample: home.sampleOf(changes) }, 1, 2);
  const late = (lateMs: number) => (home: ScriptedHome) =>
    atBoundary(home, { takenAtMs: unixMs(home.clock.nowMs() + lateMs) });
  assert.is(await commandWith(late(9_000)), "discharge 2700 W 90 s");
  const unusable = [
    late(9_001),
    (home: ScriptedHome) => home.boundary.fill({ kind: "never-read" }, 1, 2),
    (home: ScriptedHome) => atBoundary(home, { activeEnergyExport: inWh(1_151) }),
    (home: ScriptedHome) => atBoundary(home, { activeEnergyExport: null }),
    (home: ScriptedHome) => home.samples.fill(home.sampleOf({ activeEnergyExport: null }), 1, 2),
  ];
  for (const prepare of unusable) assert.is(await commandWith(prepare), "discharge 2400 W 90 s");
});

test("without a sample of the boundary a generator is taken to have run at its rated power", async () => {
  for (const [askedWh, call] of [
    [750, "start"],
    [749, undefined],
  ] as const) {
    const { home, look } = running(scriptedGenerator());
    home.ask("run", askedWh);
    home.boundary.length = 0;
    assert.is(await look(300_000), call);
  }
});

test("while its reads fail, a generator is taken to give its rated power, but only within the running interval", async () => {
  const afterFailedRead = async (askedWh: number, ahead: number, readAtMs: number) => {
    const { home, look, driver } = running(scriptedGenerator({ leastRunSeconds: 0 }));
    home.ask("run", 9_999);
    await look(readAtMs);
    home.ask("run", askedWh, ahead);
    driver.failures.set("read", TIMEOUT);
    return look(120_000);
  };
  assert.equal(
    [await afterFailedRead(201, 0, 60_000), await afterFailedRead(199, 0, 60_000)],
    [undefined, "release"],
  );
  assert.equal(
    [await afterFailedRead(101, 1, 840_000), await afterFailedRead(99, 1, 840_000)],
    [undefined, "release"],
  );
});

test("a stopped key and an unsynchronised clock drive no device", async () => {
  const stopped = (home: ScriptedHome) =>
    home.change({
      council: { ...newCouncil({ share: [1, 2], period: 4 }), stops: [[home.self, "provisional"]] },
    });
  assert.equal(
    [await commandWith(stopped), await commandWith((home) => home.clock.setTrust("unsynchronised"))],
    ["release", "release"],
  );
});

test("only the home's own order of consumption for the running interval prevents a charge, and never a discharge", async () => {
  const under = (order: (self: MemberId) => CurtailmentOrder, action: DeviceAction = "charge") =>
    commandWith(
      (home) => home.change({ orders: [{ ...order(home.self), acknowledged: true, givenAt: height(0) }] }),
      action,
    );
  assert.is(await under((self) => drawing(self, 1, 2, 1_000)), "release");
  assert.is(await under((self) => drawing(self, 1, 2, 1_000), "discharge"), "discharge 2700 W 90 s");
  for (const order of [
    () => drawing(A, 1, 2, 1_000),
    (self: MemberId) => drawing(self, 1, 2, 1_001),
    (self: MemberId) => feeding(self, 1, 2, 1_000),
  ])
    assert.is(await under(order), "charge 3000 W 90 s");
});

test("a device is busy while something is asked of it now or next, and not for another fuel or a later interval", () => {
  const isBusy = (ahead: number, device: Parameters<typeof running>[0] = scriptedGenerator()) => {
    const { home, run } = running(device);
    home.ask("run", 600, ahead);
    return run.isBusy;
  };
  assert.equal(
    [isBusy(0), isBusy(1), isBusy(2), isBusy(0, scriptedGenerator({ fuel: "battery" }))],
    [true, true, false, false],
  );
});

test("a generator can give its rated power, and a battery what it was last read with", async () => {
  const [engine] = running(scriptedGenerator({ ratedW: 60_000 })).run.abilities();
  assert.equal([engine?.intervalWh, engine?.leastWh, engine?.store], [15_000, 5_000, null]);
  const { home, run, look } = running();
  home.ask("discharge", 600);
  assert.equal(run.abilities()[0], {
    action: "discharge",
    fuel: "battery",
    price: 150n,
    intervalWh: 1_000,
    leastWh: 0,
    store: null,
  });
  await look();
  assert.equal(run.abilities(), [
    {
      action: "discharge",
      fuel: "battery",
      price: 150n,
      intervalWh: 1_000,
      store: { spareWh: 4_500, runningWh: 600, slackWh: 500 },
    },
    {
      action: "charge",
      fuel: "battery",
      price: 100n,
      intervalWh: 750,
      store: { spareWh: 1_800, runningWh: 0, slackWh: 500 },
    },
  ]);
});

test("the view shows the device's settings, its last check and its dispatch", async () => {
  const { home, run, look } = running(scriptedBattery({ prices: { discharge: perKwh(150), charge: null } }));
  const settings = {
    kind: "battery",
    fuel: "battery",
    unitId: 3,
    ratedW: 4_000,
    allowed: ["discharge"],
    reservePercent: 30,
    reason: null,
  };
  assert.equal(run.view(), {
    ...settings,
    chargePercent: null,
    powerW: null,
    ageSeconds: null,
    doing: null,
    askedWh: 0,
  });
  home.ask("discharge", 600);
  home.samples.fill(home.sampleOf({ activePower: watts(-700) }));
  await look(5_000);
  await home.clock.advance(12_000);
  assert.equal(run.view(), {
    ...settings,
    chargePercent: 81,
    powerW: 1_400,
    ageSeconds: 12,
    doing: "discharge",
    askedWh: 600,
  });
  assert.is(running(scriptedGenerator()).run.view().reservePercent, null);
});

test("a device without a meter of its fuel is not offered, and says why", async () => {
  const { run, look } = running(scriptedGenerator({ fuel: "biogas" }));
  await look();
  assert.equal(
    [run.abilities()[0]?.price, run.view().reason, run.view().powerW],
    [null, "OFFER_NO_METER", null],
  );
});

test("a battery without an automatic stop may still charge, and one without a grid meter may do nothing", async () => {
  const { home, run, look, driver } = running();
  const prices = () => run.abilities().map(({ price }) => price);
  home.meters.pop();
  assert.equal([prices(), run.view().reason], [[null, null], "BATTERY_CHARGE_UNMETERED"]);
  home.meters.push(new ScriptedHome().meters[METERS.grid]!);
  driver.shown = { ...driver.shown, stopsItself: false };
  await look();
  assert.equal([prices(), run.view().reason], [[null, 100n], "BATTERY_NO_FAILSAFE"]);
});

test("acting and releasing are each logged once, and so is a failure that lasts", async () => {
  const { home, run, look, driver } = running();
  home.ask("discharge", 600);
  await look();
  await look();
  driver.failures.set("read", TIMEOUT);
  assert.equal([await look(), await look()], ["release", "release"]);
  assert.equal(home.logged, ["dispatch.acts", "dispatch.device-failed", "dispatch.released"]);
  const { reason, chargePercent, powerW } = run.view();
  assert.equal(
    [reason, chargePercent, powerW, run.abilities()[0]?.price],
    ["DRIVER_TIMEOUT", null, null, null],
  );
  driver.failures.clear();
  await look();
  assert.is(run.view().reason, null);
});

test("a device that could not be released still counts as acting", async () => {
  const { home, run, look, driver } = running();
  home.ask("discharge", 600);
  await look();
  driver.failures.set("read", TIMEOUT).set("release", TIMEOUT);
  await look();
  assert.equal(
    [run.view().doing, home.logged.slice(1)],
    ["discharge", ["dispatch.not-released", "dispatch.device-failed"]],
  );
});

test("a fault of the program is reported as unexpected, and no generator rides through it", async () => {
  const { home, run, look, driver } = running(scriptedGenerator());
  home.ask("run", 600);
  await look();
  driver.failures.set("read", new TypeError("no device"));
  await look();
  assert.equal([run.view().reason, home.logged.at(-1)], ["DRIVER_UNEXPECTED", "dispatch.failed"]);
});

test("an overridden device is left alone for exactly two intervals", async () => {
  const { home, run, look, driver } = running();
  driver.failures.set("read", new AgentError("DRIVER_OVERRIDDEN", {}));
  await look();
  await home.clock.advance(1_799_999);
  assert.ok(run.isBusy);
  await home.clock.advance(1);
  assert.not.ok(run.isBusy);
});

test("after a refused write a test is sent an interval later, but not to a device that is held", async () => {
  const afterRefusal = async (prepare: (parts: ReturnType<typeof running>) => unknown, afterMs = 900_000) => {
    const parts = running();
    parts.home.ask("discharge", 600);
    parts.driver.failures.set("drive", TIMEOUT);
    await parts.look();
    parts.home.ask("discharge", 600, 5);
    parts.driver.failures.clear();
    prepare(parts);
    await parts.look(afterMs);
    return parts.run.view().reason;
  };
  assert.equal(
    [await afterRefusal(() => {}), await afterRefusal(() => {}, 899_999)],
    [null, "DRIVER_TIMEOUT"],
  );
  assert.is(
    await afterRefusal(({ driver }) => Object.assign(driver, { isHeld: () => true })),
    "DRIVER_TIMEOUT",
  );
});

test.run();
