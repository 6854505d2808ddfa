/** A round of 24 meters that take 535 ms each; a silent one takes the pauses and the time that it is given. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Meter } from "../../../../../agent/ports/meter.ts";
import { LineRound } from "../../../../../agent/services/metering/lineRound.ts";
import { DriverError } from "../../../../../drivers/driverError.ts";
import { counterMeter } from "../../../../support/fakes/counterMeter.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("a line's round");
const QUARTER_MS = 900_000;

function lineOf() {
  const clock = new FakeClock(QUARTER_MS - 9_000);
  const round = new LineRound(clock, QUARTER_MS);
  const take = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
  let failures = new Map<number, number>();
  const seats = Array.from({ length: 24 }, (_, unitId) => {
    const counter = counterMeter(clock, "consumption");
    const sample: Meter["sample"] = async (_purpose, withinMs = 3_000) => {
      const left = failures.get(unitId) ?? 0;
      failures.set(unitId, left - 1);
      await take(left > 0 ? 300 + withinMs : 535);
      if (left > 0) throw new DriverError("DRIVER_TIMEOUT", { unitId });
      return counter.sample();
    };
    return round.seat(
      { ...counter, sampleDurationMs: 535, sample, meterSerial: async () => `${clock.nowMs()}` },
      unitId === 0,
    );
  });
  /** Returns for each meter how far from the boundary it was read, or its error code. */
  const boundary = async (failing: readonly number[] = [], times = Infinity) => {
    failures = new Map(failing.map((unit) => [unit, times]));
    const boundaryMs = clock.nowMs() + 9_000;
    const offsets = seats.map((seat) =>
      seat.sample().then(
        ({ takenAtMs }) => takenAtMs - boundaryMs,
        ({ code }) => code,
      ),
    );
    await clock.advance(QUARTER_MS);
    return Promise.all(offsets);
  };
  return { seats, boundary, clock };
}

const missed = (offsets: readonly number[]) =>
  offsets.flatMap((ms, unit) => (Math.abs(ms) <= 9_000 ? [] : unit));

test("reads the main meter in its middle", async () => {
  const [main, ...others] = await lineOf().boundary();
  assert.is(others.filter((ms) => ms < main).length, 11);
});

test("reads all others in time, however many fall silent or come back at once", async () => {
  const { boundary } = lineOf();
  const most = Array.from({ length: 20 }, (_, unit) => unit);
  for (const silent of [[1, 2, 3], [1, 2, 3], [4, 5, 23], [], most, most, []])
    assert.equal(missed(await boundary(silent)), silent);
});

test("tries three times, and then reports the failure", async () => {
  assert.equal(missed(await lineOf().boundary([7], 2)), []);
  assert.is((await lineOf().boundary([7], 3))[7], "DRIVER_TIMEOUT");
});

test("delays a serial number request until its end", async () => {
  const { seats, boundary } = lineOf();
  const [offsets, askedAtMs] = await Promise.all([boundary(), seats[1]?.meterSerial()]);
  assert.is(Number(askedAtMs) - QUARTER_MS, Math.max(...offsets));
});

test("passes the samples on together, but no later than 5 s after the boundary", async () => {
  const passedOnAt = async (failing: readonly number[]) => {
    const { seats, boundary, clock } = lineOf();
    const times = seats.slice(0, 20).map((seat) => seat.sample().then(() => clock.nowMs() - QUARTER_MS));
    await boundary(failing);
    return [...new Set(await Promise.all(times))];
  };
  assert.equal(await passedOnAt([]), [3_852]);
  assert.equal(await passedOnAt([20, 21, 22, 23]), [5_000]);
});

test.run();
