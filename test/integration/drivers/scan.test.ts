/**
 * Scans and tests a bus. Meters of unknown speed and unit id are found and identified, and a silent bus is diagnosed.
 */
import type { Socket } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type {
  CharacterSettings,
  FoundDevice,
  LineTestOptions,
  ScanOptions,
  ScanProgress,
} from "../../../agent/ports/commissioning.ts";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { scanLine, scanSteps } from "../../../drivers/commissioning/scan.ts";
import type { RegisterRead } from "../../../drivers/reading/plan.ts";
import { meterDefinition } from "../../../drivers/registry.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { answerRead } from "../../../drivers/simulator/registerBank.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { THREE_MAKES } from "../../bench/threeMakes.ts";
import { failsWith } from "../../support/base/failure.ts";
import { modbusServer, withServer } from "../../support/base/loopbackServer.ts";
import { SETTINGS, startThreeMeters, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { elapse, simulateTimers } from "../../support/fakes/simulatedTimers.ts";

type Context = { device: SimulatedLine };

const AT_9600: CharacterSettings = { baudRate: 9600, parity: "none", stopBits: 1 };
const AT_2400: CharacterSettings = { baudRate: 2400, parity: "none", stopBits: 1 };
const AT_19200: CharacterSettings = { baudRate: 19_200, parity: "none", stopBits: 1 };
/** A machine that is busy with other tests answers late. */
const PATIENT_MS = 400;

const scanning = suite<Context>("drivers/scan");
simulateTimers(scanning);

scanning.before(async (context) => {
  const [first, second, third] = THREE_MAKES;
  assert.ok(first && second && third);
  context.device = await startMixedLine([
    { definition: first, unitId: 5, serial: 11_111_111, requiredBaudRate: 9600 },
    { definition: second, unitId: 2, serial: 22_222_222, requiredBaudRate: 2400 },
    { definition: third, unitId: 11, serial: 33_333_333, requiredBaudRate: 9600 },
  ]);
});

scanning.after(async ({ device }) => {
  await device.stop();
});

scanning("finds three meters of unknown speed and unit, and names them", async ({ device }) => {
  const found: FoundDevice[] = [];
  const progress: ScanProgress[] = [];
  const report = await scan(device, {
    settings: [AT_9600, AT_19200, AT_2400],
    unitIds: [1, 2, 5, 11],
    onFound: (each) => found.push(each),
    onProgress: (each) => progress.push(each),
  });
  const told = [...report.devices]
    .sort((left, right) => left.unitId - right.unitId)
    .map(({ settings, unitId, definitions, meterSerial }) => [
      settings.baudRate,
      unitId,
      definitions[0],
      meterSerial,
    ]);
  const [first, second, third] = THREE_MAKES;
  assert.equal(told, [
    [2400, 2, second?.id, "22222222"],
    [9600, 5, first?.id, "11111111"],
    [9600, 11, third?.id, "33333333"],
  ]);
  assert.equal(report.devices, found);
  assert.equal([report.asked, report.toAsk, report.garbled], [12, 12, []]);
  assert.equal(progress.at(-1)?.asked, 12);
});

scanning("lists a meter once although it responds with every parity", async ({ device }) => {
  const settings = (["none", "even", "odd"] as const).map((parity) => ({ ...AT_9600, parity }));
  const { devices } = await scan(device, { settings, unitIds: [5, 11] });
  assert.equal(
    devices.map(({ unitId, settings }) => `${unitId} ${settings.parity}`),
    ["5 none", "11 none"],
  );
});

scanning("reports a unit that sends bytes which are not a frame", async ({ device }) => {
  device.setFault(5, { kind: "bad-crc" });
  const report = await scan(device, { settings: [AT_9600], unitIds: [5] });
  device.setFault(5, { kind: "none" });
  assert.equal(report.garbled, [{ settings: AT_9600, unitId: 5 }]);
  assert.equal(report.devices, []);
});

scanning("gives more time to a meter that answered while the next unit was asked", async ({ device }) => {
  device.setFault(5, { kind: "late", byMs: PATIENT_MS + 60 }, 1);
  const report = await scan(device, { settings: [AT_9600], unitIds: [5, 6, 7] });
  assert.equal(
    report.devices.map(({ unitId }) => unitId),
    [5],
  );
});

for (const [byMs, unitIds] of [
  [250, [4, 5]],
  [800, [5]],
  [600, [5, 6]],
] as const)
  scanning(`finds a meter that takes ${byMs} ms among the units ${unitIds}`, async ({ device }) => {
    device.setFault(5, { kind: "late", byMs }, 1);
    const { devices } = await scan(device, { settings: [AT_9600], unitIds, answerTimeoutMs: 120 });
    assert.equal(
      devices.map(({ meterSerial }) => meterSerial),
      ["11111111"],
    );
  });

scanning("finds a slow unit over Modbus TCP", () =>
  withServer(
    modbusServer(async (_read, unitId, before) => {
      if (before === 0) await elapse(250);
      return unitId === 1 ? null : "silence";
    }),
    async (address) => {
      const wanted = { settings: [AT_9600], unitIds: [1, 2], answerTimeoutMs: 120 };
      const { devices } = await scan({ path: `tcp://${address}` }, wanted);
      assert.equal(
        devices.map(({ unitId }) => unitId),
        [1],
      );
    },
  ),
);

for (const [name, isDamaged, expected] of [
  ["the first response", (count: number) => count === 1, "identified"],
  ["every second response", (count: number) => count % 2 === 0, "uncertain"],
  ["every fourth response", (count: number) => count % 4 === 2, "identified"],
  ["the second and third responses", (count: number) => count === 2 || count === 3, "identified"],
  ["all later responses", (count: number) => count > 1, "uncertain"],
] as const)
  scanning(`names the noise that damages ${name}`, () =>
    withServer(noisyMeter(isDamaged), async (address) => {
      const report = await scan({ path: `rtu+tcp://${address}` }, { settings: [AT_9600], unitIds: [1] });
      const [{ definitions, hint }] = report.devices as [FoundDevice];
      assert.equal(report.garbled, [{ settings: AT_9600, unitId: 1 }]);
      if (expected === "identified") assert.equal([definitions, hint], [["eastron-sdm630"], undefined]);
      else assert.match(String(hint), "noise");
    }),
  );

for (const [fault, served] of [
  ["is lost", "silence"],
  ["says that it is busy", 6],
] as const)
  for (const lost of [1, 2, 3, 4, 5, 6])
    scanning(`names a meter although its response to read ${lost} of the identification ${fault}`, () =>
      expectSdm630((read, _, before) => (before === lost ? served : simulatedWords("eastron-sdm630", read))),
    );

scanning(
  "names a meter that ignores registers which it lacks, and loses a response after its model code",
  async () => {
    for (const lost of [3, 4, 5]) {
      let responses = 0;
      await expectSdm630((read, _, before) => {
        const words = simulatedWords("eastron-sdm630", read);
        if (words === null && before > 0) return "silence";
        return ++responses === lost ? "silence" : words;
      });
    }
  },
);

scanning("names a meter that takes 1.8 s to refuse a read, and drops requests meanwhile", () => {
  let isWorking = false;
  return expectSdm630(async (read, _, before) => {
    if (isWorking) return "silence";
    const words = simulatedWords("eastron-sdm630", read);
    isWorking = true;
    await elapse(words === null && before > 0 ? 1_800 : 30);
    isWorking = false;
    return words;
  });
});

for (const [id, late, lateMs, serial] of [
  ["abb-b2x", 3, 1_200, "1"],
  ["abb-b2x", 3, 2_500, "1"],
  ["carlo-gavazzi-em24", 2, 1_200, null],
] as const)
  scanning(`takes no response of ${id} for that to the next read after a delay of ${lateMs} ms`, async () => {
    let previous = Promise.resolve();
    const serve = modbusServer(async (read, _, before) => {
      previous = previous.then(() => elapse(before === late ? lateMs : 30));
      await previous;
      return simulatedWords(id, read);
    }, "rtu+tcp");
    await withServer(serve, async (address) => {
      const report = await scan({ path: `rtu+tcp://${address}` }, { settings: [AT_9600], unitIds: [1] });
      const [{ definitions, meterSerial }] = report.devices as [FoundDevice];
      assert.equal([definitions, meterSerial], [[id], serial]);
    });
  });

scanning("repeats only one read for a device that ignores registers which it lacks", async () => {
  const asked: string[] = [];
  const serve = modbusServer((read, _, before) => {
    if (before === 0) return [0, 0];
    asked.push(JSON.stringify(read));
    return new Set(asked).size <= 3 ? "silence" : null;
  });
  await withServer(serve, (address) =>
    scan({ path: `tcp://${address}` }, { settings: [AT_9600], unitIds: [1] }),
  );
  assert.is(asked.length, new Set(asked).size + 1);
});

scanning("stops on request and reports how far it got", async ({ device }) => {
  const stop = new AbortController();
  const report = await scan(device, {
    settings: [AT_19200],
    unitIds: [1, 2, 3, 4],
    signal: stop.signal,
    onProgress: ({ asked }) => {
      if (asked === 2) stop.abort();
    },
  });
  assert.equal([report.asked, report.toAsk], [2, 4]);
});

for (const served of ["silence", null] as const)
  scanning(`stops during an identification after ${served ?? "a refusal"}, and names no model`, async () => {
    const stop = new AbortController();
    let requests = 0;
    const serve = modbusServer((read) => {
      if (++requests < 4) return simulatedWords("eastron-sdm630", read);
      stop.abort();
      return served;
    });
    await withServer(serve, async (address) => {
      const wanted = { settings: [AT_9600], unitIds: [1], signal: stop.signal };
      const { devices, asked } = await scan({ path: `tcp://${address}` }, wanted);
      assert.equal([devices, asked, requests], [[], 0, 4]);
    });
  });

scanning("is not complete if it stops during the identification of a slow meter", async () => {
  const stop = new AbortController();
  let requests = 0;
  const serve = modbusServer(async (read, unitId) => {
    if (unitId !== 1) return "silence";
    if (++requests === 4) stop.abort();
    await elapse(250);
    return simulatedWords("eastron-sdm630", read);
  }, "rtu+tcp");
  await withServer(serve, async (address) => {
    const wanted = { settings: [AT_9600], unitIds: [1, 2, 3], answerTimeoutMs: 120, signal: stop.signal };
    const { devices, asked, toAsk } = await scan({ path: `rtu+tcp://${address}` }, wanted);
    assert.equal([devices, asked, toAsk, requests], [[], 2, 3, 4]);
  });
});

scanning("a missing port ends the scan", async () => {
  const wanted = { settings: [AT_9600], unitIds: [1] };
  await failsWith(() => scan({ path: "/nonexistent/tty" }, wanted), "DRIVER_PORT_OPEN");
});

scanning("tries factory settings first, and no setting twice", () => {
  const settings: readonly CharacterSettings[] = [
    { baudRate: 1200, parity: "odd", stopBits: 1 },
    AT_9600,
    { baudRate: 38_400, parity: "even", stopBits: 2 },
  ];
  const steps = scanSteps({ settings, unitIds: [1, 8, 9, 246] });
  assert.equal(
    steps.map(({ settings: { baudRate }, unitIds }) => [baudRate, unitIds.length]),
    [
      [9600, 2],
      [1200, 2],
      [38_400, 2],
      [9600, 2],
      [1200, 2],
      [38_400, 2],
    ],
  );
  assert.equal(
    new Set(steps.flatMap(({ settings: s, unitIds }) => unitIds.map((u) => `${s.baudRate} ${u}`))).size,
    12,
  );
});

scanning.run();

const testing = suite<Context>("drivers/lineTest");
simulateTimers(testing);

testing.before.each(async (context) => {
  context.device = await startThreeMeters();
});

testing.after.each(async ({ device }) => {
  await device.stop();
});

testing("a working meter passes, and the bytes of each request are shown", async ({ device }) => {
  const { verdict, tries, unasked, hasEcho } = await test(device, { definition: "eastron-sdm630" });
  assert.equal(verdict, { kind: "works" });
  assert.equal([tries.length, unasked.length, hasEcho], [8, 0, false]);
  assert.equal(
    tries[0]?.wire.map(({ direction }) => direction),
    ["sent", "received"],
  );
});

testing("a meter that refuses the register counts as present", async ({ device }) => {
  const { verdict, tries } = await test(device, { definition: null });
  assert.equal(verdict, { kind: "works" });
  assert.equal([tries[0]?.outcome, tries[0]?.exceptionCode], ["refused", 2]);
});

testing("occasional answers are reported as an intermittent fault", async ({ device }) => {
  device.setFault(1, { kind: "silent" }, 3);
  const { verdict } = await test(device, { answerTimeoutMs: 100 });
  assert.equal(verdict, { kind: "works-sometimes" });
});

testing("a wrong unit id is reported with the units that answer", async ({ device }) => {
  const { verdict } = await test(device, { unitId: 9, answerTimeoutMs: 100 });
  assert.equal(verdict, { kind: "other-unit", unitIds: [1, 2, 3] });
});

testing("an adapter that echoes is reported", async ({ device }) => {
  device.setEcho(true);
  assert.ok((await test(device, {})).hasEcho);
});

testing.run();

const silent = suite<Context>("drivers/lineTest on a line that does not answer");
simulateTimers(silent);

silent.before.each(async (context) => {
  const [first] = THREE_MAKES;
  assert.ok(first);
  context.device = await startMixedLine([
    { definition: first, unitId: 1, serial: 1, requiredBaudRate: 4800 },
  ]);
});

silent.after.each(async ({ device }) => {
  await device.stop();
});

silent("another speed is found by trying", async ({ device }) => {
  const { verdict } = await test(device, { answerTimeoutMs: 50 });
  assert.is(verdict.kind, "other-settings");
  assert.is(verdict.kind === "other-settings" && verdict.settings.baudRate, 4800);
});

silent(
  "the wanted unit at another speed takes precedence over another unit at this speed",
  async ({ device }) => {
    await device.stop();
    const [first, second] = THREE_MAKES;
    assert.ok(first && second);
    const mixed = await startMixedLine([
      { definition: first, unitId: 1, serial: 1, requiredBaudRate: 4800 },
      { definition: second, unitId: 2, serial: 2, requiredBaudRate: 9600 },
    ]);
    const { verdict } = await test(mixed, { answerTimeoutMs: 50 });
    assert.is(verdict.kind, "other-settings");
    await mixed.stop();
  },
);

silent("swapped wires are silent at every speed and unit", async ({ device }) => {
  device.setFault(1, { kind: "silent" });
  const { verdict, tries } = await test(device, { answerTimeoutMs: 50 });
  assert.equal(verdict, { kind: "silent" });
  assert.ok(tries.every(({ outcome }) => outcome === "silent"));
});

silent("an echo alone is distinguished from silence", async ({ device }) => {
  device.setFault(1, { kind: "silent" });
  device.setEcho(true);
  const { verdict } = await test(device, { answerTimeoutMs: 50 });
  assert.equal(verdict, { kind: "echo-only" });
});

silent("bytes that are not a frame at any speed are reported as garbled", async ({ device }) => {
  await device.stop();
  const [first] = THREE_MAKES;
  assert.ok(first);
  // A meter whose answers collide with another's is garbled at every setting.
  const colliding = await startMixedLine([{ definition: first, unitId: 1, serial: 1 }]);
  colliding.setFault(1, { kind: "bad-crc" });
  const { verdict } = await test(colliding, { answerTimeoutMs: 50 });
  assert.equal(verdict, { kind: "garbled" });
  await colliding.stop();
});

silent.run();

type MixedMeter = Pick<
  Parameters<typeof startSimulatedLine>[0]["meters"][number],
  "definition" | "unitId" | "serial"
> & { readonly requiredBaudRate?: number };

/** Serves an SDM630 in RTU frames, and changes one bit of some of them. */
function noisyMeter(isDamaged: (count: number) => boolean) {
  const serve = modbusServer((read) => simulatedWords("eastron-sdm630", read), "rtu+tcp");
  return (socket: Socket) => {
    const write = socket.write.bind(socket);
    let count = 0;
    socket.write = (frame: Uint8Array) => write(isDamaged(++count) ? frame.with(3, frame[3]! ^ 16) : frame);
    serve(socket);
  };
}

function expectSdm630(answer: Parameters<typeof modbusServer>[0]): Promise<void> {
  return withServer(modbusServer(answer), async (address) => {
    const { devices } = await scan({ path: `tcp://${address}` }, { settings: [AT_9600], unitIds: [1] });
    assert.equal(
      devices.map(({ definitions, by, meterSerial }) => [definitions, by, meterSerial]),
      [[["eastron-sdm630"], "model-register", "1"]],
    );
  });
}

function simulatedWords(id: string, read: RegisterRead) {
  const state = { virtualMinute: 0, powerW: 500, importMilliWh: 1_000_000n, exportMilliWh: 0n };
  const answer = answerRead(meterDefinition(id), 1, state, read);
  return answer.kind === "registers" ? answer.words : null;
}

function startMixedLine(meters: readonly MixedMeter[]): Promise<SimulatedLine> {
  return startSimulatedLine({
    settings: SETTINGS,
    nowMs: systemNowMs,
    startedAtMs: systemNowMs(),
    startMinute: 0,
    timeLapse: 1,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: meters.map((meter) => ({
      ...meter,
      curve: constantCurve(500),
      initial: { importWh: 1_000n, exportWh: 0n },
    })),
  });
}

function scan(
  device: Pick<SimulatedLine, "path">,
  options: Pick<ScanOptions, "settings" | "unitIds"> & Partial<ScanOptions>,
): ReturnType<typeof scanLine> {
  return scanLine({
    port: device.path,
    rs485: "adapter",
    answerTimeoutMs: PATIENT_MS,
    signal: new AbortController().signal,
    onProgress: () => {},
    onFound: () => {},
    ...options,
  });
}

function test(device: SimulatedLine, options: Partial<LineTestOptions>): ReturnType<typeof testLine> {
  return testLine({
    port: device.path,
    rs485: "adapter",
    settings: AT_9600,
    unitId: 1,
    definition: null,
    answerTimeoutMs: PATIENT_MS,
    signal: new AbortController().signal,
    onStep: () => {},
    ...options,
  });
}
