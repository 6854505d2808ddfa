/** Bills late energy that flowed before a change of currency, and arrives after it. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { intervalIndex } from "../../../agent/core/units.ts";
import { HOUR_MS, hourAt } from "../../support/accounts/billedStreet.ts";
import { SETTINGS, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

const CHANGE = "2026-03-03";
const HOUR = "2026-03-02 23:00";
const CROWNS = `${SETTINGS}changes: [{ from: ${CHANGE}, formerCurrency: CZK, exchangeRate: 25 }]\n`;
const street = { microgridId: "test-street", intervalMs: HOUR_MS, earliest: intervalIndex(hourAt(CHANGE)) };
const inEuros = { ...euroPolicy({ supplierPaidBy: "street" }, street), version: 2 };

/** The supplier sells at 8 CZK, and then at the same price in euros. */
const PUNCTUAL = {
  from: "2026-03-02",
  until: "2026-03-04",
  tariff: {
    currency: "CZK",
    supplierSells: "8",
    supplierBuys: "2",
    fee: "0.125",
    periods: [{ from: "00:00", trade: "5" }],
  },
  transactions: { "2026-03-02 03:00": { kind: "policy", signed: signPolicy(inEuros, "grid-admin") } },
  planted: { [`dep2 ${hourAt(HOUR)}`]: [1_000, 3_000], [`dep3 ${hourAt(HOUR)}`]: [4_000, 0] },
};

/** Returns the bills in euros. */
async function billed({ configure, bills }) {
  await configure(CROWNS);
  await bills(`--all --from 2026-03-02 --to ${CHANGE}`);
  return bills(`--all --from ${CHANGE} --to 2026-03-04`);
}

test("the bills in the new currency close as those of a punctual street, and need no settings for a check", async () => {
  let twin = [];
  await withTreasurer(async (treasurer) => {
    twin = await billed(treasurer);
  }, PUNCTUAL);

  await withTreasurer(
    async (treasurer) => {
      const bills = await billed(treasurer);
      // The opening balance is converted in whole cents.
      for (const [at, { figures }] of bills.entries()) {
        const punctual = twin[at].figures.dueCents;
        assert.ok(Math.abs(figures.dueCents - punctual) <= 1, `${figures.dueCents} against ${punctual}`);
      }

      await treasurer.configure(SETTINGS);
      const { standing: _, ...bill } = bills[1];
      await writeFile(join(treasurer.directory, "checked.json"), JSON.stringify(bill));
      assert.match(await treasurer.ok(`street check-bill ${treasurer.directory}/checked.json`), "matches");
    },
    { ...PUNCTUAL, late: HOUR },
  );
});

test("a gap across the change costs the supplier's price in each currency", () => {
  // The gap has no week before it, so none of its energy can be placed. It has four hours on each side.
  const first = hourAt("2026-03-02 20:00");
  const hours = Array.from({ length: 48 }, (_, hour) => hourAt("2026-03-02") + hour);
  const planted = Object.fromEntries(
    hours.map((at) => [`dep2 ${at}`, [0, first <= at && at < first + 8 ? 1_000 : 0]]),
  );
  const outages = [{ name: "dep2", from: "2026-03-02 20:00", to: `${CHANGE} 04:00`, isOff: true }];
  return withTreasurer(
    async (treasurer) => assert.is((await billed(treasurer))[1].figures.dueCents, 8 * 32),
    { ...PUNCTUAL, planted, outages },
  );
});

test.run();
