/** Which of a site's bills wait, according to its daily summaries. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planBills } from "../../../../../../agent/app/accounts/bills/planBills.ts";
import { meteringPointIdOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { at, days, prunedLedger, seriesOf, siteOf, sum } from "../../../../../support/accounts/billedSite.ts";
import { settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

/** A flat counts 100 kWh, and buys them and its share of the metering difference at 0.30. */
const flat = (shareWh, runs) => ({
  metered: sum(100_000),
  gap: sum(shareWh),
  supplier: sum(100_000 + shareWh, 3_000 + (shareWh * 3) / 100),
  runs,
});

function doubtsOf(used, more) {
  const siteAccounts = siteOf(
    used.map((one, index) => ({ ...days(index + 1), used: one })),
    more,
  );
  return withTemporaryDirectory(async (dataDirectory) => {
    const keeper = {
      place: { dataDirectory },
      states: async () => prunedLedger(siteAccounts),
      splitAt: async (site) => site,
    };
    const order = { accounts: ["0001", "0002"], period: days(1, used.length), corrects: false, nowMs: 0 };
    const { doubts } = await planBills(
      { keeper, siteAccounts, settings: settingsOf(), tenants: {} },
      seriesOf([]),
      order,
    );
    return doubts.map(
      ({ account, cause, wh, proposedCents }) => `${account} ${cause} ${wh} ${proposedCents}`,
    );
  });
}

test("the shares of a day's metering difference are doubted above a tenth, in both directions", async () => {
  const both = (shareWh) => ({ "flat-1": flat(shareWh), "flat-2": flat(shareWh) });
  assert.equal(await doubtsOf([both(10_000), both(-10_000)]), []);
  assert.equal(await doubtsOf([both(0), both(10_100), both(0)]), [
    "0001 metering-difference 10100 -303",
    "0002 metering-difference 10100 -303",
  ]);
  assert.equal(await doubtsOf([{ "flat-1": flat(-20_000) }]), ["0001 metering-difference 20000 600"]);
});

test("a difference that the house bears holds no bill", async () => {
  assert.equal(await doubtsOf([{ "flat-1": flat(0), main: { gap: sum(90_000) } }]), []);
});

test("excluded energy and a gap that was given up hold the bill of the flat's tenant", async () => {
  const run = (day, start) => [{ ...days(day), start: [start], end: [start + 100_000n] }];
  const used = [{ "flat-1": flat(0, run(1, 0n)) }, {}, { "flat-1": flat(0, run(3, 107_000n)) }];
  const limited = {
    kind: "limited",
    member: meteringPointIdOf("flat-2"),
    ...days(2),
    booked: at(2),
    overRating: 0n,
    excludedGenerated: 0n,
    excludedConsumed: 50_000n,
  };
  assert.equal(await doubtsOf(used, { events: [limited] }), [
    "0001 unsettled-gap 7000 null",
    "0002 implausible 50000 0",
  ]);
});

test.run();
