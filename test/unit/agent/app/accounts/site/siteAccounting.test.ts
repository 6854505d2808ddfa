/** How a site's accounts are opened, and how its bills and payments reach the ledger. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { REVERSAL_TEXT } from "../../../../../../agent/app/accounts/books/reservedTexts.ts";
import { openAccounts, planSteps } from "../../../../../../agent/app/accounts/site/openAccounts.ts";
import { siteAccounting } from "../../../../../../agent/app/accounts/site/siteAccounting.ts";
import { readBillSettings } from "../../../../../../agent/config/policy/billSettings.ts";
import { entriesAfter } from "../../../../../../agent/config/stored/accountsHistory.ts";
import { openAccountsStore } from "../../../../../../agent/config/stored/accountsStore.ts";
import { readBillTexts } from "../../../../../../agent/config/stored/billTextsFile.ts";
import { AgentError } from "../../../../../../agent/core/errors.ts";
import { MAX_STEPS } from "../../../../../../agent/core/site/accountSteps.ts";
import { FLAT_1, FLAT_2, posting, tenancy } from "../../../../../support/accounts/inventedSite.ts";
import { BEGIN, INTERVAL_MS, withSiteLedger } from "../../../../../support/accounts/inventedSiteLedger.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { queuelessChanges } from "../../../../../support/fakes/queuelessChanges.ts";

const NOW_MS = (BEGIN + 6) * INTERVAL_MS;
const FIRST_DAY = { from: BEGIN, to: BEGIN + 4 };
const SETTINGS = { issuer: "The house", currency: "EUR", digits: 2, timeZone: "UTC" };
const ORDER = { period: FIRST_DAY, corrects: false };

const moveIn = (point, account, at) => ({ kind: "tenancy", ...tenancy(point, account, BEGIN + at) });
const signer = async () => ({ sign: async () => new Uint8Array(64) });
const unsigned = () => assert.unreachable("asked for the key");
const actionsIn = async (directory) => (await entriesAfter(directory, 0)).map(({ action }) => action.kind);

/** Runs `act` after a day and a half. Account 1 rents the first flat, and the GridAdmin's next number is 3. */
function withRentedFlat(act) {
  return withSiteLedger(async (ledger) => {
    const { sign, agent, waiting, dataDirectory } = ledger;
    sign(moveIn(FLAT_1, "0001", 0));
    ledger.until(6, 3);
    const keeper = ledger.newKeeper();
    const nowMs = () => NOW_MS;
    const open = async (more = {}) => {
      const queue = {
        waiting,
        refused: [{ what: "a move" }],
      };
      const store = await openAccountsStore(dataDirectory, nowMs);
      const modules = {
        keeper,
        store,
        agent,
        settings: { ...readBillSettings(dataDirectory, {}), ...SETTINGS },
        nowMs,
      };
      return siteAccounting({ ...(await openAccounts(await keeper.read(), queue, modules)), ...more });
    };
    await act({ ...ledger, open });
  });
}

test("the overview includes the steps that wait for a block, and the changes that were refused", () =>
  withRentedFlat(async ({ open, sign, waiting }) => {
    assert.equal((await (await open()).overview()).flats[1], { name: "flat-2", account: null });
    sign(moveIn(FLAT_2, "0002", 2));
    waiting.push({ sequence: 4, content: { kind: "policy" } });
    const accounting = await open();
    const { accounts, ...overview } = await accounting.overview();
    assert.equal(overview, {
      kind: "site",
      name: "test-street",
      settled: { from: "2025-03-28", to: "2025-03-30" },
      flats: [
        { name: "flat-1", account: "0001" },
        { name: "flat-2", account: "0002" },
      ],
      waiting: 2,
      lost: ["a move"],
    });
    assert.equal(
      [accounts.map(({ account }) => account), accounting.recipients],
      [
        ["0001", "0002"],
        ["0001", "0002"],
      ],
    );
    assert.ok(accounting.site.siteAccounts.summaries.some(({ from }) => from === BEGIN + 2));
  }));

test("periods and movements are known only from the start of the accounts", () =>
  withRentedFlat(async ({ open }) => {
    const whole = await open();
    const recent = await open({ siteAccounts: { ...whole.site.siteAccounts, since: BEGIN + 1 } });
    const days = { from: "2025-03-29", to: "2025-03-30" };
    assert.equal(
      [whole.periodOf(days), recent.periodOf(days)],
      [FIRST_DAY, { from: BEGIN + 1, to: BEGIN + 4 }],
    );
    assert.is((await recent.movements()).knownFromMs, Date.parse("2025-03-29T06:00Z"));
  }));

test("a bill is handed out only once a block has it, and is not issued twice", () =>
  withRentedFlat(async ({ open, settle, dataDirectory }) => {
    const order = { ...ORDER, named: ["1", "0001"] };
    const numbersIn = async (accounting) => [
      accounting.waitingBills.length,
      accounting.issued.entries.length,
      (await accounting.issuedBills(FIRST_DAY)).length,
      (await accounting.bill(1)) !== null,
      (await accounting.bill(1, { mayBeWaiting: true })) !== null,
    ];
    await (await (await open()).planBills(order)).commit(signer);
    assert.equal(await numbersIn(await open()), [1, 0, 0, false, true]);
    settle();
    const accounting = await open();
    assert.equal([await numbersIn(accounting), await accounting.bill(2)], [[0, 1, 1, true, true], null]);
    assert.equal(await (await accounting.planBills(order)).commit(unsigned), []);
    assert.equal(await actionsIn(dataDirectory), ["bills"]);
    await (await accounting.planBills(ORDER)).commit(signer);
    assert.equal((await entriesAfter(dataDirectory, 1))[0].action, { kind: "bills", first: 2, last: 2 });
    assert.equal(await (await open()).issuedBills(FIRST_DAY), []);
  }));

test("a plan compares the bills with the ledger, and lists the items of each bill", () =>
  withRentedFlat(async ({ open }) => {
    const { site } = await open();
    const posted = { supplier: 3_004_000n, fees: 2_004_000n, rounding: 1_004_000n };
    const summaries = site.siteAccounts.summaries.map((one) =>
      one.from === BEGIN ? { ...one, posted, days: undefined, hasLimits: true } : one,
    );
    const keeper = { place: site.keeper.place, states: () => site.keeper.states(), splitAt: (same) => same };
    const accounting = await open({ keeper, siteAccounts: { ...site.siteAccounts, summaries } });
    const { preview, onLedger } = await accounting.planBills(ORDER);
    assert.equal([preview.check.ledgerCents, preview.unbilledBefore], [601, null]);
    const pointsIn = (index) => ["flat-1", "flat-2"].filter((name) => onLedger.itemsOf(index).includes(name));
    assert.equal([pointsIn(0), pointsIn(1)], [["flat-1"], ["flat-2"]]);
  }));

test("a plan names the metering points with a gap that touches the period", () =>
  withRentedFlat(async ({ open }) => {
    const { siteAccounts } = (await open()).site;
    const { state } = siteAccounts;
    for (const [from, to, before, unread] of [
      [-2, 0, {}, ["flat-1"]],
      [3, 5, {}, ["flat-1"]],
      [-2, -1, {}, []],
      [4, 5, {}, []],
      [1, 2, null, []],
    ]) {
      const gaps = [{ from: BEGIN + from, to: BEGIN + to, before }];
      const members = new Map([[FLAT_1, { coverage: { gaps } }]]);
      const accounting = await open({ siteAccounts: { ...siteAccounts, state: { ...state, members } } });
      assert.equal(
        (await accounting.planBills({ ...ORDER, named: ["1"] })).preview.unread,
        unread,
        `${from}..${to}`,
      );
    }
  }));

test("bills without an issuer are issued only on request", () =>
  withRentedFlat(async ({ open }) => {
    const accounting = await open({ settings: { ...(await open()).settings, issuer: "" } });
    await failsWith(async () => (await accounting.planBills(ORDER)).commit(signer), "BILL_NO_ISSUER");
    assert.is(
      (await (await accounting.planBills({ ...ORDER, mayOmitIssuer: true })).commit(signer)).length,
      1,
    );
  }));

test("the manager waits for the block of new bills, for as long as the agent's queue expects", () =>
  withRentedFlat(async ({ open, agent, sign, state }) => {
    const expected = (by, sequence, hours) => ({
      signer: by,
      sequence,
      expectedAt: new Date(NOW_MS + hours * 3_600_000).toISOString(),
    });
    const changes = [expected("grid-admin", 3, 7), expected("grid-admin", 9, 8), expected(FLAT_1, 3, 9)];
    agent.changes = async () => ({ changes });
    const waits = [];
    for (const named of [["1"], undefined]) {
      const { commit, onLedger } = await (await open()).planBills({ ...ORDER, named });
      await onLedger.untilIssued(await commit(signer), (ms) => waits.push(ms / 3_600_000));
    }
    assert.equal([waits, state().accounts.bills], [[7, 6], 2]);
    sign(moveIn(FLAT_2, "0002", 20));
    await (await (await open()).planBills(ORDER)).onLedger.untilIssued([], () =>
      assert.unreachable("waited"),
    );
  }));

test("bills that are still waiting are awaited, and bills that no block has are reported", () =>
  withRentedFlat(async ({ open, state }) => {
    const order = { ...ORDER, named: ["1"] };
    await (await (await open()).planBills(order)).commit(signer);
    await (await (await open()).planBills(order)).onLedger.untilIssued([], () => {});
    assert.is(state().accounts.bills, 1);
    const { onLedger } = await (await open()).planBills(ORDER);
    await failsWith(() => onLedger.untilIssued([], () => assert.unreachable("waited")), "BOOKS_BUSY");
  }));

test("a cashier may record only payments, and a reversal is stored with its text", () =>
  withRentedFlat(async ({ open, dataDirectory }) => {
    const payment = { kind: "payment", account: "0001", date: "2025-03-29", amount: 5n };
    const reversal = { ...payment, kind: "bounced", amount: -5n, isReversal: true };
    const agent = { submit: async () => "submitted" };
    const staged = [];
    const stored = { action: { kind: "payments", bookings: [] }, stage: ({ number }) => staged.push(number) };
    const record = async (bookings, byCashier) =>
      (await (await open({ agent, byCashier })).planPayments(bookings, null, stored)).commit(signer);
    const { detail } = await failsWith(() => record([payment, payment, reversal], true), "BANK_ANSWER");
    assert.match(detail.why, "returns or refunds (1)");
    assert.equal([await record([payment], true), await record([reversal])], [["submitted"], ["submitted"]]);
    assert.equal(
      [await actionsIn(dataDirectory), staged],
      [
        ["payments", "payments"],
        [1, 2],
      ],
    );
    assert.equal(Object.values((await readBillTexts(dataDirectory)).bookings), [REVERSAL_TEXT]);
  }));

test("steps are signed in as many transactions as they need, unless another change took their number", () =>
  withRentedFlat(async ({ open, agent, waiting }) => {
    Object.assign(agent, queuelessChanges(agent.submit));
    const payments = (count) =>
      Array.from({ length: count }, (_, at) => posting("payment", "cash", "0001", at + 1, BEGIN));
    for (const count of [MAX_STEPS, MAX_STEPS + 1])
      await planSteps((await open()).site, payments(count), null).commit(signer);
    assert.equal(
      waiting.map(({ content }) => [content.steps.length, content.byCashier]),
      [
        [MAX_STEPS, false],
        [MAX_STEPS, false],
        [1, false],
      ],
    );
    const submit = () => Promise.reject(new AgentError("API_REFUSED", { apiCode: "TRANSACTION_REPLAYED" }));
    const plan = planSteps((await open({ agent: { submit } })).site, [moveIn(FLAT_2, "0002", 8)], null);
    assert.match(plan.stepTexts()[0], "flat-2 assigned to 0002");
    await failsWith(() => plan.commit(signer), "BOOKS_BUSY");
  }));

test.run();
