/** The lists of bills that the treasurer's gateway sends, and what a household's gateway shows of them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { billHash, billJson } from "../../../../../../agent/app/accounts/bills/billFiles.ts";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { billStoresOf } from "../../../../../../agent/app/accounts/delivery/billStores.ts";
import {
  listedBills,
  ownBillDocument,
  ownBillsView,
} from "../../../../../../agent/app/accounts/delivery/ownBills.ts";
import { undeliveredBills } from "../../../../../../agent/app/accounts/delivery/undelivered.ts";
import { paymentCodeOf } from "../../../../../../agent/app/accounts/document/paymentCode.ts";
import { encode } from "../../../../../../agent/core/codec.ts";
import { chainIdOf } from "../../../../../../agent/core/membership/genesis.ts";
import { BILL_HASHES, RECEIVED_LIST } from "../../../../../../agent/core/records/billDelivery.ts";
import { withAccountsFolder } from "../../../../../support/accounts/accountsFolder.ts";
import { monthlyBill, OWN_IBAN } from "../../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { testContext } from "../../../../../support/ledger/chainBuilder.ts";

const context = testContext(2);
const [SELF, TREASURER] = context.roster.members.map(({ id }) => id);
const OTHER_IBAN = "AT611904300234573201";
const CONFIRMED = {
  self: SELF,
  treasurer: { gateway: TREASURER, revisions: [{ number: 3 }] },
  treasurerName: "elm",
  isConfirmed: true,
};
const termsOf = (month, more) => ({ ...monthlyBill(month, 0).terms, holder: "Oak", bic: null, ...more });
const billOf = (month, cents, terms = {}, more = {}) =>
  monthlyBill(month, cents, { terms: termsOf(month, terms), ...more });

/** Stores a household's list. Each entry is a bill with its state and its open cents. */
const withReceived = (entries, use, list = {}) =>
  withAccountsFolder(({ dataDirectory, write }) => {
    const bills = entries.map(([bill, state = "open", openCents = bill.figures.totalCents]) => {
      write(`own-bills/${billHash(bill)}`, billJson(bill));
      return { number: bill.number, hash: billHash(bill), state, date: null, openCents };
    });
    const whole = {
      revision: 3,
      sequence: 0,
      currency: "EUR",
      digits: 2,
      transferCents: 400,
      bills,
      ...list,
    };
    write(
      "own-bills/list",
      encode(RECEIVED_LIST.write({ member: SELF, treasurer: TREASURER, receivedMs: 7, list: whole })),
    );
    const place = (standing) => ({
      dataDirectory,
      standing: { ...CONFIRMED, ...standing },
      isBill: (bill) => !bill.isInvalid,
    });
    return use({
      view: (standing, day = "2027-02-16", payments = []) =>
        ownBillsView(place(standing), Date.parse(day), payments),
      listed: (self) => listedBills(place(), self).map(({ number }) => number),
      document: (bill, standing) => ownBillDocument(place(standing), billHash(bill)),
    });
  });

test("the bill of a household that has moved in is listed from that day", () => {
  const bill = billOf(1, 1_000);
  const stay = { point: "elm", fromMs: bill.figures.fromMs + 14 * 86_400_000, toMs: bill.figures.toMs };
  return withReceived([[{ ...bill, figures: { ...bill.figures, stays: [stay] } }]], ({ view }) => {
    const [{ firstDay, lastDay }] = view().bills;
    assert.equal([firstDay, lastDay], ["2027-01-15", "2027-01-31"]);
  });
});

test("the transfer falls by the payments that the treasurer's list does not include yet", () =>
  withReceived(
    [[billOf(1, 1_000)]],
    ({ view }) => {
      const after = (...payments) => {
        const { transfer, isBehind } = view(
          {},
          undefined,
          payments.map(([sequence, amount]) => ({ sequence, amount })),
        );
        return [transfer?.cents ?? null, isBehind];
      };
      assert.equal(after([7, 6_000_000n]), [400, false]);
      assert.equal(after([7, 6_000_000n], [8, 1_500_000n]), [250, true]);
      assert.equal(after([8, 9_000_000n]), [null, true]);
      assert.equal(after([8, -1_000_000n]), [400, true]);
    },
    { sequence: 7 },
  ));

test("a household sees nothing without bills, or if its list was fetched with another key", async () => {
  const bill = billOf(1, 1_000);
  await withReceived([], ({ view, document }) => assert.equal([view(), document(bill)], [null, null]));
  await withReceived([[bill]], ({ view, document }) =>
    assert.equal([view({ self: TREASURER }), document(bill, { self: TREASURER })], [null, null]),
  );
});

test("a withdrawn bill is not listed, and neither is a predecessor's", () => {
  const entries = ["settled", "corrected", "withdrawn", "open"].map((state, at) => [
    billOf(at + 1, 9),
    state,
  ]);
  return withReceived(entries, ({ listed }) =>
    assert.equal([listed(SELF), listed(TREASURER)], [[1, 2, 4], []]),
  );
});

test("a bill shows its period and its rounded total, and is overdue from the day after its due date", () => {
  const bill = billOf(1, 1_000, {}, { figures: { balanceRoundingCents: 1 } });
  return withReceived([[bill, "open", 1_001]], ({ view }) => {
    const { hash: _, ...shown } = view().bills[0];
    const amounts = { totalCents: 1_001, openCents: 1_001, rest: null, currency: "EUR", digits: 2 };
    const days = { firstDay: "2027-01-01", lastDay: "2027-01-31", dueDate: "2027-02-16", date: null };
    assert.equal(shown, { number: 1, printedNumber: "1", state: "open", ...amounts, ...days });
    const { state, date } = view({}, "2027-03-01").bills[0];
    assert.equal([state, date], ["overdue", "2027-02-17"]);
  });
});

test("only an open debt with a due date becomes overdue, and a part payment shows the rest", () => {
  const entries = [
    [billOf(1, 1)],
    [billOf(2, 0)],
    [billOf(3, 900), "ordered"],
    [billOf(4, 900), "open", 0],
    [billOf(5, -900), "open", -200],
    [billOf(6, 900, { dueDate: null }), "open", 300],
  ];
  return withReceived(entries, ({ view }) =>
    assert.equal(
      view({}, "2028-01-01").bills.map(({ state, dueDate, rest }) => [state, dueDate, rest?.cents]),
      [
        ["open", null, 300],
        ["open", null, 200],
        ["open", "2027-05-16", undefined],
        ["ordered", "2027-04-16", undefined],
        ["open", null, undefined],
        ["overdue", "2027-02-16", undefined],
      ],
    ),
  );
});

test("a bill that cannot be read counts as missing", () => {
  const style = { ...billOf(1, 0).style, timeZone: "Nowhere" };
  const broken = [{ isInvalid: true }, { style }, { figures: { stays: null } }].map((more, at) =>
    billOf(at + 2, 900, {}, more),
  );
  return withReceived(
    [billOf(1, 900), ...broken].map((bill) => [bill]),
    ({ view, document }) => {
      const { bills, missing, transfer } = view();
      assert.equal([bills.length, missing, transfer, document(broken[0])], [1, 3, null, null]);
    },
  );
});

test("the transfer asks for what is open now, and goes to the payee of the newest bill that is not withdrawn", async () => {
  const newest = billOf(2, 900, {}, { isCarriedForward: true });
  const entries = [[billOf(3, 900, { iban: OTHER_IBAN }), "withdrawn"], [newest], [billOf(1, 900)]];
  const code = paymentCodeOf(documentOf(billOf(2, 400, { directDebit: null })));
  const expected = {
    cents: 400,
    holder: "Oak",
    iban: OWN_IBAN,
    bic: null,
    reference: "RF1",
    code,
    isPayeeChanged: false,
  };
  await withReceived(entries, ({ view }) => assert.equal(view().transfer, expected));
  await withReceived(entries, ({ view }) => assert.is(view().transfer, null), { transferCents: 0 });
});

test("the transfer says if the previous run named another holder or IBAN", async () => {
  for (const [former, present, expected] of [
    [{ holder: "Elm" }, {}, true],
    [{ iban: OTHER_IBAN }, {}, true],
    [{ iban: null }, {}, false],
    [{}, { iban: null }, false],
  ])
    await withReceived([[billOf(2, 900, present)], [billOf(1, 900, former)]], ({ view }) =>
      assert.is(view().transfer.isPayeeChanged, expected),
    );
});

test("only bills from the confirmed treasurer ask for payment", () => {
  const bill = billOf(1, 900);
  return withReceived([[bill]], ({ view, document }) => {
    const later = { gateway: TREASURER, revisions: [{ number: 4 }] };
    for (const [standing, sender, isAsked, isBehind] of [
      [{}, "elm", true, false],
      [{ treasurer: later, treasurerName: undefined }, null, true, true],
      [{ isConfirmed: false }, "elm", false, false],
      [{ treasurer: { ...later, gateway: SELF } }, null, false, true],
      [{ treasurer: null }, null, false, false],
    ]) {
      const shown = view(standing);
      assert.equal([shown.sender, shown.isBehind], [sender, isBehind]);
      const asked = [
        !shown.isUnconfirmed,
        shown.transfer,
        shown.bills[0].dueDate,
        document(bill, standing).terms,
      ];
      assert.equal(asked.map(Boolean), Array(4).fill(isAsked));
    }
  });
});

test("the document of a withdrawn bill, or of an unpaid one with a former IBAN, asks for no payment", () => {
  const entries = [
    [billOf(5, 900), "withdrawn"],
    [billOf(4, 900)],
    [billOf(3, 900, { iban: null })],
    [billOf(2, 900, { iban: OTHER_IBAN })],
    [billOf(1, 900, { iban: OTHER_IBAN }), "settled"],
  ];
  return withReceived(entries, ({ document }) =>
    assert.equal(
      entries.map(([bill]) => document(bill).isPaymentWithheld ?? false),
      [true, false, false, true, false],
    ),
  );
});

test("the treasurer lists each household's own bills with their states, unless its accounts are outdated", () =>
  withAccountsFolder(async ({ dataDirectory: directory, write }) => {
    const issued = [
      billOf(1, 900),
      billOf(1, 800, {}, { number: 2, corrects: 1, issuedMs: Date.UTC(2027, 1, 5) }),
    ];
    const bills = issued.map((bill) => {
      write(`accounts/bills/${billHash(bill)}.json`, billJson(bill));
      return {
        number: bill.number,
        corrects: bill.corrects,
        account: "0001",
        from: 0,
        to: 1,
        hash: billHash(bill),
      };
    });
    write("accounts/bills/issued-1.json", { chainId: chainIdOf(context.genesis), bills });
    write("bill.yaml", "currency: EUR\ntimeZone: UTC\n");
    const stores = billStoresOf(
      { directory, continues: async (revision) => revision === "own" },
      () => null,
      () => Date.UTC(2027, 1, 10),
    );
    const source = { head: async () => null, block: async () => null };
    const lists = (revision) => stores.listsOf({ source, context }, revision, [SELF, TREASURER]);
    const [own, other] = [...(await lists("own")).values()].sort(
      (one, next) => next.bills.length - one.bills.length,
    );
    assert.equal(
      own.bills.map(({ number, state, openCents }) => [number, state, openCents]),
      [
        [2, "open", 800],
        [1, "corrected", 0],
      ],
    );
    assert.equal([own.bills[1].date, own.transferCents, other.bills], ["2027-02-05", 800, []]);
    write(`accounts/bills/${bills[1].hash}.json`, "lost");
    const lost = [...(await lists("own")).values()].flatMap((list) => list.bills);
    assert.equal(
      lost.map(({ state, date }) => [state, date]),
      [
        ["unknown", null],
        ["corrected", null],
      ],
    );
    await failsWith(() => lists("other"), "TREASURER_OUTDATED");
  }));

test("from protocol version 6, a street names the bills that no key of their household has confirmed", () =>
  withAccountsFolder(({ dataDirectory, write }) => {
    const entries = [1, 2].map((number) => ({ number, hash: `${number}`.repeat(64) }));
    write(`bill-lists/${SELF}.stored`, encode(BILL_HASHES.write([entries[0].hash])));
    const undelivered = (kind, edition) => {
      const households = [{ account: "0001", keys: new Set([TREASURER, SELF]) }];
      const street = { genesis: {}, state: { rules: { inForce: { edition } } }, households };
      return undeliveredBills({ kind, street, dataDirectory, issued: { current: () => entries } });
    };
    assert.equal(
      [undelivered("street", 6), undelivered("street", 5), undelivered("site", 6)],
      [[2], null, null],
    );
  }));

test.run();
