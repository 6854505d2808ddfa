/** Which account a row belongs to, and whether that is certain. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { EMPTY_ROW } from "../../../../../../agent/app/accounts/bank/statement.ts";
import { paymentReference } from "../../../../../../agent/app/accounts/paymentReference.ts";
import { accountMatcher, candidatesOf } from "../../../../../../agent/app/accounts/payments/matchAccount.ts";
import { isSameAccount } from "../../../../../../agent/app/accounts/payments/screenRows.ts";
import { referenceOf, TERMS } from "../../../../../support/accounts/bankFiles.ts";

const ONE = referenceOf("0001");
const FOREIGN = paymentReference("other", "0001");
const MISTYPED = `${ONE.slice(0, -1)}5`;

function assertMatches(cases, accounts = TERMS.accounts) {
  const matcher = accountMatcher(accounts);
  for (const [row, expected] of cases) {
    const match = matcher({ ...EMPTY_ROW, amount: 30_000_000n, ...row });
    assert.is(
      [match.reason ?? match.kind, ...candidatesOf(match)].join(" "),
      expected,
      Object.values(row).join(),
    );
  }
}

test("an account column decides, however a spreadsheet has written the number", () =>
  assertMatches([
    [{ account: "'5", reference: ONE }, "account-column 0005"],
    [{ account: "5,0" }, "account-column 0005"],
    [{ account: "99", reference: ONE }, "unknown-account"],
    [{ account: "Ada Specimen" }, "name-only 0005"],
  ]));

test("one reference is certain wherever it stands, and a mistyped or foreign one is a question", () =>
  assertMatches([
    [{ reference: `${ONE} | ${ONE}`, payer: "Ada Specimen" }, "reference 0001"],
    [{ details: ONE }, "reference 0001"],
    [{ reference: ONE, details: referenceOf("0005") }, "several-accounts 0001 0005"],
    [{ reference: MISTYPED, payer: "Ben Sample" }, "unknown-reference 2026 0005"],
    [{ reference: MISTYPED, amount: -1n }, "none"],
    [{ reference: MISTYPED, amount: null }, "none"],
    [{ reference: FOREIGN }, "none"],
    [{ reference: FOREIGN, payer: "Ben Sample" }, "unknown-reference 2026"],
  ]));

test("a number is certain only with further evidence", () =>
  assertMatches([
    [{ reference: "Strom 0001 2026" }, "account-number 0001"],
    [{ reference: "Strom 0001 X" }, "account-number 0001"],
    [{ reference: "Strom 0001 4711" }, "number-only 0001"],
    [{ reference: "0001 Müller", payer: "" }, "account-number 0001"],
    [{ reference: "0001 Holding", payer: "Holding" }, "account-number 0001"],
    [{ reference: "Dezember 2026", payer: "Ben Sample" }, "account-number 2026"],
    [{ reference: "Strom Keller 0001" }, "number-only 0001"],
    [{ reference: "Keller 0001", amount: -1n, isReturn: true }, "account-number 0001"],
    [{ reference: "Keller 0001", amount: -1n, originalAmount: 1n }, "account-number 0001"],
    [{ reference: "Keller 0001", amount: -1n }, "number-only 0001"],
    [{ reference: "Keller 0001", isReturn: true }, "number-only 0001"],
    [{ reference: "Miete 0001", payer: "Ada Specimen" }, "other-purpose 0001 0005"],
  ]));

test("a number alone is a question if the amount is far above the bill, as the rent is", () => {
  assertMatches([
    [{ reference: "0005 March", payer: "Ada Specimen", amount: 750_000_000n }, "number-only 0005"],
    [{ reference: "Strom 0005", amount: 750_000_000n }, "account-number 0005"],
    [{ reference: "0001 March", amount: 100_000_000n }, "account-number 0001"],
    [{ reference: "0001 March", amount: 100_010_000n }, "number-only 0001"],
  ]);
  assertMatches(
    [
      [{ reference: "0001 March", amount: 400_000_000n }, "account-number 0001"],
      [{ reference: "0001 March", amount: 400_010_000n }, "number-only 0001"],
    ],
    [
      {
        ...TERMS.accounts[0],
        numbers: ["0001"],
        id: "0001",
        openBills: [{ number: "1", amount: 200_000_000n }],
      },
    ],
  );
});

test("digits in a word, an IBAN or the bank's details are no certain number", () =>
  assertMatches([
    [{ reference: "Auftrag0001" }, "none"],
    [{ reference: "DE12 0001 2345 6789 0123 45" }, "none"],
    [{ reference: "Strom", details: "0001" }, "number-only 0001"],
    [{ reference: "Strom", details: "2026" }, "none"],
    [{ reference: "Strom", details: "0001", payer: "Ada Specimen" }, "name-only 0005 0001"],
    [{ reference: "Miete", payer: "Ada Specimen" }, "other-purpose 0005"],
  ]));

test("a name needs all its words, of which the first may be an initial", () => {
  assertMatches([
    [{ payer: "A. Specimen" }, "name-only 0005"],
    [{ payer: "B. Specimen" }, "none"],
    [{ payer: "LUCJA WOJCIK" }, "name-only 0006"],
    [{ reference: "Ada Specimen" }, "name-only 0005"],
    [{ reference: "Ada Specimen", payer: "Other" }, "none"],
  ]);
  assertMatches(
    [[{ payer: "A. M. Specimen" }, "name-only 0001"]],
    [{ ...TERMS.accounts[0], id: "0001", names: ["Ada Maria Specimen"] }],
  );
  const namesakes = [..."0123456789"].map((id) => ({
    ...TERMS.accounts[0],
    id,
    names: ["", "Ada Specimen"],
  }));
  assertMatches([[{ payer: "Ada Specimen" }, "name-only 0 1 2 3 4 5 6 7"]], namesakes);
});

test("a statement's account is the IBAN in any national form, another account, or unknown", () => {
  const other = "DE02120300000000202051";
  for (const [written, expected] of [
    ["de89 3704 0044 0532 0130 00", true],
    ["37040044/0532013000EUR", true],
    ["37040044/53201300001", true],
    ["13000", true],
    [other, false],
    [`BYLADEM1001/${other}EUR`, false],
    ["37040044/202051", false],
    ["DE00120300000000202051", null],
    ["3000", null],
    ["Current account", null],
  ])
    assert.is(isSameAccount(written, "DE89370400440532013000"), expected, written);
  assert.is(isSameAccount("991234599", "DE00370400440000012345"), true);
  assert.is(isSameAccount("99123499", "DE00370400440000001234"), false);
});

test("a payment reference has four digits for the ledger and eight for the account", () => {
  assert.match(ONE, /^RF\d{6}00000001$/);
  assert.match(referenceOf("12345678"), /^RF\d{6}12345678$/);
  for (const account of ["house", "123456789"]) assert.match(referenceOf(account), /^RF\d{14}$/);
  assert.is(referenceOf("house").slice(4, 8), ONE.slice(4, 8));
  assert.is.not(referenceOf("house").slice(8), referenceOf("other").slice(8));
});

test.run();
