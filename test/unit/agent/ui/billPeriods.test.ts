/** Tests which periods the Bills screen proposes. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { billableMonths, billableParts } from "../../../../agent/ui/accounts/screens/billPeriods.ts";

const days = (from: string, to: string) => ({ from: `2027-${from}`, to: `2027-${to}` });

test("a street that was always billable is offered its whole months, newest first", () => {
  const months = billableMonths({ settled: days("01-04", "03-10") });
  assert.equal(months, [days("02-01", "03-01"), days("01-01", "02-01")]);
});

test("no proposal contains a day on which the street was a community", () => {
  const unbillable = [days("01-04", "02-06"), days("02-20", "02-22")];
  const accounts = { settled: days("01-04", "03-10"), unbillable };
  assert.equal(billableMonths(accounts), [days("02-22", "03-01"), days("02-06", "02-20")]);
  assert.equal(billableParts(accounts.settled, accounts)[0], days("02-22", "03-10"));
});

test("nothing is proposed before a whole day can be billed", () => {
  for (const accounts of [
    { settled: days("01-04", "01-04") },
    { settled: days("01-04", "01-05"), unbillable: [days("01-04", "01-05")] },
    { settled: days("01-04", "01-09"), unbillable: [days("01-04", "01-10")] },
  ])
    assert.equal(billableParts(accounts.settled, accounts), []);
});

test.run();
