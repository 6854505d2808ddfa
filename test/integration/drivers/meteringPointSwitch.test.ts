/**
 * Tests the switch of a metering point over Modbus TCP. A limiting device keeps the minimum supply, and switching on
 * needs no stored state.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../agent/core/units.ts";
import type { HoldKeeper } from "../../../agent/ports/actuator.ts";
import { meteringPointSwitch } from "../../../drivers/actuator/meteringPointSwitch.ts";
import { openLine } from "../../../drivers/line.ts";
import { actuatorDefinition } from "../../../drivers/registry.ts";
import { inverterSpace } from "../../support/devices/inverterSpace.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";
import { startModbusTcpDevice } from "./modbusTcpDevice.ts";

const test = suite("meteringPointSwitch");
simulateTimers(test);

for (const [id, cutPermille] of [
  ["relay-coil", 0],
  ["sunspec-model-123", 46],
] as const)
  test(`${id} limits 11 kW to ${cutPermille} ‰, and a new switch without stored state lifts the limit`, async () => {
    const nowMs = () => unixMs(0);
    const device = await startModbusTcpDevice(inverterSpace(), nowMs);
    const settings = { baudRate: 9600, parity: "none", dataBits: 8, stopBits: 1 } as const;
    const line = await openLine({ ...settings, path: device.path, nowMs, onEvent: () => {} });
    const definition = actuatorDefinition(id);
    const open = (holds: HoldKeeper) => line.actuator({ definition, unitId: 1, holds });
    const fresh = () => meteringPointSwitch({ point: "flat-1", ratedW: 11_000 }, definition, open);
    const shown = async () => (await open({ held: () => null, keep: async () => {} }).read()).limitPermille;
    try {
      await fresh().disconnect(500, 1_800);
      assert.is(await shown(), cutPermille);
      await fresh().supply();
      assert.is(await shown(), 1_000);
    } finally {
      await line.close();
      await device.stop();
    }
  });

test.run();
