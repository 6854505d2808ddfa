/** An idle process checks its health seldom, and still reports a fault as soon as a busy one does. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openLogger } from "../../../../../agent/adapters/log/pinoLogger.ts";
import { isIdle } from "../../../../../agent/base/ticks.ts";
import { type FoundFault, fault } from "../../../../../agent/services/health/fault.ts";
import { HealthMonitor } from "../../../../../agent/services/health/healthMonitor.ts";
import { watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { counterMeter } from "../../../../support/fakes/counterMeter.ts";
import type { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../../support/fakes/idleProcess.ts";

const METER = { role: "consumption", definition: "x", unitId: 1 } as const;

/** Returns the list of the seconds at which a fault has begun or ended. */
function monitored(clock: FakeClock, find: () => readonly FoundFault[]): readonly number[] {
  const seconds: number[] = [];
  const monitor = new HealthMonitor({ find, clock, logger: { info() {}, warn() {}, error() {} } });
  monitor.onChange(() => seconds.push(clock.monotonicMs() / 1000));
  monitor.start();
  return seconds;
}

function silenceOf(meter: ReturnType<typeof watchMeter>): () => readonly FoundFault[] {
  return () => (meter.responses().isSilent ? [fault("METER_UNREADABLE", "error")] : []);
}

const test = suite("health of an idle process");

test("finds a fault whose cause nobody has reported within half a minute", () =>
  withIdleProcess(async (clock) => {
    const found: FoundFault[] = [];
    const seconds = monitored(clock, () => found);
    found.push(fault("DISK_FILLING", "warning"));
    await clock.advance(60_000);
    assert.equal(seconds, [60]);
  }));

test("finds a fault within a second of a log event, even one below the log's level", () =>
  withIdleProcess(async (clock) => {
    const found: FoundFault[] = [];
    const seconds = monitored(clock, () => found);
    const logger = openLogger({ level: "error", write: () => {} });
    logger.debug("anything");
    assert.ok(isIdle());

    found.push(fault("DISK_FILLING", "warning"));
    logger.info("anything");
    await clock.advance(60_000);
    assert.equal(seconds, [32]);
  }));

test("shows a fault that must last for a while within four seconds of its deadline", () =>
  withIdleProcess(async (clock) => {
    const seconds = monitored(clock, () => [fault("DISK_FILLING", "warning", { afterMs: 125_000 })]);
    await clock.advance(200_000);
    assert.equal(seconds, [158]);
  }));

test("follows a meter that falls silent, is idle while it stays silent, and notices its return", () =>
  withIdleProcess(async (clock) => {
    const device = counterMeter(clock, "consumption");
    const meter = watchMeter({ ...METER, meter: device }, clock);
    const seconds = monitored(clock, silenceOf(meter));
    const sampleFor = async (samples: number) => {
      for (let left = samples; left > 0; left -= 1) {
        await meter.meter.sample("profile").catch(() => {});
        await clock.advance(10_000);
      }
    };

    await sampleFor(1);
    assert.ok(isIdle());
    device.fail("DRIVER_TIMEOUT");
    await sampleFor(8);
    assert.ok(isIdle());
    device.fail(null);
    await sampleFor(1);

    // The last response came in second 31, and the meter is silent 24 s later. It responds again in second 121.
    assert.equal(seconds, [58, 122]);
  }));

test("notices a telegram that is overdue before the wait for it ends", () =>
  withIdleProcess(async (clock) => {
    const device = { ...counterMeter(clock, "consumption"), sample: () => new Promise<never>(() => {}) };
    const meter = watchMeter({ ...METER, meter: device, telegramTimeoutMs: 35_000 }, clock);
    const seconds = monitored(clock, silenceOf(meter));
    void meter.meter.sample("profile");
    await clock.advance(100_000);
    assert.equal(seconds, [69]);
  }));

test.run();
