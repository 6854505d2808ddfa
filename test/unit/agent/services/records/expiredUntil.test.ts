import { suite } from "uvu";
import * as assert from "uvu/assert";
import { expiredUntil, type RecordsContext } from "../../../../../agent/services/records/recordsContext.ts";

const test = suite("the expiry of records");
const DAY_MS = 86_400_000;

/** Returns the day before which records have expired. All days count from 1970. */
function expiredBefore(ledgerDay: number, clockDay: number): number {
  const ground = {
    ledger: { next: { genesis: { intervalMs: DAY_MS } }, state: { nextInterval: ledgerDay } },
    clock: { nowMs: () => clockDay * DAY_MS },
  };
  return (expiredUntil(ground as unknown as RecordsContext) * 1_000) / DAY_MS;
}

test("is 400 days behind the ledger or the clock, whichever is earlier", () => {
  assert.equal([expiredBefore(1_000, 1_730), expiredBefore(1_730, 1_000)], [600, 600]);
});

test.run();
