/** Rows of a bank's table that do not say for certain which way the money went. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { csvOf, outcomes, paid, referenceOf, refusalOf } from "../../../../../support/accounts/bankFiles.ts";

const test = suite("unclear rows of a statement");

test("a payer's row with both a credit and a debit refuses the file", () => {
  const file = `Buchungstag;Verwendungszweck;Haben;Soll\n15.12.2026;${referenceOf("0005")};47,11;3,00`;
  assert.match(refusalOf(file), /^TABLE_INVALID: .*has both a credit and a debit/);
});

test("money that only its text calls a returned payout is a question", () => {
  const earlier = [{ ...paid("0006", 10, -12.3), kind: "refund" }];
  const file = csvOf(`15;;Retoure ${referenceOf("0006")};12,30`);
  assert.equal(outcomes(file, { earlier }), ["question money-returned 0006"]);
});

test.run();
