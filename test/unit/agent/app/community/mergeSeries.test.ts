/** What a grid operator's cancellation does to the stored values. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { cancelled } from "../../../../../agent/app/community/mergeSeries.ts";
import { OperatorValues } from "../../../../../agent/app/community/operatorValues.ts";

const test = suite("app/community/mergeSeries");
const SERIES = { point: "AT1", direction: "consumption" } as const;

test("a cancellation leaves a value that the operator has stated later, and withdraws the other days", () => {
  const values = new OperatorValues();
  values.apply([{ ...SERIES, amounts: [[10, 11, 5_000, 0, 300]] }], 1);
  const days = { ...SERIES, span: { from: 10, to: 12 }, amounts: [], incomplete: [] };
  const { amounts } = cancelled({ name: "cancellation", createdMs: 200 }, days, values, false);
  assert.equal(amounts, [[11, 12, null, 0, 200]]);
});

test.run();
