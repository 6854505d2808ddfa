/**
 * A gateway reboots during a network outage, and its agent restarts before it has the time again. Every account must
 * end with the amount that it has in the same street without the outage.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { differencePostings } from "../../../agent/core/ledger/reports/difference.ts";
import { FinalBlocks } from "../../../agent/history/finalBlocks.ts";
import type { StoredSamples, UndatedSampleStore } from "../../../agent/ports/undatedSampleStore.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const HOME = "dep4";
/** The error of a clock that nothing has set. It is no whole number of intervals. */
const UNSET_MS = -30 * INTERVAL_MS - 1_700;

/** A street of four in which one home sells to another, whose clock, network and agent a test controls. */
class Story {
  readonly withoutNtp: string[] = [];
  readonly clockAheadMs = { [HOME]: 0 };
  /** The configuration of the home's consumption meter. */
  readonly meter = { serial: `${HOME}-2`, invert: false };
  stored: readonly StoredSamples[] = [];
  #passed = 0;
  readonly #store: UndatedSampleStore = {
    load: async () => this.stored.map((batch) => ({ ...batch, shiftMs: 0 })),
    add: async (batch) => void Object.assign(this, { stored: [...this.stored, batch] }),
    clear: async () => void Object.assign(this, { stored: [] }),
  };
  readonly street = new MemoryStreet({
    gateways: 4,
    mode: "grid-tied",
    withoutNtp: this.withoutNtp,
    clockAheadMs: this.clockAheadMs,
    policiesFrom: (first) => [signPolicy(testPolicy(first))],
    moreModules: (name) => (name === HOME ? { undatedSampleStore: this.#store } : {}),
    consumptionMeter: (name) => (name === HOME ? { ...this.meter } : {}),
  });

  /** Starts the street, and lets it run until shortly after a boundary. */
  async start(): Promise<this> {
    await this.street.start();
    await this.street.clock.advance(400);
    await this.pass(3);
    return this;
  }

  /** The home draws another amount in each interval. */
  async pass(intervals: number): Promise<void> {
    for (let count = 0; count < intervals; count++)
      await this.street.pass(1, { dep1: [900, 0], [HOME]: [0, 100 + 10 * this.#passed++] });
  }

  /** Cuts the home off, and reboots it without a time. */
  async beginOutage(): Promise<void> {
    this.street.hub.partition(["dep1", "dep2", "dep3"], [HOME]);
    this.street.cutPower(HOME);
    this.withoutNtp.push(HOME);
    this.#setClockError(UNSET_MS);
    await this.street.restart(HOME);
  }

  /** The neighbours supply the time once they are reached. With `byNtp`, the next run has it from its start. */
  endOutage(byNtp = false): void {
    this.street.hub.heal();
    if (byNtp) this.withoutNtp.pop();
    this.#setClockError(0);
  }

  /** Cuts the power for some intervals. The next boot finds only what was stored before. */
  async reboot(offIntervals: number, meanwhile = () => {}): Promise<void> {
    const earlierBoot = `until ${this.#passed}`;
    const stored = this.stored.map((batch) => ({ earlierBoot, ...batch }));
    this.street.cutPower(HOME);
    await this.pass(offIntervals);
    this.stored = stored;
    meanwhile();
    await this.street.restart(HOME);
  }

  async restartAgent(meanwhile = () => {}): Promise<void> {
    await this.street.gateway(HOME).stop();
    meanwhile();
    await this.street.restart(HOME);
  }

  /** Lets the street settle everything, and returns each account's balance after the final settlement. */
  async end(): Promise<Record<string, bigint>> {
    await this.street.pass(10, {});
    await this.street.stop();
    assert.equal(
      this.street.gateways.flatMap(({ faults }) => faults),
      [],
    );
    assert.is(headStateOf(this.street.gateway("dep1").storeDisk).offences.size, 0);
    return finalBalances(this.street);
  }

  /** Returns how many of the home's measured readings were settled late. */
  lateMeasured(): number {
    return blocksOf(this.street)
      .flatMap(({ body }) => body.late)
      .filter(({ signed }) => signed.reading.content.kind === "measured").length;
  }

  #setClockError(errorMs: number): void {
    this.clockAheadMs[HOME] = errorMs;
    this.street.gateway(HOME).generation.delayAnswers(-errorMs);
    this.street.gateway(HOME).consumption.delayAnswers(-errorMs);
  }
}

function blocksOf(street: MemoryStreet) {
  return street.gateway("dep1").storeDisk.blocks.map(({ block }) => {
    const read = readBlock(block);
    if (read.kind !== "accept") throw new Error(read.code);
    return read.value;
  });
}

async function finalBalances(street: MemoryStreet): Promise<Record<string, bigint>> {
  const { storeDisk } = street.gateway("dep1");
  const source = {
    base: async () => 0,
    block: async (at: number) => storeDisk.blocks[at - 1] ?? null,
    stateAfter: async () => null,
    unreadable: (at: number) => new Error(`no block ${at}`),
  };
  const finalBlocks = new FinalBlocks(street.context);
  const balances = new Map<string, bigint>(headStateOf(storeDisk).money.accounts);
  for (const block of blocksOf(street)) {
    const { final } = await finalBlocks.complete(block, source);
    for (const { account, amount } of (final?.differences ?? []).flatMap(differencePostings))
      balances.set(account, (balances.get(account) ?? 0n) + amount);
  }
  return Object.fromEntries([...balances].filter(([, amount]) => amount !== 0n));
}

const test = suite("a restart of the agent while its clock is not trusted");

test("costs no trade, and writes each sample once", async () => {
  const twin = await new Story().start();
  await twin.pass(12);

  const story = await new Story().start();
  await story.beginOutage();
  await story.pass(6);
  await story.restartAgent();
  await story.pass(6);
  const times = story.stored.flatMap(({ series }) => [...series[0]!.numbers].filter((_, at) => at % 5 === 0));
  // The second run has taken its first sample at the moment of the first run's last.
  assert.equal([times.length > 10, new Set(times).size], [true, times.length - 1]);
  await story.restartAgent(() => story.endOutage(true));

  assert.equal(await story.end(), await twin.end());
  assert.equal(story.stored, []);
});

test("keeps the trades of all but the last interval if the agent is killed", async () => {
  const story = await new Story().start();
  await story.beginOutage();
  await story.pass(12);

  // A kill leaves what was stored before the stop.
  const { stored } = story;
  await story.restartAgent(() => Object.assign(story, { stored }).endOutage(true));
  await story.end();
  assert.is(story.lateMeasured(), 11);
});

test("keeps the measured readings if the gateway reboots again for a moment", async () => {
  const endIf = async (reboots: boolean) => {
    const story = await new Story().start();
    await story.beginOutage();
    await story.pass(12);
    await story.restartAgent();
    if (reboots) await story.reboot(0);
    await story.pass(4);
    story.endOutage();
    return { balances: await story.end(), measured: story.lateMeasured() };
  };

  // Only the interval of the reboot is left to a catch-up reading.
  const { balances, measured } = await endIf(false);
  assert.equal(await endIf(true), { balances, measured: measured - 1 });
});

test("dates the samples of an earlier boot after a short power cut, but not after a long one", async () => {
  const lateAfter = async (offIntervals: number) => {
    const story = await new Story().start();
    await story.beginOutage();
    await story.pass(12);
    await story.reboot(offIntervals, () => story.endOutage(true));
    await story.end();
    assert.equal(story.stored, []);
    return story.lateMeasured();
  };
  assert.ok((await lateAfter(2)) >= 10);
  assert.is(await lateAfter(5), 0);
});

for (const [what, change] of [
  ["serial number", { serial: "another" }],
  ["direction", { invert: true }],
])
  test(`does not use the samples if a meter's ${what} was changed`, async () => {
    const story = await new Story().start();
    await story.beginOutage();
    await story.pass(4);
    await story.restartAgent(() => {
      Object.assign(story.meter, change);
      story.endOutage(true);
    });
    assert.equal(story.stored, []);
    await story.end();
    assert.is(story.lateMeasured(), 0);
  });

test("does not sign their intervals again if the file outlasts its readings", async () => {
  const story = await new Story().start();
  // The ledger's registers of a home with a sleeping inverter keep their old date, and so rule out no sample.
  story.street.gateway(HOME).generation.fail("DRIVER_TIMEOUT");
  await story.pass(2);
  await story.beginOutage();
  await story.pass(4);
  await story.street.gateway(HOME).stop();
  const { stored } = story;
  story.endOutage(true);
  await story.street.restart(HOME);
  await story.pass(8);
  // Once the outbox is empty, it no longer shows which intervals were signed.
  const { outboxDisk } = story.street.gateway(HOME);
  await story.street.clock.advance(INTERVAL_MS, () => outboxDisk.pending.size === 0);
  assert.equal([story.lateMeasured() >= 3, outboxDisk.pending.size], [true, 0]);

  await story.restartAgent(() => Object.assign(story, { stored }));
  await story.street.clock.advance(0);
  assert.is(outboxDisk.pending.size, 0);
  await story.end();
});

test.run();
