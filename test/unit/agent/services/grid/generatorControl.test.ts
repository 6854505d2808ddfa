/** A generator of 6 kW, so 100 Wh a minute, with a minimum run and rest of five minutes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DriverError } from "../../../../../drivers/driverError.ts";
import { BatteryHome, GENERATOR } from "../../../../support/streets/batteryHome.ts";

const test = suite("generatorControl");
const SETTINGS = { generators: [GENERATOR] };
const HOUR_MS = 3_600_000;

async function generatorHome(mode: "islanded" | "grid-tied" = "grid-tied") {
  const home = new BatteryHome(50, mode);
  const { counter } = home;
  const meter = { isSilent: false };
  const failing: typeof counter = (atMs) => {
    if (meter.isSilent) throw new DriverError("DRIVER_TIMEOUT", { unitId: 2 });
    return counter(atMs);
  };
  Object.assign(home, { counter: failing });
  const service = await home.start(SETTINGS);
  const setRelay = (isOn: boolean) =>
    home.board.write({ kind: "coil", address: 0, isOn }, home.clock.nowMs());
  return { home, meter, service, setRelay, reason: () => service.views()[0]?.reason };
}

for (const [name, amounts, minutes] of [
  ["runs until it has given what is asked", [800], [0, 8]],
  ["runs no shorter than its minimum", [250], [0, 5]],
  ["runs through a pause that would be too short", [1_200, 600], [0, 21]],
  ["stops for a pause that is long enough", [1_000, 600], [0, 10, 15, 21]],
  ["is not started for less than half of its minimum run", [249, 5], []],
  ["is not started early for a small dispatch before a large one", [5, 600], [15, 21]],
  ["is not kept running for a small dispatch", [1_200, 5], [0, 12]],
] as const)
  test(`a generator ${name}`, async () => {
    const { home } = await generatorHome();
    await home.ask("run", ...amounts);
    await home.minutes(40);
    assert.equal(home.switchMinutes, minutes);
    assert.equal(
      home.offers.map(({ action, wh, total, price }) => `${action} ${wh} ${total} ${price}`),
      ["run 1500 null 150000"],
    );
    assert.equal([[...home.holds.values()].filter(Boolean), home.clock.pendingCount()], [[], 0]);
  });

test("on an island it is started for a tenth of its minimum run, and not for less", async () => {
  const { home } = await generatorHome("islanded");
  await home.ask("run", 49, 0, 50);
  await home.minutes(40);
  assert.equal(home.switchMinutes, [30, 35]);
});

test("its meter decides how long it runs, not its rated power", async () => {
  const { home } = await generatorHome();
  home.generatorW = 4_000;
  await home.ask("run", 800);
  await home.minutes(15);
  assert.equal(home.switchMinutes, [0, 12]);
});

for (const [name, amounts, minutes] of [
  ["is not made if nothing is asked afterwards", [1_500], []],
  ["is made if the next interval asks for the rest", [1_500, 600], [12, 21]],
] as const)
  test(`a start three minutes before the end of a dispatch ${name}`, async () => {
    const { home } = await generatorHome();
    await home.minutes(12);
    await home.ask("run", ...amounts);
    await home.minutes(20);
    assert.equal(home.switchMinutes, minutes);
  });

test("it rides through one lost sample in three, and still stops when the dispatch is delivered", async () => {
  const { home, meter, reason } = await generatorHome();
  await home.ask("run", 1_200);
  for (let look = 1; look < 30; look += 1) {
    meter.isSilent = look % 3 === 0;
    await home.minutes(0.5);
    if (home.isRunning) assert.is(reason(), null);
  }
  assert.equal(home.switchMinutes, [0, 12]);
});

test("it stops at the fifth failed check in a row, and rests before it starts again", async () => {
  const { home, meter, reason } = await generatorHome();
  await home.ask("run", 1_500, 1_500);
  await home.minutes(6);
  meter.isSilent = true;
  await home.minutes(3);
  assert.is(reason(), "DRIVER_TIMEOUT");
  meter.isSilent = false;
  await home.minutes(6);
  assert.equal(home.switchMinutes, [0, 8.5, 13.5]);
});

test("it finishes its minimum run without its meter, and is not started without it", async () => {
  const { home, meter } = await generatorHome();
  await home.ask("run", 1_500, 1_500);
  meter.isSilent = true;
  await home.minutes(30);
  assert.equal(home.switchMinutes, [0, 5]);
});

test("a start whose answer is lost counts as a start", async () => {
  const { home, reason } = await generatorHome();
  home.lostAnswers = 1;
  await home.ask("run", 300);
  await home.minutes(10);
  assert.equal([home.switchMinutes, reason()], [[0, 5], null]);
});

test("a stop that the board did not receive is repeated", async () => {
  const { home } = await generatorHome();
  await home.ask("run", 600);
  home.isSilent = true;
  await home.minutes(20);
  home.isSilent = false;
  await home.minutes(1);
  assert.equal(home.switchMinutes, [0, 20.5]);
});

for (const [doubt, raise] of Object.entries({
  "the clock is not trusted": ({ clock }: BatteryHome) => clock.setTrust("unsynchronised"),
  "the clock steps ahead": ({ clock }: BatteryHome) => clock.stepWall(HOUR_MS),
  "the household's key is stopped": ({ ledger, self }: BatteryHome) =>
    Object.assign(ledger.state, { council: { stops: [[self, "provisional"]] } }),
}))
  test(`it stops after its minimum run when ${doubt}`, async () => {
    const { home } = await generatorHome();
    await home.ask("run", 1_500, 1_500);
    await home.minutes(1);
    raise(home);
    await home.minutes(29);
    assert.equal(home.switchMinutes, [0, 5]);
  });

for (const restarts of [false, true])
  test(`a clock step does not shorten its rest${restarts ? ", and neither does a restart" : ""}`, async () => {
    const { home } = await generatorHome();
    await home.ask("run", 500);
    await home.minutes(6);
    home.clock.stepWall(HOUR_MS - 6 * 60_000);
    if (restarts) await home.start(SETTINGS);
    await home.ask("run", 1_500);
    await home.minutes(6);
    assert.equal(home.switchMinutes, [0, 5, restarts ? 11 : 10]);
  });

test("the end of the agent stops it at once, and the next agent lets it rest", async () => {
  const { home, service } = await generatorHome();
  await home.ask("run", 1_500);
  await home.minutes(1);
  await service.stop();
  await home.start(SETTINGS);
  await home.minutes(6);
  assert.equal(home.switchMinutes, [0, 1, 6]);
});

test("after a crash the next start stops it, also when the hold is lost", async () => {
  for (const isLost of [false, true]) {
    const { home } = await generatorHome();
    await home.ask("run", 1_500);
    home.crash();
    if (isLost) home.holds.clear();
    await home.minutes(20);
    await home.start(SETTINGS);
    assert.equal(home.switchMinutes, [0, 20]);
  }
});

test("a full disk prevents a start, but neither a stop nor the rest", async () => {
  const { home, reason } = await generatorHome();
  await home.ask("run", 600, 600);
  home.isDiskFull = true;
  await home.minutes(20);
  assert.equal([home.switchMinutes, reason()], [[0, 6], "JOURNAL_WRITE"]);
});

test("a generator that another controller has started is left running, also across a restart", async () => {
  const { home, setRelay } = await generatorHome();
  await home.ask("run", 500);
  await home.minutes(6);
  setRelay(true);
  await home.minutes(1);
  await home.start(SETTINGS);
  await home.minutes(8);
  await home.ask("run", 500, 1_500);
  await home.minutes(13.75);
  setRelay(false);
  await home.minutes(6);
  assert.equal(home.switchMinutes, [0, 5, 6, 28.75, 34]);
});

test("a generator that another controller has stopped is left alone for two intervals", async () => {
  const { home, setRelay, reason } = await generatorHome();
  await home.ask("run", 1_500, 1_500, 1_500);
  await home.minutes(1);
  setRelay(false);
  await home.minutes(20);
  assert.is(reason(), "DRIVER_OVERRIDDEN");
  await home.minutes(20);
  assert.equal([home.switchMinutes, reason()], [[0, 1, 31.5], null]);
});

test("a board that refuses the start is reported and not offered until it accepts a write", async () => {
  const { home, reason } = await generatorHome();
  home.refusesWrites = true;
  await home.ask("run", 500);
  await home.minutes(60);
  await home.ask("run");
  assert.equal([reason(), home.offers.at(-1)?.wh], ["DRIVER_EXCEPTION", 0n]);
  home.refusesWrites = false;
  await home.minutes(120);
  await home.ask("run");
  assert.equal([reason(), home.offers.at(-1)?.wh, home.switchMinutes], [null, 1_500n, []]);
});

test.run();
