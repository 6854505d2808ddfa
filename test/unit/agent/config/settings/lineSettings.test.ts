import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { answerTimeoutMs } from "../../../../../agent/config/settings/lineSettings.ts";
import { parseConfig } from "../../../../../agent/config/settings/load.ts";
import { readMeterKey } from "../../../../../agent/config/settings/meterKeyFile.ts";
import type { ConfigError } from "../../../../../agent/input/configError.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const test = suite("config/lineSettings");

test("an inverter and its meter may be unit 0 or 255 on Modbus TCP, and on no other line", () => {
  for (const unitId of [0, 255]) {
    assert.equal(faultsOf("tcp://inverter", unitId), []);
    for (const port of ["/dev/ttyUSB0", "rtu+tcp://server:23"])
      assert.equal(faultsOf(port, unitId), ["CONFIG_RANGE", "CONFIG_RANGE"]);
  }
  assert.equal(faultsOf("tcp://inverter", 250), ["CONFIG_RANGE", "CONFIG_RANGE"]);
});

test("a meter that sends telegrams shares no line", () => {
  assert.match(faultsOf("/dev/ttyUSB0", 1, "p1").join(), "CONFIG_LINE_SHARED");
});

test("a configured timeout applies, or else the definition's, but never less than a second", () => {
  assert.equal(
    [answerTimeoutMs(1000, 15_000), answerTimeoutMs(undefined, 15_000), answerTimeoutMs(undefined, 500)],
    [1000, 15_000, 1000],
  );
});

test("a key is accepted as printed in a letter, and a short one is refused without being shown", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "p1.key");
    await failsWith(() => readMeterKey(path), "METER_KEY");
    writeFileSync(path, `${"ABab ".repeat(8)}\r\n`);
    assert.equal(readMeterKey(path), { encryption: Buffer.alloc(16, 0xab), authentication: null });
    writeFileSync(path, "ab".repeat(15));
    assert.not.match(
      JSON.stringify((await failsWith(() => readMeterKey(path), "METER_KEY")).detail),
      "ababab",
    );
  }));

test.run();

function faultsOf(port: string, unitId: number, grid = "huawei-smart-power-sensor"): readonly string[] {
  const meters = [
    { role: "generation", definition: "huawei-sun2000", unitId, serial: "1" },
    { role: "grid", definition: grid, unitId, serial: "2" },
  ];
  try {
    parseConfig(
      JSON.stringify({ name: "a", dataDirectory: ".", lines: [{ port, meters }] }),
      "/etc/edso.yaml",
      {},
    );
    return [];
  } catch (error) {
    return (error as ConfigError).faults.map(({ code }) => code);
  }
}
