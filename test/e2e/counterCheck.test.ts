/** Tests the built program against Modbus TCP meters whose counters are missing or disagree with their power. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { statusView } from "../../agent/api/status.ts";
import { unixMs } from "../../agent/core/units.ts";
import type { WritableSpace } from "../../drivers/simulator/writableSpace.ts";
import { type ModbusTcpDevice, startModbusTcpDevice } from "../integration/drivers/modbusTcpDevice.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { startGateway } from "../support/processes/edsoProcess.ts";
import { nextBlock, untilAnswering } from "../support/processes/nextBlock.ts";
import { setUpSolo } from "../support/processes/soloGateway.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";

const POWER_W = 14_400;
const UNAVAILABLE = 0x7fff_ffff;
const HUAWEI = "huawei-smart-power-sensor";
const SDM630 = "eastron-sdm630";

const devices: ModbusTcpDevice[] = [];
const test = suite("counters and power");
test.before(async () => void (await buildProgram()));
test.after.each(async () => void (await Promise.all(devices.splice(0).map((device) => device.stop()))));

for (const [name, exported, imported, why] of [
  ["both counters", UNAVAILABLE, UNAVAILABLE, "no usable energy counter"],
  ["its import counter", 5, UNAVAILABLE, "no usable import counter"],
  ["its export counter", UNAVAILABLE, 5, "no usable export counter"],
] as const)
  test(`a meter that marks ${name} as unavailable passes neither the test nor a read`, async () => {
    const port = await serve((registers) => {
      registers.setInt32(2 * 37_119, exported);
      registers.setInt32(2 * 37_121, imported);
    });
    for (const command of [["read"], ["test", "--sign-seconds", exported === 5 ? "0" : "3"]]) {
      const { code, stderr } = await edso("meter", ...command, "--port", port, "--definition", HUAWEI);
      assert.equal([code, stderr.includes("METER_UNREADABLE")], [69, true]);
      assert.match(stderr.replace(/\s+/g, " "), why);
    }
  });

test("the meter test fails a counter that counts ten times too much, and passes a right one", async () => {
  const [wrong, right] = await Promise.all(
    [10, 1].map(async (factor) => {
      const port = await counting(factor);
      return edso("meter", "test", "--port", port, "--definition", SDM630, "--sign-seconds", "12");
    }),
  );
  assert.equal([wrong?.code, right?.code], [65, 0]);
  assert.match(wrong!.stderr, "METER_COUNTER_SCALE");
  assert.match(right!.stdout, "so they agree");
});

test("a running gateway names a tenth, ten times and the wrong direction, also after a restart", () =>
  withTemporaryDirectory(async (directory) => {
    const [line = "", ...lines] = await Promise.all([1, 0.1, 10, -1].map((factor) => counting(factor)));
    const meter = (serial: number) => `consumption:${SDM630}:1:${serial}`;
    const more = lines.flatMap((port, place) => ["--line", port, "--meter", meter(place + 2)]);
    const data = await setUpSolo({ directory, line, meter: meter(1), more, intervalSeconds: 2 });
    const found = async () => {
      const status = statusView.parse(JSON.parse((await edso("status", "--json", "--data", data)).stdout));
      const faults = status.health?.faults.filter(({ code }) => code.startsWith("METER_COUNTER")) ?? [];
      return {
        faults: faults.map(({ code, subject }) => `${subject}: ${code}`).sort(),
        since: status.counterMismatches?.map(({ sinceMs }) => sinceMs),
      };
    };
    let agent = startGateway(data);
    try {
      await untilAnswering([agent]);
      const begun = () =>
        agent.named("notice.begun").filter(({ code }) => `${code}`.startsWith("METER_COUNTER"));
      while (begun().length < 3) await agent.logged("notice.begun", agent.named("notice.begun").length + 1);
      const before = await found();
      assert.equal(before.faults, [
        "consumption, meter 2: METER_COUNTER_SCALE",
        "consumption, meter 3: METER_COUNTER_SCALE",
        "consumption, meter 4: METER_COUNTER_DIRECTION",
      ]);
      assert.match((await edso("doctor", "--data", data)).stdout, "METER_COUNTER_DIRECTION");
      await agent.stop();
      agent = startGateway(data);
      await untilAnswering([agent]);
      await agent.logged("block.committed");
      assert.equal(await found(), before);
    } finally {
      await agent.stop();
    }
  }));

test("a counter that stands from its first sample is named after a restart, and is settled when it catches up", () =>
  withSteppedDirectory(async (clock, directory) => {
    let kWh = 100;
    const line = await serve((registers) => {
      registers.setFloat32(2 * 0x34, 8_000);
      registers.setFloat32(2 * 0x48, kWh);
    });
    const data = await setUpSolo({ directory, line, meter: `consumption:${SDM630}:1:1` });
    await waitLongerForMeters(data);
    let agent = startGateway(data);
    try {
      for (let count = 0; count < 8; count++) await nextBlock(clock, [agent]);
      await agent.stop();
      agent = startGateway(data);
      await nextBlock(clock, [agent]);
      const energy = /This affects about \d\d\.\d kWh of import\./;
      assert.match((await edso("status", "--data", data)).stdout.replace(/\s+/g, " "), energy);
      const begun = agent.named("notice.begun").find(({ code }) => code === "METER_NOT_COUNTING");
      assert.match(String(begun?.energy), energy);
      assert.not.match(String(begun?.says), "kWh", "notifications repeat this sentence");
      kWh += 16;
      for (let count = 0; count < 5; count++) {
        kWh += 2;
        await nextBlock(clock, [agent]);
      }
      const { energyWh, lines } = JSON.parse((await edso("statement", "--json", "--data", data)).stdout);
      const late = lines.filter(({ kind, cause }) => kind === "correction" && !cause);
      const lateWh = late.reduce((sum, { receivedWh }) => sum + receivedWh, 0);
      assert.equal([energyWh.consumed + energyWh.lateConsumed, lateWh], [26_000, 18_000]);
    } finally {
      await agent.stop();
    }
  }));

test.run();

/** Starts an SDM630 that shows an import, and counts `factor` times its energy. A negative factor counts as export. */
function counting(factor: number): Promise<string> {
  const startMs = Date.now();
  return serve((registers, nowMs) => {
    const kWh = 100 + (Math.abs(factor) * POWER_W * (nowMs - startMs)) / 3_600_000_000;
    registers.setFloat32(2 * 0x34, POWER_W);
    registers.setFloat32(2 * (factor < 0 ? 0x4a : 0x48), kWh);
  });
}

/** Starts a meter whose registers are 0 unless `fill` sets them. */
async function serve(fill: (registers: DataView, nowMs: number) => void): Promise<string> {
  const registers = new DataView(new ArrayBuffer(2 * 0x1_0000));
  const read: WritableSpace["read"] = ({ address, count }, nowMs) => {
    fill(registers, nowMs);
    const words = Array.from({ length: count }, (_, offset) => registers.getUint16(2 * (address + offset)));
    return { kind: "registers", words };
  };
  const device = await startModbusTcpDevice({ read } as WritableSpace, () => unixMs(Date.now()));
  devices.push(device);
  return device.path;
}
