/** The meter commands against Modbus TCP devices that depart from the standard, or that cannot be read. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LineTarget, OpenLine } from "../../../agent/app/dependencies.ts";
import { kindInfo } from "../../../drivers/commissioning/definitionSummary.ts";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { scanLine } from "../../../drivers/commissioning/scan.ts";
import { openLine } from "../../../drivers/line.ts";
import { knownMeter, METER_KINDS } from "../../../drivers/registry.ts";
import { plannedMeter } from "../../../drivers/simulator/plannedLine.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

/** Returns the length that the header states and the PDU, or null for no response. */
type Responder = (code: number, address: number, count: number) => readonly [number, Buffer] | null;

const SERIAL_ADVICE = /wir(es|ing)|A and B|baud|parity|adapter|8N1|terminator/;
const REAL = { openLine: openBus, scanLine, testLine, meterDefinitions: () => METER_KINDS.map(kindInfo) };

const test = suite("edso meter with network devices");
simulateTimers(test);

for (const [what, stated] of [
  ["always 6", () => 6],
  ["one too short", (length: number) => length - 1],
  ["two too long", (length: number) => length + 2],
] as const)
  test(`a GoodWe whose header length is ${what} is read`, async () => {
    const run = await against(goodwe(stated), "read --definition goodwe-meter --unit 247");
    assert.match(run.out, /activeEnergyImport +4321987 /);
  });

test("a response with a byte that its byte count does not cover is refused", async () => {
  const padded: Responder = (code, _, count) => {
    const pdu = Buffer.concat([Buffer.of(code, 2 * count), Buffer.alloc(2 * count + 1, 0x41)]);
    return [pdu.length + 1, pdu];
  };
  const run = await against(padded, "read --definition goodwe-meter --unit 247");
  assert.match(run.error, "more bytes than its byte count states");
  assert.not.match(run.error, SERIAL_ADVICE);
});

test("Sungrow's malformed exception is reported as an exception", async () => {
  const run = await against((code) => [2, Buffer.of(code | 0x80, 2)], "read --definition sungrow-meter");
  assert.match(run.error, "DRIVER_EXCEPTION");
});

for (const [exception, advice] of [
  [10, /next: .*does not know unit 7 .*look up the unit id/],
  [11, /next: .*unit 7 behind it .*device behind the Modbus gateway/],
] as const)
  for (const command of ["read", "test"])
    test(`meter ${command} explains exception ${exception} by the unit id`, async () => {
      const refusing: Responder = (code) => [3, Buffer.of(code | 0x80, exception)];
      const run = await against(refusing, `${command} --definition victron-meter --unit 7 --timeout-ms 100`);
      assert.match(run.error, advice);
      assert.not.match(run.out + run.error, SERIAL_ADVICE);
    });

test("a scan of a silent device gives advice for the network", async () => {
  const run = await against(() => null, "scan --units 1 --timeout-ms 50 --no-telegrams");
  const [, advice = ""] = run.error.split("the host accepts the connection");
  assert.match(advice, "enable Modbus on the device");
  assert.not.match(run.error, "A and B");
});

test("a simulated inverter with model 701 is found by a scan and read", async () => {
  const time = { startedAtMs: systemNowMs(), startMinute: 0, timeLapse: 1 };
  const plan = { role: "generation", definition: "sma-inverter", unitId: 3, serial: "3000000001" } as const;
  const meter = plannedMeter(
    { ...plan, registerSeed: 1, limiter: null, curve: { kind: "steady", ratedW: 3000 } },
    time,
  );
  const line = await startSimulatedLine({
    ...time,
    settings: SETTINGS,
    nowMs: () => time.startedAtMs,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: [{ ...meter, initial: { importWh: 12n, exportWh: 4_321_987n } }],
  });
  try {
    const scan = await meterCommand("scan --baud 9600 --parity none --units 3 --no-telegrams", line.path);
    assert.match(scan.out, /SMA Simulator +sma-inverter +3000000001 +sunspec/);
    const { out } = await meterCommand("read --definition sma-inverter --unit 3", line.path);
    for (const row of [
      /activeEnergyExport +4321987 /,
      /activePower +-3000 /,
      /frequency +50 /,
      /voltageL3 +230 /,
    ])
      assert.match(out, row);
  } finally {
    await line.stop();
  }
});

test.run();

/** A meter that has exported 1,234,567 Wh and imported 4,321,987 Wh. */
function goodwe(stated: (length: number) => number): Responder {
  const registers = Buffer.alloc(0x20000);
  registers.writeFloatBE(1_234_567, 2 * 36_015);
  registers.writeFloatBE(4_321_987, 2 * 36_017);
  return (code, address, count) => {
    const data = registers.subarray(2 * address, 2 * (address + count));
    return [stated(data.length + 3), Buffer.concat([Buffer.of(code, data.length), data])];
  };
}

async function openBus({ port }: LineTarget): Promise<OpenLine> {
  const line = await openLine({ ...SETTINGS, path: port, nowMs: systemNowMs, onEvent: () => {} });
  const meterOf = ({ definition, unitId }: { definition: string; unitId: number }) =>
    line.meter({ definition: knownMeter(definition), unitId });
  return {
    readOut: (meter) => meterOf(meter).readOut(),
    counters: (meter) => meterOf(meter).counters(),
    close: () => line.close(),
  };
}

function meterCommand(command: string, port: string) {
  return edso(["meter", ...command.split(" "), "--port", port], REAL);
}

/** Runs a command against a device that sends each response in two pieces. */
async function against(respond: Responder, command: string) {
  const sockets: Socket[] = [];
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.push(socket.on("error", () => {}));
    socket.on("data", (request) => {
      if (request.length !== 12 || request.readUInt16BE(2) !== 0) return;
      const response = respond(request.readUInt8(7), request.readUInt16BE(8), request.readUInt16BE(10));
      if (response === null) return;
      const message = Buffer.concat([request.subarray(0, 7), response[1]]);
      message.writeUInt16BE(response[0], 4);
      socket.write(message.subarray(0, 7), () => socket.write(message.subarray(7)));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    return await meterCommand(command, `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`);
  } finally {
    server.close();
    for (const socket of sockets) socket.destroy();
  }
}
