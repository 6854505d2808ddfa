/** The leaf with the street's totals. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { blockView } from "../../../../../../agent/app/ledger/blockView.ts";
import { blockText } from "../../../../../../agent/cli/ledger/blockText.ts";
import { encodeBlock } from "../../../../../../agent/core/ledger/blocks/block.ts";
import { bodyPaths, bodyRoot, isBound } from "../../../../../../agent/core/ledger/blocks/bodyTree.ts";
import { validateBlock } from "../../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { streetLeaf } from "../../../../../../agent/core/ledger/settlement/streetTotals.ts";
import { rootAlong } from "../../../../../../agent/core/ledger/state/merkle.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { wh } from "../../../../../../agent/core/units.ts";
import { reject } from "../../../../../../agent/core/verdict.ts";
import { ChainBuilder, FIRST_INTERVAL, testContext } from "../../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("street totals");
const policy = testPolicy(FIRST_INTERVAL);
const DID = { dep1: [900, 200], dep2: [0, 400], dep3: [100, 600] } as const;
const chainOf = (edition: number) =>
  new ChainBuilder(
    testContext(4, { mode: "grid-tied", policies: [signPolicy(policy)], contracts: contractsOf(edition) }),
  );

test("are what three households did, while the fourth was silent", () => {
  assert.equal(chainOf(2).assemble([DID]).block.body.intervals[0]?.totals, {
    policyVersion: 1,
    price: policy.prices[0]?.trade,
    measured: 3,
    missing: 1,
    trades: 2,
    generated: 1_000n,
    consumed: 1_200n,
    traded: 700n,
    baseLoad: 200n,
    fedIn: 0n,
    uncovered: 0n,
    unsold: 0n,
    curtailed: 0n,
    orders: 0,
    complied: 0,
    exceeded: 0,
    fuels: [
      ["solar", 700n],
      ["grid-mix", 200n],
    ],
  });
});

test("are shown with the block", () => {
  const chain = chainOf(2);
  const view = blockView(chain.settle([DID]), chain.blocks[0]!.block, (id) => id);
  assert.match(
    blockText(view, false),
    /protocol version 2.*street {3}3 measured: generated 1000, consumed 1200, traded 700 Wh/s,
  );
  assert.match(JSON.stringify(view), '"baseLoadWh":200');
});

test("are not in a block of protocol version 1", () => {
  assert.is(chainOf(1).assemble([DID]).block.body.intervals[0]?.totals, undefined);
});

test("are proven by a path in which all facts of households are one hash", () => {
  const pathsOf = (did: Parameters<ChainBuilder["readings"]>[1]) => {
    const { header, body } = chainOf(2).assemble([did, did, did]).block;
    return body.intervals.map(({ interval, totals }) => {
      const leaf = streetLeaf(interval, totals!);
      const path = bodyPaths({ header, body })(leaf);
      assert.is(rootAlong(leaf, path), header.bodyRoot);
      return path;
    });
  };
  const one = pathsOf(DID);
  const other = pathsOf({ dep4: DID.dep1, dep3: DID.dep2, dep2: DID.dep3 });
  assert.not.equal(one, other);
  assert.equal(
    one.map((path) => path.slice(0, -1)),
    other.map((path) => path.slice(0, -1)),
  );
});

test("make the block invalid when they are omitted or wrong by one watt-hour", () => {
  const chain = chainOf(2);
  const { header, body } = chain.assemble([DID]).block;
  const { totals, ...without } = body.intervals[0]!;
  for (const settled of [without, { ...without, totals: { ...totals!, traded: wh(701n) } }]) {
    const told = { ...body, intervals: [settled] };
    assert.not(isBound({ header, body: told }));
    const block = encodeBlock({ header: { ...header, bodyRoot: bodyRoot(told, header.rules) }, body: told });
    assert.equal(
      validateBlock(chain.context, chain.state, block, null),
      reject("RECOMPUTED_OTHERWISE", "interval 1000: totals"),
    );
  }
});

test.run();
