/** Each error of a request counts under the name that the diagnostics show. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { DriverError } from "../../../../drivers/driverError.ts";
import { counterOfError } from "../../../../drivers/modbus/counters.ts";

for (const [code, counter] of [
  ["DRIVER_TIMEOUT", "timeout"],
  ["DRIVER_CRC", "crc"],
  ["DRIVER_BAD_ANSWER", "crc"],
  ["DRIVER_WRONG_UNIT", "wrongUnit"],
  ["DRIVER_EXCEPTION", "exception"],
  ["DRIVER_QUEUE_FULL", null],
] as const)
  test(`${code} counts as ${counter ?? "nothing"}`, () =>
    assert.is(counterOfError(new DriverError(code, {})), counter));

test.run();
