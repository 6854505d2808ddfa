/** A simulated battery on a real terminal device. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { sunspecBattery } from "../../../drivers/actuator/sunspecBattery.ts";
import { openLine } from "../../../drivers/line.ts";
import { startPlannedLine } from "../../../drivers/simulator/plannedLine.ts";
import { memoryHolds } from "../../support/fakes/actuatorHolds.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const test = suite("a battery on a line");
simulateTimers(test);

test("discharges until its revert time, charges, and is released after a restart", async () => {
  const clock = new FakeClock();
  const nowMs = () => clock.nowMs();
  const curve = { kind: "battery", capacityWh: 10_000, ratedW: 5_000, chargePercent: 50 } as const;
  const meter = {
    role: "generation",
    definition: "eastron-sdm120",
    unitId: 3,
    serial: "1",
    curve,
    registerSeed: 1,
    limiter: null,
  } as const;
  const grid = { ...meter, role: "grid", unitId: 1, curve: { kind: "steady", ratedW: 400 } } as const;
  const device = await startPlannedLine(
    { baudRate: 115_200, meters: [meter, grid], timeLapse: 1, startedAtMs: nowMs(), startMinute: 0 },
    nowMs,
  );
  const line = await openLine({
    path: device.path,
    baudRate: 115_200,
    parity: "none",
    dataBits: 8,
    stopBits: 1,
    nowMs,
    onEvent: () => {},
  });
  try {
    const holds = memoryHolds();
    const battery = sunspecBattery(line.access(3), holds);
    await battery.drive({ action: "discharge", powerW: 3_000, reservePercent: 20, holdS: 630 });
    await clock.advance(3_600_000);
    assert.is((await battery.read()).chargePercent, 45);
    await battery.release();
    await battery.drive({ action: "charge", powerW: 1_000, reservePercent: 20, holdS: 600 });
    await clock.advance(60_000);
    assert.equal([device.stateOf(3).powerW, device.stateOf(1).powerW], [1_000, 600]);
    await sunspecBattery(line.access(3), memoryHolds(holds.kept.at(-1))).release();
    await clock.advance(60_000);
    assert.is(device.stateOf(3).powerW, 0);
  } finally {
    await line.close();
    await device.stop();
  }
});

test.run();
