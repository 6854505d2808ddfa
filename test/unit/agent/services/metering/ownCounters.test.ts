/** Counters that dip, leap or sleep, from the meter to the account. The supplier takes 320 µcoin a Wh, and gives 80. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { LOST_SERIES } from "../../../../../agent/config/stored/seriesFiles.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import type { GenesisBody } from "../../../../../agent/core/membership/genesis.ts";
import type { MeterRole } from "../../../../../agent/core/membership/meterRoles.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const test = suite("counters that dip, leap or sleep");
const SOLAR = ["generation", "consumption"] as const;
const BEHIND_GRID = ["generation", "grid"] as const;
const home = (roles: readonly MeterRole[], changes: Partial<GenesisBody> = {}) =>
  new MeteredStreet({ a: roles }, changes).start();

const DIPS = { "by 2 kWh": (at: number) => at - 2_000, "to 0": () => 0, "up to all ones": () => 2 ** 32 - 1 };
for (const [how, shows] of Object.entries(DIPS))
  for (const edition of [1, 3])
    test(`a counter that goes ${how} and back adds nothing and loses nothing, in version ${edition}`, async () => {
      for (const place of [0, 1]) {
        const street = await home(SOLAR, { contracts: contractsOf(edition) });
        await street.pass(1, { a: [100, 100] });
        for (const length of [1, 3]) {
          street.meter("a", place).shows = shows;
          await street.pass(length, { a: [0, 100] });
          street.meter("a", place).shows = Number;
          await street.pass(3, { a: [0, 100] });
        }
        assert.equal(
          street.standing("a"),
          { coins: -320_000, generated: 100, consumed: 1_100 },
          `meter ${place}`,
        );
      }
    });

test("a dip that a restart begins in adds nothing", async () => {
  const street = await home(SOLAR);
  await street.pass(2, { a: [10, 10] });
  street.switchOff("a");
  street.meter("a").shows = (at) => at - 2_000;
  street.switchOn("a");
  await street.pass(2);
  assert.is(street.home("a").run?.metering.lastSamples()[0]?.kind, "missing");
  street.meter("a").shows = Number;
  await street.pass(3);
  assert.is(street.standing("a").generated, 20);
});

test("a first sample ever that is a waking inverter's 0 earns nothing", async () => {
  const street = new MeteredStreet({ a: ["generation"] });
  Object.assign(street.meter("a"), { shows: () => 0, powerW: -50 });
  await street.start();
  street.meter("a").shows = Number;
  await street.pass(1);
  await street.pass(1, { a: [7] });
  assert.equal(street.traded("a"), ["0/0", "7/0"]);
});

test("a first rise counts, though no power flows at either boundary", async () => {
  const street = new MeteredStreet({ generator: SOLAR, battery: ["grid"] });
  for (const name of ["generator", "battery"]) street.meter(name).powerW = 0;
  await (await street.start()).pass(1, { generator: [367, 25], battery: [[40, 0]] });
  assert.equal([street.traded("generator"), street.traded("battery")], [["367/25"], ["0/40"]]);
});

test("without a grid meter, no catch-up reading crosses the leap of a working generator", async () => {
  const street = await home(SOLAR);
  await street.pass(1, { a: [100, 100] });
  Object.assign(street.meter("a"), { shows: (at: number) => at + 60_000, powerW: -400 });
  await street.pass(4, { a: [100, 100] });
  assert.equal(street.traded("a"), ["100/100", "meter-error", "register-reset", "100/100", "100/100"]);
});

test("a counter that does not return for a day becomes a new base", async () => {
  const street = await home(["grid"]);
  await street.pass(1, { a: [[5, 5]] });
  street.meter("a").registers[1] -= 500;
  await street.pass(98, { a: [[5, 0]] });
  assert.equal(street.traded("a").slice(-3), ["0/5", "register-reset", "0/5"]);
  assert.is(street.standing("a").consumed, 98 * 5, "the other register loses only that interval");
});

test("the home of a sleeping inverter buys from its neighbour in time, and what it made at dusk and dawn follows", async () => {
  const street = await new MeteredStreet({ a: SOLAR, wind: ["generation"] }).start();
  await street.pass(1, { a: [100, 100] });
  street.meter("a").isSilent = true;
  await street.pass(1, { a: [6, 100], wind: [100] });
  await street.pass(2, { a: [0, 100], wind: [100] });
  street.meter("a").isSilent = false;
  await street.pass(1, { a: [4, 100], wind: [100] });
  await street.pass(1, { a: [100, 100] });
  assert.equal(street.traded("a"), ["100/100", "0/100", "0/100", "0/100", "0/100", "100/100"]);
  assert.equal(street.standing("a"), { coins: -400 * 203 + 10 * 80, generated: 210, consumed: 600 });
  assert.is(street.standing("wind").coins, 400 * 200);
});

test("a gateway that starts at night knows its inverter's last value", async () => {
  const street = await home(SOLAR);
  await street.pass(1, { a: [100, 100] });
  street.switchOff("a");
  await street.pass(1, { a: [30, 100] });
  street.meter("a").isSilent = true;
  street.switchOn("a");
  await street.pass(2, { a: [0, 100] });
  assert.is(street.traded("a").at(-1), "0/100");
  street.meter("a").isSilent = false;
  await street.pass(1);
  assert.equal(street.standing("a"), { coins: -300 * 320 + 30 * 80, generated: 130, consumed: 400 });
});

test("pulling the inverter's cable at noon sells nothing in the evening", async () => {
  const prices = [testStep(FIRST_INTERVAL), testStep(FIRST_INTERVAL + 4, { supplierBuys: 190_000n })];
  const street = await home(SOLAR, { policies: [signPolicy(testPolicy(FIRST_INTERVAL, { prices }))] });
  street.meter("a").isSilent = true;
  await street.pass(4, { a: [2_000, 0] });
  street.meter("a").isSilent = false;
  await street.pass(2);
  assert.equal(street.standing("a"), { coins: 8_000 * 80, generated: 8_000, consumed: 0 });
});

test("behind a grid meter a silent inverter costs nothing, even at noon", async () => {
  const street = await home(BEHIND_GRID);
  street.meter("a").isSilent = true;
  await street.pass(8, { a: [2_000, [0, 1_500]] });
  street.meter("a").isSilent = false;
  await street.pass(1, { a: [2_000, [0, 1_500]] });
  assert.equal(street.traded("a").slice(-2), ["1500/0", "6000/4500"]);
  assert.equal(street.standing("a"), { coins: 9 * 1_500 * 80, generated: 18_000, consumed: 4_500 });
});

test("one of two inverters sleeps, and the other's energy is traded; either can be swapped", async () => {
  const street = await home(["generation", "generation", "consumption", "consumption"]);
  await street.pass(1, { a: [10, 20, 1, 2] });
  street.meter("a", 1).isSilent = true;
  await street.pass(1, { a: [10, 5, 1, 2] });
  assert.equal(street.traded("a"), ["30/3", "10/3"]);
  await street.swap("a", 1);
  street.meter("a", 1).isSilent = false;
  await street.pass(3, { a: [10, 20, 1, 2] });
  assert.is(street.standing("a").generated, 135);
});

for (const isSilent of [true, false])
  test(`an inverter that takes 45 s to ${isSilent ? "time out" : "answer"} does not make its home late`, async () => {
    const street = await home(SOLAR);
    Object.assign(street.meter("a"), { isSilent, delayMs: 45_000 });
    await street.pass(3, { a: [50, 100] });
    assert.equal(street.traded("a"), ["0/100", "0/100", "0/100"]);
    assert.is(street.standing("a").generated, isSilent ? 0 : 100);
  });

test("no value is substituted before version 3, or when no meter answers", async () => {
  for (const street of [await home(SOLAR, { contracts: contractsOf(2) }), await home(["generation"])]) {
    street.meter("a").isSilent = true;
    await street.pass(1);
    assert.equal(street.traded("a"), ["meter-timeout"]);
  }
});

/** The serial number, series, resets and both registers that the status shows. */
async function published(street: MeteredStreet, place = 0) {
  const { serial, series, resets, importWh, exportWh } = await street.shown("a", place);
  return [serial?.replace(/^a-.*/, "old"), series, resets, importWh, exportWh];
}

for (const [how, shows] of Object.entries(DIPS))
  test(`a counter that goes ${how} between two boundaries is not published`, async () => {
    const street = await home(["grid"]);
    await street.pass(1, { a: [[100, 5]] });
    street.meter("a").shows = shows;
    assert.equal(await published(street), ["old", 0, 0, null, null]);
    street.meter("a").shows = Number;
    assert.equal(await published(street), ["old", 0, 0, 1_000_100, 1_000_005]);
  });

test("a published register never falls, even if the ledger would accept both values", async () => {
  const street = await home(["grid"]);
  await street.pass(1, { a: [[100, 0]] });
  street.meter("a").shows = (at) => at + 50;
  await published(street);
  street.meter("a").shows = Number;
  assert.equal(await published(street), ["old", 0, 0, 1_000_150, 1_000_050]);
  await street.pass(1, { a: [[100, 0]] });
  assert.equal(await published(street), ["old", 0, 0, 1_000_200, 1_000_050]);
});

test("a swap and a reset each start a series, which outlasts a restart", async () => {
  const street = await home(["grid"]);
  await street.pass(1, { a: [[100, 0]] });
  await published(street);
  await street.swap("a", 0);
  assert.equal(await published(street), ["new-a", 1, 0, 12, 12]);
  await street.pass(3, { a: [[1_000, 0]] });
  street.meter("a").registers = [0, 12];
  await street.pass(1, { a: [[10, 0]] });
  assert.equal(await published(street), ["new-a", 1, 0, null, null]);
  await street.pass(2, { a: [[10, 0]] });
  street.switchOff("a");
  street.switchOn("a");
  await street.pass(1);
  assert.equal(await published(street), ["new-a", 2, 1, 30, 12]);
});

test("a ledger that is downloaded again after a swap starts no series", async () => {
  const street = await home(["grid"]);
  const beforeSwap = street.state;
  await street.shown("a");
  await street.swap("a", 0);
  await street.pass(3, { a: [[10, 0]] });
  const { state } = street;
  assert.is((await street.shown("a")).series, 1);

  street.switchOff("a");
  street.state = beforeSwap;
  street.switchOn("a");
  await street.clock.advance(0);
  assert.is((await street.shown("a", 0, false)).importWh, null);
  street.state = state;
  const { series, importWh } = await street.shown("a");
  assert.equal([series, importWh], [1, 42]);
});

test("after a restore, the series has a number that no earlier one can have had", async () => {
  const street = await home(["grid"]);
  street.switchOff("a");
  street.home("a").seriesFile = new TextEncoder().encode(LOST_SERIES);
  const nowSeconds = Math.floor(street.gatewayClock().nowMs() / 1_000);
  street.switchOn("a");
  await street.pass(1);
  assert.is((await street.shown("a")).series, nowSeconds);
});

test("a generator's reset starts a series for it alone, and an export register that appears starts none", async () => {
  const street = new MeteredStreet({ a: BEHIND_GRID });
  street.meter("a", 1).hasExport = false;
  await (await street.start()).pass(1, { a: [100, [100, 0]] });
  street.meter("a", 1).hasExport = true;
  await street.pass(2, { a: [100, [100, 0]] });
  street.meter("a").registers = [0, 0];
  await street.pass(3, { a: [100, [100, 0]] });
  assert.equal(await published(street, 0), ["old", 1, 1, 0, 300]);
  assert.equal(await published(street, 1), ["old", 0, 0, 1_000_600, 1_000_000]);
});

test.run();
