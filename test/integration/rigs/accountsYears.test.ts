/** A year of the test of accounts over years. `accountsMonths.test.ts` has the faults that it must find. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { KINDS } from "../../rigs/administration/years/plan.ts";
import { findingsOf } from "../../support/accounts/simulatedYears.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";

const SEED = Math.abs(propertySeed("accountsYears")) % 1_000_000_000;

const years = suite("the accounts over years");

for (const kind of KINDS)
  years(`every party of a ${kind} has paid exactly what it owes after a year`, async () => {
    assert.equal(await findingsOf({ kind, months: 12, seed: SEED }), []);
  });

years(
  "a household that left and paid before a change of currency owes no cent, in the items or the journal",
  async () => {
    assert.equal(await findingsOf({ kind: "street", months: 12, seed: 1027 }), []);
  },
);

years.run();
