/** The final settlement against a punctual twin, whose ledger alone gives the right amounts. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decode, encode } from "../../../../../../agent/core/codec.ts";
import { differencePostings } from "../../../../../../agent/core/ledger/reports/difference.ts";
import {
  cborDifferences,
  differencesDecoder,
  MAX_DIFFERENCES_BYTES,
} from "../../../../../../agent/core/ledger/reports/differenceCodec.ts";
import { NO_PREFERENCE } from "../../../../../../agent/core/market/bid.ts";
import { FinalBlocks } from "../../../../../../agent/history/finalBlocks.ts";
import { FIRST_INTERVAL, signTransaction } from "../../../../../support/ledger/chainBuilder.ts";
import { byAdmin } from "../../../../../support/ledger/governedChain.ts";
import { LateChain } from "../../../../../support/ledger/lateChain.ts";
import { signPolicy, testPolicy, testStep } from "../../../../../support/ledger/testPolicy.ts";
import { propertySeed } from "../../../../../support/runner/propertySeed.ts";

const test = suite("final settlement: properties");
const seed = propertySeed("finalSettlement");
const HOMES = {
  ann: ["generation", "consumption"],
  ben: ["generation", "grid"],
  cal: ["grid"],
  dee: ["consumption"],
};
const NAMES = Object.keys(HOMES);
const eachHome = (arbitrary) => fc.record(Object.fromEntries(NAMES.map((name) => [name, arbitrary])));
const energy = fc.oneof(fc.constant(0), fc.nat(2_500));

const storyOf = (absences) =>
  fc.record({
    mode: fc.constantFrom("grid-tied", "grid-tied", "islanded"),
    pricing: fc.constantFrom("schedule", "auction"),
    perBlock: fc.constantFrom(1, 3, 100),
    blocks: fc.array(
      fc.record({
        flows: fc.array(eachHome(fc.tuple(energy, energy)), { minLength: 1, maxLength: 3 }),
        absent: eachHome(fc.constantFrom(undefined, ...absences)),
        bid: fc.option(
          fc.record({
            name: fc.constantFrom(...NAMES),
            side: fc.constantFrom("buy", "sell"),
            limit: fc.bigInt(50_000n, 400_000n),
          }),
        ),
        newPrice: fc.option(fc.bigInt(100_000n, 200_000n), { freq: 2 }),
      }),
      { minLength: 3, maxLength: 12 },
    ),
  });

function play({ mode, pricing, perBlock, blocks }, isPunctual) {
  const street = new LateChain(HOMES, [testPolicy(FIRST_INTERVAL, { pricing })], { mode });
  street.perBlock = perBlock;
  const { context } = street.chain;
  let version = 1;
  street.pass([{}]);

  for (const { flows, absent, bid, newPrice } of blocks) {
    const from = street.chain.state.nextInterval + flows.length;
    const transactions = [];
    if (bid !== null) {
      const content = {
        kind: "bid",
        bid: { side: bid.side, limit: bid.limit, cap: 900n, from, to: from + 4, wish: NO_PREFERENCE },
      };
      transactions.push(
        signTransaction(context, {
          signer: street.idOf(bid.name),
          sequence: (street.chain.state.sequences.get(street.idOf(bid.name)) ?? 0) + 1,
          content,
        }),
      );
    }
    if (newPrice !== null) {
      const prices = [testStep(from + 3, { trade: newPrice, supplierSells: 2n * newPrice })];
      const signed = signPolicy(testPolicy(from + 3, { version: ++version, pricing, prices }));
      const sequence = (street.chain.state.sequences.get("grid-admin") ?? 0) + 1;
      transactions.push(byAdmin(context, sequence, { kind: "policy", signed }));
    }
    transactions.sort((one, other) => (one.transaction.signer < other.transaction.signer ? -1 : 1));
    street.pass(flows, isPunctual ? {} : absent, transactions);
  }

  while (street.hasWaiting) street.pass([{}]);
  return street;
}

const sum = (amounts) => amounts.reduce((total, amount) => total + amount, 0n);

test("after network outages every account has the twin's balance, in whatever order and blocks the readings arrive", async () => {
  const stories = storyOf(["offline", "offline"]).filter(({ mode }) => mode === "grid-tied");
  await fc.assert(
    fc.property(stories, async (story) => {
      assert.equal(await play(story, false).finalBalances(), play(story, true).ledgerBalances());
    }),
    { seed, numRuns: 12 },
  );
});

test("a punctual street has no difference", async () => {
  await fc.assert(
    fc.property(storyOf(["offline"]), async (story) => {
      assert.ok((await play(story, true).finalBlocks()).every(({ final }) => final === undefined));
    }),
    { seed, numRuns: 2 },
  );
});

test("each block's differences add up to zero, account for its late energy, and are the same from every replay", async () => {
  await fc.assert(
    fc.property(storyOf(["offline", "off", "off", "unread"]), async (story) => {
      const street = play(story, false);
      for (const { final, ...block } of await street.finalBlocks()) {
        if (final === undefined) continue;
        const { header, body } = block;
        const { differences, positions } = final;

        const trades = differences.filter(({ kind }) => kind === "bought" || kind === "sold");
        assert.is(sum(trades.map(({ received, given }) => received - given)), 0n);
        assert.is(sum(differences.flatMap(differencePostings).map(({ amount }) => amount)), 0n);
        assert.ok(differences.every(({ booked }) => header.from <= booked && booked <= header.to));

        // What leaves the corrections is placed in intervals.
        const corrections = differences.filter(({ kind }) => kind === "correction");
        assert.is(
          sum(corrections.map(({ given, received }) => received - given)),
          sum(positions.map((one) => one.generated - one.consumed)),
        );

        const adjustments = body.intervals.flatMap((interval) => interval.adjustments ?? []);
        const late = new Set(
          [...body.late.map(({ correction }) => correction), ...adjustments].map(({ member }) => member),
        );
        assert.ok(
          differences.every(({ member, cause }) => late.has(member) || cause === "neighbour-reading"),
        );

        // A gateway that has only this block as its newest, and has computed nothing before, agrees.
        const source = street.source();
        const upToHere = { ...source, block: async (at) => (at <= header.height ? source.block(at) : null) };
        assert.equal((await new FinalBlocks(street.chain.context).complete(block, upToHere)).final, final);

        const stored = decode(
          encode(cborDifferences(final)),
          differencesDecoder(header.height),
          MAX_DIFFERENCES_BYTES,
        );
        assert.equal(stored.value, final);
      }
    }),
    { seed, numRuns: 12 },
  );
});

test.run();
