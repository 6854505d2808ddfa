/**
 * Seeded stories in which the inputs of issued bills change. Each is compared with accounts that had the right inputs
 * from the start, and so never computed a difference. LATE_CHANGE_SEEDS sets the number of seeds.
 */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planAdjustment } from "../../../agent/app/accounts/books/planAdjustment.ts";
import { reviewBooks } from "../../../agent/app/accounts/books/reviewBooks.ts";
import { planTenancies } from "../../../agent/app/accounts/moves/planMoves.ts";
import { planDetails } from "../../../agent/app/accounts/planDetails.ts";
import { settingsOn } from "../../../agent/config/policy/datedSettings.ts";
import { NO_BANK_DETAILS } from "../../../agent/config/stored/bankDetailsFile.ts";
import { PERIOD_DAYS, PERIODS, withChangingAccounts } from "../../support/accounts/changingAccounts.ts";
import { holding } from "../../support/accounts/inventedCommunity.ts";
import { FLAT_2, tenancy } from "../../support/accounts/inventedSite.ts";
import { BEGIN } from "../../support/accounts/inventedSiteLedger.ts";

const SEEDS = Number(process.env.LATE_CHANGE_SEEDS ?? 7);
/** Each bill rounds its tax for each rate, and a bill that a change divides rounds twice. */
const ROUNDING_CENTS = PERIODS;
const LAST = PERIODS - 1;

const details = (typed) => (accounts) => accounts.commit((accounting) => planDetails(accounting, typed));
const dated = (typed) => (accounts, day) => details({ ...typed, changeFrom: accounts.day(day) })(accounts);
const member = (more) => (accounts) =>
  accounts.change("0001", { member: { holdings: [holding("AT1")], gateway: null, ...more } });

/** Each change takes the accounts and the number of its first day. */
const CHANGES = {
  "tax rate": dated({ taxPercent: "10" }),
  fee: dated({ memberFee: "15.50" }),
  "tax status": (accounts, day) => {
    const taxFrom = accounts.day(day);
    return accounts.change("0002", { bank: { ...NO_BANK_DETAILS, taxStatus: "taxable", taxFrom } });
  },
  price: dated({ buyerPrice: "0.30", sellerPrice: "0.13" }),
  "opening balance": member({ openingBalance: "1200" }),
  energy: (accounts, day) => accounts.load(day, day + 3, 7),
  tariff: (accounts, day) =>
    member({
      holdings: [
        holding("AT1", null, accounts.day(day)),
        { ...holding("AT1", accounts.day(day)), tariff: "Low" },
      ],
    })(accounts),
  move: (accounts, day) =>
    accounts.commit(async ({ site }) => {
      const move = { ...tenancy(FLAT_2, "0001", BEGIN + 4 * (day + 1)), tenant: {} };
      return (await planTenancies(site, [move])).value;
    }),
};
const OF_ALL = ["tax rate", "fee", "tax status"];
const OF_COMMUNITY = [...OF_ALL, "price", "opening balance", "energy", "tariff"];
const TAX = "taxPercent: { usual: 20 }\n";
const TARIFF = `${TAX}tariffs: { Low: { buyerPrice: 0.15 } }\n`;

/** The prices of a ledger always include tax. */
const KINDS = [
  ["a community with gross prices", "community", TARIFF, OF_COMMUNITY],
  ["a community with net prices", "community", `${TARIFF}netPrices: true\n`, OF_COMMUNITY],
  ["a site", "site", TAX, ["tax rate", "fee", "move"]],
  ["a street", "street", TAX, OF_ALL],
];

/** Returns a function that draws a whole number below a limit. */
function drawing(seed) {
  let state = Math.imul(seed + 1, 0x9e3779b1) >>> 0;
  return (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

/** The first bill has an adjustment, whose tax must follow a changed rate too. */
async function start(accounts) {
  const days = { from: accounts.day(2), to: accounts.day(3) };
  const request = { account: "0001", amount: 9_000_000n, text: "Key", isSale: false, days };
  await accounts.commit((accounting) => planAdjustment(accounting, request));
}

async function billPeriods(accounts, first, end, corrects = false) {
  for (let period = first; period < end; period += 1) await accounts.bill(period, corrects);
}

/** Settles the list before the last period is billed, and checks that it has told what the last bills settle. */
async function settle(accounts, corrects) {
  if (corrects) await billPeriods(accounts, 0, LAST, true);
  const listed = await outdatedBills(accounts);
  const { bills } = await accounts.bill(LAST);

  const isLate = (line) => line.forBill !== undefined && line.cents !== 0;
  const settles = ({ figures }) =>
    figures.lines.some(isLate) || figures.payments.some(({ kind }) => kind === "transfer");
  const settling = bills.filter(({ standing, bill }) => standing === "new" && settles(bill));
  const accountsOf = (all) => [...new Set(all.map(({ account }) => account))].sort();
  return { listed: accountsOf(listed), settling: accountsOf(settling.map(({ bill }) => bill)) };
}

async function outdatedBills(accounts) {
  return (await reviewBooks(await accounts.open())).filter(({ kind }) => kind === "outdated-bill");
}

function rightFromTheStart(kind, yaml, changes) {
  return withChangingAccounts(kind, yaml, async (accounts) => {
    for (const change of changes) await change(accounts);
    await start(accounts);
    await billPeriods(accounts, 0, PERIODS);
    return accounts.totals();
  });
}

async function assertSettled(accounts, corrects, expected, story) {
  const { listed, settling } = await settle(accounts, corrects);
  const actual = await accounts.totals();
  const isOff = (key) => Math.abs((actual[key] ?? 0) - (expected[key] ?? 0)) > ROUNDING_CENTS;
  if (Object.keys({ ...actual, ...expected }).some(isOff)) assert.equal(actual, expected, story);

  assert.equal(listed, corrects ? [] : settling, `the list before the last bills: ${story}`);
  assert.equal(await outdatedBills(accounts), [], `the list after the last bills: ${story}`);
}

for (const [name, kind, yaml, names] of KINDS) {
  test(`in ${name}, a change that is undone after any bills leaves balances and VAT as without it`, async () => {
    const expected = await rightFromTheStart(kind, yaml, []);
    const undated = details(
      kind === "community" ? { buyerPrice: "0.25", taxPercent: "7" } : { taxPercent: "7" },
    );
    const choices = { ...Object.fromEntries(names.map((one) => [one, CHANGES[one]])), undated };

    for (let seed = 0; seed <= SEEDS; seed += 1) {
      const draw = drawing(seed);
      const [what, change] = Object.entries(choices)[seed % Object.keys(choices).length];
      const before = draw(LAST);
      const day = draw((before + 1) * PERIOD_DAYS);
      const isCorrectedBetween = draw(2) === 1;
      const corrects = draw(2) === 1;
      const story = JSON.stringify({ seed, what, before, day, isCorrectedBetween, corrects });

      await withChangingAccounts(kind, yaml, async (accounts) => {
        await start(accounts);
        await billPeriods(accounts, 0, before);
        await change(accounts, day);
        const entry = await accounts.lastEntry();
        if (isCorrectedBetween) await billPeriods(accounts, 0, before, true);
        await billPeriods(accounts, before, LAST);
        await accounts.undo(entry);
        await assertSettled(accounts, corrects, expected, story);
      });
    }
  });

  test(`in ${name}, late changes that are settled either way give the balances and VAT of early ones`, async () => {
    for (let seed = 0; seed < SEEDS; seed += 1) {
      const draw = drawing(seed);
      const drawn = [...new Set([names[seed % names.length], names[draw(names.length)]])]
        // Both replace the whole member.
        .filter((what, _, all) => what !== "tariff" || !all.includes("opening balance"))
        .map((what) => ({ what, day: draw(LAST * PERIOD_DAYS - 1) }));
      const changes = drawn.map(
        ({ what, day }) =>
          (accounts) =>
            CHANGES[what](accounts, day),
      );
      const expected = await rightFromTheStart(kind, yaml, changes);

      for (const corrects of [false, true])
        await withChangingAccounts(kind, yaml, async (accounts) => {
          // The first change may already be settled by a bill when the second is made.
          const early = 1 + draw(LAST);
          await start(accounts);
          await billPeriods(accounts, 0, early);
          await changes[0](accounts);
          await billPeriods(accounts, early, LAST);
          await changes[1]?.(accounts);
          await assertSettled(accounts, corrects, expected, JSON.stringify({ seed, drawn, early, corrects }));
        });
    }
  });
}

test("values that are dated after they were saved leave the earlier ones in force before their day", () =>
  withChangingAccounts("community", TARIFF, async (accounts) => {
    await billPeriods(accounts, 0, 2);
    await details({ buyerPrice: "0.30", memberFee: "2", soldTaxPercent: "0", netPrices: "true" })(accounts);
    await details({ tariff: "Low", tariffBuyerPrice: "0.25", tariffSellerPrice: "0.05" })(accounts);
    await dated({})(accounts, PERIOD_DAYS);

    // A bill that is issued for the first time, such as a new member's, has these settings.
    const { settings } = await accounts.open();
    const on = (day) => {
      const { buyerPrice, memberFee, taxPercent, netPrices, tariffs } = settingsOn(
        settings,
        accounts.day(day),
      );
      return [
        buyerPrice,
        memberFee,
        taxPercent.sold,
        netPrices,
        tariffs.Low.buyerPrice,
        tariffs.Low.sellerPrice,
      ];
    };
    assert.equal(on(PERIOD_DAYS - 1), ["0.2", undefined, undefined, undefined, "0.15", undefined]);
    assert.equal(on(PERIOD_DAYS), ["0.3", "2", 0, true, "0.25", "0.05"]);
  }));

test.run();
