/** Tests which periods the Bills screen proposes. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  billableMonths,
  billableParts,
  billablePeriods,
  firstPeriod,
  lacksBill,
} from "../../../../agent/ui/accounts/screens/billPeriods.ts";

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

test("the first run of a street or a site is proposed from the first billable day", () => {
  const proposed = (more) => firstPeriod({ kind: "site", settled: days("01-04", "04-10"), ...more });
  assert.equal(proposed({}), days("01-04", "04-01"));
  assert.equal(proposed({ kind: "street", unbillable: [days("01-20", "02-06")] }), days("02-06", "04-01"));
  for (const more of [
    { kind: "community" },
    { settled: days("03-04", "04-10") },
    { settled: days("04-04", "04-10") },
    { firstBilledDay: "2027-01-04" },
  ])
    assert.is(proposed(more), undefined, JSON.stringify(more));
});

test("months that share a bill are offered as one period, which contains the whole bill", () => {
  const offered = (...billedAcrossMonths) =>
    billablePeriods({ settled: days("01-04", "04-10"), billedAcrossMonths });
  assert.equal(offered(), [days("03-01", "04-01"), days("02-01", "03-01"), days("01-01", "02-01")]);
  assert.equal(offered(days("01-04", "04-01")), [days("01-04", "04-01")]);
  assert.equal(offered(days("01-01", "03-01")), [days("03-01", "04-01"), days("01-01", "03-01")]);
  assert.equal(offered(days("02-10", "03-05")), [days("02-01", "04-01"), days("01-01", "02-01")]);
});

test("the time before the first bill is offered only as a period of its own", () => {
  const offered = (bill, settled) =>
    billablePeriods({ settled, firstBilledDay: bill.from, billedAcrossMonths: [bill] });
  const earlier = [days("02-01", "02-10"), days("01-01", "02-01")];
  assert.equal(offered(days("02-10", "04-01"), days("01-04", "04-10")), [days("02-10", "04-01"), ...earlier]);
  assert.equal(offered(days("02-10", "03-01"), days("01-04", "03-10")), [days("02-10", "03-01"), ...earlier]);
  assert.equal(offered(days("01-04", "02-01"), days("01-04", "02-10")), [days("01-01", "02-01")]);
});

test("an account lacks a month's bill only if it held a home in that month", () => {
  const lacks = (from, to, billedTo) =>
    lacksBill({ stays: [{ point: "oak-1", from, to }], billedTo }, days("02-01", "03-01"));
  assert.ok(lacks("2027-01-04", null, "2027-02-01"));
  assert.ok(lacks("2027-01-04", "2027-02-10", null));
  assert.not(lacks("2027-01-04", "2027-02-10", "2027-02-09"));
  assert.not(lacks("2027-01-04", "2027-02-01", "2027-01-31"));
  assert.not(lacks("2027-03-01", null, null));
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
