/** Which bills a run issues and corrects, on a ledger that has one charge for each month of 2027. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { centsOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import { planRun } from "../../../../../../agent/app/accounts/bills/planRun.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";
import { HOUR_MS, seriesOf } from "../../../../../support/accounts/billedSite.ts";
import { line, monthlyBill, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";

const SETTINGS = settingsOf();
const CALENDAR = { genesis: { intervalMs: HOUR_MS }, time: new LocalTime("UTC"), currencies: [], since: 0 };
const SOURCE = { ...CALENDAR, settings: SETTINGS, round: centsOf, tenants: {}, adjustments: [] };
const FEE = { settings: { ...SETTINGS, memberFee: "1" } };
const CORRECT = { corrects: true };
const HOUSE = { accounts: ["house"] };
const NO_LEDGER = { drafted: { ledger: undefined } };
const startOf = (month) => Date.UTC(2027, month - 1) / HOUR_MS;
const monthOf = (interval) => new Date(interval * HOUR_MS).getUTCMonth() + 1;
const months = (first, last = first) => ({ from: startOf(first), to: startOf(last + 1) });

/** `charges` has the cents by month, `wh` any energy other than 1 kWh, and `drafted` further fields of each draft. */
function draftOf({ account, from, to }, { charges = {}, wh = {}, drafted = {}, chart = [] }) {
  const before = (end) =>
    Object.entries(charges).reduce((all, [month, cents]) => all + (startOf(month) < end ? cents : 0), 0);
  const cents = before(to) - before(from);
  const span = { fromMs: from * HOUR_MS, toMs: to * HOUR_MS };
  const lines = cents === 0 ? [] : [line("local", wh[monthOf(from)] ?? 1_000, cents)];
  const figures = { ...span, stays: [span], months: chart };
  return monthlyBill(1, lines, { account, number: null, openingCents: before(from), figures, ...drafted });
}

/** `options` describes the ledger, the request and the source. The result's `bills` includes the earlier ones. */
async function run(issued, period, { accounts = ["0001"], corrects = false, ...options } = {}) {
  const { replaces, cancels, lost, isGone, ...own } = options;
  const source = {
    ...SOURCE,
    lastNumber: issued.length,
    decisions: [],
    findDoubts: async () => new Map(),
    issued: seriesOf(issued, lost),
    draft: async (parts) => ({
      months: parts.map(({ from }) => monthOf(from)),
      bills: parts.map((part) => (isGone ? null : draftOf(part, own))),
      movementsOf: () => [],
      redraft: (part) => draftOf(part, own),
    }),
    ...own,
  };
  const request = { accounts, period, corrects, replaces, cancels, nowMs: 7 };
  const { bills: planned, drafted } = await planRun(source, request);
  const added = planned.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
  return { planned, added, bills: [...issued, ...added], months: drafted.months, texts: planned.map(textOf) };
}

function textOf({ standing, bill: { number, corrects, follows, figures, isCarriedForward } }) {
  const amounts = `${standing} ${number}: ${figures.openingCents}+${figures.totalCents}`;
  const links = [corrects && `corrects ${corrects}`, follows && `follows ${follows}`];
  return [amounts, ...links, isCarriedForward && "carried"].filter(Boolean).join(", ");
}

/** Issues one bill for each of the months, in separate runs. */
async function issue(list, options) {
  let bills = [];
  for (const month of list) ({ bills } = await run(bills, months(month), options));
  return bills;
}

const CHARGES = { 1: 100, 2: 200, 3: 300, 4: 400, 5: 500 };
const charged = (changes = {}, more = {}) => ({ charges: { ...CHARGES, ...changes }, ...more });
const linesOf = ({ figures }) =>
  figures.lines.map(({ cents, forBill }) => (forBill ? `${cents} for ${forBill}` : cents));

test("new bills get the next numbers in the order of their time, and only an account's last one asks for money", async () => {
  const issued = await issue([2], charged());
  const { texts, added } = await run(issued, months(1, 3), charged({}, { accounts: ["0002", "0001"] }));
  assert.equal(texts.slice(0, 2), ["new 2: 0+100, carried", "new 3: 0+600"]);
  assert.equal(texts.slice(2), ["issued 1: 100+200", "new 4: 300+300, follows 1"]);
  assert.equal([added[1].account, added[1].rates], ["0002", { taxPercent: { usual: 0 } }]);
  const twice = (more) => run([], months(2), charged({}, { earlier: [months(1)], ...more }));
  assert.equal((await twice()).texts, ["new 1: 0+100, carried", "new 2: 100+200, follows 1"]);
  assert.equal((await twice(HOUSE)).texts, ["new 1: 0+100", "new 2: 100+200"]);
});

test("a correction that changes the balance also corrects the later bills, except those of the house", async () => {
  const issued = await issue([1, 2, 3], charged());
  assert.equal((await run(issued, months(2), charged({ 2: 250 }))).texts, ["outdated 2: 100+200, follows 1"]);
  assert.equal((await run(issued, months(2), charged({ 2: 250 }, CORRECT))).texts, [
    "new 4: 100+250, corrects 2, follows 1, carried",
    "new 5: 350+300, corrects 3, follows 4",
  ]);
  const both = await run(issued, months(1, 2), charged({ 1: 110 }, CORRECT));
  assert.equal([both.months, both.texts[2]], [[1, 2, 3], "new 6: 310+300, corrects 3, follows 5"]);
  const drafted = { letter: { name: "Bo" } };
  const renamed = await run(issued, months(1), charged({}, { drafted, ...CORRECT }));
  assert.equal(renamed.texts, ["new 4: 0+100, corrects 1, carried"]);
  const house = await issue([1, 2], charged({}, HOUSE));
  assert.equal((await run(house, months(1), charged({ 1: 110 }, { ...HOUSE, ...CORRECT }))).months, [1]);
});

test("a bill for an earlier time corrects a tenant's later bill without a request", async () => {
  const later = async (period, more) =>
    (await run(await issue([2], charged({ 1: 0 }, more)), period, charged({}, more))).texts;
  assert.equal(await later(months(1)), ["new 2: 0+100, carried", "new 3: 100+200, corrects 1"]);
  assert.equal(await later(months(2)), ["outdated 1: 0+200"]);
  assert.equal(await later(months(1, 2), HOUSE), ["new 2: 0+100", "outdated 1: 0+200"]);
});

test("other details replace only the bills of the requested period, and a correcting run names what it keeps", async () => {
  const issued = await issue([1, 2], charged());
  const drafted = { letter: { ...issued[0].letter, issuer: "Elm Energy" } };
  const keeps = async (more) =>
    (await run(issued, months(1), charged({}, { drafted, ...more }))).planned.map(
      (one) => one.keeps ?? one.standing,
    );
  assert.equal([await keeps({}), await keeps(CORRECT)], [[[]], [["details"]]]);
  assert.equal(await keeps({ ...CORRECT, replaces: true }), ["new"]);
  assert.equal(await keeps({ ...CORRECT, replaces: true, wh: { 1: 999 } }), ["new", ["details"]]);
});

test("another IBAN outdates only the newest bill, and only if recipients pay to that bill", async () => {
  const issued = await issue([1, 2], charged());
  const standings = async (paysToNewestBill) => {
    const options = charged({}, { paysToNewestBill, drafted: { terms: {} } });
    const { planned } = await run(issued, months(1, 2), options);
    return planned.map(({ standing }) => standing).join(" ");
  };
  assert.equal([await standings(true), await standings(false)], ["issued outdated", "issued issued"]);
});

test("a lost bill stops a run unless it is replaced, and a bill without blocks can get a new recipient", async () => {
  const issued = await issue([1], charged());
  const lost = (more) => run(issued, months(1), charged({}, { lost: [1], ...more }));
  assert.is(await lost().catch(({ code }) => code), "BILL_FILE_LOST");
  assert.equal((await lost(CORRECT)).texts, ["new 2: 0+100, corrects 1"]);
  const tenants = { "0001": { name: "Bo Sample", address: "2 Elm Road" } };
  const { added } = await run(issued, months(1, 2), { isGone: true, tenants, ...CORRECT });
  assert.equal(
    added.map(({ letter, issuedMs, figures }) => [letter.name, letter.address, issuedMs, figures.totalCents]),
    [["Bo Sample", "2 Elm Road", 7, 100]],
  );
});

test("the months of the chart outdate a bill only if the time zone is still the same", async () => {
  const [bill] = await issue([1], charged());
  const standingIn = async (timeZone) => {
    const issued = [{ ...bill, style: { ...bill.style, timeZone } }];
    return (await run(issued, months(1), charged({}, { chart: [{ date: "2026-12" }] }))).planned[0].standing;
  };
  assert.equal([await standingIn("UTC"), await standingIn("Europe/London")], ["outdated", "issued"]);
});

test("a tenant who is recorded late gets bills for the periods that others have bills for", async () => {
  const others = await issue([1, 2, 3, 4], charged({}, { accounts: ["0002"] }));
  const own = monthlyBill(3, [], { number: 5 });
  const monthsOf = async (month, stay, more, issued = others) =>
    (await run(issued, months(month), { staysOf: () => [stay], ...more })).months;
  assert.equal(await monthsOf(5, months(2, 3)), [2, 3, 5]);
  assert.equal(await monthsOf(5, months(2, 3), { since: startOf(3) }), [3, 5]);
  assert.equal(await monthsOf(6, months(-5, 9)), [1, 2, 3, 4, 6]);
  assert.equal(await monthsOf(3, months(1, 9)), [1, 2, 3]);
  assert.equal(await monthsOf(5, months(1, 9), {}, [...others, own]), [1, 2, 5]);
});

test("the time since the last bill is billed too if it may have charges and is still known", async () => {
  const january = await issue([1], charged());
  const adjustments = [
    { number: 1, account: "0001", date: "2027-02-01", microCoins: "10000", taxPercent: 0 },
  ];
  for (const [options, expected] of [
    [charged(), [2, 3]],
    [charged({}, { since: startOf(2) }), [2, 3]],
    [charged({}, { since: startOf(3) }), [3]],
    [charged({ 2: 0 }, { adjustments }), [3]],
    [charged({ 2: 0 }, FEE), [2, 3]],
    [charged({ 2: 0 }, NO_LEDGER), [2, 3]],
  ])
    assert.equal((await run(january, months(3), options)).months, expected);
  assert.equal((await run([], months(3), charged({}, FEE))).months, [3]);
  assert.equal((await run(await issue([1, 3], charged({ 2: 0 })), months(3), charged())).months, [3]);
});

test("a time as a community is left out, and the first bill after it says so", async () => {
  const without = (month, more) =>
    charged({}, { excludedBefore: (end) => (startOf(month) < end ? [months(month)] : []), ...more });
  const marks = ({ added }) =>
    added.map((bill) => `${linesOf(bill)}${bill.followsCommunity ? " after" : ""}`);
  const january = await issue([1], charged());
  const after = await run(january, months(5), without(3));
  assert.equal(marks(after), ["200", "400 after", "500"]);
  assert.equal(marks(await run(january, months(2), without(1))), ["200"]);
  assert.equal(marks(await run([], months(5), without(2))), ["700 after", "500"]);
  assert.equal(marks(await run([], months(5), without(2, NO_LEDGER))), ["500"]);
  assert.equal(marks(await run(after.bills, months(4), charged({ 4: 410 }, CORRECT))), ["410 after", "500"]);
});

test("a bill of an earlier release opens with the ledger's balance, unless the previous bill differs from the ledger", async () => {
  const [january, { follows: _, ...february }] = await issue([1, 2], charged());
  const followed = async (first, second) => {
    const issued = [first, second].map((more, index) => ({ ...[january, february][index], ...more }));
    return (await run(issued, months(2), charged({ 2: 210 }, CORRECT))).added[0].follows;
  };
  assert.is(await followed({}, {}), undefined);
  assert.is(await followed({ offLedgerMicroCoins: "1" }, {}), 1);
  assert.is(await followed({}, { followsCommunity: true }), 1);
  assert.is(await followed({}, { ledger: undefined }), 1);
});

test("the next bill shows a changed charge of an earlier period once", async () => {
  const issued = await issue([1, 2], charged());
  const march = await run(issued, months(3), charged({ 2: 220 }));
  assert.equal(march.added.map(linesOf), [[300, "20 for 2"]]);
  const april = await run(march.bills, months(4), charged({ 1: 101, 2: 225 }));
  assert.equal(april.added.map(linesOf), [[400, "1 for 1", "5 for 2"]]);
  const both = await run(issued, months(4), charged({ 1: 101 }, NO_LEDGER));
  assert.equal(both.added.map(linesOf), [[300, "1 for 1"], [400]]);
  const corrected = await run(issued, months(2, 3), charged({ 2: 220 }, { ...NO_LEDGER, ...CORRECT }));
  assert.equal(corrected.added.map(linesOf), [[220], [300]]);
  const first = await run(march.bills, months(2), charged({ 1: 101, 2: 220 }, { ...NO_LEDGER, ...CORRECT }));
  assert.equal(first.added.map(linesOf), [[220, "1 for 1"], [300]]);
});

test("without a ledger, a run reads and computes only the bills that the source names as changed", async () => {
  const series = seriesOf(await issue([1, 2], charged({}, NO_LEDGER)));
  const found = async (changed, month = 3) => {
    const read = [];
    const recent = (own) => series.recent(own).finally(() => read.push(own.map(({ number }) => number)));
    const more = {
      ...NO_LEDGER,
      issued: { ...series, recent },
      findsAllChanges: true,
      changedBefore: async () => changed,
    };
    return [linesOf((await run([], months(month), charged({ 1: 101, 2: 202 }, more))).added[0]), read.at(-1)];
  };
  assert.equal(await found([]), [[300], [2]]);
  assert.equal(await found([], 4), [[300], [1, 2]]);
  assert.equal((await found([series.entries[0]]))[0], [300, "1 for 1"]);
});

test("an adjustment goes on the account's next bill once, and a correction keeps it at its present rate", async () => {
  const entered = (number, account, taxPercent = 7) => {
    return { number, account, taxPercent, date: "2027-01-05", microCoins: `${number}0000`, afterBill: 9 };
  };
  const adjustments = [entered(1, "0002", 5), entered(2, "0001")];
  const { added, bills } = await run([], months(2), charged({}, { adjustments, earlier: [months(1)] }));
  assert.equal(added.map(linesOf), [[100, 2], [200]]);
  const rateAfter = async (now) =>
    (await run(bills, months(1), charged({ 1: 101 }, { ...CORRECT, adjustments: now }))).added[0].figures
      .lines[1].taxPercent;
  assert.equal([await rateAfter([adjustments[0], entered(2, "0001", 19)]), await rateAfter([])], [19, 7]);
  const firstOf = async (issued, more) =>
    linesOf((await run(issued, months(1), charged({}, { adjustments, ...more }))).added[0]);
  assert.equal(await firstOf(await issue([2], charged())), [100]);
  assert.equal(await firstOf(bills, { lost: [1], ...CORRECT }), [100, 2]);
});

test("a cancellation takes back the charges and the fee, and stays valid in later runs", async () => {
  const issued = await issue([1], charged({}, FEE));
  const cancelled = await run(issued, months(1), charged({}, { ...FEE, ...CORRECT, cancels: 1 }));
  assert.equal(cancelled.added.map(linesOf), [[100, 100, -200]]);
  const again = await run(cancelled.bills, months(1), charged({}, FEE));
  assert.equal(again.texts, ["issued 2: 0+0, corrects 1"]);
});

test.run();
