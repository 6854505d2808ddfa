/** How coins, accounts and payments are written for people and in the state. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  applyPostings,
  cborAccount,
  cborMoney,
  issueMoney,
  isWithinBounds,
  type Money,
  moneyDecoder,
  NO_MONEY,
} from "../../../../../agent/core/market/accounts.ts";
import { bidDecoder } from "../../../../../agent/core/market/bid.ts";
import {
  coinsText,
  coinsWithUnit,
  isCoins,
  microCoinsOf,
  shortCoins,
} from "../../../../../agent/core/market/coins.ts";
import {
  cborOpenPayments,
  openPaymentsDecoder,
  paymentDecoder,
  paymentText,
} from "../../../../../agent/core/market/payment.ts";
import {
  accountNumber,
  accountNumbered,
  HOUSE,
  isSiteAccount,
  isTenant,
  readSiteAccount,
  siteAccountDecoder,
} from "../../../../../agent/core/market/siteAccount.ts";
import { MAX_KEYS } from "../../../../../agent/core/membership/rosterDelta.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { A, atAndAbove, B, inMicroCoins, memberNumbered } from "../../../../support/market/plainFigures.ts";

const test = suite("the formats of money");

test("a sum of coins has at most twelve digits before the point and six after it", () => {
  for (const text of ["12", "0.25", "-0.05", "\u22120.05", "999999999999.999999"])
    assert.ok(isCoins(text), text);
  for (const text of ["", ".5", "1.", "1,5", "0.1234567", "1000000000000"])
    assert.not.ok(isCoins(text), text);
});

test("coins are read as micro-coins, with either minus sign", () => {
  assert.equal(["12", "0.25", "0.000001", "-1.5", "\u22120.05"].map(microCoinsOf), [
    12_000_000n,
    250_000n,
    1n,
    -1_500_000n,
    -50_000n,
  ]);
});

test("a column shows all six digits", () => {
  assert.equal([0n, 1n, -250_000n, "12345678"].map(coinsText), [
    "0.000000",
    "0.000001",
    "-0.250000",
    "12.345678",
  ]);
});

test("a short sum has no trailing zeros beyond cents, and never looks like thousands", () => {
  assert.equal(
    [1_000_000n, 300_000n, 1_500_000n, 3_000n, 1_234_000n, -1_234_000n, 1_234_500n].map(shortCoins),
    ["1", "0.30", "1.50", "0.003", "1.2340", "-1.2340", "1.2345"],
  );
});

test("only exactly one coin is singular", () => {
  assert.equal(
    [1_000_000n, -1_000_000n, 2_000_000n, 300_000n].map((amount) => coinsWithUnit(amount)),
    ["1 unit", "-1 unit", "2 units", "0.30 units"],
  );
});

test("a site's account is the house or a number of at least four digits", () => {
  assert.equal(["house", "31", "0000031", "999999", "1000000", "0", "fees"].map(readSiteAccount), [
    "house",
    "0031",
    "0031",
    "999999",
    null,
    null,
    null,
  ]);
  assert.equal(["house", "0031", "31", "fees"].map(isSiteAccount), [true, true, false, false]);
  assert.equal(["house", "0031", "31", "fees"].map(isTenant), [false, true, false, false]);
  assert.equal([0, 31].map(siteAccountDecoder).map(accountNumber), [0, 31]);
  assert.equal(
    atAndAbove(999_999, siteAccountDecoder, (number) => number),
    [true, false],
  );
});

test("accounts are encoded in the order of their names, whatever order they were opened in", () => {
  const names = ["fees", "supplier", accountNumbered(31), HOUSE, "carbon"] as const;
  const money = {
    issued: inMicroCoins(15),
    accounts: new Map(names.map((name, index) => [name, inMicroCoins(index + 1)])),
  };
  assert.equal(cborMoney(money), [
    15n,
    [
      [31, 3n],
      ["carbon", 5n],
      ["fees", 1n],
      [0, 4n],
      ["supplier", 2n],
    ],
  ]);
  assert.equal(cborAccount(memberNumbered(1)), new Uint8Array(20).fill(1));
});

test("a state holds an account for every key, five named accounts and 4,096 of a site", () => {
  assert.equal(
    atAndAbove(MAX_KEYS + 5 + 4_096, moneyDecoder, (size) => [0, Array(size).fill(["fees", 1])]),
    [true, false],
  );
});

test("no account leaves 64 bits, in either direction", () => {
  const most = 2n ** 63n - 1n;
  assert.equal([most, most + 1n, -most, -most - 1n].map(isWithinBounds), [true, false, true, false]);
  const full: Money = {
    issued: inMicroCoins(0),
    accounts: new Map([
      [A, inMicroCoins(most)],
      [B, inMicroCoins(-most)],
    ]),
  };
  assert.is(issueMoney(full, A, inMicroCoins(1)), null);
  assert.is(issueMoney(full, B, inMicroCoins(1))?.issued, 1n);
});

test("a payment is described by its direction, or by the payment that it reverses", () => {
  const january = { reason: "January", booksBack: null };
  assert.equal(
    [
      paymentText(january, 1n),
      paymentText(january, 0n),
      paymentText(january, -1n),
      paymentText({ ...january, booksBack: 7 }, -1n),
    ],
    ["paid in: January", "paid out: January", "paid out: January", "payment 7 reversed: January"],
  );
});

test("a payment's reason has at most 140 characters, and a state at most 1,000 open payments", () => {
  assert.equal(
    atAndAbove(140, paymentDecoder, (size) => ["fees", 1, "x".repeat(size), null]),
    [true, false],
  );
  assert.equal(
    atAndAbove(1_000, openPaymentsDecoder, (size) => Array(size).fill([1, 2, "fees", 3])),
    [true, false],
  );
});

test("no open payments are encoded as null", () => {
  const open = { sequence: 1, bookedAt: intervalIndex(2), account: "fees", amount: inMicroCoins(3) } as const;
  assert.equal([cborOpenPayments([]), cborOpenPayments([open])], [null, [[1, 2, "fees", 3n]]]);
});

test("postings that do not add up to 0 are refused with their sum", () => {
  assert.throws(
    () => applyPostings(NO_MONEY, [{ account: A, amount: inMicroCoins(3) }]),
    /but sum to 3 micro-units/,
  );
});

test("the area of a bid's preference has at most 32 characters", () => {
  assert.equal(
    atAndAbove(32, bidDecoder, (size) => [0, 1, 1, 1, null, "x".repeat(size), null]),
    [true, false],
  );
});

test.run();
