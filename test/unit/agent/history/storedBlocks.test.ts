/** Finding a block by time. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { firstBlockReaching } from "../../../../agent/history/storedBlocks.ts";

const test = suite("block search");
const LOW = 10;
const FIRST_INTERVAL = 1_000;

/** Returns a ledger whose blocks, from height LOW on, settle the given numbers of intervals. */
function ledgerOf(lengths: readonly number[]) {
  let next = FIRST_INTERVAL;
  const ranges = lengths.map((length) => {
    next += length;
    return { from: next - length, to: next - 1 };
  });
  const find = async (interval: number) => {
    let reads = 0;
    const at = await firstBlockReaching(
      interval,
      { low: LOW, high: LOW + ranges.length - 1 },
      async (probed) => {
        reads += 1;
        return ranges[probed - LOW]!;
      },
    );
    return { at, reads };
  };
  return { ranges, end: next, find };
}

test("finds the block of every interval, also before the first and after the last", async () => {
  const mixed = Array.from({ length: 200 }, (_, at) => 1 + ((at * at) % 7));
  for (const lengths of [[], [1], [96], [1, 96, 1], [96, 96, 1, 1, 1, 5], mixed]) {
    const { ranges, end, find } = ledgerOf(lengths);
    for (let interval = FIRST_INTERVAL - 3; interval < end + 3; interval++) {
      const { at, reads } = await find(interval);
      assert.is(at, LOW + ranges.filter(({ to }) => to < interval).length);
      assert.ok(reads <= 4 + 2 * Math.log2(lengths.length + 1), `${reads} headers for ${interval}`);
    }
  }
});

test("reads two headers of a year without an outage, and three across one", async () => {
  const year = Array.from({ length: 35_040 }, () => 1);
  assert.equal(await ledgerOf(year).find(FIRST_INTERVAL + 900), { at: LOW + 900, reads: 2 });
  assert.equal(await ledgerOf(year.with(20_000, 96)).find(FIRST_INTERVAL + 900), { at: LOW + 900, reads: 3 });
});

test.run();
