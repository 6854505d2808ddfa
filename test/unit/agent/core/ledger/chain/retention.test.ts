/** How long blocks are kept, and how long a disk lasts. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { keptDaysAt, yearsLeft } from "../../../../../../agent/core/ledger/chain/retention.ts";
import { newStreetSeed } from "../../../../../../agent/core/membership/keepDays.ts";

const HOUR_MS = 3_600_000;
/** Blocks grow by one megabyte a day for another 365 days. Statements grow by a tenth of that. */
const ROOM = { keptDays: 400, ledger: { bytes: 35e6, days: 35 }, statements: { bytes: 1e6, days: 10 } };

const test = suite("years left");

test("blocks fill the disk until their retention period is reached, and then only statements do", () => {
  const years = [-1, 182.5e6, 365e6, 730e6].map((spareBytes) => yearsLeft({ ...ROOM, spareBytes }, HOUR_MS));
  assert.equal(years, [0, 0.5, 1, 11]);
});

test("are unknown in the first day", () => {
  assert.is(yearsLeft({ ...ROOM, spareBytes: 1e9, ledger: { bytes: 1e5, days: 0.9 } }, HOUR_MS), null);
});

test("a street whose policy names no retention keeps 60 days if it is new, and otherwise 400", () => {
  const random = new Uint8Array(32).fill(7);
  const naming = (keepDays?: number) => [{ policy: { from: 0, to: 9, version: 1, keepDays } }];
  const kept = (seed: Uint8Array) =>
    [[], naming(), naming(90)].map((policies) =>
      keptDaysAt({ policies, nextInterval: 1 } as never, { context: { genesis: { seed } } } as never),
    );

  assert.equal(kept(newStreetSeed(random, [])), [60, 60, 90]);
  assert.equal(kept(newStreetSeed(random, naming(60))), [60, 60, 90]);
  assert.equal(kept(newStreetSeed(random, naming(400))), [400, 400, 90]);
  assert.equal(kept(random), [400, 400, 90], "an existing street");
  assert.is(Buffer.from(newStreetSeed(random, [])).toString("hex"), `6b65657020363064${"07".repeat(24)}`);
});

test.run();
