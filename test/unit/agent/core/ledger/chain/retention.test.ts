/** How long a disk lasts. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { yearsLeft } from "../../../../../../agent/core/ledger/chain/retention.ts";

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

test.run();
