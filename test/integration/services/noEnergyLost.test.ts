/**
 * Outages, meter swaps and steps of the clock, also inside one another. The test adds up what it has put into a home's
 * meters, and the ledger must have settled exactly that.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { enrolmentOf, INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const HOME = "dep2";
const DAY_MS = 86_400_000;
/** 8 kW behind a connection of 11 kW, so that the ledger does not pay for two intervals in one. */
const FEED_IN = { generatedWh: 2_000, consumedWh: 0 };

/** A home whose only neighbour is the street's only voter, and so closes the intervals without it. */
class Home {
  readonly street: MemoryStreet;
  readonly #clockAheadMs = { [HOME]: 0 };
  flow = { generatedWh: 200, consumedWh: 500 };
  readonly #flowed = { generated: 0, consumed: 0 };

  constructor(intervalMs?: number) {
    const files = { baselineStore: memoryFile(), meterRecordStore: memoryFile() };
    this.street = new MemoryStreet({
      gateways: 2,
      mode: "grid-tied",
      intervalMs,
      clockAheadMs: this.#clockAheadMs,
      newcomers: [HOME],
      moreModules: (name) => (name === HOME ? files : {}),
    });
  }

  static async start(intervalMs?: number): Promise<Home> {
    const home = new Home(intervalMs);
    const { street } = home;
    await street.start();
    const change = { kind: "admit", enrolment: enrolmentOf(HOME), isVoter: false };
    const content = { kind: "roster", change };
    const admission = signTransaction(street.context, { signer: GRID_ADMIN, sequence: 1, content });
    await street.gateway("dep1").agent.governance.take(admission, "taken");
    const { genesis } = street.context;
    await home.#wait(intervalMs ?? (genesis.firstInterval + 0.4) * INTERVAL_MS - street.clock.nowMs());
    for (let count = 0; count < 4; count += 1) await home.#wait(genesis.intervalMs);
    return home;
  }

  get gateway() {
    return this.street.gateway(HOME);
  }

  async pass(intervals: number): Promise<void> {
    const { generatedWh, consumedWh } = this.flow;
    this.#flowed.generated += intervals * generatedWh;
    this.#flowed.consumed += intervals * consumedWh;
    for (let count = 0; count < intervals; count += 1) {
      this.gateway.generation.add(generatedWh);
      this.gateway.consumption.add(consumedWh);
      await this.#wait(this.street.context.genesis.intervalMs);
    }
  }

  /** Lets an interval pass. It leaps over most of a day, because the timers of that time would take long to run. */
  async #wait(intervalMs: number): Promise<void> {
    const { clock } = this.street;
    if (intervalMs !== DAY_MS) return clock.advance(intervalMs);

    const boundaryMs = (Math.floor(clock.nowMs() / DAY_MS) + 1) * DAY_MS;
    clock.leapTo(boundaryMs - 2_000);
    await clock.advance(4_000);
    clock.leapTo(boundaryMs + graceMs(DAY_MS));
    await clock.advance(6_000);
  }

  /** Lets three intervals pass, of which the meter's silence at one boundary spoils two. */
  async passWithSilence(): Promise<void> {
    this.gateway.consumption.fail("DRIVER_TIMEOUT");
    await this.pass(1);
    this.gateway.consumption.fail(null);
    await this.pass(2);
  }

  async switchOffFor(intervals: number): Promise<void> {
    this.street.cutPower(HOME);
    await this.pass(intervals);
    await this.street.restart(HOME);
  }

  disconnect(): void {
    this.street.hub.partition(["dep1"], [HOME]);
  }

  setClock(aheadMs: number): void {
    this.#clockAheadMs[HOME] = aheadMs;
    this.gateway.generation.delayAnswers(-aheadMs);
    this.gateway.consumption.delayAnswers(-aheadMs);
  }

  /** Installs a new meter, and returns the function that reports it. */
  async replace(role: "generation" | "consumption", startWh: number): Promise<() => Promise<void>> {
    const meter = this.gateway[role];
    const { activeEnergyImport, activeEnergyExport } = await meter.sample();
    meter.set(BigInt(startWh));
    return async () => {
      const reported = await this.gateway.agent.governance.swapMeter({
        role,
        oldSerial: `${HOME}-${role === "generation" ? 1 : 2}`,
        newSerial: `new-${role}`,
        oldEndWh: [Number(activeEnergyImport ?? activeEnergyExport)],
        newStartWh: [startWh],
      });
      assert.is(reported.kind, "accept", JSON.stringify(reported));
    };
  }

  async meterFaults(): Promise<readonly string[]> {
    const { faults } = (await this.gateway.agent.status()).health;
    return faults.map(({ code }) => code).filter((code) => code.startsWith("METER_"));
  }

  /** Connects the home, lets some intervals pass without energy, and compares the ledger with what has flowed. */
  async assertSettled(intervals = 3, lostGeneratedWh = 0): Promise<void> {
    const { street } = this;
    street.hub.heal();
    this.flow = { generatedWh: 0, consumedWh: 0 };
    await this.pass(intervals);
    const state = headStateOf(street.gateway("dep1").storeDisk);
    const faults = await this.meterFaults();
    await street.stop();

    const { totals } = state.members.get(memberIdOf(enrolmentOf(HOME).body.publicKey))!;
    const generated = Number(totals.generated + totals.corrected.generated);
    const consumed = Number(totals.consumed + totals.corrected.consumed);
    assert.equal({ generated: generated + lostGeneratedWh, consumed }, this.#flowed);
    const expected = lostGeneratedWh > 0 ? ["METER_ENERGY_LOST"] : [];
    assert.equal([faults, this.gateway.faults, state.offences.size], [expected, [], 0]);
  }
}

function memoryFile() {
  let file: Uint8Array | null = null;
  const keep = async (bytes: Uint8Array) => {
    file = bytes;
  };
  return { load: async () => file, keep };
}

const order = suite("late readings in the order of time");

order("settle more interruptions within one outage than the ledger keeps gaps", async () => {
  const home = await Home.start();
  home.disconnect();
  for (let count = 0; count < 36; count += 1) await home.passWithSilence();
  await home.assertSettled(6);
});

order("settle interruptions that are older than a gap's lifetime", async () => {
  const home = await Home.start(DAY_MS);
  home.disconnect();
  await home.switchOffFor(2);
  await home.pass(2);
  await home.passWithSilence();
  await home.switchOffFor(36);
  await home.assertSettled(5);
});

order("wait for a swap that was reported in the old part of an outage", async () => {
  const home = await Home.start(DAY_MS);
  home.disconnect();
  const report = await home.replace("consumption", 1_900_000);
  await report();
  await home.pass(3);
  await home.switchOffFor(36);
  await home.assertSettled(5);
});

order(
  "raise a fault for a gap that the ledger drops, which outlasts a restart and ends after a week",
  async () => {
    const home = await Home.start(DAY_MS);
    await home.replace("consumption", 0);
    await home.pass(36);
    assert.not.ok((await home.meterFaults()).includes("METER_GAP_DROPPED"));
    await home.pass(2);
    await home.switchOffFor(0);
    assert.equal(await home.meterFaults(), ["METER_GAP_DROPPED"]);
    await home.pass(8);
    assert.equal(await home.meterFaults(), []);
    await home.street.stop();
  },
);

const clock = suite("a clock that steps back");

for (const [title, { aheadMs, wrongFor, isOffline = false, restarts = "never" }] of Object.entries({
  "after as long as its error": { aheadMs: 4 * INTERVAL_MS, wrongFor: 4 },
  "after longer than its error": { aheadMs: 4 * INTERVAL_MS, wrongFor: 9 },
  "by one interval": { aheadMs: INTERVAL_MS, wrongFor: 4 },
  "while the gateway is off": { aheadMs: 4 * INTERVAL_MS, wrongFor: 9, restarts: "at once" },
  "during an outage, before a restart": {
    aheadMs: 4 * INTERVAL_MS,
    wrongFor: 6,
    isOffline: true,
    restarts: "later",
  },
}))
  clock(`${title} loses no feed-in`, async () => {
    const home = await Home.start();
    home.flow = FEED_IN;
    await home.pass(1);
    if (isOffline) home.disconnect();
    home.setClock(aheadMs);
    await home.pass(wrongFor);
    home.setClock(0);
    if (restarts === "at once") await home.switchOffFor(0);
    await home.pass(4);
    if (restarts === "later") await home.switchOffFor(0);
    await home.pass(3);
    await home.assertSettled(6);
  });

clock("during a power cut that outlasts its error loses no feed-in", async () => {
  const home = await Home.start();
  home.flow = FEED_IN;
  home.setClock(4 * INTERVAL_MS);
  await home.pass(6);
  home.setClock(0);
  await home.switchOffFor(6);
  await home.pass(3);
  await home.assertSettled(6);
});

for (const startWh of [0, 1_010_000])
  clock(`just before a swap to a meter at ${startWh} Wh is reported raises no fault`, async () => {
    const home = await Home.start();
    await home.pass(1);
    home.setClock(4 * INTERVAL_MS);
    await home.pass(5);
    home.setClock(0);
    await home.pass(1);
    const report = await home.replace("consumption", startWh);
    await report();
    await home.pass(5);
    await home.assertSettled();
  });

clock("to a time before the ledger withdraws no reading of an outage", async () => {
  const home = await Home.start();
  home.disconnect();
  await home.pass(3);
  home.setClock(-8 * INTERVAL_MS);
  await home.pass(2);
  home.setClock(0);
  await home.assertSettled(5);

  // Only a measured reading is traded afterwards.
  const { blocks } = home.street.gateway("dep1").storeDisk;
  const late = blocks.flatMap(({ block }) => readBlock(block).value.body.late);
  assert.is(late.filter(({ signed }) => signed.reading.content.consumed === 500n).length, 3);
});

const swap = suite("a swap that is reported late");

swap("names the generation of a whole gap in which the generator has started a baseline", async () => {
  const home = await Home.start();
  home.gateway.consumption.fail("DRIVER_TIMEOUT");
  await home.pass(2);
  await home.replace("generation", 0);
  await home.pass(9);
  home.gateway.consumption.fail(null);
  await home.pass(3);

  const { counterMismatches = [] } = await home.gateway.agent.status();
  assert.equal(
    counterMismatches.map(({ implied }) => implied.exportWh),
    [12 * 200],
  );
  await home.assertSettled(3, 12 * 200);
});

swap("settles the time in which the new meter had the wrong serial number", async () => {
  const home = await Home.start();
  await home.pass(1);
  const report = await home.replace("consumption", 7_500);
  await home.pass(2);
  home.gateway.consumption.name("new-consumption");
  await home.pass(2);
  await report();
  await home.pass(1);
  await home.switchOffFor(1);
  await home.assertSettled();
});

for (const startWh of [0, 1_200_000])
  swap(
    `settles a new meter that starts at ${startWh} Wh, with restarts before and after the report`,
    async () => {
      const home = await Home.start();
      await home.pass(1);
      const report = await home.replace("consumption", startWh);
      await home.pass(10);
      await home.switchOffFor(0);
      assert.ok((await home.meterFaults()).includes("METER_RESET"));
      await report();
      await home.switchOffFor(0);
      await home.pass(1);
      await home.assertSettled();
    },
  );

swap("settles a new meter that has counted more than one interval allows", async () => {
  const home = await Home.start();
  home.flow = { generatedWh: 0, consumedWh: 2_500 };
  const report = await home.replace("consumption", 0);
  home.gateway.consumption.name("new-consumption");
  await home.switchOffFor(12);
  await report();
  await home.pass(2);
  await home.assertSettled();
});

swap(
  "settles a generation meter with a higher register, which is recognised by its serial number",
  async () => {
    const home = await Home.start();
    await home.pass(1);
    const report = await home.replace("generation", 9_000_000);
    home.gateway.generation.name("new-generation");
    await home.pass(4);
    await report();
    await home.pass(1);
    await home.assertSettled();
  },
);

for (const startWh of [0, 7_500])
  swap(`names the energy that a generator's own baseline at ${startWh} Wh has left unsettled`, async () => {
    const home = await Home.start();
    await home.pass(1);
    const { intervalMs } = home.street.context.genesis;
    const sinceMs = Math.floor(home.street.clock.nowMs() / intervalMs) * intervalMs;
    const report = await home.replace("generation", startWh);
    await home.pass(4);
    if (startWh === 0) assert.equal(await home.meterFaults(), ["METER_ENERGY_LOST"]);
    await home.switchOffFor(0);
    await report();
    await home.pass(1);

    const { counterMismatches } = await home.gateway.agent.status();
    const losses = counterMismatches.map((loss) => [loss.sinceMs, loss.untilMs, loss.implied.exportWh]);
    assert.equal(losses, [[sinceMs, sinceMs + 2 * intervalMs, 400]]);
    await home.assertSettled(3, 400);
  });

swap("settles two meters that were replaced together", async () => {
  const home = await Home.start();
  const reports = [await home.replace("consumption", 0), await home.replace("generation", 0)];
  await home.pass(4);
  for (const report of reports) await report();
  await home.assertSettled();
});

for (const [title, replacedAt] of Object.entries({ "while the clock is ahead": 2, "after its step back": 7 }))
  swap(`settles a meter that was replaced ${title}`, async () => {
    const home = await Home.start();
    await home.pass(1);
    home.setClock(4 * INTERVAL_MS);
    let report = async () => {};
    for (let interval = 0; interval < 14; interval += 1) {
      if (interval === 6) home.setClock(0);
      if (interval === replacedAt) report = await home.replace("consumption", 0);
      await home.pass(1);
    }
    await report();
    await home.assertSettled();
  });

order.run();
clock.run();
swap.run();
