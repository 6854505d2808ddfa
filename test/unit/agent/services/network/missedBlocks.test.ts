/** When blocks without a gateway's readings make it try another route. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../../../agent/core/units.ts";
import { missedBlocks } from "../../../../../agent/services/network/missedBlocks.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { memberNamed, testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("missed blocks");
const self = memberNamed(testContext(3), "dep1").id;

/**
 * Returns how many other routes were tried, and whether the status reports it.
 * @param blocks "+" for a block with the gateway's reading, "-" for one without
 */
function after(blocks: string, { interval = 99, pending = [{ sequence: 1, bytes: new Uint8Array() }] } = {}) {
  let ways = 0;
  const transport = { addRoute: () => void ways++ };
  const clock = { nowMs: () => unixMs(100_500) };
  const late = missedBlocks(
    { self, transport, clock, outbox: { pending: () => pending }, logger: eventLog() },
    1_000,
  );
  for (const block of blocks)
    late.note([{ interval, readings: block === "+" ? [{ reading: { member: self } }] : [] }]);
  return [ways, late.areLate()];
}

test("tries another route after every second consecutive block without its readings", () => {
  assert.equal(after("-+-"), [0, false]);
  assert.equal(after("---"), [1, true]);
  assert.equal(after("----+"), [2, false]);
});

test("does not blame a route for old blocks, or for readings that were never made", () => {
  assert.equal(after("--", { interval: 98 }), [0, false]);
  assert.equal(after("--", { pending: [] }), [0, false]);
});

test.run();
