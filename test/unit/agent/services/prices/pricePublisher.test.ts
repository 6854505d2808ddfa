import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_SERIES } from "../../../../../agent/core/market/priceSeries.ts";
import { intervalIndex, pricePerKwh } from "../../../../../agent/core/units.ts";
import { FIRST, PublishingGateway } from "../../../../support/streets/publishingGateway.ts";

const test = suite("publisher of dated prices");
const DAY = 96;
const publisher = () => new PublishingGateway().withTerms().start();

test("publishes each part once it is within the horizon, in few transactions and across a restart", async () => {
  const gateway = await publisher();
  assert.is(await gateway.queue(0, 8 * DAY), `3..${8 * DAY}`);
  await gateway.pass(2);
  assert.equal(gateway.published(2, 3, 362, 363), [null, 3, 362, null]);
  await gateway.start();
  await gateway.pass(5 * DAY);
  const all = Array.from({ length: 8 * DAY - 3 }, (_, index) => index + 3);
  assert.equal(gateway.published(...all), all);
  assert.equal(gateway.outcomes, Array(7).fill("applied"));
  assert.is(gateway.file.writes, 1);
});

test("signs nothing twice while a transaction waits, or when the same prices are queued again", async () => {
  const gateway = await publisher();
  await gateway.queue(20, DAY);
  await gateway.pass(2, "late");
  await gateway.start();
  await gateway.queue(20, DAY);
  await gateway.pass(2);
  await gateway.queue(20, DAY);
  await gateway.pass(2);
  assert.equal(gateway.outcomes, ["applied"]);
});

test("replaces corrected prices with one series, and keeps the others", async () => {
  const gateway = await publisher();
  await gateway.queue(20, DAY);
  await gateway.pass(1);
  await gateway.queue(30, 11, (at) => (at % 2 === 0 ? -at : at));
  await gateway.pass(2);
  assert.equal(gateway.published(29, 30, 31, 40, 41), [29, -30, 31, -40, 41]);
  assert.is(gateway.outcomes.length, 2);
});

test("signs the rest again if the transaction reached a block too late", async () => {
  const gateway = await publisher();
  await gateway.queue(3, DAY);
  await gateway.pass(2, "late");
  await gateway.pass(2);
  assert.equal(gateway.outcomes, ["PRICES_PAST", "applied"]);
  assert.equal(gateway.published(5, 6, 98), [null, 6, 98]);
});

test("leaves half of the gateway's waiting transactions to its other work", async () => {
  const gateway = await publisher();
  await gateway.queue(20, 3.5 * DAY);
  await gateway.pass(3, "late");
  assert.is(gateway.waiting.length, 2);
});

test("refuses prices that are past, too far ahead, too many, or not this gateway's to publish", async () => {
  const gateway = await publisher();
  assert.is(await gateway.queue(0, 3), "PRICES_PAST");
  assert.is(await gateway.queue(401 * DAY, 3), "PRICES_QUEUE_FULL");
  gateway.withTerms({ publisher: gateway.other });
  assert.is(await gateway.queue(9, 3), "PRICES_NOT_PUBLISHER");
  assert.is(gateway.file.writes, 0);
  const genesis = { ...gateway.next.genesis, intervalMs: 300_000 };
  Object.assign(gateway.withTerms(), { next: { ...gateway.next, genesis } });
  assert.is(await gateway.queue(2 * FIRST + 100, 40_001), "PRICES_QUEUE_FULL");
});

test("queues nothing if the file cannot be written", async () => {
  const gateway = await publisher();
  gateway.file.isBroken = true;
  assert.is(await gateway.queue(9, 3).catch(({ code }) => code), "PRICES_NOT_DURABLE");
  await gateway.pass(2);
  assert.equal(gateway.outcomes, []);
});

test("publishes nothing from a damaged file", async () => {
  const gateway = await publisher();
  await gateway.queue(4 * DAY, 10);
  gateway.file.bytes = gateway.file.bytes!.map((byte, at, all) => (at === all.length - 1 ? byte ^ 1 : byte));
  await gateway.start();
  await gateway.pass(20);
  assert.equal(gateway.outcomes, []);
  assert.ok(gateway.log.events.some(({ event }) => event === "prices.queue-damaged"));
});

test("drops the queue when dated prices end, but not while the ledger is catching up", async () => {
  for (const isBehind of [true, false]) {
    const gateway = await publisher();
    await gateway.queue(4 * DAY, 10);
    Object.assign(gateway.withTerms(null), { isBehind });
    await gateway.pass(1);
    Object.assign(gateway.withTerms(), { isBehind: false });
    await gateway.start();
    await gateway.pass(20);
    assert.equal(gateway.published(4 * DAY), [isBehind ? 4 * DAY : null]);
  }
});

test("signs nothing while the clock is not trusted, or the street has made no block for hours", async () => {
  const untrusted = await publisher();
  const stalled = await publisher();
  untrusted.clock.setTrust("unsynchronised");
  await stalled.clock.advance(3 * 3_600_000);
  for (const gateway of [untrusted, stalled])
    assert.equal([await gateway.queue(20, 4), gateway.waiting], ["20..24", []]);
});

test("reports a ledger that is full instead of signing in vain", async () => {
  const gateway = await publisher();
  const series = Array.from({ length: MAX_SERIES }, (_, index) => ({
    publisher: gateway.self,
    step: 1,
    prices: [pricePerKwh(1n)],
    from: intervalIndex(FIRST - 1 - index),
  }));
  gateway.state = { ...gateway.state, series };
  await gateway.queue(3, DAY);
  assert.equal([gateway.notices(), gateway.waiting], [["PRICES_TOO_MANY"], []]);
});

test("warns the publisher six hours before a missing day, by its local date", async () => {
  const gateway = await publisher();
  await gateway.queue(0, 92);
  await gateway.pass(67);
  assert.equal(gateway.notices(), []);
  await gateway.pass(1);
  assert.is(gateway.notices().join(), "PRICES_MISSING");
  assert.match(gateway.prices.notices()[0]?.says ?? "", "missing for 2027-01-02");
  await gateway.queue(92, DAY);
  assert.equal(gateway.notices(), []);
});

test("warns the other gateways while the prices of a zone are missing", async () => {
  const gateway = new PublishingGateway();
  await gateway.withTerms({ publisher: gateway.other }).start();
  assert.equal(gateway.notices(), []);
  gateway.withTerms({ publisher: gateway.other, zone: "AT" });
  assert.match(gateway.prices.notices()[0]?.says ?? "", /^dep\d has not published .* 2027-01-01/);
  const coming = {
    publisher: gateway.other,
    from: intervalIndex(FIRST + 3),
    step: 4,
    prices: [pricePerKwh(1n)],
  };
  gateway.state = { ...gateway.state, series: [coming] };
  assert.equal(gateway.notices(), []);
});

test.run();
