/**
 * After each block a gateway offers its readings that the block lacks, and sends catch-up readings for the remaining
 * gaps.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { JournalError } from "../../../../../agent/adapters/journal/journalError.ts";
import { validateBlock } from "../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../../../agent/core/membership/contracts.ts";
import type { Reading, SignedReading } from "../../../../../agent/core/metering/reading.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import type { Outbox } from "../../../../../agent/ports/outbox.ts";
import { LedgerService } from "../../../../../agent/services/ledger/ledger.ts";
import { LateReadings } from "../../../../../agent/services/metering/lateReadings.ts";
import { ownReadings } from "../../../../../agent/services/metering/ownReadings.ts";
import { readingPool } from "../../../../../agent/services/pools/readingPool.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { emptyOutboxDisk, memoryOutbox } from "../../../../support/fakes/memoryOutbox.ts";
import { memoryStore } from "../../../../support/fakes/memoryStore.ts";
import { nothingHeard } from "../../../../support/fakes/nothingHeard.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  measuredFrom,
  memberNamed,
  testContext,
  testReading,
} from "../../../../support/ledger/chainBuilder.ts";
import { publicKeyOf, signMessage } from "../../../../support/ledger/fixtureSignatures.ts";
import { commitCertificate } from "../../../../support/ledger/testCertificates.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const test = suite("own late readings");

const context = testContext(2);
const self = memberNamed(context, "dep1");
const START = 500n;
const at = (steps: number) => intervalIndex(FIRST_INTERVAL + steps);

/** Returns a running dep1, and a chain whose blocks it commits one by one. */
async function world(wrapOutbox: (outbox: Outbox) => Outbox = (outbox) => outbox, disk = emptyOutboxDisk()) {
  const log = eventLog();
  const clock = new FakeClock();
  clock.stepWall(at(10) * context.genesis.intervalMs - clock.nowMs());
  const outbox = wrapOutbox(memoryOutbox(disk));
  const chain = new ChainBuilder(context);
  const ledger = new LedgerService({ context, store: memoryStore(), outbox, logger: log, self: self.id });
  await ledger.start();
  const secretKey = secretKeyOf("dep1");
  const signer = {
    publicKey: publicKeyOf(secretKey),
    sign: async (bytes: Uint8Array) => signMessage(secretKey, bytes),
  };
  const readings = ownReadings({
    releases: { own: NEWEST_PROTOCOL_VERSION },
    context,
    self: self.id,
    outbox,
    signer,
    heard: nothingHeard(),
  });
  const pool = readingPool(() => 0);
  const told: SignedReading[] = [];
  const faults: unknown[] = [];
  const onReading = (signed: SignedReading) => {
    told.push(signed);
    pool.add(signed);
  };
  const onFault = (error: unknown) => void faults.push(error);
  const metering = { hasUndatedSamples: false, countedBoundaries: () => [], counterHistory: () => ({}) };
  const service = new LateReadings({
    context,
    self: self.id,
    ledger,
    outbox,
    readingPool: pool,
    readingsOf: () => readings,
    meteringOf: () => metering,
    clock,
    logger: log,
    onReading,
    onFault,
  });
  const commit = async (
    intervals: readonly (readonly SignedReading[])[],
    late: readonly SignedReading[] = [],
  ) => {
    const before = chain.state;
    const entry = chain.append(chain.assembleOf(intervals, 0, [], late));
    const judged = validateBlock(context, before, entry.block, null);
    if (judged.kind !== "accept") throw new Error(judged.code);
    await ledger.commit(judged.value, commitCertificate(context, entry.height, entry.blockHash));
    await clock.advance(1);
  };
  return { chain, clock, commit, disk, faults, metering, pool, readings, service, told };
}

const stated = (steps: number, since: number, advance = 1): SignedReading =>
  testReading(context, "dep1", contentOf(since, advance), { interval: at(steps), sequence: steps + 1 });
const contentOf = (since: number, advance = 1): Reading["content"] =>
  measuredFrom([START + BigInt(since), START + BigInt(since)], [advance, advance]);

test("sends one catch-up reading once an outage is over", async () => {
  const { chain, commit, disk, pool, service, told } = await world();
  service.start();
  await commit([[stated(0, 0)]]);
  await commit([[], [], []]);
  assert.equal(told, [], "its end is not known yet");
  await commit([[stated(4, 50)]]);
  assert.equal(
    told.map(({ reading }) => [reading.content.kind, reading.interval]),
    [["spanning", at(3)]],
  );
  assert.equal(pool.late(), told);
  await commit([[stated(5, 51)]]);
  assert.is(told.length, 1);
  await commit([[]], pool.late());
  assert.equal([...disk.pending.keys()], [], "settled, so it leaves the outbox");
  assert.equal(chain.state.members.get(self.id)?.totals.corrected, { generated: 49n, consumed: 49n });
  assert.equal(pool.late(), []);
});

test("signs nothing for a gap while samples wait to be dated", async () => {
  const { commit, metering, service, told } = await world();
  metering.hasUndatedSamples = true;
  service.start();
  await commit([[stated(0, 0)], [], [stated(2, 50)]]);
  assert.equal(told, []);
  metering.hasUndatedSamples = false;
  await commit([[stated(3, 51)]]);
  assert.is(told.length, 1);
});

test("does not repeat a settled catch-up reading while it fetches a lost ledger, and covers the next outage as usual", async () => {
  const outage = [[[stated(0, 0)]], [[], [], []], [[stated(4, 50)]]];
  const before = await world();
  before.service.start();
  for (const intervals of outage) await before.commit(intervals);
  await before.commit([[]], before.told);

  const { commit, service, told } = await world(undefined, before.disk);
  service.start();
  for (const intervals of outage) await commit(intervals);
  await commit([[]], before.told);
  assert.equal(told, []);
  await commit([[stated(6, 60)]]);
  assert.equal(
    told.map(({ reading }) => [reading.content.kind, reading.interval]),
    [["spanning", at(5)]],
  );
});

test("offers a reading that missed its block, and covers the rest with catch-up readings", async () => {
  const { chain, commit, readings, pool, service, told } = await world();
  service.start();
  await commit([[stated(0, 0)]]);
  const missed = await readings.sign({ interval: at(2), time: "synchronised", content: contentOf(10) });
  if (missed === null) return assert.unreachable();
  await commit([[], [], []]);
  await commit([[stated(4, 50)]]);
  assert.equal(told, [], "no span while it waits");
  assert.equal(pool.late(), [missed]);
  await commit([[stated(5, 51)]], [missed]);
  assert.equal(
    told.map(({ reading: { content, interval } }) => content.kind === "spanning" && [content.from, interval]),
    [
      [at(1), at(1)],
      [at(3), at(3)],
    ],
  );
  await commit([[]], pool.late());
  assert.equal(chain.state.members.get(self.id)?.totals.corrected, { generated: 49n, consumed: 49n });
});

test("covers an own reading whose registers no block can accept, and then drops it", async () => {
  const { chain, commit, disk, readings, pool, service, told } = await world();
  service.start();
  await commit([[stated(0, 0)]]);
  // A clock that was set back gave the first interval of the outage to what was measured in its midst.
  await readings.sign({ interval: at(1), time: "synchronised", content: contentOf(10) });
  await commit([[], [], []]);
  await commit([[stated(4, 50)]]);
  assert.equal(
    told.map(({ reading: { content, interval } }) => content.kind === "spanning" && [content.from, interval]),
    [[at(1), at(3)]],
  );
  assert.equal(pool.late(), told);
  assert.is(disk.pending.size, 2);
  await commit([[stated(5, 51)]], pool.late());
  assert.is(told.length, 1, "and nothing is left to span");
  assert.equal([...disk.pending.keys()], []);
  assert.equal(chain.state.members.get(self.id)?.totals.corrected, { generated: 49n, consumed: 49n });
});

test("covers an own reading that a conflicting own reading voids", async () => {
  const { chain, commit, disk, readings, pool, service, told } = await world();
  service.start();
  await commit([[stated(0, 0)]]);
  await readings.sign({ interval: at(2), time: "synchronised", content: contentOf(10) });
  await commit([[], [], []]);
  await commit([[stated(4, 50)]]);
  assert.equal(told, [], "no span while it may still be settled");
  pool.add(stated(2, 20));
  await commit([[stated(5, 51)]]);
  assert.equal(
    told.map(({ reading: { content, interval } }) => content.kind === "spanning" && [content.from, interval]),
    [[at(1), at(3)]],
  );
  await commit([[]], pool.late());
  assert.equal([...disk.pending.keys()], []);
  assert.equal(chain.state.members.get(self.id)?.totals.corrected, { generated: 49n, consumed: 49n });
});

test("covers after a restart what an earlier run left open", async () => {
  const { commit, service, told } = await world();
  await commit([[stated(0, 0)], [], [stated(2, 50)]]);
  service.start();
  await new Promise((resolve) => setImmediate(resolve));
  assert.is(told.length, 1);
});

test("sends no catch-up reading where registers were reset, while the clock is not trusted, or when stopped", async () => {
  const reset = await world();
  reset.service.start();
  await reset.commit([[stated(0, 0)], [], [stated(2, -400)]]);
  assert.equal(reset.told, []);
  const untrusted = await world();
  untrusted.clock.setTrust("unsynchronised");
  untrusted.service.start();
  await untrusted.commit([[stated(0, 0)], [], [stated(2, 50)]]);
  assert.equal(untrusted.told, []);
  const stopped = await world();
  stopped.service.start();
  stopped.service.stop();
  await stopped.commit([[stated(0, 0)], [], [stated(2, 50)]]);
  assert.equal(stopped.told, []);
});

test("an outbox that has filled after a restart still takes the catch-up reading for which its readings wait", async () => {
  const { clock, commit, disk, readings, service, told } = await world();
  await commit([[stated(0, 0)], [], [], [], []]);
  for (let sequence = 2; sequence <= 4_095; sequence++)
    disk.pending.set(sequence, { sequence, bytes: new Uint8Array(1) });
  disk.nextSequence = 4_096;
  for (const steps of [3, 4])
    await readings.sign({ interval: at(steps), time: "synchronised", content: contentOf(steps) });

  clock.stepWall(20 * 86_400_000);
  service.start();
  await clock.advance(1);
  assert.equal(
    told.map(({ reading }) => [reading.content.kind, reading.interval]),
    [["spanning", at(2)]],
  );
});

test("waits when the outbox is full, and reports any other failure of it", async () => {
  const failing = (error: Error) => (outbox: Outbox) => ({ ...outbox, append: () => Promise.reject(error) });
  const full = await world(failing(new JournalError("JOURNAL_FULL")));
  full.service.start();
  await full.commit([[stated(0, 0)], [], [stated(2, 50)]]);
  assert.equal([full.told, full.faults], [[], []]);
  const broken = new JournalError("JOURNAL_WRITE");
  const failed = await world(failing(broken));
  failed.service.start();
  await failed.commit([[stated(0, 0)], [], [stated(2, 50)]]);
  assert.equal(failed.faults, [broken]);
});

test.run();
