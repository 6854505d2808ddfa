import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DAY_MS } from "../../../agent/core/units.ts";
import { checkTotals } from "../../../agent/history/totals/checkTotals.ts";
import { nextBoundary, QUARTER_HOUR_MS } from "../../../agent/history/totals/nextBoundary.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { randomLedger, TotalsGateway } from "../../support/streets/totalsStreet.ts";

const seed = propertySeed("sameAnswers");
/** Seven minutes divide neither a quarter hour nor a day. */
const STREETS = [
  { intervalMs: 2_000, longestBlock: 96 },
  { intervalMs: 60_000, longestBlock: 4 },
  { intervalMs: 420_000, longestBlock: 40, hasCurrency: true },
  { intervalMs: 900_000, longestBlock: 24 },
  { intervalMs: 3_600_000, longestBlock: 8, hasCurrency: true },
];

/** The clocks of Berlin change on the streets' second day. */
const ZONES = ["UTC", "Europe/Berlin", "Asia/Kathmandu", "America/St_Johns"];

/** The order of the keys may differ, because a block lists its differences last, and the totals by their time. */
const assertSame = (one, other, message) => assert.equal(JSON.parse(one), JSON.parse(other), message);

const test = suite("the daily totals and the blocks");

for (const street of STREETS)
  test(`random periods have the same sums, dues and summaries with intervals of ${street.intervalMs} ms`, () =>
    withTemporaryDirectory(async (data) => {
      const gateway = new TotalsGateway(await randomLedger({ ...street, seed, blocks: 26 }), data);
      const { written } = await gateway.update();
      assert.equal(await checkTotals(gateway.source()), { checked: written, unused: 0 });
      assert.ok(written > 0);
      const first = gateway.ledger.context.genesis.firstInterval;
      const end = gateway.source().nextInterval;
      assert.is((await gateway.sums([first, end])).includes('"saved"'), street.hasCurrency === true);
      const random = seededRandom(seed);
      const edge = () => {
        const any = first - 5 + Math.floor(random() * (end - first + 10));
        return random() < 0.5 ? any : nextBoundary(any, street.intervalMs, QUARTER_HOUR_MS);
      };
      for (const count of [2, 2, 3, 6, 30]) {
        const edges = Array.from({ length: count }, edge).sort((one, other) => one - other);
        assertSame(await gateway.sums(edges), await gateway.withoutTotals().sums(edges), `${edges}`);
        const [from = 0, to = 0] = edges.slice(Math.floor(random() * (count - 1)));
        assert.equal(
          await gateway.dues(from, to),
          await gateway.withoutTotals().dues(from, to),
          `${from}-${to}`,
        );
      }
      // A new key is dep1's own and a neighbour's for dep2. A period shorter than a day would use no totals.
      const day = Math.ceil(DAY_MS / street.intervalMs);
      for (const one of [gateway, new TotalsGateway(gateway.ledger, `${data}/dep2`, "dep2")]) {
        await one.update();
        for (const [at, zone] of ZONES.entries()) {
          const from = at === 0 ? first : Math.min(edge(), edge());
          const asked = [from, Math.max(edge(), from) + day, zone, random() < 0.5 ? "day" : "month"] as const;
          assertSame(await one.summary(...asked), await one.withoutTotals().summary(...asked), `${asked}`);
        }
      }
    }));

test("closed days cost History two blocks in any time zone, and dues only the blocks of their edges", () =>
  withTemporaryDirectory(async (data) => {
    const ledger = await randomLedger({ seed: 1, intervalMs: 900_000, blocks: 80, longestBlock: 24 });
    const gateway = new TotalsGateway(ledger, data);
    await gateway.update();
    const midnight = ledger.context.genesis.firstInterval + 144;
    // UTC+05:45, with days of 23 and 25 hours.
    const edges = [-119, -23, 69, 169, 265].map((offset) => midnight + offset);
    const blocksOf = async (read: () => Promise<unknown>) => {
      gateway.blocksRead = 0;
      await read();
      return gateway.blocksRead;
    };
    // One to check the files, and one to check the state that says which readings are awaited.
    assert.is(await blocksOf(() => gateway.sums(edges)), 2);
    // One to check the files, the new key, at most four at each edge, and the payments of one day.
    const read = await blocksOf(() => gateway.dues(midnight + 169, midnight + 265));
    assert.ok(read <= 12, `${read} blocks`);
    // One for each kind of file, and the first of the open day.
    assert.is(await blocksOf(() => gateway.update()), 3);
  }));

test("dues without totals show a progress bar over the blocks up to the period's end", () =>
  withTemporaryDirectory(async (data) => {
    const ledger = await randomLedger({ seed: 1, intervalMs: 900_000, blocks: 8, longestBlock: 1 });
    const { firstInterval } = ledger.context.genesis;
    const shown: string[] = [];
    const statusLine = { width: () => 80, show: (text: string) => shown.push(text), clear: () => {} };
    const { uptime } = process;
    let seconds = 0;
    process.uptime = () => seconds++;
    await new TotalsGateway(ledger, data)
      .dues(firstInterval + 2, firstInterval + 5, { statusLine })
      .finally(() => Object.assign(process, { uptime }));
    assert.match(shown.at(-1) ?? "", /^Reading \[#+\] 5\/5 blocks/);
  }));

test.run();
