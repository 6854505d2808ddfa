import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DriverError } from "../../../../drivers/driverError.ts";
import { DEFAULT_BUS_TUNING } from "../../../../drivers/modbus/busOptions.ts";
import { RequestPacer } from "../../../../drivers/modbus/requestPacer.ts";
import { meterDefinition } from "../../../../drivers/registry.ts";

const OPTIONS = {
  settings: { baudRate: 9600, parity: "none", dataBits: 8, stopBits: 1 },
  tuning: DEFAULT_BUS_TUNING,
} as const;
const HUAWEI = { unitId: 1, definition: meterDefinition("huawei-sun2000"), requests: [] };
const READ = { table: "holding", address: 0, count: 2 } as const;

const test = suite("drivers/modbus/requestPacer");

test("each connection that stays silent is given twice the requests of the last, until one is answered", () => {
  const pace = new RequestPacer(OPTIONS);
  const untilDead = (): number =>
    pace.noteEnded(new DriverError("DRIVER_TIMEOUT")) === "dead" ? 1 : 1 + untilDead();
  assert.equal(Array.from({ length: 6 }, untilDead), [3, 6, 12, 24, 48, 48]);
  pace.noteEnded(null);
  assert.is(untilDead(), 3);
});

test("a gateway that reports a silent meter keeps its connection", () => {
  const pace = new RequestPacer(OPTIONS);
  for (const exceptionCode of [10, 11, 11, 11])
    assert.is(pace.noteEnded(new DriverError("DRIVER_TIMEOUT", { exceptionCode })), "alive");
});

test("a device is left alone after a connect for as long as its definition says", () => {
  assert.equal(
    [true, false].map((isNew) => new RequestPacer(OPTIONS).gapMs(HUAWEI, 1, isNew)),
    [1000, 50],
  );
});

test("a slow inverter has its whole time limit, but not for the profile while another unit needs the line", () => {
  const pace = new RequestPacer(OPTIONS);
  const seconds = () =>
    [false, true].map((canWait) => Math.floor(pace.timeoutMs({ ...HUAWEI, canWait }, READ) / 1000));
  pace.noteAsked(1);
  assert.equal(seconds(), [15, 15]);
  pace.noteAsked(2);
  assert.equal(seconds(), [15, 2]);
});

test.run();
