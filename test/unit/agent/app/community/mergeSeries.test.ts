/** Which values of a grid operator's file replace the stored ones. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { cancelled, merged } from "../../../../../agent/app/community/mergeSeries.ts";
import { OperatorValues } from "../../../../../agent/app/community/operatorValues.ts";
import { QUALITIES } from "../../../../../agent/app/operator/operatorFile.ts";

const test = suite("app/community/mergeSeries");
const SPAN = { from: 0, to: 30 };
const SERIES = { point: "AT1", direction: "consumption" } as const;
const PROVISIONAL = { quality: QUALITIES.indexOf("provisional") };

const amount = (milliWh, more = {}) => ({ from: 10, to: 11, milliWh, quality: 0, createdMs: null, ...more });

function valuesOf(...stored) {
  const values = new OperatorValues();
  const amounts = stored.map(({ from, to, milliWh, quality, createdMs }) => [
    from,
    to,
    milliWh,
    quality,
    createdMs,
  ]);
  values.apply([{ ...SERIES, amounts }], 1);
  return values;
}

/** Names the lists that a merge has filled. */
function outcome(stored, amounts, isForced = false) {
  const merge = merged({ name: "file" }, { ...SERIES, span: SPAN, amounts }, valuesOf(...stored), isForced);
  assert.is(merge.amounts.length, merge.added.length + merge.replacing.length);
  return ["added", "replacing", "kept", "confirmed"].filter((list) => merge[list].length > 0).join();
}

test("a value replaces the stored one, unless that is newer or final", () => {
  const at = (createdMs) => ({ createdMs });
  for (const [stored, given, expected, ifForced = expected] of [
    [amount(5), amount(6), "replacing"],
    [amount(5), amount(5), "confirmed"],
    [amount(5, at(2)), amount(6), "replacing"],
    [amount(5, at(2)), amount(6, at(2)), "replacing"],
    [amount(5, at(2)), amount(5, at(3)), "replacing"],
    [amount(5, at(2)), amount(6, at(1)), "kept", "replacing"],
    [amount(5, at(2)), amount(5, at(1)), "", "replacing"],
    [amount(5), amount(6, PROVISIONAL), "kept", "replacing"],
    [amount(5, PROVISIONAL), amount(6, PROVISIONAL), "replacing"],
    [amount(5, PROVISIONAL), amount(5), "replacing"],
    [amount(5), amount(5, { from: 9 }), "replacing"],
    [amount(5), amount(5, { to: 12 }), "replacing"],
    [amount(5, { from: 9, to: 10 }), amount(5), "added"],
    [amount(null, at(2)), amount(5, at(1)), "kept", "added"],
    [amount(null, at(2)), amount(5, at(3)), "added"],
  ])
    assert.equal(
      [false, true].map((isForced) => outcome([stored], [given], isForced)),
      [expected, ifForced],
      JSON.stringify([stored, given]),
    );
});

test("a file without a date confirms a value with the date that it has", () => {
  const values = valuesOf(amount(5, { createdMs: 7 }));
  assert.equal(merged({}, { ...SERIES, span: SPAN, amounts: [amount(5)] }, values, false).confirmed, [
    [10, 11, 5, 0, 7],
  ]);
});

test("a total is replaced only as a whole", () => {
  const total = [amount(9, { to: 12 })];
  assert.is(outcome(total, [amount(4), amount(5, { from: 11, to: 12 })]), "replacing");
  assert.throws(
    () => outcome(total, [amount(4)]),
    ({ code }) => code === "COMMUNITY_INCOMPLETE",
  );
});

test("a cancellation leaves a value that the operator has stated later, and withdraws the other days", () => {
  const values = valuesOf(amount(5_000, { createdMs: 300 }));
  const days = { ...SERIES, span: { from: 10, to: 12 }, amounts: [], incomplete: [] };
  const withdrawn = (createdMs, isForced) =>
    cancelled({ name: "cancellation", createdMs }, days, values, isForced).amounts;
  assert.equal(withdrawn(200, false), [[11, 12, null, 0, 200]]);
  assert.equal(
    [withdrawn(200, true)[0], withdrawn(400, false)[0]],
    [
      [10, 11, null, 0, 200],
      [10, 11, null, 0, 400],
    ],
  );
});

test("a cancellation no longer counts for a day that has a value again", () => {
  assert.is(outcome([amount(null, { createdMs: 2 }), amount(5)], [amount(6, { createdMs: 1 })]), "replacing");
});

test.run();
