/** Who gets which bill or reminder by e-mail. Today is 20 June 2027. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { centsOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import { recordsByAccount } from "../../../../../../agent/app/accounts/books/accountRecords.ts";
import { billMailText } from "../../../../../../agent/app/accounts/mail/mailTexts.ts";
import { planMail } from "../../../../../../agent/app/accounts/mail/planMail.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import { withAccountsFolder } from "../../../../../support/accounts/accountsFolder.ts";
import {
  monthlyBill,
  movement,
  OWN_IBAN,
  settingsOf,
} from "../../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const NOW_MS = Date.UTC(2027, 5, 20);
const BILLS = { period: {}, again: [] };
const REMINDERS = { period: null, again: [] };
const settings = settingsOf({ issuer: "Oak Road Energy\n1 Oak Road" });
const terms = {
  reference: "RF1",
  holder: "Oak",
  iban: OWN_IBAN,
  bic: null,
  directDebit: null,
  dueDate: "2027-06-16",
};
/** Returns the bill with this number for the account with the same number. */
const billOf = (number, cents = 1_000, more = {}) =>
  monthlyBill(5, cents, { number, account: `000${number}`, terms, ...more });
const sending =
  (states = {}) =>
  async (mails) =>
    mails.map(({ key, to }) => ({ state: states[key] ?? "sent", to: to.address, reply: "550 no" }));

/** Accounts 0001 to 0003 have an e-mail address, and 0004 has none. */
const withBills = ({ bills = [billOf(1)], movements = [], bank = {}, ...more }, use) =>
  withAccountsFolder((folder) => {
    const emails = [1, 2, 3].map((number) => [`000${number}`, { email: `to${number}@example.org`, ...bank }]);
    folder.write("accounts/bank-details.json", { ...Object.fromEntries(emails), "0004": {} });
    folder.write("accounts/mail-server.json", {
      host: "mail.invalid",
      port: 587,
      security: "none",
      user: "",
      from: "oak@example.org",
    });
    const accounting = {
      ...folder,
      settings,
      recipients: ["0001", "0002", "0003", "0004"],
      tenants: { "0001": { name: "Ada" } },
      nowMs: () => NOW_MS,
      round: centsOf,
      guard: (write) => write(),
      records: async () => ({
        of: recordsByAccount({ movements, orders: [], bankRows: [], knownFromMs: 0 }),
      }),
      issued: {
        current: (account) => bills.filter((one) => one.account === account),
        recent: async (own) => own,
      },
      issuedBills: async () => bills.map((one) => documentOf(one)),
      document: async (one) => documentOf(one),
      ...more,
    };
    const record = (name, state, agoMs = 0) =>
      folder.write(`accounts/mail/${name}.json`, {
        state,
        to: "old@example.org",
        atMs: NOW_MS - agoMs,
        reply: "",
      });
    const plan = (order) => planMail(accounting, order);
    const rows = async (order) => (await plan(order)).preview.rows;
    return use({ plan, rows, record });
  });

test("each bill but the house's is listed with what it still asks for", () => {
  const bills = [
    billOf(1),
    billOf(2),
    billOf(3, 1),
    billOf(4, -300),
    billOf(5, -555),
    billOf(6, 1_000, { isCarriedForward: true }),
  ];
  const movements = [
    ["0002", -1_000],
    ["0003", -1],
    ["0004", 300],
  ].map(([account, cents]) => movement(cents < 0 ? "payment" : "refund", cents, "2027-06-10", { account }));
  return withBills(
    { bills: [...bills, billOf(7, 1_000, { account: "house" })], movements },
    async ({ rows }) => {
      assert.equal(
        (await rows(BILLS)).map(({ bill, cents, email, willSend }) => [bill, cents, email, willSend]),
        [
          [1, 1_000, "to1@example.org", true],
          [2, 0, "to2@example.org", true],
          [3, 0, "to3@example.org", true],
          [4, 0, null, false],
          [5, -555, null, false],
          [6, 0, null, false],
        ],
      );
      assert.equal(
        (await rows(BILLS)).flatMap(({ bill, text }) => (text.includes("already been paid out") ? bill : [])),
        [4],
      );
    },
  );
});

test("a message names only the days of its recipient's tenancy", () => {
  const bill = billOf(1);
  const { fromMs } = bill.figures;
  const stays = [{ point: "flat", fromMs: fromMs + 9 * DAY_MS, toMs: fromMs + 20 * DAY_MS }];
  const { subject, text } = billMailText(documentOf({ ...bill, figures: { ...bill.figures, stays } }), false);
  for (const written of [subject, text]) assert.match(written, /\b10\b.*\b20\b/);
});

test("a bill is sent again after a refusal, and otherwise only on request", () =>
  withBills({ bills: [billOf(1), billOf(2), billOf(3)] }, async ({ rows, record }) => {
    record("bill-1.1", "sent", 15 * DAY_MS);
    record("bill-2.1", "unknown");
    record("bill-3.1", "refused");
    const sent = async (...again) =>
      (await rows({ ...BILLS, again })).flatMap((row) => (row.willSend ? row.bill : []));
    assert.equal([await sent(), await sent("bill-1"), await sent("0002")], [[3], [1, 3], [2, 3]]);
    assert.equal((await rows(BILLS))[0].last, {
      state: "sent",
      to: "old@example.org",
      reply: "",
      date: "2027-06-05",
      attempt: 1,
    });
    assert.match(
      (await failsWith(() => sent("0009"), "ENTRY_INVALID")).detail.why,
      "no such message for 0009",
    );
  }));

test("a reminder asks only for what is overdue and is not collected by direct debit", async () => {
  const later = monthlyBill(6, 500, {
    number: 5,
    openingCents: 1_000,
    terms: { ...terms, dueDate: "2027-07-16" },
  });
  const debited = billOf(3, 700, { terms: { ...terms, directDebit: { mandateId: "M" } } });
  const bills = [billOf(1), later, billOf(2, 1), debited, billOf(4, 0)];
  const asked = (bank) =>
    withBills({ bills, bank }, async ({ rows }) =>
      (await rows(REMINDERS)).map(({ key, name, cents }) => [key, name, cents]),
    );
  const transfers = [
    ["reminder-0001", "Ada", 1_000],
    ["reminder-0002", "", 1],
  ];
  assert.equal(await asked({ iban: OWN_IBAN, mandateId: "M", mandateDate: "2020-01-01" }), transfers);
  assert.equal(await asked({}), [...transfers, ["reminder-0003", "", 700]]);
});

test("the next reminder is due after 14 days, and is the next attempt", () =>
  withBills({ bills: [billOf(1), billOf(2), billOf(3)] }, async ({ plan, record }) => {
    record("reminder-0001.2", "sent", 14 * DAY_MS);
    record("reminder-0002.1", "sent", 14 * DAY_MS - 1);
    const sent = [];
    await (await plan(REMINDERS)).commit(async (mails) => {
      sent.push(...mails.map(({ key, attempt, sender, to, pdf }) => [key, attempt, sender, to.address, pdf]));
      return [];
    });
    assert.equal(sent, [
      ["reminder-0001", 3, "Oak Road Energy", "to1@example.org", null],
      ["reminder-0003", 1, "Oak Road Energy", "to3@example.org", null],
    ]);
  }));

test("a run counts the accepted messages, and ends with the first refusal or failure", () =>
  withBills({ bills: [billOf(1), billOf(2), billOf(3)] }, async ({ plan }) => {
    const { commit } = await plan(REMINDERS);
    assert.is(await commit(sending({ "reminder-0002": "taken" })), 2);
    const { detail } = await failsWith(() => commit(sending({ "reminder-0002": "refused" })), "MAIL_REFUSED");
    assert.is(detail.why, "1 of 3 messages; to2@example.org: 550 no");
    const failure = new Error("disk full");
    assert.is(await commit(() => Promise.reject(failure)).catch((error) => error), failure);
  }));

test("a run advises waiting only if all of its refusals are temporary", () =>
  withBills({ bills: [billOf(1), billOf(2)] }, async ({ plan }) => {
    const { commit } = await plan(REMINDERS);
    const refusing = (...replies) => {
      const outcomes = replies.map((reply) => ({ state: "refused", to: "a", reply: `failed: ${reply}` }));
      return failsWith(() => commit(async () => outcomes), "MAIL_REFUSED");
    };
    assert.is((await refusing("452 later", "421 later")).detail.obstacle, "temporary");
    assert.equal((await refusing("452 later", "550 no")).detail, {
      why: "2 of 2 messages; a: failed: 550 no",
    });
  }));

test("a run needs a mail server only if it has something to send", () =>
  withAccountsFolder(async ({ dataDirectory, write }) =>
    withBills({ dataDirectory }, async ({ plan }) => {
      assert.is(await (await plan(REMINDERS)).commit(sending()), 0);
      write("accounts/bank-details.json", { "0001": { email: "to1@example.org" } });
      await failsWith(async () => (await plan(REMINDERS)).commit(sending()), "MAIL_NO_SERVER");
    }),
  ));

test("large messages are handed over in several batches, and the progress counts all of them", async () => {
  // A message has the name twice, so each of these has about twice as many characters.
  for (const [lengths, sizes] of [
    [
      [500_000, 150_000, 150_000],
      [1, 2],
    ],
    [
      [200_000, 200_000, 200_000],
      [2, 1],
    ],
  ]) {
    const tenants = Object.fromEntries(
      lengths.map((length, at) => [`000${at + 1}`, { name: "x".repeat(length) }]),
    );
    await withBills({ bills: [billOf(1), billOf(2), billOf(3)], tenants }, async ({ plan }) => {
      const batches = [];
      const percents = [];
      const send = (mails, onSent) => {
        batches.push(mails.length);
        for (const at of mails.keys()) onSent(at + 1);
        return sending()(mails);
      };
      await (await plan(REMINDERS)).commit(send, (percent) => percents.push(percent));
      assert.equal([batches, percents], [sizes, [33, 66, 100]]);
    });
  }
});

test.run();
