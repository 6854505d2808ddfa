/** What the gateway signs when a device that it reads over HTTP misbehaves. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Meter } from "../../../agent/ports/meter.ts";
import { httpMeterAt } from "../../support/devices/httpMeterAt.ts";
import { type HttpMeterMock, type MockFault, startHttpMeter } from "../../support/devices/httpMeters.ts";
import { INTERVAL_MS, MeteringWorld } from "../../support/streets/meteringWorld.ts";

/** The import counter at one boundary, and what else is different then. */
type Boundary = number | { readonly wh: number; readonly fault?: MockFault; readonly serial?: string };

const SERIAL = "DEP1-2";
const test = suite("readings from HTTP meters");

/** Returns the readings of a home whose consumption meter is a mock. */
async function signed(boundaries: readonly Boundary[]): Promise<readonly string[]> {
  const mock = await startHttpMeter("shelly-pro-em");
  const world = new MeteringWorld();
  const { meter } = httpMeterAt(mock.port, "http-shelly-em", {
    nowMs: () => world.clock.nowMs(),
    isExpected: (serial) => serial === SERIAL,
  });
  let sampling: Promise<unknown> = Promise.resolve();
  const sample: Meter["sample"] = () => {
    const taken = meter.sample("settlement", mock.fault === "slow" ? 50 : undefined);
    sampling = taken.catch(() => {});
    return taken;
  };
  Object.assign(world.consumption, { sample, meterSerial: meter.meterSerial, counters: meter.counters });
  world.service.start();
  try {
    for (const boundary of boundaries) {
      show(mock, boundary);
      await world.clock.advance(INTERVAL_MS - (world.clock.nowMs() % INTERVAL_MS));
      await sampling;
      await world.clock.advance(INTERVAL_MS / 2);
    }
    assert.equal(world.faults, []);
    return world.stated();
  } finally {
    world.service.stop();
    await mock.close();
  }
}

function show(mock: HttpMeterMock, boundary: Boundary): void {
  const { wh, fault = null, serial = SERIAL } = typeof boundary === "number" ? { wh: boundary } : boundary;
  Object.assign(mock, { fault, serial, channels: () => [{ importWh: wh, exportWh: 0, powerW: 0 }] });
}

for (const fault of ["slow", "endless", "html", "redirect", "null"] as const)
  test(`no energy is signed around a boundary with the fault "${fault}"`, async () => {
    const reason = fault === "slow" ? "meter-timeout" : "meter-error";
    const readings = await signed([9000, 9010, { wh: 9020, fault }, 9030, 9040]);
    assert.equal(readings, ["0/10", reason, reason, "0/10"]);
  });

test("a device that takes over the address without a pause is not signed, even if its counter is plausible", async () => {
  const other = (wh: number) => ({ wh, serial: "08F9E0000002" });
  const readings = await signed([9000, 9010, other(9100), other(9200), 9240, 9250]);
  assert.equal(readings, ["0/10", "meter-other", "meter-other", "meter-other", "0/10"]);
});

test("a counter that restarts from zero adds no energy, and is counted from its new value", async () => {
  const readings = await signed([900_000, 900_010, 0, 10, 20, 30]);
  assert.equal(readings, ["0/10", "meter-error", "register-reset", "0/10", "0/10"]);
});

test("a counter that is reset every midnight adds no energy", async () => {
  const readings = await signed([80, 90, 2, 12, 22, 32, 1, 11, 21]);
  const day = ["meter-error", "register-reset", "0/10"];
  assert.equal(readings, ["0/10", ...day, "0/10", ...day]);
});

test("the energy between a counter's last saved value and its highest is not signed twice", async () => {
  const readings = await signed([9000, 9030, 9010, 9020, 9040, 9050]);
  assert.equal(readings, ["0/30", "0/0", "0/0", "0/10", "0/10"]);
});

test("a counter that is zero for a moment after a restart adds no energy", async () => {
  const readings = await signed([9000, 9010, 0, 9030, 9040]);
  assert.equal(readings, ["0/10", "meter-error", "meter-error", "0/10"]);
});

test.run();
