/** Read-outs and scans of simulated meters, on a bus at 2400 baud whose time passes on a fake clock. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Meter } from "../../../../agent/ports/meter.ts";
import { LineRound } from "../../../../agent/services/metering/lineRound.ts";
import { mbusSettings, scanMbus } from "../../../../drivers/commissioning/mbusScan.ts";
import { mbusMeters } from "../../../../drivers/definitions/mbusMeters.ts";
import { findLongFrame } from "../../../../drivers/mbus/frame.ts";
import { type MbusMeterOptions, mbusMeter } from "../../../../drivers/mbus/mbusMeter.ts";
import type { MbusLink } from "../../../../drivers/mbus/session.ts";
import { NO_COUNTS } from "../../../../drivers/modbus/counters.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { bcd, hex, integer, responseFrame } from "../../../support/devices/mbusFrames.ts";
import {
  electricityMeter,
  heatMeter,
  type MbusSlave,
  MbusSlaves,
} from "../../../support/devices/mbusSlaves.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";

const QUARTER_MS = 900_000;
const CHARACTER_MS = 11_000 / 2400;
const RESPONSE_MS = 40;
const FIXED = () => ({ importWh: 5_000, exportWh: 300, powerW: 900 });

const test = suite("M-Bus meters");

/** With a clock, each request takes as long as it does on the wire. */
function busOf(slaves: readonly MbusSlave[], clock?: FakeClock) {
  const bus = new MbusSlaves(slaves);
  const nowMs = () => (clock ?? new FakeClock(0)).nowMs();
  const take = (ms: number) => clock && new Promise<void>((resolve) => clock.after(Math.round(ms), resolve));
  const link: MbusLink = {
    frameCountBits: new Map(),
    ask: async ({ bytes: request, timeoutMs }) => {
      const startMs = nowMs();
      const bytes = bus.hear(request);
      await take((2 + request.length) * CHARACTER_MS + (bytes.length === 0 ? timeoutMs : RESPONSE_MS));
      const atMs = nowMs();
      await take(bytes.length * CHARACTER_MS);
      const short =
        bytes.length === 0 ? "silent" : bytes.equals(Buffer.of(0xe5)) ? "acknowledged" : "garbled";
      const frame = findLongFrame(bytes);
      return {
        kind: frame ? "frame" : short,
        bytes: frame ?? bytes,
        atMs,
        durationMs: nowMs() - startMs,
        hasEcho: false,
      };
    },
  };
  const meter = (unitId: number, options: Partial<MbusMeterOptions> = {}): Meter =>
    mbusMeter(
      {
        baudRate: 2400,
        counters: () => NO_COUNTS,
        inTurn: (turn, act) => act({ ...turn, link, attempts: turn.isOnce ? 1 : 3 }),
      },
      { definition: mbusMeters[0], unitId, timeoutMs: 1_000, invert: false, use: "any", ...options },
    );
  const scan = (signal = new AbortController().signal) =>
    scanMbus(
      { link, timeoutMs: 200, signal },
      {
        settings: mbusSettings(2400),
        unitIds: Array.from({ length: 250 }, (_, at) => at + 1),
        onFound: () => {},
        onProgress: () => {},
      },
    );
  /** Returns the C fields of the short requests since the last call, and `select` for a selection. */
  const sent = () =>
    bus.requests
      .splice(0)
      .map((frame) => (frame[0] === 0x10 ? frame.toString("hex", 1, 2) : "select"))
      .join(" ");
  return { bus, meter, scan, sent };
}

async function counters(meter: Meter) {
  const { activeEnergyImport, activeEnergyExport } = await meter.sample();
  return [activeEnergyImport, activeEnergyExport].map((wh) => (wh === null ? null : Number(wh)));
}

test("the first sample reads all telegrams, and later ones only those that they need", async () => {
  const { meter, sent } = busOf([electricityMeter("gavazzi", 3, "10000003", FIXED)]);
  const home = meter(3);
  const flat = meter(10_000_003, { use: "import-only" });
  for (const requests of ["40 7b 5b 7b 5b", "40 7b 5b 7b"])
    assert.equal([await counters(home), sent()], [[5_000, 300], requests]);
  assert.equal([await counters(flat), sent()], [[5_000, 300], "select 7b 5b 7b 5b"]);
  assert.equal(
    [await counters(flat), sent(), await flat.meterSerial()],
    [[5_000, null], "select 7b", "10000003"],
  );
});

test("a meter with one telegram is not reset, and still never repeats an old value", async () => {
  let importWh = 0;
  const { bus, meter, sent } = busOf([
    electricityMeter("standard", 1, "10000001", () => ({ ...FIXED(), importWh })),
  ]);
  const one = meter(1);
  for (const requests of ["40 7b", "5b", "7b"])
    assert.equal([++importWh, requests], [(await counters(one))[0], sent()]);
  bus.disturb = () => Buffer.of();
  await failsWith(() => one.sample(), "DRIVER_TIMEOUT");
  bus.disturb = (response) => response;
  assert.equal([++importWh, "5b 5b 5b 40 7b"], [(await counters(one))[0], sent()]);
});

test("a damaged telegram is requested again with the same frame count bit", async () => {
  const { bus, meter, sent } = busOf([electricityMeter("schneider", 2, "10000002", FIXED)]);
  let responses = 0;
  bus.disturb = (response) => (++responses === 3 ? Buffer.from(response).fill(0x55, 22, 23) : response);
  assert.equal([await counters(meter(2)), sent()], [[5_000, 300], "40 7b 5b 5b 7b"]);
});

test("a meter that continues where it was left is read to its end from then on", async () => {
  const { meter, sent } = busOf([{ ...electricityMeter("abb", 0, "10000004", FIXED), keepsPosition: true }]);
  const one = meter(10_000_004);
  for (let round = 0; round < 4; round++) assert.equal(await counters(one), [5_000, 300]);
  sent();
  assert.equal([await counters(one), sent()], [[5_000, 300], "select 7b 5b 7b"]);
});

test("a meter that always announces more is read once around, and an endless log is cut off", async () => {
  const slave = { address: 1, id: "10000001", manufacturer: "XYZ" };
  const first = [...integer("04 03", 7), 0x1f];
  const around = busOf([{ ...slave, telegrams: () => [first, [...integer("04 2b", 1), 0x1f]] }]);
  assert.equal([await counters(around.meter(1)), around.sent()], [[7, null], "40 7b 5b 7b"]);
  const endless = busOf([
    { ...slave, telegrams: () => [first, ...Array(99).fill([...integer("44 03", 1), 0x1f])] },
  ]);
  assert.equal([await counters(endless.meter(1)), endless.bus.requests.length], [[7, null], 17]);
});

test("a replaced meter is read by its own layout and gives its own number", async () => {
  const old = electricityMeter("standard", 1, "10000001", FIXED);
  const next = electricityMeter("abb", 1, "20000002", FIXED);
  const one = busOf([old, next]).meter(1, { invert: true });
  next.isOff = true;
  assert.equal([await counters(one), await one.meterSerial()], [[300, 5_000], "10000001"]);
  [old.isOff, next.isOff] = [true, false];
  assert.equal([await counters(one), await one.meterSerial()], [[300, 5_000], "20000002"]);
  assert.is((await one.sample()).activePower, -900);
});

test("each way in which a meter cannot be used has its own error", async () => {
  const odd = { manufacturer: "XYZ", telegrams: () => [[...integer("04 03", 1), ...integer("84 40 03", 2)]] };
  const { bus, meter } = busOf([
    heatMeter(1, "10000001"),
    { ...electricityMeter("abb", 2, "10000002", FIXED), status: 0x08 },
    { ...odd, address: 3, id: "10000003" },
    electricityMeter("standard", 4, "10000004", FIXED),
    electricityMeter("standard", 4, "10000015", FIXED),
  ]);
  assert.match(
    String((await failsWith(() => meter(1).sample(), "DRIVER_OTHER_MEDIUM")).detail.hint),
    "measures heat",
  );
  await failsWith(() => meter(2).sample(), "DRIVER_METER_FAULT");
  await failsWith(() => meter(3, { use: "both-directions" }).sample(), "DRIVER_NO_COUNTER");
  assert.match((await meter(3).readOut()).notes?.join() ?? "", "its export may be among them");
  await failsWith(() => meter(4).sample(), "DRIVER_CRC");
  assert.equal(await counters(meter(10_000_015)), [5_000, 300]);
  const late = responseFrame({ id: "10000009", manufacturer: "XYZ" }, integer("04 03", 1), { address: 9 });
  bus.disturb = (response) => (response.length > 1 ? late : response);
  for (const unitId of [3, 10_000_003]) await failsWith(() => meter(unitId).sample(), "DRIVER_WRONG_UNIT");
});

test("the longest frame is stored in pieces that the frame store accepts", async () => {
  const records = [...integer("04 03", 7), ...Array(234).fill(0x2f)];
  const { frames } = await busOf([
    { address: 1, id: "10000001", manufacturer: "XYZ", telegrams: () => [records] },
  ])
    .meter(1)
    .sample();
  assert.equal(
    frames.map(({ response }) => response.length),
    [256, 5],
  );
});

test("a scan finds and names every device, whichever addresses they share", async () => {
  const tariffs = {
    manufacturer: "SBC",
    telegrams: () => [[...bcd("8c 10 04", 3), ...bcd("8c 20 04", 4), ...hex("01 ff 14 00")]],
  };
  const { devices, garbled } = await busOf([
    electricityMeter("abb", 0, "12345670", FIXED),
    electricityMeter("abb", 0, "12345671", FIXED),
    electricityMeter("eastron", 5, "12345699", FIXED),
    electricityMeter("schneider", 6, "00032629", FIXED),
    heatMeter(6, "70000001"),
    electricityMeter("standard", 0, "55555555", FIXED),
    heatMeter(8, "55555555"),
    electricityMeter("saia", 9, "8500023E", FIXED),
    electricityMeter("saia", 0, "850002E5", FIXED),
    { ...tariffs, address: 10, id: "90000000" },
    { ...electricityMeter("gavazzi", 250, "00000000", FIXED), ignoresSelection: true },
  ]).scan();
  assert.equal(
    devices.map(({ unitId, model, meterSerial, definitions, hint }) => [
      unitId,
      model,
      meterSerial,
      definitions.join(),
      hint !== undefined,
    ]),
    [
      [32_629, "Schneider Electric electricity meter", "00032629", "mbus", false],
      [12_345_670, "ABB electricity meter", "12345670", "mbus", false],
      [12_345_671, "ABB electricity meter", "12345671", "mbus", false],
      [12_345_699, "Eastron electricity meter", "12345699", "mbus", false],
      [55_555_555, "Kamstrup electricity meter", "55555555", "mbus", false],
      [70_000_001, "LUG heat meter", "70000001", "", false],
      [9, "Saia-Burgess electricity meter", "8500023E", "mbus", false],
      [0, "Saia-Burgess electricity meter", "850002E5", "", true],
      [90_000_000, "Saia-Burgess electricity meter", "90000000", "mbus-tariff-export,mbus-tariff-sum", true],
      [8, "LUG heat meter", "55555555", "", false],
      [250, "Carlo Gavazzi electricity meter", null, "mbus", false],
    ],
  );
  assert.equal(garbled, []);
});

test("two responses that overlap into a valid frame are not taken for a meter", async () => {
  const { bus, scan } = busOf([
    electricityMeter("abb", 0, "10000001", FIXED),
    electricityMeter("abb", 0, "20000002", FIXED),
  ]);
  const phantom = responseFrame({ id: "00000000", manufacturer: "ABB" }, []);
  bus.disturb = (response) => (response.length > 1 && findLongFrame(response) === null ? phantom : response);
  assert.equal(
    (await scan()).devices.map(({ unitId }) => unitId),
    [10_000_001, 20_000_002],
  );
});

test("a scan ends on an empty bus, on a bus that garbles everything, and when it is stopped", async () => {
  const empty = busOf([]);
  assert.equal([await empty.scan(), empty.sent()], [{ devices: [], garbled: [] }, "select 40"]);
  const noisy = busOf([electricityMeter("abb", 1, "10000001", FIXED)]);
  noisy.bus.disturb = () => Buffer.of(0);
  assert.equal(
    (await noisy.scan()).garbled.map(({ unitId }) => unitId),
    [10_000_001, 1],
  );
  noisy.bus.hear = () => Buffer.of(0);
  assert.equal(await noisy.scan(), { devices: [], garbled: [] });
  assert.equal((await busOf([heatMeter(1, "10000001")]).scan(AbortSignal.abort())).devices, []);
});

test("24 flats at 2400 baud are read within 9 s of each boundary, also if some are silent", async () => {
  const layouts = ["abb", "gavazzi", "eastron", "saia", "standard", "schneider"] as const;
  const slaves = Array.from({ length: 24 }, (_, at) =>
    electricityMeter(layouts[at % 6] ?? "abb", at + 1, `${10_000_001 + at}`, FIXED),
  );
  const clock = new FakeClock(QUARTER_MS - 9_000);
  const { meter } = busOf([...slaves, heatMeter(0, "70000001")], clock);
  const round = new LineRound(clock, QUARTER_MS);
  const seats = slaves.map(({ id }) => round.seat(meter(Number(id), { use: "import-only" }), false));
  const missed = async () => {
    const boundaryMs = clock.nowMs() + 9_000;
    const inTime = seats.map((seat) =>
      seat.sample().then(
        ({ takenAtMs }) => Math.abs(takenAtMs - boundaryMs) <= 9_000,
        () => false,
      ),
    );
    await clock.advance(QUARTER_MS);
    return (await Promise.all(inTime)).flatMap((isInTime, at) => (isInTime ? [] : at));
  };
  await missed();
  assert.equal(await missed(), []);
  for (const [at, slave] of slaves.entries()) slave.isOff = at === 3 || at === 20;
  assert.equal(
    [await missed(), await missed()],
    [
      [3, 20],
      [3, 20],
    ],
  );
});

test.run();
