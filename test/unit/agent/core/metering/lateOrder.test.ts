/** Which late readings a gateway sends for a gap whose earlier part the ledger would drop. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { lateOrder } from "../../../../../agent/core/metering/lateOrder.ts";
import { measuredFrom, memberNamed, testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("core/metering/lateOrder");

const member = memberNamed(testContext(1), "dep1");
const GAP = { from: 10, to: 99, before: { registers: [[500n], [500n]], carry: 0n }, after: null, swaps: [] };

function measured(interval: number, startWh: bigint, carryIn = 0n) {
  return { interval, content: { ...measuredFrom([startWh, startWh], [1, 1]), carryIn } };
}

/** Returns the intervals that are withheld, and the intervals and final register of each catch-up reading. */
function orderOf(waiting) {
  const coverage = { edge: null, gaps: [GAP], swaps: [] };
  const terms = { splitsFrom: 50, awaitingSwap: [], catchUp: null };
  const { withheld, catchUps } = lateOrder(member, coverage, waiting, terms);
  return {
    withheld: withheld.map(({ interval }) => interval),
    catchUps: catchUps.map(({ interval, content }) => ({
      from: content.from,
      to: interval,
      endWh: content.meters[0].end[0],
    })),
  };
}

test("a catch-up reading also covers the readings that begin with a carry", () => {
  assert.equal(orderOf([measured(20, 600n, -3n), measured(21, 601n)]), {
    withheld: [20, 21],
    catchUps: [{ from: 10, to: 20, endWh: 601n }],
  });
});

test("the readings after a catch-up reading are sent with it, up to the next interruption", () => {
  const catchUp = { interval: 20, content: { kind: "spanning", from: 10, meters: [] } };
  const waiting = [measured(20, 600n, -3n), measured(21, 601n), measured(30, 700n), catchUp];
  assert.equal(orderOf(waiting), { withheld: [20, 30], catchUps: [] });
});

test("a reading does not wait for a part in which a register fell", () => {
  assert.equal(orderOf([measured(20, 100n)]), { withheld: [], catchUps: [] });
});

test.run();
