/** Counters that stand still, repeat or fall, from the meter to the ledger and the fault. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unchangedNote } from "../../../../../agent/services/health/counterFaults.ts";
import { watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { RecordedHome } from "../../../../support/streets/recordedHome.ts";

const test = suite("imperfect meters");
const COARSE = { resolutionMilliWh: 100_000 };

for (const [name, roles, powerW, intervals, energy] of [
  ["an import counter", ["grid"], 3_000, 8, "6.0 kWh of import"],
  ["a counter that has never advanced and", ["consumption"], 8_000, 8, "16.0 kWh of import"],
  ["an export counter", ["grid"], -400, 12, "1.2 kWh of export"],
  ["a small flat's counter", ["consumption"], 100, 48, "1.2 kWh of import"],
  ["a yield behind a grid meter", ["generation", "grid"], -9_000, 16, "36.0 kWh of export"],
] as const)
  test(`${name} that stands still is a fault, whose evidence adds up across a restart`, async () => {
    const home = await RecordedHome.start(roles, { ...COARSE, powerW });
    await home.pass(intervals / 2, [], powerW);
    assert.equal(home.faults(), []);
    await home.restart("stop");
    await home.pass(intervals / 2, [], powerW);
    assert.equal(home.faults(), [`METER_NOT_COUNTING ${energy}`]);
    await home.restart("power cut");
    assert.match(home.faults()[0]!, "METER_NOT_COUNTING");
  });

test("export is traded on time while the import counter stands still, and the fault stays", async () => {
  const home = await RecordedHome.start(["grid"], { ...COARSE, powerW: 3_000 });
  await home.pass(8, [], 3_000);
  await home.pass(8, [[0, 1_000]], -4_000);
  assert.equal(home.street.traded("a").slice(7, 10), ["counter-stuck", "counter-stuck", "1000/0"]);
  assert.equal([home.settled(), home.faults()], [[8_000, 0], ["METER_NOT_COUNTING 6.4 kWh of import"]]);
});

for (const [catchUpWh, faults] of [
  [8_000, []],
  [0, ["METER_ENERGY_LOST 8.0 kWh of import"]],
] as const)
  for (const powerW of [2_000, undefined])
    test(`a counter that ${powerW ? "stood" : "hung"} for 8 kWh and adds ${catchUpWh} Wh leaves ${faults.length} faults`, async () => {
      const home = await RecordedHome.start(["consumption"], { powerW: 2_000 });
      await home.pass(1, [500]);
      await home.pass(16, [], powerW);
      home.meter.registers[0] += catchUpWh;
      await home.pass(5, [500], 2_000);
      assert.equal([home.settled(), home.faults()], [[0, 3_000 + catchUpWh], faults]);
    });

for (const [name, roles, first, flows, powerW] of [
  ["below its starting current", ["consumption"], {}, [], 15],
  ["whose battery supplies the night", ["generation", "grid"], {}, [], -2_000],
  ["without an export register", ["grid"], { hasExport: false }, [], -2_000],
  ["whose power leaves out loads", ["grid"], { definition: "deye-1p-meter" }, [[10, 0]], -500],
  ["whose power has no sign", ["grid"], {}, [[0, 500]], 2_000],
] as const)
  test(`a meter ${name} does not stand still`, async () => {
    const home = await RecordedHome.start(roles, first);
    await home.pass(40, flows, powerW);
    assert.equal(home.faults(), []);
    assert.not.ok(home.street.traded("a").includes("counter-stuck"));
  });

for (const powerW of [25, 0, null])
  for (const [intervals, restart] of [
    [8, null],
    [60, "stop"],
    [20, "power cut"],
  ] as const)
    test(`all export is settled after ${intervals} repeated responses with ${powerW} W, restart: ${restart}`, async () => {
      const home = await RecordedHome.start(["grid"], { powerW });
      await home.pass(25, [[4, 0]]);
      await home.pass(intervals - 2);
      if (restart) await home.restart(restart);
      await home.pass(2);
      home.meter.registers[1] += intervals * 1_500;
      await home.pass(40, [[100, 0]], powerW === null ? undefined : 400);
      assert.equal([home.settled(), home.faults()], [[intervals * 1_500, 4_100], []]);
    });

test("a generator that catches up is paid in full, and its home keeps buying on time", async () => {
  const home = await RecordedHome.start(["generation", "consumption"], { powerW: 0 });
  await home.pass(1, [100, 100]);
  await home.pass(20, [0, 100]);
  home.meter.registers[1] += 30_000;
  await home.pass(15, [0, 100]);
  assert.equal(
    [home.settled(), [...new Set(home.street.traded("a"))]],
    [
      [30_100, 3_600],
      ["100/100", "0/100"],
    ],
  );
});

test("an old value that a reader serves first after an outage loses nothing", async () => {
  const home = await RecordedHome.start(["consumption"], { powerW: 4_000 });
  await home.pass(1, [1_000]);
  home.meter.isSilent = true;
  await home.pass(40, [1_000]);
  Object.assign(home.meter, { isSilent: false, shows: (at: number) => Math.min(at, 1_001_500) });
  await home.pass(1, [1_000]);
  home.meter.shows = Number;
  await home.pass(28, [1_000]);
  assert.equal([home.settled(), home.faults()], [[0, 70_000], []]);
});

test("a counter that catches up in two steps loses nothing", async () => {
  const home = await RecordedHome.start(["consumption"], { powerW: 4_000 });
  await home.pass(1, [1_000]);
  await home.pass(40, [], 4_000);
  await home.pass(1, [500], 4_000);
  home.meter.registers[0] += 40_500;
  await home.pass(4, [1_000], 4_000);
  assert.equal([home.settled(), home.faults()], [[0, 46_000], []]);
});

test("a meter without power that stops changing has a note from the next day until it counts", async () => {
  const home = await RecordedHome.start(["consumption"]);
  const notes = () => home.records.unchanged().map((one) => unchangedNote(one, 0));
  await home.pass(96, [100]);
  await home.pass(95);
  assert.equal(notes(), []);
  await home.pass(1);
  assert.equal(
    notes().map(({ code, severity }) => [code, severity]),
    [["METER_UNCHANGED", "info"]],
  );
  assert.is(notes()[0]!.energy, "It counted about 9.6 kWh a day before.");
  await home.pass(1, [1]);
  assert.equal(notes(), []);
});

for (const standbyW of [0, 25])
  test(`a jump after hours in which the meter always rests at ${standbyW} W is not paid`, async () => {
    const home = await RecordedHome.start(["generation"], { powerW: 0 });
    for (let day = 0; day < 2; day++) {
      await home.pass(48, [100], -400);
      home.meter.powerW = standbyW;
      await home.pass(48);
    }
    home.meter.registers[1] += 100_000;
    await home.pass(4, [100], -400);
    assert.equal([home.settled(), home.faults()], [[9_800, 0], ["METER_ENERGY_LOST 0.1 kWh of export"]]);
  });

test("a load above the rating that begins during an outage is traded again at once", async () => {
  const home = await RecordedHome.start(["consumption"], { powerW: 0 });
  await home.pass(48);
  home.meter.isSilent = true;
  await home.pass(12, [5_500]);
  home.meter.isSilent = false;
  await home.pass(4, [5_500], 22_000);
  assert.equal(home.settled(), [0, 16 * 5_500]);
});

test("the gap of a generator that always runs at its rating ends after a day", async () => {
  const home = await RecordedHome.start(["generation"]);
  for (const energyWh of [2_750, 0, 5_500]) await home.pass(1, [energyWh]);
  await home.pass(98, [2_750]);
  assert.equal(home.settled(), [100 * 2_750, 0]);
});

test("two short pulses at boundaries do not keep an idle meter's gap open", async () => {
  const home = await RecordedHome.start(["consumption"], { resolutionMilliWh: 10_000 });
  await home.pass(2, [], 600);
  await home.pass(2, [], 0);
  assert.equal(home.street.traded("a"), ["0/0", "counter-stuck", "counter-stuck", "0/0"]);
});

for (const [role, powerW, intervals] of [
  ["generation", 5_000, 8],
  ["grid", 60, 2],
] as const)
  test(`a battery that swings a ${role} meter's power by ${powerW} W raises no fault`, async () => {
    const home = await RecordedHome.start([role]);
    for (let turn = 0; turn < 12; turn++) await home.pass(intervals, [], turn % 2 ? -powerW : powerW);
    assert.equal(home.faults(), []);
  });

for (const [role, powerW, traded] of [
  ["consumption", 22_000, "0/5500"],
  ["consumption", undefined, "0/5500"],
  ["generation", -22_000, "2750/0"],
] as const)
  test(`${role} above the rating after a rest is traded on time, ${powerW ? "with" : "without"} a power`, async () => {
    const home = await RecordedHome.start([role], { powerW: powerW ? 0 : null });
    await home.pass(10);
    await home.pass(2, [5_500], powerW);
    assert.equal(home.street.traded("a").slice(-2), [traded, traded]);
  });

test("a counter that stood at 0 and then shows its total of years adds no energy", async () => {
  const home = await RecordedHome.start(["consumption"], { shows: () => 0, powerW: 400 });
  await home.pass(60, [100], 400);
  home.meter.shows = Number;
  await home.pass(4, [100], 400);
  assert.equal([home.settled(), home.faults()], [[0, 300], ["METER_ENERGY_LOST 6.1 kWh of import"]]);
});

test("a generator's jump during a restart is not paid, although a step of the clock could explain it", async () => {
  const home = await RecordedHome.start(["generation", "consumption"], { registers: [0, 1_000_000] });
  await home.pass(8, [[0, 500], 100]);

  home.meter.registers[1] += 60_000;
  await home.restart("stop");
  await home.pass(110, [[0, 500], 100]);

  // The reset costs two of the 118 intervals.
  assert.equal(home.settled(), [116 * 500, 116 * 100]);
});

test("a resting counter's jump does not become plausible while it is doubted", async () => {
  const home = await RecordedHome.start(["grid"], { powerW: 400 });
  await home.pass(1, [[100, 0]]);
  home.meter.registers[1] += 60_000;
  await home.pass(3, [[100, 0]], 400);
  await home.restart("power cut");
  await home.pass(8, [[100, 0]], 400);
  assert.equal([home.settled(), home.street.notices("a")], [[0, 1_200], ["METER_DOUBTED"]]);
  assert.is((await home.street.shown("a")).exportWh, null);
});

for (const [fallWh, resolutionMilliWh] of [
  [1, 100],
  [100, 1_000],
  [1_000, 1_000_000],
] as const)
  test(`a resting counter that steps back by ${fallWh} Wh keeps its value, and import is traded on time`, async () => {
    const home = await RecordedHome.start(["grid"], { resolutionMilliWh });
    await home.pass(1, [[1_000, 0]]);
    home.meter.registers[1] -= fallWh;
    await home.pass(2, [[1_000, 0]]);
    assert.equal(home.street.notices("a"), []);
    await home.pass(1, [[0, fallWh + 1_000]]);
    assert.equal(home.street.traded("a"), ["0/1000", "0/1000", "0/1000", "1000/0"]);
  });

test("a counter that falls back to a saved value is named with what it counted twice", async () => {
  const home = await RecordedHome.start(["consumption"], { powerW: 800 });
  await home.pass(1, [200]);
  home.meter.registers[0] -= 2_000;
  await home.pass(15, [200], 800);
  assert.equal([home.settled(), home.faults()], [[0, 1_200], ["METER_ENERGY_LOST 2.0 kWh of import"]]);
});

for (const powerW of [-429_496_725, -6_553_500, -655_350])
  test(`a power of ${powerW} W does not discredit the counters`, async () => {
    const home = await RecordedHome.start(["generation"], { powerW });
    await home.pass(8);
    assert.equal([[...new Set(home.street.traded("a"))], home.faults()], [["0/0"], []]);
  });

test("no service receives a power of megawatts", async () => {
  const { street, meter: hand } = await RecordedHome.start(["grid"], { powerW: -429_496_725 });
  const { meter } = watchMeter(street.home("a").run!.meters[0]!, street.clock);
  assert.is((await meter.sample()).activePower, null);
  hand.powerW = -630_000;
  assert.is((await meter.sample()).activePower, -630_000);
});

test.run();
