/** The faults that a running gateway derives from the verdict on its installation. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { MeterRole } from "../../../../../agent/core/membership/meterRoles.ts";
import { periodsToReport } from "../../../../../agent/core/metering/mismatchPeriods.ts";
import { HOUR_MS } from "../../../../../agent/core/units.ts";
import type { MeterReadOut, MeterSample } from "../../../../../agent/ports/meter.ts";
import { InstallationWatch } from "../../../../../agent/services/health/installationWatch.ts";
import { liveSample, watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { DriverError } from "../../../../../drivers/driverError.ts";
import { threePhases } from "../../../../support/devices/threePhases.ts";
import { counterMeter } from "../../../../support/fakes/counterMeter.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const INTERVAL_MS = HOUR_MS / 4;

const test = suite("the installation on a running gateway");

test("a reversed phase of a generator is an error that names the phase", async () => {
  const { after } = await scene("generation", () => threePhases([-3_000, 3_000, -3_000]));
  assert.is(await after(1), "error METER_PHASE generation, unit 1, L2");
});

const DEAD_PHASE = { voltageL2: 0, currentL1: 4, currentL2: 20, currentL3: 4 };
const WRONG = [
  ["a dead phase", "grid", threePhases([900, 0, 900], DEAD_PHASE), "grid"],
  ["a reversed phase", "generation", threePhases([-3_000, 3_000, -3_000]), "generation"],
  ["export that is not settled", "consumption", threePhases([-900, -900, -900]), "generation"],
  ["import that is not settled", "generation", threePhases([900, 900, 900]), "consumption"],
] as const;

for (const [name, role, wrong, concerned] of WRONG)
  test(`${name} is reported to the treasurer as uncounted energy, from its first observation`, async () => {
    const right = threePhases(role === "generation" ? [-900, -900, -900] : [900, 900, 900]);
    const { after, reported } = await scene(role, (hour) => (hour < 1 ? right : wrong));
    await after(1.5);
    assert.equal(reported(), []);
    await after(1);
    const period = {
      point: null,
      meter: 0,
      role: concerned,
      cause: "scale",
      factorPpm: 0,
      from: 4,
      to: null,
    };
    assert.equal(reported(), [period]);
  });

test("a finding that began before the clock was set is dated by the correct time", async () => {
  const { after, reported, clock } = await scene("generation", () => threePhases([-3_000, 3_000, -3_000]));
  clock.stepWall(-48 * HOUR_MS);
  clock.setTrust("unsynchronised");
  await after(2);
  clock.stepWall(48 * HOUR_MS);
  clock.setTrust("synchronised");
  assert.is(reported()[0]?.from, 0);
});

test("a meter's own warning holds bills from its first observation, unless it passes at once", async () => {
  const { after, reported, meters } = await scene("grid", () => threePhases([900, 900, 900]));
  const periodsAfter = async (warning?: string) => {
    meters[0]!.said.warning = warning;
    await meters[0]?.meter.meter.sample();
    await after(0.25);
    return reported().map(({ cause, factorPpm, from }) => [cause, factorPpm, from]);
  };

  for (const warning of ["wiring", undefined, "wiring"]) assert.equal(await periodsAfter(warning), []);
  assert.equal(await periodsAfter("wiring"), [["scale", 0, 2]]);
  assert.equal(await periodsAfter(), []);
});

test("another master holds bills only if it queries the same meter", async () => {
  for (const [otherMaster, periods] of [
    ["same-bus", 0],
    ["same-meter", 1],
  ] as const) {
    const { after, reported } = await scene("grid", () => ({ ...threePhases([900, 900, 900]), otherMaster }));
    assert.match(await after(1), "METER_OTHER_MASTER");
    assert.is(reported().length, periods);
  }
});

test("a phase that exports day and night is reported after a day", async () => {
  const { after } = await scene("grid", () => threePhases([500, -400, 300]));
  assert.is(await after(23), "");
  assert.is(await after(2), "warning METER_PHASE grid, unit 1, L2");
});

test("solar power on one phase raises nothing, even on a phase without loads", async () => {
  const { after } = await scene("grid", (hour) => threePhases([500, hour % 24 < 18 ? -400 : 0, 300]));
  for (let hour = 0; hour < 72; hour += 6) assert.is(await after(6), "");
});

test("a bus without time for a read-out is judged by its samples", async () => {
  const { after, asked } = await scene("consumption", () => threePhases([0, 0, 0]), {
    sampleDurationMs: INTERVAL_MS / 4,
  });
  assert.is(await after(1), "warning METER_FLOW_UNSETTLED consumption, unit 1");
  assert.equal(asked, []);
});

test("the utility's meter is not asked for a read-out", async () => {
  const { after, asked } = await scene("grid", () => threePhases([0, 0, 0]), { isUtility: true });
  await after(1);
  assert.equal(asked, []);
});

test("a meter that refuses its read-out is judged by its samples", async () => {
  const { after } = await scene("consumption", () => {
    throw new DriverError("DRIVER_EXCEPTION", { exceptionCode: 2 });
  });
  assert.is(await after(1), "warning METER_FLOW_UNSETTLED consumption, unit 1");
});

test("after a slow read-out, no other one begins close to the boundary", async () => {
  const { after, asked } = await scene("grid", () => threePhases([0, 0, 0]), {
    count: 2,
    readOutMs: 0.7 * INTERVAL_MS,
  });
  await after(0.25);
  assert.equal(asked, [1]);
});

test("the meters of a full bus take turns, and a silent one is not asked", async () => {
  const { after, asked, meters } = await scene("grid", () => threePhases([0, 0, 0]), { count: 7 });
  meters[0]?.device.fail("DRIVER_TIMEOUT");
  await meters[0]?.meter.meter.sample().catch(() => {});
  await after(0.5);
  assert.equal(asked, [2, 3, 4, 5, 6, 7, 2, 3]);
});

test.run();

/** The samples of the meters show 2 kW of export. */
async function scene(
  role: MeterRole,
  readOutAt: (hour: number) => MeterReadOut,
  { count = 1, sampleDurationMs = 100, readOutMs = 0, isUtility = false } = {},
) {
  const clock = new FakeClock();
  const asked: number[] = [];
  const meters = Array.from({ length: count }, (_, at) => {
    const device = counterMeter(clock, "consumption");
    device.show(-2_000);
    const readOut = async () => {
      asked.push(at + 1);
      if (readOutMs > 0) await new Promise<void>((resolve) => clock.after(readOutMs, resolve));
      return readOutAt(clock.monotonicMs() / HOUR_MS);
    };
    const said: { warning?: string | undefined } = {};
    const sample = async () => ({ ...(await device.sample()), ...said }) as MeterSample;
    const metered = {
      role,
      definition: "x",
      isUtility,
      unitId: at + 1,
      meter: { ...device, sample, readOut, sampleDurationMs },
    };
    return { device, said, meter: watchMeter(metered, clock) };
  });
  for (const { meter } of meters) await meter.meter.sample();

  const watch = new InstallationWatch({
    meters: () =>
      meters.map(({ meter }) => ({
        meter,
        live: liveSample(meter, undefined),
        hasWorked: true,
        place: 0,
        fuel: null,
      })),
    genesis: { intervalMs: INTERVAL_MS, timeLapse: 1 },
    clock,
    onFault: (error) => assert.unreachable(String(error)),
  });
  watch.start();
  const after = async (hours: number) => {
    await clock.advance(hours * HOUR_MS);
    return watch
      .faults()
      .map(({ severity, code, subject }) => `${severity} ${code} ${subject}`)
      .join();
  };
  const first = clock.nowMs() / INTERVAL_MS;
  const reported = () =>
    periodsToReport(watch.mismatches(), [], { nowMs: clock.nowMs(), intervalMs: INTERVAL_MS }).map(
      (period) => ({
        ...period,
        from: period.from - first,
      }),
    );
  return { after, reported, asked, meters, clock };
}
