/** The cumulative money for Home Assistant, which must never jump. */
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MoneyCounter } from "../../../../../agent/adapters/homeAssistant/moneyCounter.ts";
import type { StatusView } from "../../../../../agent/api/status.ts";
import { encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import { SECTIONS } from "../../../../../agent/core/ledger/reports/lineRef.ts";
import type { StoredBlock } from "../../../../../agent/ports/ledgerStore.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { statusAt, TARIFF } from "../../../../support/fakes/fakeAgentView.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../../support/ledger/testTariff.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const where = { microgridId: testPolicy(FIRST_INTERVAL).microgridId, earliest: FIRST_INTERVAL };
const policies = [signPolicy(euroPolicy({ supplierPaidBy: "homes" }, where))];
const street = await new MeteredStreet({ a: ["generation"], b: ["consumption"] }, { policies }).start();
// In turn, b buys 100 Wh from a and 200 Wh from the supplier, and a sells 100 Wh to b and 200 Wh to the supplier.
for (const [a, b] of [
  [100, 300],
  [300, 100],
  [100, 300],
  [300, 100],
] as const)
  await street.pass(1, { a: [a], b: [b] });

const test = suite("the money counter");

test("cost and compensation include the home's own supplier, at 0.20, 0.32 and 0.08 a kWh", () =>
  withTemporaryDirectory(async (directory) => {
    const seller = counterOf(directory, "a");
    const buyer = counterOf(directory, "b");
    assert.equal(
      [await seller(0), await buyer(0)],
      [
        [0n, 0n, 0n, 0],
        [0n, 0n, 0n, 0],
      ],
    );
    assert.equal(await seller(2), [0n, 56_000n, 24_000n, 0]);
    assert.equal(await buyer(2), [104_000n, 0n, 24_000n, 0]);
    await Promise.all([seller.stop(), buyer.stop()]);
    assert.match(await readFile(join(directory, "a"), "utf8"), '"importedWh":"0","exportedWh":"400"');
    assert.match(await readFile(join(directory, "b"), "utf8"), '"importedWh":"400","exportedWh":"0"');
  }));

test("a difference of the final settlement changes the total of its kind, also downwards", () =>
  withTemporaryDirectory(async (directory) => {
    const ref = { section: SECTIONS.difference };
    const line = { ref, member: street.home("b").member.id, given: 0n, fee: 0n, carbon: 0n };
    const differences = [
      { ...line, kind: "bought", received: 50n, amount: -10_000n },
      { ...line, kind: "supplier-bought", received: -50n, amount: 0n, direct: 16_000n },
    ];
    const complete = async (block) => {
      const booked = block.header.from;
      return { ...block, final: { differences: differences.map((one) => ({ ...one, booked })) } };
    };
    const buyer = counterOf(directory, "b", street, complete);
    await buyer(0);
    assert.equal((await buyer(1))?.slice(0, 2), [84_000n + 10_000n - 16_000n, 0n]);
    await buyer.stop();
    assert.match(await readFile(join(directory, "b"), "utf8"), '"importedWh":"300","exportedWh":"0"');
  }));

for (const [sharing, totals] of [
  ["registered", [88_000n, 0n, 8_000n, 0]],
  ["unregistered", [96_000n, 0n, 0n, 0]],
] as const)
  test(`100 Wh from a neighbour and 200 Wh from the grid cost ${totals[0]} if the street is ${sharing}`, () =>
    withTemporaryDirectory(async (directory) => {
      const policies = [signPolicy(euroPolicy({ sharing, networkCharge: "0.04" }, where))];
      const other = await new MeteredStreet({ a: ["generation"], b: ["consumption"] }, { policies }).start();
      await other.pass(1, { a: [100], b: [300] });
      const buyer = counterOf(directory, "b", other);
      await buyer(0);
      assert.equal(await buyer(1), totals);
    }));

test("a restart, pruning and a ledger that is downloaded again leave the totals as they were", () =>
  withTemporaryDirectory(async (directory) => {
    await counterOf(directory)(0);
    const first = counterOf(directory);
    const totals = await first(2);
    await first.stop();
    assert.equal(await counterOf(directory)(2, { base: 2 }), totals);
    const again = counterOf(directory);
    assert.equal([await again(1), await again(2)], [totals, totals]);
    assert.equal(await again(4, { base: 3 }), [208_000n, 0n, 48_000n, 0]);
  }));

test("a damaged file or a new currency starts a new count, without the intervals that are already over", () =>
  withTemporaryDirectory(async (directory) => {
    await writeFile(join(directory, "b"), '{"height":');
    const counter = counterOf(directory);
    assert.is(await counter(1, { clock: "unsynchronised" }), null);
    assert.equal(await counter(1, { after: 3 }), [0n, 0n, 0n, 3]);
    assert.equal(await counter(4), [20_000n, 0n, 12_000n, 3]);
    assert.equal(await counter(4, { currency: "CHF" }), [0n, 0n, 0n, 4]);
    assert.is(await counter(4, { currency: null }), null);
  }));

test("totals that could not be stored are not reported, and are counted once later", () =>
  withTemporaryDirectory(async (directory) => {
    const first = counterOf(directory);
    await first(0);
    await first.stop();
    const counter = counterOf(directory);
    await mkdir(join(directory, "b.new"));
    assert.is(await counter(2).catch(() => "failed"), "failed");
    await rm(join(directory, "b.new"), { recursive: true });
    assert.equal(await counter(2), [104_000n, 0n, 24_000n, 0]);
  }));

test("blocks are counted without a write, and are counted again after a power cut", () =>
  withTemporaryDirectory(async (directory) => {
    const counter = counterOf(directory);
    await counter(0);
    const stored = await readFile(join(directory, "b"), "utf8");
    await counter(1);
    const totals = await counter(3);
    assert.is(await readFile(join(directory, "b"), "utf8"), stored);
    assert.equal(await counterOf(directory)(3), totals);
  }));

test("the file is never a whole update behind", () =>
  withTemporaryDirectory(async (directory) => {
    const counter = counterOf(directory);
    const heightAfter = async (height: number) => {
      await counter(height);
      return JSON.parse(await readFile(join(directory, "b"), "utf8")).height;
    };
    assert.equal([await heightAfter(0), await heightAfter(95), await heightAfter(96)], [0, 0, 96]);
  }));

test("after a power cut, lower totals are never reported as part of the same count", () =>
  withTemporaryDirectory(async (directory) => {
    const counter = counterOf(directory);
    await counter(0);
    const totals = await counter(3);
    const downloading = counterOf(directory);
    assert.is(await downloading(1, { behindBy: 2 }), null);
    await downloading.stop();
    assert.equal(await counterOf(directory)(3), totals);
    assert.equal(await counterOf(directory)(4, { base: 3 }), [0n, 0n, 0n, 4]);
  }));

test.run();

type Situation = {
  base?: number;
  behindBy?: number;
  after?: number;
  clock?: StatusView["clock"];
  currency?: string | null;
};

/** Starts a counter. Its updates return the three totals, and after how many intervals the count began. */
function counterOf(directory: string, name = "b", source = street, complete = async (one) => one) {
  let pruned = 0;
  const block = async (at: number) =>
    at < pruned || at > source.blocks.length
      ? null
      : ({ block: encodeBlock(source.blocks[at - 1]!) } as StoredBlock);
  const counter = new MoneyCounter(join(directory, name), source.home(name).member.id, { block, complete });
  const update = async (height: number, situation: Situation = {}) => {
    const { base = 0, behindBy = 0, after = height, clock = "synchronised", currency = "EUR" } = situation;
    pruned = base;
    const now = new Date((FIRST_INTERVAL + after) * TARIFF.intervalMs).toISOString();
    const usual = statusAt(height);
    const status = {
      ...usual,
      now,
      clock,
      ledger: { ...usual.ledger, base },
      sync: { ...usual.sync, behindBy },
    };
    const totals = await counter.update(status, { ...TARIFF, currency });
    const began = Date.parse(totals?.since ?? "") / TARIFF.intervalMs - FIRST_INTERVAL;
    return totals && [totals.cost, totals.compensation, totals.saved, began];
  };
  return Object.assign(update, { stop: () => counter.stop() });
}
