import { suite } from "uvu";
import * as assert from "uvu/assert";
import { csvText } from "../../../../../../agent/core/ledger/reports/csv.ts";

const test = suite("CSV");

test("never lets a text start a formula, and keeps the minus sign of a number", () => {
  assert.is(csvText([["=1+1", " -2", "a;@b", -3n, { coins: -5n }]]), `'=1+1,' -2,"a;@b",-3,-0.000005\r\n`);
});

test("quotes fields that contain the separator, and uses the decimal comma only in numbers", () => {
  assert.is(
    csvText([["a;b", 'c"d', "1.5", 1.5, { coins: "1300000" }]], ";"),
    '"a;b";"c""d";1.5;1,5;1,300000\r\n',
  );
});

test("a line break in a cell cannot begin a row with a formula", () => {
  assert.is(csvText([["a\n=1", "b\r=2"]]), '"a\n=1","b\r=2"\r\n');
});

test.run();
