import { test } from "uvu";
import * as assert from "uvu/assert";
import { readStatement } from "../../../../agent/app/accounts/bank/readStatement.ts";
import { planImport } from "../../../../agent/app/accounts/payments/planImport.ts";
import { readOperatorFile } from "../../../../agent/app/operator/read/readOperatorFile.ts";
import { mapPausably, type Pausable, withoutPauses, withPauses } from "../../../../agent/base/pausable.ts";
import { readRows } from "../../../../agent/input/tableFile.ts";
import {
  camtOf,
  csvOf,
  entryOf,
  listWorkbookOf,
  statementOf,
  TERMS,
  transactionOf,
} from "../../../support/accounts/bankFiles.ts";
import { plainCsv, sdatXml } from "../../../support/accounts/operatorFiles.ts";
import { turnsDuring } from "../../../support/base/loopTurns.ts";

const ROWS = Array.from({ length: 1_000 }, (_, at) => `15;Payer ${at};Rent;${at + 1},00`);

/** Returns the progress that a calculation reports at its pauses, as shares. */
function sharesOf(work: Pausable<unknown>): readonly number[] {
  return [...work].flatMap((step) => (step === undefined ? [] : step[0] / step[1]));
}

test("the event loop turns at each pause, and the progress and the result arrive", async () => {
  const doubled = () => mapPausably([1, 2, 3, 4, 5], (one) => 2 * one, { every: 2, isProgress: true });
  const reports: number[][] = [];
  const run = async () =>
    assert.equal(await withPauses(doubled(), (...told) => reports.push(told)), withoutPauses(doubled()));
  assert.is(await turnsDuring(run), 2);
  assert.equal(reports.join(" "), "2,5 4,5");
});

const BANK_FILES = {
  CSV: () => csvOf(...ROWS),
  CAMT: () => camtOf(ROWS.map((text) => entryOf("1.00", transactionOf(text))).join("")),
  xlsx: () => listWorkbookOf(...csvOf(...ROWS).split("\n")),
};
for (const [format, file] of Object.entries(BANK_FILES))
  test(`reading a bank file of 1,000 rows in ${format} pauses with its progress at least ten times`, () => {
    const reading = readStatement(Buffer.from(file()), { name: "file", currency: "EUR" });
    assert.ok(sharesOf(reading).length >= 10);
  });

test("planning an import pauses with its progress after each hundred rows", () => {
  assert.equal(
    sharesOf(planImport(statementOf(csvOf(...ROWS)), TERMS)),
    [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1],
  );
});

test("a quoted cell may continue beyond a pause, and an unclosed quote is reported with its line", () => {
  const lines = ROWS.slice(0, 300).with(99, 'a;"b').with(100, 'c";d');
  const read = (text: string) => withoutPauses(readRows("t.csv", text, { separator: ";", line: 1 }));
  const rows = read(lines.join("\n"));
  assert.equal(rows[99], { line: 101, values: ["a", "b\nc", "d"] });
  assert.equal([rows.length, rows.at(-1)?.line], [299, 300]);
  assert.throws(
    () => read(lines.with(250, '"e').join("\n")),
    ({ faults }: { faults: readonly { line: number }[] }) => faults[0]?.line === 251,
  );
});

for (const write of [plainCsv, sdatXml])
  test(`the event loop turns while an operator's file from ${write.name} is read`, async () => {
    const values = new Float64Array(20 * 96).fill(1_000);
    const series = [
      { point: `CH${"1".repeat(31)}`, direction: "consumption" as const, metered: values, shared: values },
    ];
    const file = { name: "file", bytes: write({ startMs: Date.UTC(2026, 6), series }) };
    let reports = 0;
    const turns = await turnsDuring(() => readOperatorFile(file, { timeZone: "UTC" }, () => (reports += 1)));
    assert.ok(turns >= 3 && reports >= 3, `${turns} turns and ${reports} reports`);
  });

test.run();
