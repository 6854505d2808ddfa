/** An idle process checks its health seldom, and still reports a fault as soon as a busy one does. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openLogger } from "../../../../../agent/adapters/log/pinoLogger.ts";
import { isIdle } from "../../../../../agent/base/ticks.ts";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { type FoundFault, fault } from "../../../../../agent/services/health/fault.ts";
import { HealthMonitor } from "../../../../../agent/services/health/healthMonitor.ts";
import { watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { heardMembers } from "../../../../../agent/services/network/heardMembers.ts";
import { EvccClaims } from "../../../../../agent/services/surplus/evccClaims.ts";
import { followLastUpdate } from "../../../../../agent/services/views/followLastUpdate.ts";
import { settlementView } from "../../../../../agent/services/views/settlementView.ts";
import { counterMeter } from "../../../../support/fakes/counterMeter.ts";
import type { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../../support/fakes/idleProcess.ts";
import { surplusAdvice } from "../../../../support/fakes/surplusAdvice.ts";
import { FIRST_INTERVAL, testContext } from "../../../../support/ledger/chainBuilder.ts";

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

test("shows an overdue block within four seconds of its deadline", () =>
  withIdleProcess(async (clock) => {
    clock.stepWall((FIRST_INTERVAL + 2) * 900_000 - clock.nowMs());
    const context = testContext(4);
    const facts = { context, state: genesisState(context), heightSinceMs: clock.nowMs(), behindBy: 0 };
    const stands = () => settlementView({ ...facts, nowMs: clock.nowMs() }).state === "no-quorum";
    const seconds = monitored(clock, () => (stands() ? [fault("LEDGER_STANDS", "error")] : []));
    await clock.advance(300_000);

    // The height began in second 31, and three rounds last 180 s.
    assert.equal(seconds, [214]);
  }));

test("shows a home behind a neighbour as offline within four seconds of its deadline", () =>
  withIdleProcess(async (clock) => {
    const heard = heardMembers(clock, 900_000);
    heard.note("anna", clock.nowMs());
    const seconds = monitored(clock, () => (heard.isHeard("anna") ? [] : [fault("PEER_OFFLINE", "warning")]));
    await clock.advance(1_000_000);

    // It was heard in second 31, which counts for 940 s.
    assert.equal(seconds, [972]);
  }));

test("shows a failed update within a second of reading its report", () =>
  withIdleProcess(async (clock) => {
    const reports = [null, { code: "UPDATE_FAILED" } as never];
    const update = await followLastUpdate({ clock, lastUpdate: async () => reports.shift() ?? null }, []);
    const seconds = monitored(clock, () => (update.last ? [fault("DISK_FILLING", "warning")] : []));
    await clock.advance(100_000);
    assert.equal(seconds, [92]);
  }));

test("shows a silent evcc within a second of the request that makes it a fault", () =>
  withIdleProcess(async (clock) => {
    const advice = () => surplusAdvice({ consent: { claims: true, sharesPower: false } });
    const claims = new EvccClaims({
      evcc: { read: async () => ({ kind: "failed", code: "EVCC_UNREACHABLE", why: "is silent" }) },
      surplus: { advice } as never,
      clock,
      onFault: assert.unreachable,
    });
    const seconds = monitored(clock, () => claims.notices().map(({ code }) => fault(code, "warning")));
    claims.start();
    await clock.advance(100_000);

    // The sixth request fails in second 81.
    assert.equal(seconds, [82]);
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
