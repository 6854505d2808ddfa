/** The business days and the periods of SEPA orders. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  businessDayFrom,
  collectionDay,
  periodWarnings,
} from "../../../../../../agent/app/accounts/sepa/executionDays.ts";
import { laterDate } from "../../../../../../agent/input/calendar.ts";

test("banks close from Good Friday to Easter Monday, and on four fixed days", () => {
  // These include the latest and the earliest Easter, and both exceptions of the formula.
  for (const easter of [
    "1954-04-18",
    "1981-04-19",
    "2014-04-20",
    "2027-03-28",
    "2028-04-16",
    "2038-04-25",
    "2049-04-18",
    "2076-04-19",
    "2285-03-22",
  ])
    assert.equal(
      [-3, -2].map((days) => businessDayFrom(laterDate(easter, days))),
      [laterDate(easter, -3), laterDate(easter, 2)],
    );
  assert.equal(["2028-12-23", "2027-01-01", "2028-05-01"].map(businessDayFrom), [
    "2028-12-27",
    "2027-01-04",
    "2028-05-02",
  ]);
});

test("a debit reaches the bank one business day ahead", () => {
  assert.is(collectionDay("2027-03-25", "2027-03-25"), "2027-03-30");
  assert.is(collectionDay("2027-03-06", "2027-03-06"), "2027-03-09");
  assert.is(collectionDay("2027-03-06", "2027-03-20"), "2027-03-22");
});

test("short notice and an early upload get a warning, and the default of 14 days gets none", () => {
  const warnings = (day: string) => periodWarnings("2027-03-06", "2027-03-06", day).join();
  assert.match(warnings("2027-03-19"), "less than 14 days' notice");
  assert.is(warnings("2027-03-22"), "");
  assert.match(warnings("2027-03-23"), "before 2027-03-09");
});

test.run();
