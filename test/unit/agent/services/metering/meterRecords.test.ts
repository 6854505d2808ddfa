/** Which losses a gateway records, how it stores them, and which of them it reports to its street. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { periodsToReport } from "../../../../../agent/core/metering/mismatchPeriods.ts";
import { joinedLosses } from "../../../../../agent/core/metering/uncountedEnergy.ts";
import { DAY_MS } from "../../../../../agent/core/units.ts";
import { decodeRecords, encodeRecords } from "../../../../../agent/services/metering/storedMeterRecords.ts";
import { QUARTER_MS } from "../../../../support/base/quarterMs.ts";
import { RecordedHome } from "../../../../support/streets/recordedHome.ts";

const test = suite("meter records");

async function homeAfterReset(): Promise<RecordedHome> {
  const home = await RecordedHome.start(["consumption"], { powerW: 2_000 });
  await home.pass(1, [500]);
  home.meter.registers[0] = 0;
  await home.pass(4, [500]);
  return home;
}

test("a counter below 100 Wh that loses most of its value counts from a new baseline", async () => {
  const home = await RecordedHome.start(["consumption"], { registers: [80, 0] });
  await home.pass(1, [10]);
  home.meter.registers[0] = 0;
  await home.pass(4, [10]);
  assert.equal(home.street.traded("a").slice(-2), ["0/10", "0/10"]);
});

test("the first yield after a night on the battery is traded on time", async () => {
  const home = await RecordedHome.start(["generation", "grid"], { powerW: -2_000 });
  await home.pass(20, [], -2_000);
  await home.pass(1, [100], -2_000);
  assert.equal([home.street.traded("a").at(-1), home.faults()], ["100/100", []]);
});

test("the losses of a new meter are not added to those of the meter that it replaced", async () => {
  const loss = (await homeAfterReset()).records.mismatches()[0]!;
  const later = { ...loss, serial: "new", sinceMs: loss.sinceMs + DAY_MS, untilMs: loss.untilMs! + DAY_MS };
  assert.equal(joinedLosses([loss, later]), [loss, later]);
  assert.is(joinedLosses([loss, { ...later, serial: loss.serial }]).length, 1);
});

test("a meter's small excesses are reported one by one, once those of a week reach 1 kWh", async () => {
  const loss = (await homeAfterReset()).records.mismatches()[0]!;
  const excessOn = (day: number) => ({
    ...loss,
    cause: { kind: "overcounted" } as const,
    sinceMs: loss.sinceMs + day * DAY_MS,
    untilMs: loss.untilMs! + day * DAY_MS,
    counted: { importWh: 800, exportWh: 0 },
    implied: { importWh: 200, exportWh: 0 },
  });

  const time = { nowMs: loss.sinceMs + 30 * DAY_MS, intervalMs: QUARTER_MS };
  const reportedOf = (days: number[]) => periodsToReport(joinedLosses(days.map(excessOn)), [], time).length;
  assert.equal([[0], [0, 2], [0, 8]].map(reportedOf), [0, 2, 0]);
});

for (const [powerW, isReported] of [
  [-400, false],
  [-600, true],
  [600, true],
] as const)
  test(`two uncounted hours at ${powerW} W are ${isReported ? "" : "not "}reported to the street`, async () => {
    const home = await RecordedHome.start(["grid"], { powerW });
    await home.pass(8, [], powerW);
    const time = { nowMs: home.street.gatewayClock().nowMs() + DAY_MS, intervalMs: QUARTER_MS };
    assert.is(home.faults().length, 1);
    assert.is(periodsToReport(home.records.mismatches(), [], time).length, isReported ? 1 : 0);
  });

for (const [other, faults] of [
  ["consumption", ["METER_ENERGY_LOST 36.0 kWh of export"]],
  ["grid", []],
] as const)
  test(`removing a standing generation meter beside a ${other} meter leaves ${faults.length} losses`, async () => {
    const home = await RecordedHome.start(["generation", other], { powerW: -9_000 });
    await home.pass(16, [], -9_000);
    assert.is(home.faults().length, 1);
    await home.changeMeters([other]);
    assert.equal(home.faults(), faults);
  });

test("a write that fails is logged, and is repeated when the gateway stops", async () => {
  const home = await RecordedHome.start(["consumption"], { powerW: 2_000 });
  Object.defineProperty(home, "file", { writable: false });
  // The fifth interval raises the fault, which causes a write.
  await home.pass(5, [], 2_000);
  assert.ok(home.street.home("a").log.events.some(({ event }) => event === "meter.records-not-kept"));
  Object.defineProperty(home, "file", { writable: true });
  await home.restart("stop");
  assert.equal(home.faults(), ["METER_NOT_COUNTING 2.5 kWh of import"]);
});

test("a file with more losses than a gateway keeps counts as damaged", async () => {
  const { meters, losses } = decodeRecords((await homeAfterReset()).file!)!;
  const decoded = (count: number) =>
    decodeRecords(encodeRecords({ meters, losses: Array(count).fill(losses[0]) }));
  assert.equal([decoded(200)?.losses.length, decoded(201)], [200, null]);
});

test.run();
