/** A gateway without a real-time clock reboots several times before it has the time again. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_PENDING_READINGS } from "../../../../../agent/core/metering/outboxLimits.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { dateBoots, earlierBoots } from "../../../../../agent/services/metering/earlierBoots.ts";
import { termsAt } from "../../../../../agent/services/metering/ownCounters.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const MINUTE_MS = 60_000;
const INTERVAL_MS = 15 * MINUTE_MS;

/** Returns the minutes at which boots of 100 minutes each begin, if all lie between minute 0 and `beforeMinute`. */
function startsOf(count: number, beforeMinute: number, periodMs?: number): readonly number[] {
  const loaded = Array.from({ length: count }, (_, boot) => ({
    key: "",
    firstSignable: intervalIndex(0),
    fromMs: 0,
    toMs: 100 * MINUTE_MS,
    series: [{ numbers: Float64Array.of(50 * MINUTE_MS), periodMs }],
    shiftMs: 12_345 * boot,
    earlierBoot: String(boot),
  }));
  const between = { afterMs: 0, beforeMs: beforeMinute * MINUTE_MS };
  return dateBoots(earlierBoots(loaded), between, INTERVAL_MS).map(([batch]) => batch!.shiftMs / MINUTE_MS);
}

/** Returns a street whose only home has rebooted without a time. */
async function outage(): Promise<MeteredStreet> {
  const street = await new MeteredStreet({ a: ["grid"] }, { intervalMs: INTERVAL_MS, timeLapse: 1 }).start();
  await street.pass(2);
  street.switchOff("a");
  street.clock.setTrust("unsynchronised");
  street.switchOn("a");
  return street;
}

/** Cuts the home's power, and returns the samples that its next boot finds. */
function cutPower(street: MeteredStreet, earlierBoot: string) {
  street.switchOff("a");
  return street.home("a").storedSamples!.map((batch) => ({ earlierBoot, ...batch }));
}

const test = suite("the samples of earlier boots");

test("share the unexplained time equally among the reboots", () => {
  assert.equal(startsOf(1, 160), [30]);
  assert.equal(startsOf(2, 230), [10, 120]);
});

test("are not dated if too much time is unexplained, or if they do not fit", () => {
  assert.equal([startsOf(1, 161), startsOf(2, 199)], [[], []]);
});

test("move hourly counters to the full hour, as far as the unexplained time allows", () => {
  assert.equal(startsOf(1, 150, 60 * MINUTE_MS), [10]);
  assert.equal(startsOf(1, 108, 60 * MINUTE_MS), [8]);
});

for (const direction of ["import", "export"] as const)
  test(`lose no ${direction} near the connection's rating, although a reboot took longer than estimated`, async () => {
    const street = await outage();
    const { ratedWh } = termsAt(
      street.state.nextInterval,
      street.context.genesis,
      street.state,
      street.home("a").member,
    );
    const flowWh = Math.floor(0.7 * Number(ratedWh));
    const flows = { a: [direction === "import" ? [flowWh, 0] : [0, flowWh]] } as const;

    await street.pass(12, flows);
    const stored = cutPower(street, "first");
    await street.pass(2, flows);
    street.switchOn("a", stored);
    await street.pass(8, flows);
    street.clock.setTrust("synchronised");
    await street.pass(8);

    const { consumed, generated } = street.standing("a");
    assert.is(direction === "import" ? consumed : generated, 22 * flowWh);
    const measured = street.blocks
      .flatMap(({ body }) => body.late)
      .filter(({ signed }) => signed.reading.content.kind === "measured");
    assert.ok(measured.length > 8, `${measured.length} measured`);
    assert.not.ok(street.home("a").log.events.some(({ event }) => event === "meter.doubted"));
  });

test("give way to those of the present boot once the space is used up", async () => {
  const street = await outage();
  await street.pass(2);
  const [batch] = cutPower(street, "first");
  street.switchOn("a", [{ ...batch!, toMs: batch!.fromMs + (MAX_PENDING_READINGS - 1.5) * INTERVAL_MS }]);

  const stored = () => street.home("a").storedSamples!;
  await street.pass(1);
  assert.is(stored().length, 2);
  await street.pass(1);
  assert.equal(
    stored().map(({ series }) => series[0]!.numbers.length / 5),
    [200],
  );
});

test.run();
