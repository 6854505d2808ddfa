/** Simulated M-Bus meters on a real terminal device and behind a TCP converter. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ScanOptions } from "../../../agent/ports/commissioning.ts";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { mbusSettings } from "../../../drivers/commissioning/mbusScan.ts";
import { scanLine } from "../../../drivers/commissioning/scan.ts";
import { mbusMeters } from "../../../drivers/definitions/mbusMeters.ts";
import { MbusLine, type MbusLineOptions } from "../../../drivers/mbus/mbusLine.ts";
import { mbusMeter } from "../../../drivers/mbus/mbusMeter.ts";
import { SimulatedTty } from "../../../drivers/simulator/simulatedTty.ts";
import { failsWith } from "../../support/base/failure.ts";
import { until } from "../../support/base/until.ts";
import { DLMS_METERS } from "../../support/devices/dlmsFrames.ts";
import {
  electricityMeter,
  heatMeter,
  type MbusConverter,
  mbusOnTcp,
  mbusOnTty,
} from "../../support/devices/mbusSlaves.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const VALUES = () => ({ importWh: 5_000, exportWh: 300, powerW: 900 });
const PATIENT_MS = 20_000;
const LOOK = {
  rs485: "adapter",
  signal: new AbortController().signal,
  onStep: () => {},
  onProgress: () => {},
  onFound: () => {},
} as const;

const test = suite("drivers/mbus");
simulateTimers(test);

async function withLine(
  converter: MbusConverter,
  act: (line: MbusLine) => Promise<void>,
  more: Partial<MbusLineOptions> = {},
) {
  const line = new MbusLine({
    path: converter.port,
    baudRate: 9600,
    nowMs: systemNowMs,
    onEvent: () => {},
    ...more,
  });
  try {
    await line.open(false);
    await act(line);
  } finally {
    await line.close();
    await converter.close();
  }
}

function meterOn(line: MbusLine, unitId: number, timeoutMs = PATIENT_MS) {
  return mbusMeter(line, { definition: mbusMeters[0], unitId, timeoutMs, invert: false, use: "any" });
}

for (const [name, connect] of [
  ["terminal device", mbusOnTty],
  ["TCP converter", mbusOnTcp],
] as const)
  for (const echoes of [false, true])
    test(`meters are read in turn through a ${name} ${echoes ? "with" : "without"} echo`, async () => {
      const slaves = [
        electricityMeter("abb", 1, "10000001", VALUES),
        electricityMeter("schneider", 0, "10000002", VALUES),
        heatMeter(2, "70000001"),
      ];
      await withLine(await connect(slaves, { echoes, pacedAt: 38_400, responseMs: 1 }), async (line) => {
        const meters = [meterOn(line, 1), meterOn(line, 10_000_002)];
        const heat = failsWith(() => meterOn(line, 2).sample(), "DRIVER_OTHER_MEDIUM");
        for (const sample of await Promise.all(meters.map((meter) => meter.sample())))
          assert.equal(
            [sample.activeEnergyImport, sample.activeEnergyExport, Math.round(sample.activePower ?? 0)],
            [5_000n, 300n, 900],
          );
        await heat;
        assert.equal([line.counters(1).ok, line.counters(1).echo], [4, echoes ? 4 : 0]);
      });
    });

test("a stray byte before a frame is ignored, and the wire log names the frames", async () => {
  const converter = await mbusOnTty([electricityMeter("standard", 1, "10000001", VALUES)]);
  converter.bus.disturb = (response) => (response.length > 1 ? Buffer.from([0, ...response]) : response);
  const says: (string | null)[] = [];
  const act = async (line: MbusLine) =>
    assert.is((await meterOn(line, 1).sample()).activeEnergyImport, 5_000n);
  await withLine(converter, act, { onFrame: (frame) => says.push(frame.says) });
  assert.equal(says.slice(0, 3), ["reset of address 1", "acknowledgement", "data request to address 1"]);
});

test("a silent meter is rested and does not stop the others, and endless noise ends a request", async () => {
  const converter = await mbusOnTty([electricityMeter("standard", 1, "10000001", VALUES)]);
  await withLine(converter, async (line) => {
    const silent = meterOn(line, 9, 5);
    for (let failures = 0; failures < 3; failures++) await failsWith(() => silent.sample(), "DRIVER_TIMEOUT");
    assert.is(line.counters(9).timeout, 9);
    await failsWith(() => silent.sample("profile"), "DRIVER_RESTING");
    assert.is((await meterOn(line, 1).sample()).activePower, 900);
    converter.bus.disturb = () => Buffer.alloc(2_000, 0x68);
    await failsWith(() => meterOn(line, 1).sample("settlement", PATIENT_MS), "DRIVER_CRC");
  });
});

test("the port is lent and returned without an old value, and is found again after it was unplugged", async () => {
  let importWh = 1;
  const converter = await mbusOnTty([
    electricityMeter("standard", 1, "10000001", () => ({ ...VALUES(), importWh })),
  ]);
  const events: string[] = [];
  const act = async (line: MbusLine) => {
    const meter = meterOn(line, 1);
    for (const _ of [1, 2]) await meter.sample();
    const takeBack = await line.lend();
    await failsWith(() => meter.sample(), "DRIVER_PORT_LENT");
    assert.equal(await verdictOf(converter.port, 1, PATIENT_MS), { kind: "works" });
    await takeBack();
    importWh = 2;
    assert.is((await meter.sample()).activeEnergyImport, 2n);
    const waiting = failsWith(() => meterOn(line, 9).sample(), "DRIVER_PORT_GONE");
    await converter.tty.unplug();
    await waiting;
    await converter.tty.plug();
    await until("it is back", () => events.includes("port-back"));
    assert.is((await meter.sample()).activeEnergyImport, 2n);
  };
  await withLine(converter, act, { onEvent: ({ kind }) => events.push(kind) });
});

test("a test names a heat meter, a wrong address and a wrong baud rate", async () => {
  const converter = await mbusOnTty([heatMeter(2, "70000001")]);
  const slow = await mbusOnTty([heatMeter(2, "70000001")], { onlyAt: 300 });
  try {
    const hint = async (unitId: number) => JSON.stringify(await verdictOf(converter.port, unitId, 400));
    assert.match(await hint(70_000_001), "measures heat");
    assert.match(await hint(3), "none at this address");
    assert.equal(await verdictOf(slow.port, 2, 5), { kind: "other-settings", settings: mbusSettings(300) });
  } finally {
    await Promise.all([converter.close(), slow.close()]);
  }
});

test("a Modbus test on an M-Bus says so, in place of advice about the wires A and B", async () => {
  const { port, close } = await mbusOnTcp([heatMeter(2, "70000001")]);
  const options = {
    ...LOOK,
    port: `rtu+${port}`,
    settings: SETTINGS,
    unitId: 1,
    definition: null,
    answerTimeoutMs: 5,
  };
  assert.match(JSON.stringify((await testLine(options).finally(close)).verdict), "M-Bus devices respond");
});

test("an ordinary scan finds an M-Bus by itself, on a terminal device and over TCP", async () => {
  const scans = [mbusOnTty, mbusOnTcp].map(async (connect) => {
    const converter = await connect([electricityMeter("abb", 0, "79797979", VALUES)], { echoes: true });
    const mbus = { baudRates: [2400], isOnly: false };
    const options = {
      ...LOOK,
      port: converter.port,
      settings: [SETTINGS],
      unitIds: [1],
      answerTimeoutMs: 500,
      mbus,
    };
    const { devices, asked, toAsk } = await scanLine(options).finally(converter.close);
    assert.equal(
      [devices.map(({ unitId, definitions }) => [unitId, ...definitions]), asked],
      [[[79_797_979, "mbus"]], toAsk],
    );
  });
  await Promise.all(scans);
});

test("a scan that stops after the first of two meters is not complete", async () => {
  const meters = ["19797979", "79797978"].map((number) => electricityMeter("abb", 0, number, VALUES));
  const converter = await mbusOnTcp(meters, {});
  const stop = new AbortController();
  const { devices, asked, toAsk } = await scanLine({
    ...LOOK,
    port: converter.port,
    settings: [SETTINGS],
    unitIds: [1, 2, 3],
    answerTimeoutMs: 500,
    mbus: { baudRates: [2400], isOnly: false },
    signal: stop.signal,
    onFound: () => stop.abort(),
  }).finally(converter.close);
  assert.equal([devices.length, asked, toAsk], [1, 2, 3]);
});

test("a utility meter's telegram is not taken for the reply of an M-Bus device", async () => {
  const telegram = DLMS_METERS.aidon.telegram(VALUES());
  const isMbusRequest = (bytes: Uint8Array) => bytes[0] === 0x68;
  const scan = async (options: Partial<ScanOptions>, isDue: (sent: readonly Uint8Array[]) => boolean) => {
    const sent: Uint8Array[] = [];
    const tty: SimulatedTty = await SimulatedTty.open((bytes) => {
      sent.push(bytes);
      if (isDue(sent)) tty.write(telegram);
    });
    const pushing = setInterval(() => options.telegrams && isDue(sent) && tty.write(telegram), 300);
    const line = { ...LOOK, port: tty.path, settings: [SETTINGS], unitIds: [1], answerTimeoutMs: 50 };
    const { devices, garbled, asked, toAsk } = await scanLine({ ...line, ...options }).finally(() => {
      clearInterval(pushing);
      return tty.close();
    });
    assert.is(asked, toAsk);
    return { found: devices.map(({ by }) => by), garbled, selections: sent.filter(isMbusRequest).length };
  };
  const [once, slow] = await Promise.all([
    scan({ mbus: { baudRates: [9600], isOnly: false } }, (sent) => sent.length === 1),
    // This meter is between two telegrams while the scan first listens.
    scan({ mbus: { baudRates: [300], isOnly: false }, telegrams: true }, (sent) => sent.length > 0),
  ]);
  assert.ok(once.selections <= 3, `${once.selections} selections`);
  assert.equal([once.found, slow], [[], { found: ["telegram"], garbled: [], selections: 0 }]);
});

test.run();

async function verdictOf(port: string, unitId: number, answerTimeoutMs: number) {
  const settings = mbusSettings(9600);
  return (await testLine({ ...LOOK, port, settings, unitId, definition: "mbus", answerTimeoutMs })).verdict;
}
