/** Statements of every member over whole chains: they add up to the accounts of the ledger, to the micro-coin. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  type Period,
  type Statement,
  statementOf,
} from "../../../../../../agent/core/ledger/reports/statement.ts";
import { changeOf, statementLines } from "../../../../../../agent/core/ledger/reports/statementLine.ts";
import {
  keysOf,
  openStreetHistory,
  withBlock,
} from "../../../../../../agent/core/ledger/reports/streetHistory.ts";
import type { SettledInterval } from "../../../../../../agent/core/ledger/settlement/settledInterval.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { balanceOf } from "../../../../../../agent/core/market/accounts.ts";
import type { GridMode } from "../../../../../../agent/core/membership/genesis.ts";
import { intervalIndex, microCoins } from "../../../../../../agent/core/units.ts";
import { drawFor } from "../../../../../rigs/sim/draw.ts";
import {
  ChainBuilder,
  type Did,
  FIRST_INTERVAL,
  memberNamed,
  signTransaction,
  testContext,
  testEnrolment,
} from "../../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { propertySeed } from "../../../../../support/runner/propertySeed.ts";

const test = suite("statement");
const seed = propertySeed("statement");
const NAMES = ["dep1", "dep2", "dep3", "dep4"] as const;
const all: Period = { from: intervalIndex(0), to: intervalIndex(1_000_000) };

function streetOf(mode: GridMode, credit = 1_000_000_000n): ChainBuilder {
  const policy = testPolicy(FIRST_INTERVAL, { creditLimit: microCoins(credit) });
  return new ChainBuilder(testContext(4, { mode, policies: [signPolicy(policy)] }));
}

function statement(chain: ChainBuilder, name: string, period: Period = all): Statement {
  const begin = genesisState(chain.context);
  const blocks = chain.blocks.map(({ block }) => block);
  const book = blocks.reduce(withBlock, openStreetHistory(chain.context.genesis, begin));
  const keys = keysOf(book, name);
  const inPeriod = ({ interval }: SettledInterval) => interval >= period.from && interval < period.to;
  return statementOf({
    period,
    found: microCoins(0n),
    lines: blocks.flatMap((block) => statementLines(block, keys)),
    intervals: blocks.flatMap(({ body }) => body.intervals.filter(inPeriod)),
    keys,
  });
}

test("of a worked example shows 200 Wh bought at 0.2 a kWh, with the fee and the seller's fuel", () => {
  const chain = streetOf("islanded");
  chain.settle([{ dep1: [500, 200], dep2: [0, 200], dep3: [0, 0], dep4: [0, 0] }]);
  const bought = statement(chain, "dep2");
  const [only, ...others] = bought.lines;
  assert.is(others.length, 0);
  assert.equal(
    [only?.line.kind, only?.line.received, only?.line.amount, only?.line.fee, only?.balance],
    ["bought", 200n, -40_000n, 600n, -40_600n],
  );
  assert.is(only?.line.counterparty, memberNamed(chain.context, "dep1").id);
  assert.equal(
    [bought.energy.consumed, bought.energy.fromNeighbours, bought.energy.uncovered],
    [200n, 200n, 0n],
  );
  const sold = statement(chain, "dep1");
  assert.equal([sold.lines[0]?.line.kind, sold.lines[0]?.line.given, sold.closing], ["sold", 200n, 40_000n]);
  assert.equal([sold.energy.ownUse, sold.energy.toNeighbours, sold.energy.unsold], [200n, 200n, 100n]);
});

for (const mode of ["islanded", "grid-tied"] as const)
  test(`of every member over 50 intervals add up to the accounts, ${mode}`, () => {
    const draw = drawFor(seed, mode);
    // Some members reach this limit, so that there are residuals of members that may not buy.
    const chain = streetOf(mode, 100_000n);
    const energy = () => draw.integer(0, 900);
    for (let block = 0; block < 25; block += 1) {
      const issue = signTransaction(chain.context, {
        signer: GRID_ADMIN,
        sequence: block + 1,
        content: {
          kind: "issue",
          to: memberNamed(chain.context, NAMES[block % 4] ?? "dep1").id,
          amount: microCoins(BigInt(block * 7 + 1)),
        },
      });
      const did = (): Readonly<Record<string, Did>> =>
        Object.fromEntries(
          NAMES.map((name) => [name, draw.chance(0.05) ? "meter-timeout" : ([energy(), energy()] as const)]),
        );
      const at = chain.state.nextInterval;
      const intervals = [did(), did()].map((one, index) => chain.readings(intervalIndex(at + index), one));
      chain.append(chain.assembleOf(intervals, 0, [issue]));
    }
    const middle = intervalIndex(FIRST_INTERVAL + 20);
    for (const name of NAMES) {
      const whole = statement(chain, name);
      const held = balanceOf(chain.state.money, memberNamed(chain.context, name).id);
      assert.is(whole.closing, held, `${name}, seed ${seed}`);
      assert.is(
        whole.lines.reduce((sum, { line }) => sum + changeOf(line), 0n),
        held,
      );
      const early = statement(chain, name, { ...all, to: middle });
      const late = statement(chain, name, { ...all, from: middle });
      assert.is(early.closing, late.opening);
      assert.is(late.closing, held);
      assert.is(early.lines.length + late.lines.length, whole.lines.length);
      const { consumed, ownUse, fromNeighbours, fromSupplier, fromImbalance, uncovered } = whole.energy;
      assert.is(ownUse + fromNeighbours + fromSupplier + fromImbalance + uncovered, consumed);
      const { generated, toNeighbours, toSupplier, unsold } = whole.energy;
      assert.is(ownUse + toNeighbours + toSupplier + unsold, generated);
      assert.is(mode === "grid-tied" ? uncovered : fromSupplier, 0n);
    }
  });

test("of a household that changed its key covers both keys, and can be requested by either", () => {
  const chain = streetOf("islanded");
  chain.settle([{ dep1: [0, 300], dep2: [300, 0] }]);
  const before = memberNamed(chain.context, "dep1").id;
  const enrolment = testEnrolment("dep1b", undefined, { name: "dep1" });
  const rekey = signTransaction(chain.context, {
    signer: GRID_ADMIN,
    sequence: 1,
    content: { kind: "roster", change: { kind: "rekey", member: before, enrolment } },
  });
  chain.append(chain.assembleOf([[]], 0, [rekey]));
  chain.settle([{}]);
  chain.settle([{}]);
  const after = [...chain.state.roster.added].map(({ body }) => body.name);
  assert.equal(after, ["dep1"]);
  const one = statement(chain, "dep1");
  assert.is(one.closing, -60_900n);
  const held = [...chain.state.money.accounts].filter(([, amount]) => amount === -60_900n);
  assert.is(held.length, 1);
  assert.is(held[0]?.[0] === before, false, "the account went with the key");
  assert.equal(statement(chain, before).closing, one.closing);
});

test.run();
