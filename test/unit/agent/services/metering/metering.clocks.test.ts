/** Metering under clocks that are not trusted yet, jump, or are set back. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { GRID_ADMIN } from "../../../../../agent/core/ledger/state/transaction.ts";
import { wh } from "../../../../../agent/core/units.ts";
import { DriverError } from "../../../../../drivers/driverError.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";
import {
  INTERVAL_MS,
  type MeteringOverrides,
  MeteringWorld,
} from "../../../../support/streets/meteringWorld.ts";

const eventsOf = (world: MeteringWorld, event: string) =>
  world.log.events.filter((logged) => logged.event === event);

const clocks = suite("metering, clocks");

/** The error of a clock that nothing has set. It is no whole number of intervals. */
const UNSET_MS = -3 * INTERVAL_MS - 1_700;

/** Starts between two boundaries and meters five intervals. `meanwhile` runs after the second. */
async function meterFor(
  isTrusted: boolean,
  meanwhile: (world: MeteringWorld) => unknown = () => {},
  overrides: MeteringOverrides = {},
): Promise<MeteringWorld> {
  const world = new MeteringWorld(overrides);
  await world.clock.advance(400);
  if (!isTrusted) {
    world.clock.stepWall(UNSET_MS);
    world.clock.setTrust("unsynchronised");
  }
  world.service.start();
  for (let count = 1; count <= 5; count++) {
    await world.pass(1, 10 * count, count);
    if (count === 2) await meanwhile(world);
  }
  return world;
}

/** Sets the clock to the true time plus `errorMs`, meters two more intervals, and returns the readings. */
async function setClockAndEnd(world: MeteringWorld, errorMs = 0): Promise<readonly string[]> {
  world.clock.stepWall(
    world.firstIndex * INTERVAL_MS + world.clock.monotonicMs() + errorMs - world.clock.nowMs(),
  );
  world.clock.setTrust("synchronised");
  await world.pass(2, 7, 7);
  world.service.stop();
  assert.equal(world.faults, []);
  return world.stated().map((word, at) => `${world.intervals()[at]}: ${word}`);
}

clocks("nothing is signed while the clock is not trusted, and a stop ends the sampling", async () => {
  const world = await meterFor(false);
  assert.equal([world.stated(), world.service.hasUndatedSamples], [[], true]);
  assert.is(eventsOf(world, "reading.withheld").length, 1);
  world.service.stop();
  assert.is(world.clock.pendingCount(), 0);
});

clocks("once it is trusted, the readings are those of a gateway whose clock was always right", async () => {
  const world = await meterFor(false);
  const readings = await setClockAndEnd(world);
  assert.equal(readings, ["1: 20/2", "2: 30/3", "3: 40/4", "4: 50/5", "5: 7/7", "6: 7/7"]);
  assert.equal(readings, await setClockAndEnd(await meterFor(true)));

  const offsets = world
    .kept()
    .map(({ reading: { content } }) => content.kind === "measured" && content.startOffsetMs);
  assert.equal(
    offsets.slice(0, 4),
    [400, 400, 400, 400],
    "each reading states when its sample was really taken",
  );
  assert.is(world.delivered.length, 2, "the others are left to the order of late readings");
  assert.is(world.service.hasUndatedSamples, false);
});

const EVENTS: Readonly<Record<string, (world: MeteringWorld) => unknown>> = {
  "an inverter that falls asleep": ({ generation }) =>
    Object.assign(generation, { failure: new DriverError("DRIVER_TIMEOUT", { unitId: 1 }), delayMs: 3_000 }),
  "a meter that loses its port": ({ consumption }) =>
    Object.assign(consumption, { failure: new DriverError("DRIVER_PORT_GONE", { unitId: 2 }) }),
  "a meter that is reset": ({ consumption }) => Object.assign(consumption, { registerWh: 0n }),
};

for (const [name, event] of Object.entries(EVENTS))
  for (const secondRole of ["consumption", "grid"] as const)
    clocks(`the same holds for ${name}, in a home with a ${secondRole} meter`, async () => {
      const readingsIf = async (isTrusted: boolean) =>
        setClockAndEnd(await meterFor(isTrusted, event, { secondRole }));
      assert.equal(await readingsIf(false), await readingsIf(true));
    });

clocks("the samples are not used if a swap was reported among them", async () => {
  const world = await meterFor(false, ({ service, consumption }) => {
    consumption.registerWh = 0n;
    service.beginSwap(1, "new", [wh(0n)]);
  });
  assert.equal(await setClockAndEnd(world), ["6: 7/7"]);
});

clocks("nor if the clock dates them into a time that was signed before the restart", async () => {
  const earlier = new MeteringWorld();
  earlier.service.start();
  await earlier.pass(3, 5, 5);
  earlier.service.stop();

  const { disk } = earlier;
  const world = await meterFor(false, undefined, { disk, clock: new FakeClock(earlier.clock.nowMs()) });
  assert.equal(await setClockAndEnd(world, -2 * INTERVAL_MS), ["-2: 5/5", "-1: 5/5", "4: 7/7"]);
});

clocks("samples from before a closing of the gap are not taken for a reset", async () => {
  const street = await new MeteredStreet({ a: ["consumption"] }).start();
  const { member, log } = street.home("a");
  await street.pass(2, { a: [1_000] });
  street.switchOff("a");
  street.clock.setTrust("unsynchronised");
  street.switchOn("a");
  await street.pass(4, { a: [1_000] });

  const meters = [{ serial: "a-1", registers: [wh(1_006_000n)] }];
  const closing = { kind: "closing", member: member.id, to: street.state.nextInterval - 1, meters };
  street.submit("a", closing).transaction.signer = GRID_ADMIN;
  await street.pass(2, { a: [1_000] });
  assert.is(street.standing("a").consumed, 6_000);

  street.clock.setTrust("synchronised");
  await street.pass(2, { a: [1_000] });
  assert.is(street.standing("a").consumed, 10_000);
  assert.not.ok(log.events.some(({ event }) => event === "meter.doubted"));
});

clocks(
  "a restart of the agent keeps the samples of intervals that its ledger has closed meanwhile",
  async () => {
    const lateIf = async (restarts: boolean) => {
      const street = await new MeteredStreet({ a: ["consumption"] }).start();
      await street.pass(2, { a: [1_000] });
      street.switchOff("a");
      street.clock.setTrust("unsynchronised");
      street.switchOn("a");
      await street.pass(4, { a: [700] });
      if (restarts) await street.restartAgent("a");
      await street.pass(2, { a: [300] });
      street.clock.setTrust("synchronised");
      await street.pass(3);
      return street.blocks
        .flatMap(({ body }) => body.late)
        .flatMap(({ signed: { reading } }) =>
          reading.content.kind === "measured" ? Number(reading.content.consumed) : [],
        );
    };
    assert.equal(await lateIf(false), [700, 700, 700, 300, 300]);
    assert.equal(await lateIf(true), [700, 700, 700, 300, 300]);
  },
);

clocks("a meter that nets a swinging power is not taken for one that stands still", async () => {
  const readingsIf = async (powerAt: (sample: number) => number) => {
    const street = new MeteredStreet({ a: ["grid"] }, { intervalMs: 900_000, timeLapse: 1 });
    let samples = 0;
    Object.defineProperty(street.meter("a"), "powerW", { get: () => powerAt(samples++) });
    street.clock.setTrust("unsynchronised");
    await street.start();
    await street.pass(3);
    street.clock.setTrust("synchronised");
    await street.clock.advance(10_000);
    const readings = street.home("a").run?.readings.pending() ?? [];
    return readings.map(({ reading: { content } }) =>
      content.kind === "missing" ? content.reason : content.kind,
    );
  };

  // A battery holds the mean at zero, and the samples at the boundaries happen to show import.
  assert.equal(await readingsIf((sample) => (sample % 10 === 0 ? -2_700 : 300)), [
    "measured",
    "measured",
    "measured",
  ]);
  assert.equal(await readingsIf(() => 300), ["counter-stuck", "counter-stuck", "counter-stuck"]);
});

clocks("the meters of a site are read only once in an interval, whatever the clock", async () => {
  const world = await meterFor(false, undefined, { point: "flat" });
  assert.is(world.consumption.sampledAtMs.length, 5);
  world.service.stop();
});

clocks("losing trust withholds only the interval that ends then", async () => {
  const world = new MeteringWorld();
  world.service.start();
  await world.pass(2, 5, 5);
  world.clock.setTrust("unsynchronised");
  await world.pass(2, 6, 6);
  world.clock.setTrust("synchronised");
  await world.pass(2, 7, 7);
  assert.equal(world.stated(), ["5/5", "6/6", "7/7", "7/7"]);
  assert.equal(world.intervals(), [1, 3, 4, 5]);
  world.service.stop();
});

clocks("an interval is stated with the weaker of the times at its two ends", async () => {
  const world = new MeteringWorld();
  world.clock.setTrust("peers");
  world.service.start();
  await world.pass(2, 5, 5);
  world.clock.setTrust("synchronised");
  await world.pass(2, 5, 5);
  world.clock.setTrust("peers");
  await world.pass(1, 5, 5);
  assert.equal(
    world.delivered.map(({ signed }) => signed.reading.time),
    ["peers", "peers", "synchronised", "peers"],
  );
  world.service.stop();
});

const YEAR_MS = 365 * 86_400_000;

clocks("a clock set forward by a year on synchronising states nothing about that year", async () => {
  const world = new MeteringWorld();
  world.clock.setTrust("unsynchronised");
  world.service.start();
  await world.pass(2, 5, 5);
  world.clock.stepWall(YEAR_MS);
  world.clock.setTrust("synchronised");
  await world.pass(4, 7, 7);
  assert.is(world.intervals()[0], YEAR_MS / INTERVAL_MS);
  assert.equal(world.stated(), ["5/5", "5/5", "7/7", "7/7", "7/7", "7/7"]);
  world.service.stop();
});

clocks("a clock set back by a year on synchronising is followed at once", async () => {
  const world = new MeteringWorld();
  world.clock.setTrust("unsynchronised");
  world.service.start();
  await world.pass(2, 5, 5);
  world.clock.stepWall(-YEAR_MS);
  world.clock.setTrust("synchronised");
  await world.pass(4, 7, 7);
  assert.ok(world.stated().length >= 2);
  assert.ok(world.intervals().every((interval) => interval < 0));
  world.service.stop();
});

clocks("a trusted clock that jumps ahead states nothing of what it passed over", async () => {
  const world = new MeteringWorld();
  world.service.start();
  await world.pass(2, 5, 5);
  world.clock.stepWall(1_000 * INTERVAL_MS);
  await world.pass(3, 5, 5);
  assert.equal(world.intervals(), [1, 1_004]);
  assert.is(eventsOf(world, "clock.stepped").length, 1);
  world.service.stop();
});

clocks(
  "a process that was paused states one block's worth of missing intervals, not all of them",
  async () => {
    const world = new MeteringWorld();
    world.service.start();
    await world.pass(2, 5, 5);
    world.clock.leapTo(world.clock.nowMs() + 1_000 * INTERVAL_MS);
    await world.pass(3, 5, 5);
    const gap = world.stated().filter((word) => word === "no-start-sample");
    assert.ok(gap.length > 0 && gap.length <= 96, `${gap.length} stated`);
    assert.is(world.stated().at(-1), "5/5");
    assert.equal(world.faults, []);
    world.service.stop();
  },
);

clocks("a trusted clock set back states no interval twice", async () => {
  const world = new MeteringWorld();
  world.service.start();
  await world.pass(4, 5, 5);
  world.clock.stepWall(-3 * INTERVAL_MS);
  await world.pass(8, 5, 5);
  const intervals = world.intervals();
  assert.equal([...new Set(intervals)], intervals);
  assert.ok(intervals.length > 4);
  world.service.stop();
});

clocks(
  "a trusted clock set back by a year and put right again is back to work within two intervals",
  async () => {
    const world = new MeteringWorld();
    world.service.start();
    await world.pass(3, 5, 5);
    world.clock.stepWall(-YEAR_MS);
    await world.pass(2, 5, 5);
    world.clock.stepWall(YEAR_MS);
    const before = world.stated().length;
    await world.pass(4, 7, 7);
    assert.ok(world.stated().slice(before).includes("7/7"));
    world.service.stop();
  },
);

clocks("a wake-up before its time reads no boundary twice", async () => {
  const world = new MeteringWorld();
  world.service.start();
  await world.clock.advance(INTERVAL_MS - 300);
  world.clock.stepWall(-30);
  await world.pass(3, 5, 5);
  const intervals = world.intervals();
  assert.equal(intervals, [...new Set(intervals)]);
  assert.equal(intervals.slice(0, 2), [1, 2]);
  world.service.stop();
});

clocks.run();
