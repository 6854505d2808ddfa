/** Meters that send their counters only once an hour, settled against the true flow of power. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readState } from "../../../../../agent/core/ledger/state/state.ts";
import type { SignedTransaction } from "../../../../../agent/core/ledger/state/transaction.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { laterInterval } from "../../../../../agent/core/metering/interval.ts";
import { meterFaults } from "../../../../../agent/services/health/meterFaults.ts";
import { openBaselines } from "../../../../../agent/services/metering/baselines.ts";
import { liveSample, watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { type HourlyMaker, HourlyMeter } from "../../../../support/fakes/hourlyMeter.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { MemoryStreet } from "../../../../support/streets/memoryStreet.ts";
import { type Enrolled, MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const RESPONDING = { respondedAtMs: null, failure: null, isSilent: false, askedAtMs: 0 };
/** The power of each minute. The pattern does not repeat within an hour, and flows both ways. */
const bothWays = (atMs: number) => 3_600 * ([1, 0, 2, -1, 1, -2, 0][Math.floor(atMs / MINUTE_MS) % 7] ?? 0);
const drawing = (atMs: number) => Math.abs(bothWays(atMs));

/** Returns a home whose last meter is hourly, 30 s after the first full hour at which its gateway runs. */
async function home(
  maker: HourlyMaker,
  roles: readonly Enrolled[] = ["grid"],
  edition = 5,
  powerAt = bothWays,
) {
  const street = new MeteredStreet({ a: roles }, { contracts: contractsOf(edition) });
  const clock = street.gatewayClock();
  const meter = new HourlyMeter(clock, maker, powerAt, "");
  const gateway = street.home("a");
  street.meter("a", roles.length - 1).driver = { ...meter.meter, meterSerial: async () => null };

  let file: Uint8Array | null = null;
  const keep = async (bytes: Uint8Array) => {
    file = bytes;
  };
  const open = () => openBaselines({ load: async () => file, keep }, gateway.log);
  const reboot = async () => {
    street.switchOff("a");
    gateway.baselineOf = await open();
    street.switchOn("a");
  };

  await street.start();
  do await street.pass(1);
  while (clock.nowMs() % HOUR_MS > MINUTE_MS);
  const openedMs = clock.nowMs() - 30_000;
  /** Returns what was exported and imported in the hours from `from` to `to` after the opening. */
  const flowed = (from: number, to: number) => {
    const [start, end] = [from, to].map((hours) => meter.truth.get(openedMs + hours * HOUR_MS)!);
    return { exported: end![1] - start![1], imported: end![0] - start![0] };
  };
  const settled = () => street.standing("a").consumed - street.standing("a").generated;
  const net = (from: number, to: number) => flowed(from, to).imported - flowed(from, to).exported;
  return { street, gateway, meter, reboot, flowed, settled, net };
}

const quarters = suite("hourly counters in a street with intervals of 15 minutes");

for (const [maker, edition] of [
  ["aidon", 5],
  ["kaifa", 4],
  ["kamstrup", 5],
] as const)
  quarters(`${maker} is settled from counter to counter, and no interval gets an estimate`, async () => {
    const { street, flowed } = await home(maker, ["grid"], edition);
    await street.pass(2 * 4 + 2);
    const { exported, imported } = flowed(0, 2);
    assert.ok(exported > 1_000 && imported > exported);
    assert.equal([street.standing("a").generated, street.standing("a").consumed], [exported, imported]);
    assert.equal(
      street
        .traded("a")
        .slice(-10)
        .filter((one) => /\d/.test(one)),
      [],
    );
    const spans = street.home("a").log.events.filter(({ event }) => event === "reading.missing");
    assert.equal([street.notices("a"), spans], [["METER_HOURLY_COUNTERS"], []]);
  });

/** Returns the energy of each catch-up reading on the ledger, as export and import. */
const catchUps = ({ blocks }: MeteredStreet) =>
  blocks
    .flatMap(({ body }) => body.late)
    .flatMap(({ signed: { reading } }) => (reading.content.kind === "spanning" ? reading.content.meters : []))
    .map(({ start, end }) => ({
      exported: Number(end[1]! - start[1]!),
      imported: Number(end[0]! - start[0]!),
    }));

quarters("the hours of a network outage are settled one by one, even if a reset follows", async () => {
  const { street, meter, flowed } = await home("aidon");
  street.home("a").isCutOff = true;
  await street.pass(3 * 4 + 1);
  meter.registers = [0, 0];
  await street.pass(2 * 4);
  street.home("a").isCutOff = false;
  await street.pass(6);
  assert.equal(catchUps(street).slice(0, 3), [flowed(0, 1), flowed(1, 2), flowed(2, 3)]);
});

quarters("counters at the first boundary after a restart end their hour", async () => {
  const { street, flowed } = await home("aidon");
  await street.pass(3);
  street.switchOff("a");
  street.switchOn("a");
  await street.pass(7);
  assert.equal(catchUps(street), [flowed(0, 1), flowed(1, 2)]);
});

quarters("a clock that is trusted between the hour and its late counters loses no hour", async () => {
  const { street, flowed } = await home("kamstrup");
  await street.pass(1);
  street.clock.setTrust("unsynchronised");
  await street.pass(7);
  street.clock.setTrust("synchronised");
  await street.pass(7);
  assert.equal(catchUps(street), [flowed(0, 1), flowed(1, 2), flowed(2, 3)]);
});

quarters("counters that were stored at a restart of the agent are dated without newer ones", async () => {
  const { street, flowed } = await home("aidon");
  await street.pass(1);
  street.clock.setTrust("unsynchronised");
  await street.pass(9);
  street.clock.setTrust("synchronised");
  await street.restartAgent("a");
  await street.pass(4);
  assert.equal(catchUps(street), [flowed(0, 1), flowed(1, 2), flowed(2, 3)]);
});

quarters(
  "the hours of an outage before a reboot are settled one by one, and then leave the file",
  async () => {
    const { street, gateway, reboot, flowed } = await home("aidon");
    await street.pass(1);
    await reboot();
    gateway.isCutOff = true;
    await street.pass(3 * 4);
    await reboot();
    gateway.isCutOff = false;
    await street.pass(2 * 4 + 1);
    assert.equal(
      catchUps(street),
      [0, 1, 2, 3, 4].map((hour) => flowed(hour, hour + 1)),
    );
    assert.is(gateway.baselineOf?.(gateway.member).counted().length, 1);
  },
);

/** Returns a home with an inverter that stores its counters, an interval into the second hour after its opening. */
async function solarHome(role: "consumption" | "grid") {
  const opened = await home("aidon", ["generation", role], 5, () => 3_600);
  await opened.reboot();
  await opened.street.pass(5);
  return { ...opened, inverter: opened.street.meter("a", 0) };
}

for (const role of ["consumption", "grid"] as const)
  quarters(`a reboot while the inverter beside a ${role} meter sleeps pays no generation twice`, async () => {
    const { street, gateway, inverter, reboot } = await solarHome(role);
    gateway.isCutOff = true;
    await street.pass(4, { a: [400] });
    inverter.isSilent = true;
    await street.pass(4);
    await reboot();
    await street.pass(4);
    inverter.isSilent = false;
    gateway.isCutOff = false;
    await street.pass(8);
    assert.is(street.standing("a").generated, 1_600);
  });

for (const isOnLedger of [true, false])
  for (const newMeterWh of [0, 400])
    quarters(
      `a reboot ${newMeterWh ? "after" : "before"} the first counters of a swap that ${isOnLedger ? "is in" : "waits for"} a block counts each inverter once`,
      async () => {
        const { street, gateway, inverter, reboot } = await solarHome("consumption");
        gateway.isCutOff = true;
        await street.pass(3, { a: [400] });
        await street.pass(1);

        // The street adds a reported swap to its next block, so one that waits is taken out again.
        await street.swap("a", 0);
        const waiting = isOnLedger ? [] : (street.waiting() as SignedTransaction[]).splice(0);
        await street.pass(1);
        if (newMeterWh > 0) await street.pass(2, { a: [newMeterWh / 2] });

        inverter.isSilent = true;
        await reboot();
        for (const { content } of waiting.map(({ transaction }) => transaction))
          if (content.kind === "meter-swap") gateway.run?.metering.noteSwap(content.swap, content.newSerial);
        await street.pass(4);

        for (const { transaction } of waiting) street.submit("a", transaction.content);
        inverter.isSilent = false;
        gateway.isCutOff = false;
        await street.pass(12);
        assert.is(street.standing("a").generated, 1_200 + newMeterWh);
      },
    );

quarters("a register that falls a little at a reboot keeps its value, and costs no hour", async () => {
  let powerW = -3_600;
  const { street, gateway, meter, reboot } = await home("aidon", ["grid"], 5, () => powerW);
  await reboot();
  gateway.isCutOff = true;
  await street.pass(2);
  powerW = 3_600;
  await street.pass(3);
  meter.registers[1] -= 10;
  await reboot();
  await street.pass(4);
  gateway.isCutOff = false;
  await street.pass(3);
  assert.equal(
    catchUps(street).map(({ exported, imported }) => exported + imported),
    [3_600, 3_600],
  );
});

quarters("a reboot after a reset does not return to the counters before it", async () => {
  const { street, gateway, meter, reboot, flowed } = await home("aidon");
  await reboot();
  gateway.isCutOff = true;
  await street.pass(5);
  meter.registers = [0, 0];
  await street.pass(2 * 4);
  await reboot();
  gateway.isCutOff = false;
  await street.pass(2 * 4 + 2);
  assert.equal(catchUps(street), [flowed(0, 1), flowed(4, 5)]);
});

quarters("a lost list, a repeated list and a restart delay energy, but lose none", async () => {
  const { street, meter, settled, net } = await home("aidon");
  meter.fault = "loses";
  await street.pass(5);
  meter.fault = null;
  assert.is(settled(), 0);
  await street.pass(4);
  assert.is(settled(), net(0, 2));
  meter.fault = "repeats";
  await street.pass(4);
  meter.fault = null;
  assert.is(street.blocks.flatMap(({ body }) => body.late).length, 1);
  street.switchOff("a");
  street.switchOn("a");
  await street.pass(4);
  assert.is(settled(), net(0, 4));
});

quarters("a generator on another meter is settled with the grid meter's hours", async () => {
  const { street, flowed, settled, net } = await home("kaifa", ["generation", "grid"]);
  await street.pass(5, { a: [1_000] });
  assert.ok(flowed(0, 1).exported < 4_000);
  assert.equal([street.standing("a").generated, settled()], [4_000, net(0, 1)]);
  assert.equal(street.notices("a"), ["METER_HOURLY_COUNTERS"]);
});

quarters("a reset charges nothing, and settling resumes from the new counters", async () => {
  const { street, meter, settled, net } = await home("aidon");
  await street.pass(1);
  meter.registers = [0, 0];
  await street.pass(4);
  assert.equal([settled(), street.notices("a")], [0, ["METER_DOUBTED"]]);
  await street.pass(3 * 4);
  assert.is(settled(), net(3, 4));
});

quarters("counters that come every 15 minutes are traded like any others", async () => {
  const { street, meter } = await home("iskra");
  await street.pass(2);
  const [before, last] = [...meter.truth.values()].slice(-2);
  assert.is(street.traded("a").at(-1), `${last![1] - before![1]}/${last![0] - before![0]}`);
  assert.equal(street.notices("a"), []);
});

quarters("the meter is faulty only when its counters have failed to arrive twice in a row", async () => {
  const { street, meter } = await home("aidon");
  const faults = () => {
    const { metering, meters } = street.home("a").run!;
    const watched = { ...meters[0]!, responses: () => ({ ...RESPONDING, sample: readOut }) };
    const shown = { meter: watched, live: liveSample(watched, metering.lastSamples()[0]), hasWorked: true };
    return meterFaults([shown], { nowMs: street.clock.nowMs(), runningMs: 0 }).map(({ says }) => says);
  };
  const sampling = meter.meter.sample("profile");
  meter.fault = "loses";
  await street.pass(8);
  const readOut = await sampling;
  assert.equal(faults(), []);
  await street.pass(1);
  assert.match(String(faults()), "sends its power, but its counters have failed to arrive twice");
  meter.fault = null;
  await street.pass(3);
  assert.equal(faults(), []);
});

quarters("a running gateway signs the catch-up reading, shows the counter and reports no fault", async () => {
  let truth: HourlyMeter["truth"] = new Map();
  const street = new MemoryStreet({
    gateways: 1,
    mode: "grid-tied",
    intervalMs: HOUR_MS / 4,
    policiesFrom: (first) => [signPolicy(testPolicy(first, { to: laterInterval(first, 10_000) }))],
    consumptionMeter: (_, clock) => {
      const hourly = new HourlyMeter(clock, "aidon", drawing, "dep1-2");
      truth = hourly.truth;
      return { meter: hourly.meter, telegramTimeoutMs: 25_000 };
    },
  });
  await street.clock.advance(44 * MINUTE_MS);
  await street.start();
  await street.clock.advance(92 * MINUTE_MS);
  const { agent, storeDisk } = street.gateway("dep1");
  const { meters, health } = await agent.status();
  await street.stop();
  const state = readState(storeDisk.state);
  if (state.kind !== "accept") return assert.unreachable(state.code);
  const { totals } = [...state.value.members.values()][0]!;
  const [[first = 0] = [], [second = 0] = []] = truth.values();
  assert.equal([totals.consumed, totals.corrected.consumed].map(Number), [0, second - first]);
  assert.equal([meters[1]?.state, meters[1]?.importWh], ["measured", second]);
  assert.equal(
    health?.faults.map(({ severity, code }) => `${severity} ${code}`),
    ["info METER_HOURLY_COUNTERS"],
  );
});

const hours = suite("hourly counters in a street with intervals of one hour");

hours("each hour is traded with its true energy, and a late list is settled late", async () => {
  const street = new MeteredStreet({ a: ["grid"], b: ["grid"] }, { intervalMs: HOUR_MS });
  const meters = (["aidon", "kamstrup"] as const).map(
    (maker) => new HourlyMeter(street.gatewayClock(), maker, bothWays, ""),
  );
  for (const [at, name] of ["a", "b"].entries()) street.meter(name).driver = meters[at]!.meter;
  await (await street.start()).pass(2);
  const [start, middle, end] = [...meters[0]!.truth.values()];
  const between = (from = start!, to = middle!) => [to[1] - from[1], to[0] - from[0]];
  assert.equal(street.traded("a"), [between().join("/"), between(middle, end).join("/")]);
  assert.equal([street.standing("b").generated, street.standing("b").consumed], between());
  assert.equal([street.traded("b"), street.notices("a")], [["silent", "silent"], []]);
});

const outages = suite("a reboot during a network outage");

/** The error of a clock that nothing has set. It is no whole number of intervals. */
const UNSET_MS = -3 * HOUR_MS - 433_000;

for (const [maker, intervalMs] of [
  ["aidon", HOUR_MS / 4],
  ["kaifa", HOUR_MS],
  ["iskra", HOUR_MS / 4],
] as const)
  outages(
    `leaves ${maker} with a reading from each counter to the next, at intervals of ${intervalMs} ms`,
    async () => {
      const street = new MeteredStreet({ a: ["grid"] }, { intervalMs });
      const meter = new HourlyMeter(street.gatewayClock(), maker, bothWays, "");
      const perHour = HOUR_MS / intervalMs;
      street.meter("a").driver = meter.meter;
      await (await street.start()).pass(3 * perHour);
      const reboot = meter.truth.size;

      street.switchOff("a");
      street.home("a").isCutOff = true;
      street.clock.setTrust("unsynchronised");
      street.clockErrorMs = UNSET_MS;
      meter.gatewayAheadMs = UNSET_MS;
      street.switchOn("a");
      await street.pass(3 * perHour);
      const end = meter.truth.size;

      street.home("a").isCutOff = false;
      street.clock.setTrust("synchronised");
      street.clockErrorMs = 0;
      meter.gatewayAheadMs = 0;
      await street.pass(5);

      // The final settlement trades a late reading of up to an hour in the time that it names.
      const counters = [...meter.truth]
        .map(([atMs, registers]) => ({ atMs, registers }))
        .slice(reboot - 1, end);
      const flowed = counters.slice(1).map((to, at) => ({ from: counters[at], to }));
      const stated = street.blocks
        .flatMap(({ body }) => body.late)
        .flatMap(({ signed: { reading } }) => {
          const { content, interval } = reading;
          if (content.kind === "missing") return [];
          const first = content.kind === "spanning" ? content.from : interval;
          return {
            from: { atMs: first * intervalMs, registers: content.meters[0]!.start.map(Number) },
            to: { atMs: (interval + 1) * intervalMs, registers: content.meters[0]!.end.map(Number) },
          };
        })
        .filter(({ from, to }) => from.atMs >= counters[0]!.atMs && to.atMs <= counters.at(-1)!.atMs)
        .sort((one, other) => one.from.atMs - other.from.atMs);
      assert.ok(flowed.length >= 3);
      assert.equal(stated, flowed);
    },
  );

const watched = suite("a meter whose counters are awaited");

watched("is not silent while its other lists arrive, and is silent without them", async () => {
  const clock = new FakeClock(Date.UTC(2026, 0, 1, 0, 59, 30));
  const hourly = new HourlyMeter(clock, "kamstrup", drawing, "1");
  const metered = { role: "grid", definition: "dlms", unitId: 1, telegramTimeoutMs: 25_000 } as const;
  const { meter, responses } = watchMeter({ ...metered, meter: hourly.meter }, clock);
  await clock.advance(25_000);
  const sample = meter.sample();
  await clock.advance(55_000);
  assert.not.ok(responses().isSilent);
  await clock.advance(10_000);
  const { takenAtMs, activeEnergyImport } = await sample;
  assert.equal([takenAtMs % HOUR_MS, Number(activeEnergyImport)], [0, hourly.truth.get(takenAtMs)?.[0]]);
  hourly.isSilent = true;
  meter.sample("profile").catch(() => {});
  await clock.advance(26_000);
  assert.ok(responses().isSilent);
});

quarters.run();
hours.run();
outages.run();
watched.run();
