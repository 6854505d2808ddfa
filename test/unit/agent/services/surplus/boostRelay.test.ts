/** The boost relay with its real driver, on a simulated board and a fake clock. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ClaimRequest, SurplusView } from "../../../../../agent/api/surplus.ts";
import { boostRelayLines } from "../../../../../agent/cli/gateway/surplusText.ts";
import { availableW } from "../../../../../agent/core/surplus/availablePower.ts";
import { type DeviceDraw, nextDeviceDraw } from "../../../../../agent/core/surplus/deviceDraw.ts";
import type { NoGrantReason } from "../../../../../agent/core/surplus/reasons.ts";
import { RELAY_TIMES } from "../../../../../agent/core/surplus/relayRule.ts";
import { accept } from "../../../../../agent/core/verdict.ts";
import type { Closers } from "../../../../../agent/services/base/closers.ts";
import { closeAll } from "../../../../../agent/services/base/closers.ts";
import { homeLoadReader, type SampledMeter } from "../../../../../agent/services/surplus/homeLoad.ts";
import { startControllers } from "../../../../../agent/services/surplus/startControllers.ts";
import { boostContact } from "../../../../../drivers/actuator/boostContact.ts";
import { DriverError } from "../../../../../drivers/driverError.ts";
import type { RegisterAccess } from "../../../../../drivers/reading/registerAccess.ts";
import { WritableSpace } from "../../../../../drivers/simulator/writableSpace.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { surplusAdvice } from "../../../../support/fakes/surplusAdvice.ts";

const RATED_W = 2_000;
const GENESIS = { intervalMs: 900_000, timeLapse: 1 };
const homeLoad = (meters: readonly SampledMeter[]) => homeLoadReader(() => meters, GENESIS)();

/** A home with a heater. The test sets the fields, and reads the seconds at which the contact switched. */
class Home {
  readonly clock = new FakeClock();
  readonly switchings: number[] = [];
  readonly closers: Closers = [];
  readonly board: WritableSpace;
  claim: ClaimRequest | null = null;
  reason: NoGrantReason | null = null;
  ownSpareW: number | null = -300;
  allowsClaims = true;
  isThermostatClosed = true;
  isBusDead = false;
  ignoresRenewals = false;
  /** If set, the home's meter has no power register, and this is its newest sample. */
  counter: SampledMeter | null = null;

  constructor(hasCoilTimers = true) {
    this.board = new WritableSpace({ coils: new Map([[0, false]]), hasCoilTimers });
  }

  get isClosed(): boolean {
    return this.board.isCoilOn(0, this.clock.nowMs());
  }

  start(board: "waveshare" | "no-timer" = "waveshare") {
    const contact = boostContact({ board, coil: 0 }, this.#access());
    const powerW = () => 300 + (this.isClosed && this.isThermostatClosed ? RATED_W : 0);
    const modules = {
      boostRelay: { name: "heater", contact, ratedW: RATED_W, times: RELAY_TIMES },
      context: { genesis: GENESIS as never },
      sampled: () => [this.counter ?? sampled("consumption", powerW(), this.clock.nowMs())],
      surplus: this.#surplus(),
      clock: this.clock,
      logger: eventLog(),
      onFault: (error: unknown) => assert.unreachable(String(error)),
    };
    return startControllers(modules, this.closers);
  }

  async runUntil(second: number): Promise<void> {
    while (this.clock.monotonicMs() < second * 1_000) {
      await this.clock.advance(1_000);
      if (this.isClosed !== (this.switchings.length % 2 === 1))
        this.switchings.push(this.clock.monotonicMs() / 1_000);
    }
  }

  #surplus() {
    const advice = (): SurplusView => {
      const { claim, reason, ownSpareW } = this;
      const devices = claim === null ? [] : [{ ...claim, grantW: reason === null ? RATED_W : 0, reason }];
      const consent = { claims: this.allowsClaims, sharesPower: false };
      return surplusAdvice({ consent, ownSpareW }, devices);
    };
    const keep = (claim: ClaimRequest | null) => {
      this.claim = claim;
      return advice();
    };
    return { advice, claim: (claim: ClaimRequest) => accept(keep(claim)), withdraw: () => keep(null) };
  }

  #access(): RegisterAccess {
    const reach = () => {
      if (this.isBusDead) throw new DriverError("DRIVER_TIMEOUT", {});
    };
    return {
      read: async () => null,
      writeRegisters: async () => {},
      readCoil: async () => {
        reach();
        return this.isClosed;
      },
      writeCoil: async (address, isOn, value) => {
        reach();
        if (isOn && this.isClosed && this.ignoresRenewals) return;
        const write = { kind: "coil", address, isOn, ...(value !== undefined && { value }) } as const;
        if (this.board.write(write, this.clock.nowMs()).kind === "exception")
          throw new DriverError("DRIVER_EXCEPTION", {});
      },
    };
  }
}

function sampled(role: string, activePower: number | null, takenAtMs = 0, more = {}): SampledMeter {
  const live =
    activePower === null ? { kind: "never-read" } : { kind: "measured", sample: { activePower, takenAtMs } };
  return { meter: { role, ...more }, live } as SampledMeter;
}

/** Returns a home whose relay closed after 301 s: one second after its first rest. */
async function running(board: "waveshare" | "no-timer" = "waveshare") {
  const home = new Home(board === "waveshare");
  const controllers = await home.start(board);
  await home.runUntil(310);
  assert.equal(home.switchings, [301]);
  return { home, controllers };
}

/** Feeds one sample every ten seconds, and returns whether the device counted as drawing after each. */
function drawing(isNet: boolean, open: readonly number[], closed: readonly number[]): readonly boolean[] {
  let draw: DeviceDraw | null = null;
  const steps = [...open, ...closed].map((loadW, step) => {
    const relay = { isClosed: step >= open.length, ratedW: RATED_W };
    draw = nextDeviceDraw(draw, { atMs: step * 10_000, loadW, isNet }, relay);
    return draw.isDrawing;
  });
  return steps.slice(open.length);
}

const test = suite("boost relay");

test("claims nothing early in its rest, and closes after a minute of grant", async () => {
  const home = new Home();
  home.reason = "no-surplus";
  const controllers = await home.start();
  await home.runUntil(239);
  assert.is(home.claim, null);
  assert.is(controllers.views().boostRelay?.waitsFor, "min-rest");
  await home.runUntil(400);
  assert.equal(home.claim, { device: "heater", minW: RATED_W, maxW: RATED_W, powerW: 0 });
  for (const [reason, second] of [
    [null, 450],
    ["no-surplus", 500],
    [null, 600],
  ] as const) {
    home.reason = reason;
    await home.runUntil(second);
  }
  assert.equal(home.switchings, [561], "50 s of grant are not enough");
  assert.is(home.claim?.powerW, RATED_W);
});

test("keeps its minimum run and rest times, and rides through two minutes without a grant", async () => {
  const { home, controllers } = await running();
  home.reason = "meter-stale";
  await home.runUntil(800);
  assert.is(controllers.views().boostRelay?.waitsFor, "min-run");
  await home.runUntil(902);
  for (const [reason, second] of [
    [null, 2_000],
    ["queued", 2_120],
    [null, 2_200],
    ["no-neighbour", 2_500],
  ] as const) {
    home.reason = reason;
    await home.runUntil(second);
  }
  assert.equal(home.switchings, [301, 901, 1_202, 2_381]);
});

test("runs on the home's own surplus while the street's signal is missing", async () => {
  const home = new Home();
  Object.assign(home, { reason: "ledger-behind", ownSpareW: RATED_W });
  await home.start();
  await home.runUntil(310);
  assert.equal(home.switchings, [301]);
});

for (const [what, change] of [
  ["a curtailment order", { reason: "curtailed", ownSpareW: 9_000 }],
  ["the end of the household's consent", { allowsClaims: false }],
] as const)
  test(`opens at once for ${what}`, async () => {
    const { home } = await running();
    Object.assign(home, change);
    await home.runUntil(1_000);
    assert.equal(home.switchings, [301, 311]);
  });

test("reports no power once the thermostat has opened", async () => {
  const { home, controllers } = await running();
  assert.is(controllers.views().boostRelay?.isDrawing, true);
  home.isThermostatClosed = false;
  await home.runUntil(312);
  assert.is(home.claim?.powerW, 0);
  assert.match(
    boostRelayLines(controllers.views().boostRelay).join(),
    "heater: closed, and the device draws nothing",
  );
});

test("sees the device and its thermostat on a meter that only counts whole Wh", async () => {
  const home = new Home();
  const meter = { role: "grid" } as const;
  let wh = 0;
  const powerAt = async (second: number) => {
    for (let at = home.clock.monotonicMs() / 1_000 + 10; at <= second; at += 10) {
      wh += (300 + (home.isClosed && home.isThermostatClosed ? RATED_W : 0)) / 360;
      const counts = { activeEnergyImport: BigInt(Math.floor(wh)), resolutionMilliWh: 1_000 };
      const sample = { ...counts, activePower: null, takenAtMs: home.clock.nowMs() };
      home.counter = { meter, live: { kind: "measured", sample } } as SampledMeter;
      await home.runUntil(at);
    }
    return home.claim?.powerW;
  };
  await home.start();
  for (let second = 330; second <= 900; second += 10) assert.is(await powerAt(second), RATED_W, `${second}`);
  home.isThermostatClosed = false;
  for (let second = 920; second <= 1_200; second += 10) assert.is(await powerAt(second), 0, `${second}`);
});

test("the board opens the contact within 65 s of the last command, and the fault ends the claim", async () => {
  const { home, controllers } = await running();
  home.isBusDead = true;
  await home.runUntil(340);
  home.isBusDead = false;
  await home.runUntil(402);
  assert.equal(home.switchings, [301], "a short outage changes nothing");
  assert.equal(controllers.notices(), []);
  home.isBusDead = true;
  await home.runUntil(1_000);
  assert.equal(home.switchings, [301, 466]);
  assert.is(controllers.notices()[0]?.code, "BOOST_RELAY_FAILED");
  assert.is(home.claim, null);
  home.isBusDead = false;
  await home.runUntil(1_400);
  assert.is(home.switchings.length, 3);
  assert.equal(controllers.notices(), []);
});

test("a board without a timer is opened as soon as it answers again, and when the agent stops", async () => {
  const { home } = await running("no-timer");
  home.isBusDead = true;
  await home.runUntil(1_000);
  assert.is(home.isClosed, true);
  home.isBusDead = false;
  await home.runUntil(1_011);
  assert.is(home.isClosed, false);
  await home.runUntil(1_400);
  assert.is(home.isClosed, true);
  await closeAll(home.closers);
  assert.is(home.isClosed, false);
  assert.is(home.clock.pendingCount(), 0);
});

test("a board that ignores renewals is reported, and the device still gets its rest", async () => {
  const { home, controllers } = await running();
  home.ignoresRenewals = true;
  await home.runUntil(700);
  assert.equal(home.switchings, [301, 366, 672]);
  assert.is(controllers.views().boostRelay?.failure, "DRIVER_NOT_TAKEN");
});

test("a board that lacks the configured timer is never closed", async () => {
  const home = new Home(false);
  const controllers = await home.start("waveshare");
  await home.runUntil(400);
  assert.equal(home.switchings, []);
  assert.is(controllers.views().boostRelay?.failure, "DRIVER_EXCEPTION");
});

test("a kettle before the start does not hide the device, and the sun does not imitate its thermostat", () => {
  assert.equal(drawing(false, [300, 2_300, 2_300], [4_300, 2_300, 300]), [true, true, false]);
  assert.equal(drawing(false, [300], [300, 700, 1_100, 1_500]), [false, false, false, true]);
  const risingSun = [2_000, 1_400, 800, 200, -400];
  assert.equal(drawing(true, [0], [...risingSun, -2_400]), [true, true, true, true, true, false]);
});

test("the home's load includes its own generation, or is marked as net", () => {
  const loadOf = (...meters: SampledMeter[]) => {
    const load = homeLoad(meters);
    return load && [load.loadW, load.isNet];
  };
  assert.equal(loadOf(sampled("consumption", 900), sampled("generation", -4_000)), [900, false]);
  assert.equal(loadOf(sampled("grid", -3_100), sampled("generation", -4_000)), [900, false]);
  assert.equal(loadOf(sampled("grid", 900), sampled("generation", null)), [900, true]);
  const site = [
    sampled("grid", 5_000, 0, { point: "main" }),
    sampled("consumption", 1, 0, { point: "flat-1" }),
  ];
  assert.equal(loadOf(...site), [5_000, true]);
  assert.is(loadOf(sampled("consumption", null), sampled("generation", -4_000)), null);
});

test("a device counts as drawing while a battery may hide it", () => {
  const drawsAt = (role: string, powerW: number) => {
    const sample = homeLoad([sampled(role, powerW)])!;
    const relay = { isClosed: true, ratedW: RATED_W };
    return nextDeviceDraw(nextDeviceDraw(null, sample, relay), sample, relay).isDrawing;
  };
  assert.equal([drawsAt("grid", 20), drawsAt("grid", 300), drawsAt("consumption", 20)], [true, false, false]);
});

test("without the street's signal, two devices do not both count the home's own surplus", () => {
  const device = (name: string, powerW: number, reason: NoGrantReason) => ({
    device: name,
    powerW,
    grantW: 0,
    reason,
  });
  const advice = (reason: NoGrantReason) => ({
    ownSpareW: 3_000,
    devices: [device("car", 2_500, reason), device("heater", 0, reason)],
  });
  assert.equal(
    ["car", "heater", "other"].map((name) => availableW(advice("no-neighbour"), name)),
    [3_000, 500, 0],
  );
  assert.is(availableW(advice("queued"), "car"), 0);
});

test.run();
