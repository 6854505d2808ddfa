/** The limits of large bank files, and the pauses in which the process answers other requests. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { readCamt } from "../../../../../../agent/app/accounts/bank/camt.ts";
import { readMt940 } from "../../../../../../agent/app/accounts/bank/mt940.ts";
import { readStatement } from "../../../../../../agent/app/accounts/bank/readStatement.ts";
import { checkRowCount, joinSections } from "../../../../../../agent/app/accounts/bank/sections.ts";
import { EMPTY_ROW } from "../../../../../../agent/app/accounts/bank/statement.ts";
import { withoutPauses } from "../../../../../../agent/base/pausable.ts";
import { camtOf, csvOf, entryOf, statementOf, zipOf } from "../../../../../support/accounts/bankFiles.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const mt940Of = (lines) => `:20:X\n:60F:C261215EUR0,\n${lines}:62F:C261215EUR0,\n`;
const progressOf = (file) =>
  [...readStatement(Buffer.from(file), { name: "file", currency: "EUR" })].filter(Boolean);
const sectionOf = (rows) => ({ format: "mt940", ownAccount: "", opening: null, closing: null, rows });

async function hasTooManyRows(work) {
  const { detail } = await failsWith(() => withoutPauses(work), "BANK_FILE_INVALID");
  assert.equal(detail, { why: "file has more than 100000 rows", fix: "export a shorter period" });
}

test("the statements of a file may have 100,000 rows together", async () => {
  assert.not.throws(() => checkRowCount("file", 100_000));
  await hasTooManyRows(
    joinSections("file", [sectionOf(Array(100_000).fill(EMPTY_ROW)), sectionOf([EMPTY_ROW])]),
  );
});

test("CAMT is refused as soon as its entries and its empty statements are too many", () => {
  const start = `<Document>${"<Stmt/>".repeat(99_999)}<Stmt>${entryOf("5", "").repeat(2)}`;
  return hasTooManyRows(readCamt("file", Buffer.from(start), "utf-8"));
});

test("MT940 may have many more fields than rows", () => {
  assert.is(withoutPauses(readMt940("file", mt940Of(":NS:\n".repeat(20_000)))).length, 1);
});

test("a file larger than 64 MiB is refused before it is read", async () => {
  const work = readStatement(new Uint8Array(64 * 1_048_576 + 1), { name: "file" });
  const { detail } = await failsWith(() => work.next(), "BANK_FILE_INVALID");
  assert.match(detail.why, "larger than 67108864 bytes");
});

test("a refusal without advice of its own keeps the general advice", async () => {
  const { detail } = await failsWith(() => withoutPauses(joinSections("file", [])), "BANK_FILE_INVALID");
  assert.equal(detail, { why: "file holds no statement" });
});

test("an amount of 48 characters is read whole", () => {
  assert.is(statementOf(csvOf(`15;;a;${"50".padStart(48, "0")}`)).rows[0].amount, 50_000_000n);
});

test("progress counts the rows of a table, and the files of an archive", () => {
  assert.equal(progressOf(csvOf(...Array(150).fill("15;;a;5"))), [[100, 150]]);
  assert.equal(progressOf(zipOf({ a: camtOf(""), b: camtOf("") })), [
    [1, 2],
    [2, 2],
  ]);
});

test("reading pauses after each statement, and now and then within a long one", () => {
  const pausesIn = (text) => [...readMt940("file", text)].length;
  assert.ok(pausesIn(mt940Of("").repeat(5)) >= 5);
  const pauses = pausesIn(mt940Of("\n".repeat(5_000)));
  assert.ok(pauses >= 5 && pauses <= 50, `${pauses} pauses`);
  assert.ok([...joinSections("file", Array(5).fill(sectionOf([])))].length >= 5);
});

test.run();
