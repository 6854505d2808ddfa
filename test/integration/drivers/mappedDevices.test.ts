/** Reads and scans inverters over Modbus TCP. Their registers come from other projects' maps and captures. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { scanLine } from "../../../drivers/commissioning/scan.ts";
import { openLine } from "../../../drivers/line.ts";
import { meterDefinition } from "../../../drivers/registry.ts";
import { failsWith } from "../../support/base/failure.ts";
import { modbusServer, withServer } from "../../support/base/loopbackServer.ts";
import { spaceOf } from "../../support/devices/registerSpace.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { MAPPED_DEVICES } from "../../vectors/mappedDevices.ts";

const TIMING = { thinkTimeMs: 0, answerTimeoutMs: 10_000, gapMs: 0, source: "the test" };

const test = suite("drivers/mappedDevices");

for (const device of MAPPED_DEVICES)
  test(`${device.name}: each definition reads the encoded values, or refuses`, () =>
    withServer(modbusServer(spaceOf(device).read), async (address) => {
      const path = `tcp://${address}`;
      const line = await openLine({ ...SETTINGS, path, nowMs: systemNowMs, onEvent: () => {} });
      try {
        for (const [id, expected] of Object.entries(device.samples)) {
          const meter = line.meter({ definition: { ...meterDefinition(id), timing: TIMING }, unitId: 1 });
          if (expected === "refused") {
            await failsWith(() => meter.sample(), "DRIVER_BAD_VALUE");
            continue;
          }
          const { activeEnergyImport, activeEnergyExport, activePower } = await meter.sample();
          assert.equal([activeEnergyImport, activeEnergyExport, activePower], expected, id);
          assert.equal((await meter.readOut()).notes, [], id);
        }
      } finally {
        await line.close();
      }
    }));

test("a scan offers each device's own definitions and no others", async () => {
  const found = await Promise.all(
    MAPPED_DEVICES.map(async (device) => {
      let offered: (readonly string[])[] = [];
      await withServer(modbusServer(spaceOf(device).read), async (address) => {
        const { devices } = await scanLine({
          port: `tcp://${address}`,
          rs485: "adapter",
          settings: [SETTINGS],
          unitIds: [1],
          answerTimeoutMs: 10_000,
          signal: new AbortController().signal,
          onProgress: () => {},
          onFound: () => {},
        });
        offered = devices.map(({ definitions }) => definitions);
      });
      return [device.name, offered];
    }),
  );
  assert.equal(
    found,
    MAPPED_DEVICES.map(({ name, scanned }) => [name, scanned]),
  );
});

test.run();
