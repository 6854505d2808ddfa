/** The USB adapter of a running agent is unplugged and reconnected under another name, or lent to a scan. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { SteppedMeters, waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { pullAndReplug } from "../support/processes/pullAndReplug.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

const test = suite("the adapter of a running agent");

test.before(buildProgram);

test("after the adapter returns under another name, the same process logs two lines and measures the interval", () =>
  withSteppedDirectory(async (clock, directory) => {
    const seen = await pullAndReplug({ directory, outageMs: 5_000, clock });
    // Health also reports the missing adapter, but only if a periodic read falls into the outage.
    const lines = seen.lines.filter(
      ({ event, code }) => !(event.startsWith("notice.") && code === "DRIVER_PORT_GONE"),
    );
    assert.equal(
      lines.map(({ event }) => event),
      ["line.port-gone", "line.port-back"],
    );
    assert.match(seen.deviceName, /ttyUSB1$/);
    assert.ok(seen.isSameProcess);
    assert.is(seen.interval, "measured");
  }));

test("a scan borrows the bus, lists its meters and returns it, and the agent continues to read", () =>
  withSteppedDirectory(async (clock, directory) => {
    const { line: device } = await SteppedMeters.start([
      { definition: "eastron-sdm630", unitId: 1, serial: 20_239_784, importWh: 1_000 },
      { definition: "eastron-sdm120", unitId: 4, serial: 20_239_785, importWh: 1_000 },
    ]);
    const meter = "grid:eastron-sdm630:1:20239784";
    const data = await setUpSolo({ directory, line: device.path, meter });
    await waitLongerForMeters(data);
    const agent = startGateway(data);
    try {
      await nextBlock(clock, [agent]);
      const sweep = ["--baud", "9600", "--parity", "none", "--units", "1-5", "--timeout-ms", "5000"];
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
      await nextBlock(clock, [agent]);
      assert.is((await agent.logged("block.committed")).missing, 0);
      const status = JSON.parse((await edso("status", "--data", data, "--json")).stdout);
      assert.is(status.meters[0].state, "measured");
      assert.is(await agent.stop(), 0);
    } finally {
      if (agent.isRunning) await agent.stop();
      await device.stop();
    }
  }));

test.run();
