/** The records of the SEPA files that were created. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  readBatch,
  readBatches,
  readNamedBatch,
  recordedOrders,
  summaryOf,
  withCancelled,
} from "../../../../../../agent/app/accounts/sepa/batchFiles.ts";
import { batchOf, debitOf, storeBatches } from "../../../../../support/accounts/sepaBatches.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const FIRST = batchOf(1, [debitOf("0001", 900)]);
const SECOND = batchOf(2, [
  debitOf("0001", 100, { date: "2027-02-17" }),
  debitOf("0002", 20, { isCancelled: true }),
  debitOf("0003", 3),
]);

test("the batches are read back as they were recorded, oldest first", () =>
  withTemporaryDirectory(async (directory) => {
    assert.equal(await readBatches(directory), []);
    storeBatches(directory, SECOND, FIRST);
    assert.equal(await readBatches(directory), [FIRST, SECOND]);
  }));

test("a record that is edited, cut short, copied from another number or missing is refused", () =>
  withTemporaryDirectory(async (directory) => {
    storeBatches(directory, FIRST, SECOND);
    const path = (number) => join(directory, `accounts/sepa/${number}.json`);
    const [first, second] = [1, 2].map((number) => readFileSync(path(number), "utf8"));
    for (const text of [first.replace('"cents":900', '"cents":901'), first.slice(0, 50), second]) {
      writeFileSync(path(1), text);
      const { detail } = await failsWith(() => readBatch(directory, 1), "SEPA_RECORD_DAMAGED");
      assert.match(detail.why, "1.json is missing or damaged");
    }
    rmSync(path(1));
    await failsWith(() => readBatches(directory), "SEPA_RECORD_DAMAGED");
  }));

test("a batch is found by its number or by its whole message id", () =>
  withTemporaryDirectory(async (directory) => {
    storeBatches(directory, FIRST, SECOND);
    assert.equal(await readNamedBatch(directory, "1"), FIRST);
    assert.equal(await readNamedBatch(directory, SECOND.id), SECOND);
    for (const name of ["0", "3", "last", "DEBITS-2"]) {
      const { detail } = await failsWith(() => readNamedBatch(directory, name), "SEPA_FILE_UNKNOWN");
      assert.match(detail.why, `no SEPA file ${name}`);
    }
  }));

test("a summary has the day of the first order, and does not count cancelled orders", () => {
  const { orders, ...head } = SECOND;
  const batch = { ...head, date: "2027-02-17", count: 2, cents: 103, isLost: false };
  assert.equal(summaryOf(SECOND), batch);
  assert.equal(recordedOrders(SECOND)[1], { ...orders[1], batch });
  assert.equal(summaryOf(batchOf(2, [])), { ...head, date: "2027-02-03", count: 0, cents: 0, isLost: true });
});

test("a cancellation applies to the named accounts, or to all if none is named", async () => {
  const cancelled = (...accounts) => withCancelled(SECOND, accounts).orders.map((one) => one.isCancelled);
  assert.equal(cancelled("0003"), [false, true, true]);
  assert.equal(cancelled(), [true, true, true]);
  const { detail } = await failsWith(() => cancelled("0001", "0004"), "SEPA_FILE_UNKNOWN");
  assert.match(detail.why, "file 2 has no order for account 0004");
});

test.run();
