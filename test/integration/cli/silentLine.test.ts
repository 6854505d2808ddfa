/**
 * A bus with swapped A and B wires carries nothing in either direction. These tests follow that fault to the hint that
 * the installer reads.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { scanLine } from "../../../drivers/commissioning/scan.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { QUICK_SDM120, SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const HINT = /no response: swap A and B/;

const test = suite<{ device: SimulatedLine }>("edso meter on swapped wires");
simulateTimers(test);

test.before.each(async (context) => {
  const meter = { definition: QUICK_SDM120, unitId: 1, serial: 1, curve: constantCurve(500) };
  context.device = await startSimulatedLine({
    settings: SETTINGS,
    nowMs: systemNowMs,
    startedAtMs: systemNowMs(),
    startMinute: 0,
    timeLapse: 1,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: [{ ...meter, initial: { importWh: 1_000n, exportWh: 0n } }],
  });
});
test.after.each(({ device }) => device.stop());

const scan = (device: SimulatedLine) =>
  edso(["meter", "scan", "--port", device.path, "--baud", "9600", "--parity", "none", "--units", "1-2"], {
    scanLine,
  });

test("a scan finds nothing and suggests swapping the wires", async ({ device }) => {
  device.setFault(1, { kind: "silent" });
  const run = await scan(device);
  assert.is(run.out, "no meter found\n");
  assert.match(run.error, HINT);
  assert.match(run.error, "scan again without --units and --baud and --parity");
});

test("a scan of the same bus with correct wiring finds the meter and gives no such hint", async ({
  device,
}) => {
  const run = await scan(device);
  assert.match(run.out, "eastron-sdm120");
  assert.not.match(run.error, HINT);
});

test("a meter test gives the same hint and fails", async ({ device }) => {
  device.setFault(1, { kind: "silent" });
  const run = await edso(["meter", "test", "--port", device.path, "--unit", "1", "--timeout-ms", "50"], {
    testLine,
  });
  assert.is(run.exit, 69);
  assert.match(run.out, HINT);
  assert.match(run.error, HINT);
});

test.run();
