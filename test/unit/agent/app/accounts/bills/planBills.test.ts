/** The ledger steps that a site's run of bills needs, and the overview of the accounts that it bills. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { billHash } from "../../../../../../agent/app/accounts/bills/billFiles.ts";
import { currenciesOf, tariffInForce } from "../../../../../../agent/app/accounts/bills/currencies.ts";
import { lateEnergyOfSite } from "../../../../../../agent/app/accounts/bills/lateEnergy.ts";
import { overviewOf } from "../../../../../../agent/app/accounts/bills/overview.ts";
import { currentBills, planBills } from "../../../../../../agent/app/accounts/bills/planBills.ts";
import { withSteps } from "../../../../../../agent/app/accounts/site/siteAccounts.ts";
import { meteringPointIdOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import {
  at,
  days,
  lateEnergy,
  move,
  posting,
  prunedLedger,
  seriesOf,
  siteOf,
  sum,
} from "../../../../../support/accounts/billedSite.ts";
import { settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const SETTINGS = settingsOf();
const FIXED = { settings: { ...SETTINGS, basis: "registers", price: "0.30" } };
const USED = {
  "flat-1": { metered: sum(1_000), supplier: sum(1_000, 25) },
  stairs: { supplier: sum(100, 3) },
};
const WEEK = [1, 2, 3, 4, 5].map((day) => ({ ...days(day), used: USED }));
/** The clocks go forward in Berlin on 28 March, which begins with this interval. */
const SHORT_DAY = at(86, 23);

function plan(siteAccounts, period, { bills = [], settings = SETTINGS, tenants = {}, ...request } = {}) {
  return withTemporaryDirectory((dataDirectory) => {
    const states = async () => prunedLedger(siteAccounts);
    const keeper = { place: { dataDirectory }, states, splitAt: async (site) => site };
    const order = { accounts: ["0001"], period, corrects: false, nowMs: 0, ...request };
    return planBills({ keeper, siteAccounts, settings, tenants }, seriesOf(bills), order);
  });
}

/** Issues a bill for each of the periods, and records none of the postings. */
async function issue(site, periods, more) {
  const bills = [];
  for (const period of periods) bills.push((await plan(site, period, { ...more, bills })).bills.at(-1).bill);
  return bills;
}

const postingsOf = ({ steps }, wanted) =>
  steps.flatMap(({ reason, from, to, amount, at }) =>
    reason === wanted ? [[from, to, Number(amount) / 10_000, at]] : [],
  );

test("each new bill is recorded with its hash, under the number after the ledger's or the list's last", async () => {
  const bills = await issue(siteOf(WEEK), [days(1)]);
  const run = await plan(siteOf(WEEK), days(1, 2), { bills });
  const hash = billHash(run.bills[1].bill);
  assert.equal(run.steps, [{ kind: "bill", number: 2, account: "0001", ...days(2), hash, corrects: null }]);
  assert.equal([bills[0].number, run.texts], [1, {}]);
  const ahead = await plan(siteOf(WEEK, { state: { accounts: { bills: 7 } } }), days(2), { bills });
  assert.is(ahead.steps[0].number, 8);
});

test("each bill of a run has the figures of its own period", async () => {
  const site = siteOf(WEEK);
  const bills = await issue(site, [days(1)]);
  const run = await plan(site, days(1, 3), { bills, accounts: ["0001", "house"] });
  const actual = run.bills.map(({ bill }) => bill.figures.totalCents);
  assert.equal(actual, [25, 9, 50]);
});

test("a fee is posted to the house after the account's newest bill, with a text that keeps it off the bills", async () => {
  const site = siteOf(WEEK);
  const fee = { settings: { ...SETTINGS, memberFee: "31" } };
  const run = await plan(site, days(1), { ...fee, accounts: ["0001", "house"] });
  assert.equal(postingsOf(run, "other"), [["0001", "house", 100, at(6)]]);
  assert.equal(Object.values(run.texts), ["Billed outside the ledger"]);
  const bills = await issue(site, [days(1), days(2)], fee);
  const renamed = { ...fee, bills, corrects: true, tenants: { "0001": { name: "Bo" } } };
  assert.equal(postingsOf(await plan(site, days(1), renamed), "other"), []);
  assert.equal(postingsOf(await plan(site, days(2), renamed), "other"), [["0001", "house", 200, at(6)]]);
});

test("a late move is posted first, and the new tenant is billed for the periods that others have bills for", async () => {
  const bills = await issue(siteOf(WEEK), [days(1), days(2)], { accounts: ["house"] });
  const site = siteOf(WEEK, { events: [move("flat-1", "0003", at(2))] });
  const run = await plan(site, days(3), { bills, accounts: ["0003"] });
  assert.equal(postingsOf(run, "move"), [
    ["house", "0001", 100, at(6)],
    ["0003", "house", 100, at(6)],
  ]);
  const actual = run.drafted.bills.map(({ figures }) => figures.totalCents);
  assert.equal(actual, [25, 25]);
  assert.is(run.steps.map(({ kind }) => kind).join(" "), "book book bill bill");
});

test("the difference to a fixed price is posted in the last interval of a bill that can still change", async () => {
  const site = siteOf(WEEK);
  const run = await plan(site, days(1, 2), FIXED);
  assert.equal(postingsOf(run, "tariff"), [["0001", "house", 10, at(3) - 1]]);
  assert.equal(run.bills[0].bill.figures.totalCents, 60);
  const again = async (corrects) =>
    postingsOf(await plan(site, days(1, 2), { ...FIXED, bills: [run.bills[0].bill], corrects }), "tariff");
  assert.equal([(await again(false)).length, (await again(true)).length], [0, 1]);
});

test("the difference to a fixed price is not posted in the first interval of a day on which the clocks change", async () => {
  const period = { from: SHORT_DAY - 24, to: SHORT_DAY + 1 };
  const run = await plan(siteOf([{ ...period, used: USED }], { timeZone: "Europe/Berlin" }), period, FIXED);
  assert.equal(postingsOf(run, "tariff"), [["0001", "house", 5, SHORT_DAY - 1]]);
});

test("a fixed price from the middle of an issued bill is posted for each piece, and the next bill settles it", async () => {
  const both = { from: at(1), to: at(3) };
  const { bills: issued, drafted } = await plan(siteOf(WEEK), both, FIXED);
  const site = withSteps(siteOf(WEEK), drafted.steps);
  const linesWith = async (change) => {
    const settings = { ...FIXED.settings, changes: [{ from: "2027-01-02", ...change }] };
    const { bills } = await plan(site, days(3), { settings, bills: [issued[0].bill] });
    return bills[0].bill.figures.lines
      .filter(({ forBill }) => forBill)
      .map(({ kind, cents }) => `${kind} ${cents}`);
  };
  assert.equal(await linesWith({ price: "0.40" }), ["energy 10"]);
  assert.equal(await linesWith({ basis: "intervals" }), ["energy -30", "supplier 25"]);
});

test("earlier bills at a fixed price are priced again from the first change since the last bill", async () => {
  // Their postings are not recorded here, so each would have lines for the one before.
  const bills = (await issue(siteOf(WEEK), [days(1), days(2), days(3), days(5)], FIXED)).map((bill) => ({
    ...bill,
    figures: { ...bill.figures, lines: bill.figures.lines.filter(({ forBill }) => !forBill) },
  }));
  const pricedDays = async (events, summaries = WEEK) => {
    const { drafted } = await plan(siteOf(summaries, { events }), days(4), { ...FIXED, bills });
    return postingsOf(drafted, "tariff").map(([, , , interval]) => (interval + 1 - at(1)) / 24);
  };
  const late = (day, height = 11) => lateEnergy(day, 1_000, 20, { height });
  assert.equal(await pricedDays([late(3), late(2)]), [2, 3, 4]);
  assert.equal(await pricedDays([late(2, 10)]), [4]);
  assert.equal(await pricedDays([move("flat-2", "0003", at(3), { height: 11 })]), [3, 4]);
  assert.equal(await pricedDays([late(1), late(2)], WEEK.slice(1)), [2, 3, 4]);
  bills[2] = { ...bills[2], ledger: { height: 11 } };
  assert.equal(await pricedDays([late(1)]), [4]);
});

test("a run counts the late energy that has arrived for a billed period since the previous bill", async () => {
  const bills = await issue(siteOf(WEEK), [days(1), days(2)]);
  const events = [lateEnergy(1, 1_000, 20, { height: 10 }), lateEnergy(1, 70, 2, { height: 11 })];
  const run = await plan(siteOf(WEEK, { events, state: { height: 11 } }), days(3), { bills });

  assert.equal(await lateEnergyOfSite(run, seriesOf(bills)), [
    { account: "0001", consumedWh: 70, generatedWh: 0 },
  ]);
});

test("the house's late energy is that of its plant, without the main meter and the tenants' flats", async () => {
  const events = [
    lateEnergy(1, -300, -3, { point: meteringPointIdOf("roof"), sold: sum(-320, -4) }),
    lateEnergy(1, 5_000, 100, { point: meteringPointIdOf("main") }),
    lateEnergy(1, 70, 2, { against: "house" }),
  ];
  const arrears = { ...days(1), used: { roof: { late: sum(-40, -1) }, main: { late: sum(40, 1) } } };
  const run = await plan(siteOf([arrears], { events }), days(1), { accounts: ["house"] });

  assert.equal(await lateEnergyOfSite(run, seriesOf([])), [
    { account: "house", consumedWh: 20, generatedWh: 360 },
  ]);
});

test("an earlier period is computed again only if the site still has its summaries", async () => {
  const { drafted } = await plan(siteOf(WEEK.slice(1)), days(3));
  const totalOf = (day) =>
    drafted.redraft({ account: "0001", ...days(day), settings: SETTINGS })?.figures.totalCents;
  assert.equal([totalOf(1), totalOf(2)], [undefined, 25]);
});

test("a short day gets a whole standing charge, unless that would outdate a valid bill", async () => {
  const period = { from: SHORT_DAY, to: SHORT_DAY + 23 };
  const summaries = [{ ...period, used: { "flat-1": { standing: sum(0, 23) } } }];
  const site = siteOf(summaries, { timeZone: "Europe/Berlin" });
  const run = await plan(site, period);
  assert.equal(postingsOf(run, "tariff"), [["0001", "house", 1, SHORT_DAY]]);
  assert.equal(run.bills[0].bill.figures.totalCents, 24);
  const bills = await issue(siteOf(summaries), [period]);
  const correcting = (tenants) => plan(site, period, { bills, tenants, corrects: true });
  assert.equal((await correcting({})).steps, []);
  assert.is(postingsOf(await correcting({ "0001": { name: "Bo" } }), "tariff").length, 1);
});

test("the overview has each account's flats, balance and billed time, and the vacant flats in natural order", () => {
  const bill = (number, day, more) => ({ kind: "bill", number, account: "0001", ...days(day), ...more });
  const bills = [bill(1, 2), bill(2, 1), bill(3, 4, { account: "house" }), bill(4, 1, { corrects: 2 })];
  const events = [...bills, move("flat-2", "house", at(3)), posting("payment", "cash", "0001", 20, at(2))];
  const moves = [move("flat-1", "0001", at(1)), move("flat-2", "0002", at(2))];
  const site = siteOf(WEEK, { events, moves });
  const actual = currentBills(site, "0001").map(({ number }) => number);
  assert.equal(actual, [4, 1]);
  const { accounts, vacant } = overviewOf(site, { "0001": { name: "Ada" } }, SETTINGS);
  assert.equal(accounts.map(Object.values), [
    ["0001", "Ada", [{ point: "flat-1", from: "2027-01-01", to: null }], 105, "2027-01-03"],
    ["0002", "", [{ point: "flat-2", from: "2027-01-02", to: "2027-01-03" }], 0, null],
    ["house", "", [], 15, "2027-01-05"],
  ]);
  assert.equal(vacant, ["flat-2", "flat-10"]);
});

const priced = (version, from, currency, timeZone = "UTC") => ({
  policy: { version, from, tariff: currency && { currency, timeZone } },
});

test("scheduled prices change the currency only when they begin", async () => {
  const policies = [priced(1, 0, null), priced(2, 5, "BGN"), priced(3, 9, "EUR")];
  const found = await currenciesOf({ base: { policies }, head: { policies, nextInterval: 5 } });
  assert.is(found.map(({ currency, hasBegun }) => `${currency} ${hasBegun}`).join(), "BGN true,EUR false");
  const actual = [4, 5, 9].map((nextInterval) => tariffInForce({ policies, nextInterval }).currency);
  assert.equal(actual, ["EUR", "BGN", "EUR"]);
});

test("dropped prices are looked up in the blocks only if the currency or the time zone has changed", async () => {
  const base = { height: 0, policies: [priced(1, 0, "EUR")] };
  // This ledger has no blocks, so a look-up is rejected.
  const find = (last) => currenciesOf({ base, head: { height: 2, policies: [last] } });
  const newest = [priced(3, 9, "EUR"), priced(3, 9, "CHF"), priced(3, 9, "EUR", "Europe/Vienna")];
  const results = await Promise.allSettled(newest.map(find));
  assert.is(results.map(({ status }) => status).join(" "), "fulfilled rejected rejected");
});

test.run();
