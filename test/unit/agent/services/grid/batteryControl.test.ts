/** A battery that another program controls too, and one that refuses commands. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MODEL } from "../../../../../drivers/simulator/limiter.ts";
import { BATTERY, BatteryHome } from "../../../../support/streets/batteryHome.ts";

const test = suite("batteryControl");
/** Offsets of smdx_00124.xml, and two for the model's head. */
const OFFSETS = { mode: 5, reserve: 7, out: 12, in: 13, revert: 15, grid: 17 } as const;
const UNTOUCHED: Controls = { mode: 0, reserve: 0, out: 10_000, in: 10_000, revert: 0, grid: 0 };
const SETTINGS = { batteries: [{ ...BATTERY, buyAt: 0.1 }] };
/** −100 % */
const FORCED = 0xd8f0;

type Controls = Record<keyof typeof OFFSETS, number>;

const controlsOf = (home: BatteryHome) =>
  Object.fromEntries(Object.entries(OFFSETS).map(([name, offset]) => [name, home.at(offset)]));
const offeredWh = ({ offers }: BatteryHome) => offers.findLast(({ action }) => action === "discharge")?.wh;

function set({ battery, clock }: BatteryHome, changes: Partial<Controls>): void {
  for (const [name, word] of Object.entries(changes)) {
    const address = MODEL + OFFSETS[name as keyof Controls];
    battery.space.write({ kind: "registers", address, words: [word] }, clock.nowMs());
  }
}

for (const [what, action, changes, alsoStays] of [
  ["forbids discharging", "discharge", { mode: 2, out: 0 }, {}],
  ["writes one rate only", "discharge", { out: 0 }, { mode: 2 }],
  ["switches the limits off", "discharge", { mode: 0 }, {}],
  ["raises the reserve", "discharge", { reserve: 4_000 }, {}],
  ["charges from the grid itself", "charge", { mode: 2, out: FORCED }, { grid: 1 }],
] as const)
  for (const hasCrashed of [false, true])
    test(`when another controller ${what}${hasCrashed ? " after a crash" : ""}, only edso's own settings are undone`, async () => {
      const home = new BatteryHome();
      let service = await home.start(SETTINGS);
      await home.ask(action, 500, 500);
      await home.minutes(1);
      if (hasCrashed) home.crash();
      set(home, changes);
      if (hasCrashed) {
        await home.ask(action);
        service = await home.start(SETTINGS);
      }
      const wanted = { ...UNTOUCHED, ...changes, ...alsoStays };
      await home.minutes(5);
      assert.equal(controlsOf(home), wanted);
      await service.stop();
      assert.equal(controlsOf(home), wanted);
    });

for (const [command, wh] of [
  ["repeats its command", 1_000],
  ["changes the power", 700],
] as const)
  test(`a setting that arrives while edso ${command} stays`, async () => {
    const home = new BatteryHome();
    const service = await home.start(SETTINGS);
    await home.ask("discharge", 1_000);
    const { space } = home.battery;
    const write = space.write.bind(space);
    space.write = (one, nowMs) => {
      space.write = write;
      const answer = write(one, nowMs);
      set(home, { mode: 2, out: 0, in: 10_000 });
      return answer;
    };
    await home.ask("discharge", wh);
    assert.equal(
      [controlsOf(home), service.views()[0]?.reason],
      [{ ...UNTOUCHED, mode: 2, out: 0 }, "DRIVER_OVERRIDDEN"],
    );
  });

test("a battery in a home without a grid meter is neither offered nor discharged", async () => {
  const home = new BatteryHome();
  home.roles = ["generation", "generation", "consumption"];
  const service = await home.start({ batteries: [BATTERY] });
  await home.ask("discharge", 500);
  assert.equal(
    [controlsOf(home), home.offers, service.views()[0]?.reason],
    [UNTOUCHED, [], "BATTERY_CHARGE_UNMETERED"],
  );
});

test("an overridden battery is reported and not offered for two intervals", async () => {
  const home = new BatteryHome();
  const service = await home.start(SETTINGS);
  const state = () => [service.views()[0]?.reason, offeredWh(home)];
  await home.ask("discharge", 500);
  set(home, { mode: 0 });
  await home.minutes(30);
  await home.ask("discharge");
  assert.equal(state(), ["DRIVER_OVERRIDDEN", 0n]);
  await home.minutes(1);
  await home.ask("discharge");
  assert.equal(state(), [null, 1_000n]);
});

test("a discharge that another controller has forced is not replaced", async () => {
  const home = new BatteryHome();
  set(home, { mode: 1, in: FORCED });
  await home.start(SETTINGS);
  await home.ask("discharge", 100);
  assert.equal([home.battery.space.writes.length, home.offers], [2, []]);
});

test("the battery's own revert time is not mistaken for another controller", async () => {
  const home = new BatteryHome();
  const service = await home.start(SETTINGS);
  await home.ask("discharge", 500);
  home.clock.leapTo(home.clock.nowMs() + 120_000);
  assert.is(home.at(OFFSETS.mode), 0);
  await home.minutes(0);
  assert.equal([home.at(OFFSETS.mode), service.views()[0]?.reason], [3, null]);
});

test("a rate that the battery has altered while taking it is still edso's to undo", async () => {
  const home = new BatteryHome();
  const service = await home.start(SETTINGS);
  const { space } = home.battery;
  const write = space.write.bind(space);
  const toWholePercent = (word: number) => (word === 4_008 ? 4_000 : word);
  space.write = (one, nowMs) =>
    write(one.kind === "registers" ? { ...one, words: one.words.map(toWholePercent) } : one, nowMs);
  await home.ask("discharge", 501);
  assert.is(service.views()[0]?.reason, "DRIVER_NOT_TAKEN");
  assert.equal(controlsOf(home), UNTOUCHED);
});

test("a steady dispatch does not store its hold again", async () => {
  const home = new BatteryHome();
  await home.start(SETTINGS);
  await home.ask("discharge", 500);
  await home.minutes(2);
  const hold = [...home.holds.values()][0];
  await home.minutes(10);
  assert.is([...home.holds.values()][0], hold);
});

test("a refused write stays in the status, and the battery is not offered, until a write succeeds", async () => {
  const home = new BatteryHome();
  const service = await home.start(SETTINGS);
  const state = () => [service.views()[0]?.reason, offeredWh(home)];
  home.refusesWrites = true;
  await home.ask("discharge", 500);
  for (const minutes of [20, 120, 20]) {
    await home.minutes(minutes);
    await home.ask("discharge");
    assert.equal(state(), ["DRIVER_EXCEPTION", 0n]);
  }
  home.refusesWrites = false;
  await home.ask("discharge");
  assert.is(home.battery.space.writes.length, 0, "the next test is not due yet");
  await home.minutes(100);
  await home.ask("discharge");
  assert.equal([state(), controlsOf(home), home.givenWh], [[null, 1_000n], UNTOUCHED, 0]);
});

test.run();
