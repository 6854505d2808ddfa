/** The USB adapter of a running agent is unplugged and reconnected under another name, or lent to a scan. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { eastronSdm120 } from "../../drivers/definitions/eastronSdm120.ts";
import { eastronSdm630 } from "../../drivers/definitions/eastronSdm630.ts";
import { constantCurve } from "../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../drivers/simulator/simulatedLine.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { SETTINGS, systemNowMs } from "../support/devices/simulatedLine.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { pullAndReplug } from "../support/processes/pullAndReplug.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";

const test = suite("the adapter of a running agent");

test.before(buildProgram);

test("after the adapter returns under another name, the same process logs two lines and measures the interval", () =>
  withTemporaryDirectory(async (directory) => {
    const seen = await pullAndReplug({ directory, outageMs: 5_000, intervalSeconds: 30 });
    assert.equal(
      seen.lines.map(({ event }) => event),
      ["line.port-gone", "line.port-back"],
    );
    assert.match(seen.deviceName, /ttyUSB1$/);
    assert.ok(seen.isSameProcess);
    assert.is(seen.interval, "measured");
  }));

test("a scan borrows the bus, lists its meters and returns it, and the agent continues to read", () =>
  withTemporaryDirectory(async (directory) => {
    const none = { importWh: 1_000n, exportWh: 0n };
    const common = { curve: constantCurve(500), initial: none };
    const device = await startSimulatedLine({
      settings: SETTINGS,
      nowMs: systemNowMs,
      startedAtMs: systemNowMs(),
      startMinute: 0,
      timeLapse: 1,
      thinkTimeMs: 0,
      hasWireTime: false,
      meters: [
        { definition: eastronSdm630, unitId: 1, serial: 20_239_784, ...common },
        { definition: eastronSdm120, unitId: 4, serial: 20_239_785, ...common },
      ],
    });
    const meter = "grid:eastron-sdm630:1:20239784";
    const data = await setUpSolo({ directory, line: device.path, meter, intervalSeconds: 5 });
    const agent = startGateway(data);
    try {
      await agent.logged("block.committed", 1);
      const sweep = ["--baud", "9600", "--parity", "none", "--units", "1-5", "--timeout-ms", "400"];
      // The scan uses the kernel's name for the adapter, while the agent uses another name.
      const scan = await edso(
        "meter",
        "scan",
        "--data",
        data,
        "--port",
        device.deviceName,
        ...sweep,
        "--json",
      );
      assert.is(scan.code, 0, scan.stderr);
      const { devices } = JSON.parse(scan.stdout);
      assert.equal(
        devices.map(({ unitId, meterSerial }: Record<string, unknown>) => [unitId, meterSerial]),
        [
          [1, "20239784"],
          [4, "20239785"],
        ],
      );
      assert.match(scan.stderr, "polling resumed");
      await agent.logged("line.returned", 1);
      assert.equal(
        agent.events.map(({ event }) => event).filter((event) => event.startsWith("line.")),
        ["line.lent", "line.returned"],
      );
      const heights = agent.named("block.committed").length;
      await agent.logged("block.committed", heights + 3);
      const status = JSON.parse((await edso("status", "--data", data, "--json")).stdout);
      assert.is(status.meters[0].state, "measured");
      assert.is(await agent.stop(), 0);
    } finally {
      if (agent.isRunning) await agent.stop();
      await device.stop();
    }
  }));

test.run();
