/** How a site divides the supplier's invoice, and compares its bills with the grid connection. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { crossCheck, invoiceBookings } from "../../../../../../agent/app/accounts/bills/invoice.ts";
import { usageOf } from "../../../../../../agent/app/accounts/site/usage.ts";
import { at, days, move, posting, siteOf, sum } from "../../../../../support/accounts/billedSite.ts";
import { line } from "../../../../../support/accounts/inventedBooks.ts";

const metered = (wh) => ({ metered: sum(wh) });
const USED = { "flat-1": metered(3), "flat-2": metered(2), stairs: metered(1), roof: metered(-50) };

/** Returns what each account pays to the supplier, who has received 1,000 micro-coins for the two days. */
function sharesOf(invoice, rule, { used = USED, events = [], excess = [] } = {}) {
  const site = siteOf([{ ...days(1), used, posted: { supplier: 1_000n } }, days(2)], { events });
  const steps = invoiceBookings(usageOf(site, days(1, 2)), invoice, rule, excess);
  for (const step of steps) assert.equal([step.reason, step.at], ["supplier", at(3) - 1]);
  return Object.fromEntries(
    steps.map(({ from, to, amount }) => (to === "supplier" ? [from, amount] : [to, -amount])),
  );
}

test("the difference is divided by consumption without the plants, and the house takes the remainder", () => {
  assert.equal(sharesOf(1_101n, "consumption"), { "0001": 50n, "0002": 33n, house: 18n });
  assert.equal(sharesOf(940n, "consumption"), { "0001": -30n, "0002": -20n, house: -10n });
  assert.equal(sharesOf(1_100n, "consumption", { used: { "flat-1": metered(1), "flat-2": metered(-5) } }), {
    "0001": 100n,
  });
  assert.equal(sharesOf(1_100n, "house"), { house: 100n });
  assert.equal(sharesOf(1_100n, "consumption", { used: {} }), { house: 100n });
});

test("equal shares count the time in each flat, and a vacant flat only on the days on which it was charged", () => {
  const events = [move("flat-2", "house", at(2)), move("stairs", "0003", at(1))];
  assert.equal(sharesOf(1_300n, "equal", { events }), { "0001": 200n, "0002": 100n });
  const used = { "flat-10": metered(1) };
  assert.equal(sharesOf(1_400n, "equal", { events, used }), { "0001": 200n, "0002": 100n, house: 100n });
});

test("entering an invoice again posts only the change, and the house gets all late excess back first", () => {
  const events = [posting("supplier", "0001", "supplier", 3, at(2))];
  assert.equal(sharesOf(61_000n, "consumption", { events }), { "0002": 20_000n, house: 10_000n });
  const excess = [
    { account: "house", microCoins: 60n },
    { account: "0001", microCoins: 600n },
  ];
  assert.equal(sharesOf(460n, "consumption", { excess }), { "0001": 60n, "0002": 40n, house: -640n });
});

test("the check accounts for the main meter's energy and for every billed cent", () => {
  const runs = (start, end) => ({ runs: [{ ...days(3), start, end }] });
  const used = { main: runs([100n, 50n], [1_100n, 250n]), stairs: runs([0n], [9n]) };
  const posted = { supplier: 2_004_000n, fees: 104_000n, carbon: 50_000n, rounding: 20_000n };
  const third = { ...days(3), used, posted, carry: 35n };
  const site = siteOf([{ ...days(1), carry: 5n }, days(2), third, { ...days(4), carry: 99n }]);
  const bills = [
    { lines: [line("supplier", 500, 150)], totalCents: 151 },
    { lines: [line("local", 200, 75)], totalCents: 77 },
  ];
  const check = (period) => crossCheck(usageOf(site, period), bills, { digits: 2 });
  const energy = { importedWh: 1_000, exportedWh: 200, billedWh: 700, carriedWh: 30, unbilledWh: 70 };
  const parts = { supplierCents: 200, leviesCents: 15, tradeRoundingCents: 3, elsewhereCents: 7 };
  assert.equal(check(days(3)), { ...energy, ...parts, billRoundingCents: 3, billedCents: 228 });
  assert.equal([check(days(1, 3)).carriedWh, check({ from: at(3), to: at(4, 1) }).carriedWh], [35, 30]);
});

test.run();
