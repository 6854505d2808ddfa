/** What a gateway says before its street stops or its outbox is full. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const DAY_MS = 86_400_000;
/** Enough for a recall. The first boundary only begins the metering, and has no block. */
const MAX_STEPS = 40;
const EARLY = /^(PEERS_NO_RESERVE|PEER_LONG_ABSENT|OUTBOX_)/;

/** Skips the idle part of each day, and waits for the day's block. */
async function passDays(street, days) {
  const { clock } = street;
  const { storeDisk } = street.gateway("dep2");
  for (let day = 0; day < days; day += 1) {
    const before = storeDisk.blocks.length;
    clock.leapTo((Math.floor(clock.nowMs() / DAY_MS) + 1) * DAY_MS - 1_000);
    for (let steps = 0; steps < MAX_STEPS && storeDisk.blocks.length === before; steps += 1) {
      if (steps > 1) clock.leapTo(clock.nowMs() + 30_000);
      await clock.advance(1_000);
    }
    await clock.advance(1_000);
  }
}

async function started(gateways, more = {}, pass = (street, intervals) => street.pass(intervals, {})) {
  const street = new MemoryStreet({ gateways, mode: "grid-tied", ...more });
  await street.start();
  await pass(street, 3);
  const faults = async () =>
    (await street.gateway("dep1").agent.status()).health.faults.filter(({ code }) => EARLY.test(code));
  const codes = async () => (await faults()).map(({ severity, code }) => `${severity} ${code}`);
  return { street, faults, codes };
}

test("a street of four is told when one more absent home would stop it, and only then", async () => {
  const { street, faults, codes } = await started(4);
  assert.equal(await codes(), []);

  street.cutPower("dep4");
  await street.pass(4, {});
  assert.equal(await codes(), ["info PEERS_NO_RESERVE"]);
  assert.match((await faults())[0].next, "bring dep4 back online");

  await street.restart("dep4");
  await street.pass(2, {});
  assert.equal(await codes(), []);
});

test("a street of two is not told what it cannot change, whether it runs or has stopped", async () => {
  const { street, codes } = await started(2);
  assert.equal(await codes(), []);

  street.cutPower("dep2");
  await street.clock.advance(60_000);
  assert.equal(await codes(), []);
});

test("a home that is absent for three weeks should be moved out, also after a restart", async () => {
  const { street, faults, codes } = await started(6, { intervalMs: DAY_MS }, passDays);
  street.cutPower("dep6");
  await passDays(street, 19);
  assert.equal(await codes(), [], "five of six voters leave one to spare");

  street.cutPower("dep1");
  await street.restart("dep1");
  await passDays(street, 3);
  assert.equal(await codes(), ["info PEER_LONG_ABSENT"]);
  assert.match((await faults())[0].says, /^dep6 has sent no readings for 2[12] days/);
});

test("a home with a broken meter is not long absent when its gateway is off for a minute", async () => {
  const { street, codes } = await started(3, { intervalMs: DAY_MS }, passDays);
  street.gateway("dep3").consumption.fail("DRIVER_TIMEOUT");
  await passDays(street, 23);

  street.cutPower("dep3");
  await street.clock.advance(60_000);
  assert.equal(await codes(), ["info PEERS_NO_RESERVE"]);
});

test("the status tells a nearly full and a full outbox from one that has just begun to fill", async () => {
  const { street, codes } = await started(2);
  const { pending } = street.gateway("dep1").outboxDisk;
  const codesWith = (readings) => {
    for (let sequence = 1_000; pending.size < readings; sequence += 1)
      pending.set(sequence, { sequence, bytes: new Uint8Array(200) });
    return codes();
  };

  assert.equal(await codesWith(3_071), []);
  assert.equal(await codesWith(3_072), ["warning OUTBOX_FILLING"]);
  assert.equal(await codesWith(4_095), ["error OUTBOX_FULL"]);
  pending.clear();
  assert.equal(await codes(), []);
});

test.run();
