/** Advances across gaps, with a restart of the records between any two boundaries that are not adjacent. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { observe } from "../../../../../agent/core/metering/observe.ts";
import { MeterRecords } from "../../../../../agent/services/metering/meterRecords.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";

const test = suite("an advance across a gap");
/** An interval is an hour, and the connection carries 11 kW. */
const TERMS = { intervalMs: 3_600_000, timeLapse: 1, ratedWh: 11_000n, believedWh: 100_000n };

/** Returns the reported kWh for samples of the form `[hour, Wh, W, more]`. */
async function excessesOf(role, samples, isSolar = false) {
  const written = [null];
  const meters = [{ role }];
  const meterRecordStore = { load: async () => written.at(-1), keep: async (bytes) => written.push(bytes) };
  const modules = {
    meters,
    meterRecordStore,
    context: { genesis: TERMS },
    clock: { nowMs: () => 0, monotonicMs: () => 0 },
  };
  let records = null;
  const restart = async () => {
    await records?.stop();
    records = new MeterRecords({ ...modules, logger: eventLog() });
    await records.start();
  };

  for (const [at, [boundary, wh, powerW, more]] of samples.entries()) {
    if (samples[at - 1]?.[0] !== boundary - 1) await restart();
    const sample = { role, registers: [BigInt(wh)], activePowerW: powerW, resolutionMilliWh: 1_000 };
    const seen = observe(records.observationsOf(meters)[0], sample, { ...TERMS, boundary });
    const observed = { ...seen, registers: [{ ...seen.registers[0], acceptedWh: wh }] };
    const limits = { ratedWh: TERMS.ratedWh, isSolar };
    await records.note(
      meters,
      [{ observed, isSwapped: false, isNewBase: false, limits, ...more }],
      () => "1",
    );
  }
  await restart();
  return records
    .mismatches()
    .map(({ cause, counted }) => `${cause.kind} ${(counted.importWh + counted.exportWh) / 1_000}`);
}

/** A plant that generates 600 W from 8:00 to 16:00, and sleeps otherwise. */
const sunnyDays = (days) =>
  Array.from({ length: 9 * days }, (_, at) => [
    24 * Math.floor(at / 9) + 8 + (at % 9),
    600 * (at - Math.floor(at / 9)),
    -600 - (at % 2),
  ]);

test("import is reported above what the connection carries since the last change but one", async () => {
  const after = (wh, powerW = 400, more = {}) =>
    excessesOf("consumption", [
      [0, 0, 400],
      [1, 400, 401],
      [3, 400 + wh, powerW, more],
    ]);
  assert.equal(await after(33_000), []);
  assert.equal(await after(45_000), ["overcounted 45"]);
  assert.equal(await after(45_000, 22_000), [], "the meter shows more power than the rating");
  assert.equal(await after(45_000, 400, { isNewBase: true }), []);
  assert.equal(await after(45_000, 400, { isSwapped: true }), []);
});

test("a solar plant cannot have generated at night, but it can on a day that the gateway has missed", async () => {
  const after = (days, hours, wh, isSolar = true) => {
    const known = sunnyDays(days);
    const [last, lastWh] = known.at(-1);
    return excessesOf("generation", [...known, [last + hours, lastWh + wh, -300]], isSolar);
  };
  assert.equal(await after(2, 16, 100_000), ["overcounted 100"]);
  assert.equal(await after(2, 16, 100_000, false), [], "another generator can run at any time");
  assert.equal(await after(1, 16, 100_000), [], "one day may be incomplete");
  assert.equal(await after(3, 40, 48_000), [], "the first days were dull");
  assert.equal(await after(15, 40, 48_000), ["overcounted 48"]);
  assert.equal(await after(15, 40, 15_000), []);
});

test.run();
