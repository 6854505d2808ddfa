import { test } from "uvu";
import * as assert from "uvu/assert";
import { rowVerdict } from "../../../../agent/ui/site/rowVerdict.ts";

const PASSED = { signed: true, row: true, price: true, gap: true, solar: true };

test("a row is verified if all of its checks have passed, even if it has no shares", () => {
  assert.is(rowVerdict(PASSED), "proven");
  assert.is(rowVerdict({ signed: true, row: true, price: true }), "proven");
});

for (const name of Object.keys(PASSED))
  test(`a row is not verified if the check "${name}" fails or is skipped`, () => {
    assert.is(rowVerdict({ ...PASSED, [name]: false }), name === "solar" ? "partly" : "refused");
    assert.is(rowVerdict({ ...PASSED, [name]: null }), "partly");
  });

test.run();
