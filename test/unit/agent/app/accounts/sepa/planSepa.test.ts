/** Which orders the open items call for, and why an account gets none. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { planSepa } from "../../../../../../agent/app/accounts/sepa/planSepa.ts";
import { sepaText } from "../../../../../../agent/app/accounts/sepa/sepaText.ts";
import { NO_BANK_DETAILS } from "../../../../../../agent/config/stored/bankDetailsFile.ts";
import { monthlyBill, OWN_IBAN, order, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";

const AUSTRIAN = "AT611904300234573201";
const SWISS = "CH9300762011623852957";
const TURKISH = "TR330006100519786457841326";
const ISSUER = { iban: OWN_IBAN, creditorId: "DE98ZZZ09999999999" };
const BIC = { bic: "UBSWCHZH80A" };

/** Plans a file on Wednesday, 3 March 2027, for February's bill. Negative cents make it a file of payouts. */
function plan(cents, { claim = {}, details = {}, bill = {}, settings = {}, ...request } = {}) {
  const usual = {
    orders: [],
    billedCents: cents,
    returnedCents: 0,
    isComplete: true,
    isBeingCorrected: false,
  };
  return planSepa({
    kind: cents < 0 ? "payout" : "debit",
    claims: [{ ...usual, bill: documentOf(monthlyBill(2, cents, bill)), ...claim }],
    settings: { ...settingsOf(ISSUER), ...settings },
    bankDetails: {
      "0001": { ...NO_BANK_DETAILS, iban: AUSTRIAN, mandateId: "M", mandateDate: "2020-01-01", ...details },
    },
    batches: [],
    nowMs: Date.parse("2027-03-03T08:09:10Z"),
    ...request,
  });
}

function outcome(...input) {
  const { batch, skipped } = plan(...input);
  return [
    ...(batch?.orders ?? []).map((one) => `${one.endToEndId} ${one.cents}`),
    ...skipped.map((one) => `${one.reason} ${one.cents}`),
  ].join();
}

const earlier = (state, bill, cents, more = {}) => ({ ...order(bill, cents, more), state });
const after = (orders, returnedCents = 0) => ({ claim: { orders, returnedCents } });

test("a debit is collected when its bill is due, and a payout is made at once", () => {
  const { batch, warnings } = plan(900, { batches: [{}], details: { bic: "BKAUATWW", holder: "Jörg" } });
  assert.equal(
    [batch.id, batch.number, batch.createdOn, warnings],
    ["DEBITS-2-20270303-080910", 2, "2027-03-03", []],
  );
  const [{ text, ...debit }] = batch.orders;
  assert.match(text, /^RF1 [^P].* 2, oak-road$/);
  assert.equal(debit, {
    endToEndId: "RF1-D2-1",
    account: "0001",
    bill: "2",
    cents: 900,
    date: "2027-03-16",
    isCancelled: false,
    party: { name: "Joerg", iban: AUSTRIAN, bic: "BKAUATWW" },
    mandate: { id: "M", date: "2020-01-01" },
  });
  const payouts = plan(-900, { bill: { terms: { reference: "RF1" } } });
  const [payout] = payouts.batch.orders;
  assert.equal(
    [payout.endToEndId, payout.date, payout.mandate, payout.party.bic, payouts.warnings],
    ["RF1-P2-1", "2027-03-03", null, null, []],
  );
  assert.match(payout.text, /^RF1 PAYOUT Credit note 2/);
  const dayFor = (cents, date) => plan(cents, { date }).batch.orders[0].date;
  assert.equal(
    [dayFor(9, "2027-03-10"), dayFor(9, "2027-03-20"), dayFor(-9, "2027-03-10")],
    ["2027-03-16", "2027-03-22", "2027-03-10"],
  );
  assert.equal(
    [outcome(0), outcome(900, { kind: "payout" }), outcome(-900, { kind: "debit" })],
    ["", "", ""],
  );
});

test("a waiting order of the same kind reduces the amount, and each further order has its own id", () => {
  const reduced = after([earlier("waiting", 1, 400), earlier("waiting", 1, -50), earlier("booked", 1, 70)]);
  assert.is(outcome(900, reduced), "RF1-D2-1 500");
  assert.match(plan(900, reduced).warnings.join(), "reduced by SEPA file 1, whose");
  assert.is(outcome(900, after([earlier("waiting", 2, 900)])), "waiting 900");
  assert.is(
    outcome(900, { ...after([earlier("cancelled", 2, 900)]), batches: [{ isLost: true }, {}] }),
    "RF1-D2-3 900",
  );
});

test("what the bank has returned is ordered again only on request", () => {
  const own = after([earlier("returned", 2, 900)]);
  assert.equal([outcome(900, own), outcome(900, { ...own, retry: true })], ["returned 900", "RF1-D2-2 900"]);
  assert.equal(
    [plan(900, own).hasReturns, plan(900, { ...own, retry: true }).hasReturns, plan(900).hasReturns],
    [true, false, false],
  );
  assert.is(outcome(900, after([earlier("returned", 1, 400)])), "RF1-D2-1 900");
  assert.is(
    outcome(900, after([earlier("returned", 2, -400), earlier("booked", 2, 1)], -400)),
    "RF1-D2-2 900",
  );
  assert.equal(
    [outcome(900, after([], 400)), outcome(-900, after([], -400))],
    ["RF1-D2-1 500", "RF1-P2-1 500"],
  );
  assert.match(plan(900, after([], 400)).warnings.join(), "so 4.00 is open again, which only a retry");
  assert.match(plan(900, after([earlier("waiting", 1, 700)], 400)).skipped[0].why, "so 2.00 is open again");
});

test("an account is skipped with the first reason that applies", () => {
  const { style, letter } = monthlyBill(2, 0);
  for (const [cents, input, expected] of [
    [9, { claim: { isBeingCorrected: true } }, "waiting: a correction"],
    [9, { claim: { isComplete: false } }, "unsupported: the payments since bill 2"],
    [9, { details: { mandateId: "", iban: "" } }, "no-mandate"],
    [-9, { details: { mandateId: "", iban: "" } }, "no-iban"],
    [9, { details: { holder: "李" } }, "no-name"],
    [9, { bill: { letter: { ...letter, name: "" } } }, "no-name"],
    [9, { bill: { style: { ...style, currency: "CZK" } } }, "not in euros"],
    [-9, { details: { iban: TURKISH } }, "not in a SEPA country"],
    [9, { details: { iban: SWISS, ...BIC } }, "the IBAN is outside"],
    [-9, { details: { iban: SWISS } }, "needs a BIC"],
    [100_000_000_000, {}, "too large"],
  ]) {
    const [{ reason, why }] = plan(cents, input).skipped;
    assert.match(`${reason}: ${why}`, expected);
  }
  assert.equal([outcome(1), outcome(99_999_999_999)], ["RF1-D2-1 1", "RF1-D2-1 99999999999"]);
});

test("the issuer's settings must suit the kind of file", () => {
  const obstacleOf = (cents, settings) => {
    try {
      return plan(cents, { settings }) && null;
    } catch ({ detail }) {
      return detail.obstacle;
    }
  };
  for (const [settings, ofDebits, ofPayouts = ofDebits] of [
    [{ currency: "CZK" }, "currency"],
    [{ iban: undefined }, "iban"],
    [{ iban: TURKISH }, "country"],
    [{ issuer: "李" }, "holder"],
    [{ creditorId: undefined }, "creditorId", null],
    [{ iban: SWISS }, "debitArea", "bic"],
    [{ iban: SWISS, ...BIC }, "debitArea", null],
  ])
    assert.equal([obstacleOf(9, settings), obstacleOf(-9, settings)], [ofDebits, ofPayouts]);
});

test("only a payout outside the European Economic Area states the issuer's address", () => {
  const address = { street: "Straße 1", postcode: "12345", town: "x".repeat(36), country: "DE" };
  const details = { iban: SWISS, ...BIC };
  const { batch, warnings } = plan(-9, { details, settings: { address } });
  assert.equal(batch.issuer.address, { ...address, street: "Strasse 1", town: "x".repeat(35) });
  assert.equal(warnings, [`the bank receives a part of your address as "${"x".repeat(35)}"`]);
  assert.match(plan(-9, { details }).warnings.join(), "needs your address");
  assert.is(plan(-9, { settings: { address } }).batch.issuer.address, undefined);
});

test("a debit states what has changed since the last accepted one under its mandate", () => {
  const amendment = (...orders) => plan(9, after(orders)).batch.orders[0].amendment;
  const moved = { party: { iban: OWN_IBAN } };
  const batch = { kind: "debit", issuer: { name: "Old" }, creditorId: "OLD" };
  assert.equal(
    amendment(earlier("booked", 1, 1, { ...moved, batch, mandate: { id: "L", date: "2020-01-01" } })),
    {
      mandateId: "L",
      creditorName: "Old",
      creditorId: "OLD",
      hasNewAccount: true,
    },
  );
  const old = earlier("booked", 1, 1, moved);
  const same = earlier("booked", 1, 1);
  const as = (state, one) => ({ ...one, state });
  assert.equal(
    [
      amendment(old, same),
      amendment({ ...old, mandate: { id: "M", date: "2019-01-01" } }),
      amendment(as("cancelled", old)),
    ],
    Array(3).fill(undefined),
  );
  for (const orders of [
    [old, as("returned", same)],
    [old, as("cancelled", same)],
    [as("returned", old), as("returned", same)],
  ])
    assert.equal(amendment(...orders), { hasNewAccount: true });
});

test("a lapsed mandate, a changed name and an unannounced debit get a warning", () => {
  const warnings = (input) => plan(9, input).warnings.join();
  const lastUsed = (date) => warnings(after([earlier("booked", 1, 1, { date })]));
  assert.equal(
    [lastUsed("2024-03-16"), lastUsed("2024-03-15")],
    ["", "account 0001: the mandate was last used on 2024-03-15, so it has lapsed"],
  );
  assert.match(warnings({ details: { holder: "Ada 李" } }), 'the name as "Ada ."');
  assert.match(warnings({ bill: { terms: undefined } }), /asked for a transfer.*less than 14 days' notice/);
});

test("a text is spelt in the basic Latin characters", () => {
  assert.equal(sepaText(" Ärger &\nΠούλος ΟΥ é ", 22), { text: "Aerger + Poulos OU e", isWhole: true });
  assert.equal([sepaText("abc", 3).isWhole, sepaText("ab d", 3)], [true, { text: "ab", isWhole: false }]);
});

test("a debit has no amendment if the creditor identifier is that of the last one", () => {
  const batch = { kind: "debit", issuer: { name: "Oak Road Energy" }, creditorId: ISSUER.creditorId };
  assert.not("amendment" in plan(9, after([earlier("booked", 1, 1, { batch })])).batch.orders[0]);
});

test("names, texts and addresses are cut to the lengths that the schemes allow", () => {
  const long = "x".repeat(200);
  const { issuer, orders } = plan(-9, {
    details: { iban: SWISS, ...BIC, holder: long },
    bill: { site: long },
    settings: { address: { street: long, postcode: long, town: long, country: "DE" } },
  }).batch;
  const texts = [orders[0].party.name, orders[0].text, issuer.address.street, issuer.address.postcode];
  assert.equal(
    texts.map(({ length }) => length),
    [70, 140, 70, 16],
  );
});

test.run();
