/** A battery delivers what the street asks, within what its owner allows. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { dispatchableLine } from "../../../../../agent/cli/gateway/dispatchableLine.ts";
import type { DispatchService } from "../../../../../agent/services/grid/dispatch.ts";
import { dispatchNotices } from "../../../../../agent/services/views/notices.ts";
import { MODEL } from "../../../../../drivers/simulator/limiter.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { BATTERY, BatteryHome } from "../../../../support/streets/batteryHome.ts";

const test = suite("dispatch");
/** Offsets of smdx_00124.xml, and two for the model's head. */
const MODE = 5;
const RESERVE = 7;
const CHARGE = 8;
const OUT = 12;
const IN = 13;
const REVERT = 15;
const GRID = 17;
const UNTOUCHED = [0, 0, 10_000, 10_000, 0, 0];
const controls = (home: BatteryHome) =>
  [MODE, RESERVE, OUT, IN, REVERT, GRID].map((offset) => home.at(offset));
const offered = ({ offers }: BatteryHome) =>
  offers.map(({ action, wh, total, price }) => `${action} ${wh} ${total} ${price}`);
const selling = { batteries: [BATTERY] };
const buying = { batteries: [{ ...BATTERY, buyAt: 0.1 }] };

test("half of the power is written as in the manual's sixth example, after revert time and reserve", async () => {
  const home = new BatteryHome();
  await home.start(selling);
  await home.ask("discharge", 625);
  assert.equal(controls(home), [3, 3_000, 5_000, 0xec78, 90, 0]);
  assert.equal(
    home.battery.space.writes.map(({ address }) => address - MODEL),
    [REVERT, RESERVE, OUT, MODE],
  );
});

test("a dispatch is fulfilled at the meter despite inverter losses, and then nothing runs or is held", async () => {
  const home = new BatteryHome();
  home.efficiency = 0.85;
  const service = await home.start(selling);
  await home.ask("discharge", 600);
  await home.minutes(5);
  assert.match(
    dispatchableLine(service.views()[0]!),
    /% charged, reserve 30 %, supplying 2\d{3} W .*discharges for the street, 600 Wh/,
  );
  await home.minutes(10);
  assert.ok(Math.abs(home.givenWh - 600) < 30, `${home.givenWh} Wh`);
  assert.equal([controls(home), [...home.holds.values()], home.clock.pendingCount()], [UNTOUCHED, [null], 0]);
});

for (const [lacks, offset] of [
  ["a reserve", RESERVE],
  ["a revert time", REVERT],
] as const)
  test(`a battery without ${lacks} of its own keeps the owner's, in whichever minute the gateway dies`, async () => {
    let least = Infinity;
    for (let minute = 1; minute <= 16; minute += 1) {
      const home = new BatteryHome(35);
      home.shows.set(offset, 0xffff);
      await home.start({ batteries: [{ ...BATTERY, ratedW: 5_000 }] });
      await home.ask("discharge", 1_250, 1_250);
      await home.minutes(minute);
      home.crash();
      await home.minutes(120);
      least = Math.min(least, home.at(CHARGE));
    }
    assert.ok(least >= 3_000 && least < 3_200, `${least / 100} %`);
  });

test("a battery without an automatic stop is neither offered nor discharged", async () => {
  const home = new BatteryHome();
  home.shows.set(RESERVE, 0xffff).set(REVERT, 0xffff);
  const service = await home.start(selling);
  await home.ask("discharge", 500);
  assert.equal(
    [home.offers, home.battery.space.writes, service.views()[0]?.reason],
    [[], [], "BATTERY_NO_FAILSAFE"],
  );
  assert.equal(
    dispatchNotices(service.views()).map(({ code }) => code),
    ["DEVICE_NOT_READY"],
  );
});

test("a restart restores what a crash left, even when the device answers only later", async () => {
  const home = new BatteryHome();
  await home.start(selling);
  await home.ask("discharge", 500);
  home.crash();
  await home.minutes(20);
  home.isSilent = true;
  await home.start(selling);
  assert.is(home.at(RESERVE), 3_000);
  home.isSilent = false;
  await home.minutes(1);
  assert.equal(controls(home), UNTOUCHED);
});

const DOUBTS: Record<string, (home: BatteryHome, service: DispatchService) => unknown> = {
  "the agent ends": (_, service) => service.stop(),
  "the clock is not trusted": (home) => home.clock.setTrust("unsynchronised"),
  "the household's key is stopped": ({ ledger, self }) =>
    Object.assign(ledger.state, { council: { stops: [[self, "provisional"]] } }),
  "its charge is not known": (home) => home.shows.set(CHARGE, 0xffff),
  "its charge is above 100 %": (home) => home.shows.set(CHARGE, 10_001),
};
for (const [when, doubt] of Object.entries(DOUBTS))
  test(`a battery is released when ${when}`, async () => {
    const home = new BatteryHome();
    const service = await home.start(selling);
    await home.ask("discharge", 500);
    assert.is(home.at(MODE), 3);
    await doubt(home, service);
    await home.minutes(0.5);
    assert.equal(controls(home), UNTOUCHED);
  });

test("no power is requested from a battery that did not accept its reserve", async () => {
  const home = new BatteryHome();
  home.shows.set(RESERVE, 0);
  const service = await home.start(selling);
  await home.ask("discharge", 500);
  assert.is(service.views()[0]?.reason, "DRIVER_NOT_TAKEN");
  assert.not.ok(home.battery.space.writes.some(({ address }) => address === MODEL + MODE));
});

test("a limit and a reserve that another controller has set are kept and restored", async () => {
  const home = new BatteryHome();
  for (const [offset, word] of [
    [MODE, 2],
    [OUT, 1_000],
    [RESERVE, 4_000],
  ] as const)
    home.battery.space.write(
      { kind: "registers", address: MODEL + offset, words: [word] },
      home.clock.nowMs(),
    );
  const service = await home.start(selling);
  await home.ask("discharge", 1_000);
  assert.equal([home.at(OUT), home.at(RESERVE), offered(home)], [1_000, 4_000, ["discharge 125 810 150000"]]);
  await service.stop();
  assert.equal(controls(home), [2, 4_000, 1_000, 10_000, 0, 0]);
});

test("a battery charges only with a price for it, behind a grid meter, and under no order", async () => {
  const charged = async (settings: typeof selling, prepare: (home: BatteryHome) => unknown = () => {}) => {
    const home = new BatteryHome();
    prepare(home);
    const service = await home.start(settings);
    await home.ask("charge", 500);
    await home.minutes(15);
    return [Math.floor(home.at(CHARGE) / 100), service.views()[0]?.reason];
  };
  const curtail = ({ ledger, self }: BatteryHome) =>
    Object.assign(ledger.state, {
      orders: [{ member: self, interval: FIRST_INTERVAL, kind: "consumption" }],
    });
  assert.equal(await charged(buying), [55, null]);
  assert.equal(await charged(selling), [50, null]);
  assert.equal(await charged(buying, curtail), [50, null]);
  assert.equal(
    await charged(buying, (home) =>
      Object.assign(home, { roles: ["generation", "generation", "consumption"] }),
    ),
    [50, "BATTERY_CHARGE_UNMETERED"],
  );
});

test("an offer follows the charge, is renewed before its end, and is withdrawn when the device is silent", async () => {
  const home = new BatteryHome();
  await home.start(selling);
  for (const charge of [5_000, 5_300, 8_100]) {
    home.shows.set(CHARGE, charge);
    await home.ask("discharge");
  }
  await home.minutes(13 * 60);
  await home.ask("discharge");
  home.isSilent = true;
  await home.ask("discharge");
  await home.ask("discharge");
  assert.equal(offered(home), [
    "discharge 1000 1710 150000",
    "discharge 1000 4500 150000",
    "discharge 1000 4500 150000",
    "discharge 0 null 150000",
  ]);
});

test.run();
